/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warns when an answer depends on a local document that is more than five years old. */
#include "safeguard-old-text-private.h"

#include <string.h>

#include "safeguard-former-text-private.h"
#include "safeguard-finding-private.h"

#define MAX_YEARS 5
#define YEAR_LENGTH 4

/* @published is a year, a month or a date. A year or a month counts from its end. */
static gboolean
is_old (const char *published, SafeguardDayNumber on)
{
  guint year, month, day;
  char limit[32];

  safeguard_day_number_to_ymd (on, &year, &month, &day);
  if (strspn (published, "0123456789") != YEAR_LENGTH
      || g_ascii_strtoull (published, NULL, 10) + MAX_YEARS > year)
    return FALSE;
  g_snprintf (limit, sizeof limit, "%04u-%02u-%02u", year - MAX_YEARS, month, day);

  return strncmp (published, limit, strlen (published)) < 0;
}

/* Whether @node cites @source. It skips `routes`, because an old name for the service that takes
 * referrals is already shown with its year. */
static gboolean
cites (const SafeguardNode *node, const char *source)
{
  if (node == NULL || g_strcmp0 (node->key, "routes") == 0)
    return FALSE;
  if (g_strcmp0 (node->key, "document") == 0)
    return g_strcmp0 (node->text, source) == 0;
  SAFEGUARD_NODE_FOREACH (child, node)
    if (cites (child, source))
      return TRUE;

  return FALSE;
}

/* Where the model's stages have replaced the old ones, the source is cited only as a link. */
static gboolean
only_links_to_stages (const SafeguardPack *pack, const char *section)
{
  return g_str_equal (section, "escalation")
         && safeguard_pack_find (pack, SAFEGUARD_PACK_FORMER ".escalation") != NULL
         && safeguard_pack_find (pack, "escalation.ladders.between-practitioners.stages") == NULL;
}

static gboolean
is_based_on (const SafeguardPack *pack, const char *section, const char *source)
{
  const SafeguardNode *rules
      = safeguard_node_find_rule_path (safeguard_pack_get_root (pack), section);
  const SafeguardNode *main_source = safeguard_pack_find (pack, "status.in-part.open");

  if (cites (rules, source) && !only_links_to_stages (pack, section))
    return TRUE;

  /* The levels of need also depend on the definitions, and on the pack's main document, unless
   * its levels are no longer used. */
  return rules != NULL && g_str_equal (section, "thresholds")
         && (cites (safeguard_pack_find (pack, "definitions"), source)
             || (g_str_equal (main_source->text, source)
                 && safeguard_pack_find (pack, SAFEGUARD_PACK_FORMER ".judged") == NULL));
}

/* When the oldest such source of @pack was published, or NULL. */
static const char *
find_oldest (const SafeguardPack *pack, const char *const *sections, SafeguardDayNumber on)
{
  const SafeguardNode *sources = safeguard_pack_find (pack, "sources");
  const char *oldest = NULL;

  if (sources == NULL)
    return NULL;
  SAFEGUARD_NODE_FOREACH (source, sources)
    {
      const SafeguardNode *published = safeguard_node_get (source, "published");

      if (published == NULL || published->text == NULL || !is_old (published->text, on)
          || (oldest != NULL && strcmp (oldest, published->text) <= 0))
        continue;
      for (guint i = 0; sections[i] != NULL; i++)
        if (is_based_on (pack, sections[i], source->key))
          oldest = published->text;
    }

  return oldest;
}

void
safeguard_old_text_add_finding (const SafeguardLayers *layers,
                                const char *const *sections,
                                GPtrArray *findings)
{
  for (guint i = safeguard_layers_get_n_packs (layers); sections != NULL && i > 0; i--)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i - 1);
      /* A full edition has its own dates, and says when it has expired. */
      const char *oldest = safeguard_pack_get_in_part (pack) != NULL
                               ? find_oldest (pack, sections, safeguard_layers_get_on (layers))
                               : NULL;

      if (oldest == NULL)
        continue;

      g_autofree char *year = g_strndup (oldest, YEAR_LENGTH);

      g_ptr_array_add (findings,
                       safeguard_finding_new ("old-text", NULL, NULL, "year", year, (char *)NULL));
      return;
    }
}
