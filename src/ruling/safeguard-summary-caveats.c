/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The notices about an answer's sources. */
#include "safeguard-summary-caveats-private.h"

#include <string.h>

#include "safeguard-layers-place-private.h"
#include "safeguard-list-private.h"
#include "safeguard-phrase-private.h"
#include "safeguard-whole-number-private.h"
#include "safeguard-old-rules-private.h"

static char *
year_of (const SafeguardPack *pack)
{
  guint year;
  guint month;
  guint day;
  char text[SAFEGUARD_WHOLE_NUMBER_SIZE];

  safeguard_day_number_to_ymd (safeguard_pack_get_from (pack), &year, &month, &day);
  safeguard_whole_number_write (text, year);

  return g_strdup (text);
}

static const SafeguardPack *
find_edition (const SafeguardLayers *layers, const char *id)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    if (g_strcmp0 (safeguard_pack_get_id (safeguard_layers_get_pack (layers, i)), id) == 0)
      return safeguard_layers_get_pack (layers, i);

  return NULL;
}

char *
safeguard_summary_describe_expiry (const SafeguardLayers *layers, const char *name)
{
  const SafeguardPack *own = safeguard_layers_get_own (layers);
  g_autofree char *year = year_of (own);
  g_autofree char *date = safeguard_day_number_to_text (safeguard_pack_get_to (own));
  const char *without_weekday = strchr (date, ' ') + 1;

  return g_strdup_printf (
      "%s's %s arrangements %s %s", name, year,
      safeguard_pack_is_in_force_verified (own) ? "expired on" : "had expired by", without_weekday);
}

void
safeguard_summary_add_old_rules (SafeguardSummaryParts *self,
                                 const SafeguardLayers *layers,
                                 SafeguardDayNumber day)
{
  const char *expired = safeguard_layers_get_expired_overlays (layers);
  g_autofree char *age = safeguard_old_rules_describe_layers (
      layers, day != 0 ? day : safeguard_layers_get_on (layers));

  safeguard_summary_add_age_caveat (self, expired, expired);
  safeguard_summary_add_age_caveat (self, age, age);
}

void
safeguard_summary_add_layer_caveats (SafeguardSummaryParts *self,
                                     const SafeguardLayers *layers,
                                     SafeguardDayNumber day)
{
  const SafeguardPlaceNote *place = safeguard_layers_get_place (layers);
  const char *name = safeguard_layers_get_called (layers);
  const char *notice = safeguard_layers_get_notice (layers), *pinned = NULL;

  for (guint i = 0; pinned == NULL && i < safeguard_layers_get_n_packs (layers); i++)
    pinned = safeguard_pack_get_pin_notice (safeguard_layers_get_pack (layers, i));
  safeguard_summary_add_caveat (self, pinned);
  /* The reader still has to find the right council. */
  if (place != NULL && place->council == NULL)
    safeguard_summary_add_notice (self, notice);
  else if (place != NULL || name == NULL || safeguard_layers_get_lapsed (layers) == 0)
    safeguard_summary_add_caveat (self, notice);
  else
    {
      g_autofree char *expiry = safeguard_summary_describe_expiry (layers, name);
      g_autofree char *brief = g_strconcat (expiry, ", so national duties apply.", NULL);

      safeguard_summary_add_short_caveat (self, notice, brief);
    }
  safeguard_summary_add_old_rules (self, layers, day);
}

/* Leaves out the document's title and address. (transfer full) */
static char *
shorten_age_notice (SafeguardFinding *finding)
{
  g_autoptr (GVariant) arguments = safeguard_finding_get_arguments (finding);
  const char *checked;

  if (!g_variant_lookup (arguments, "when", "&s", &checked))
    return g_strdup (safeguard_finding_get_message (finding));

  return g_strdup_printf ("The local information was last checked on %s, more than a year ago.",
                          checked);
}

void
safeguard_summary_add_finding_caveats (SafeguardSummaryParts *self,
                                       const SafeguardLayers *layers,
                                       const GPtrArray *findings)
{
  /* safeguard_ruling_list_summary_findings() must make each of these. */
  static const char *const about_age[] = {"read-long-ago", "old-text", NULL};
  static const char *const about_dates[]
      = {"holiday-from-overlay", "start-assumed-within-hours", NULL};
  /* One warning that the local rules are old is enough for the last line. */
  gboolean has_warned = safeguard_layers_get_lapsed (layers) != 0;

  for (guint i = 0; i < findings->len; i++)
    {
      SafeguardFinding *finding = findings->pdata[i];

      if (g_strv_contains (about_dates, safeguard_finding_get_code (finding)))
        safeguard_summary_add_notice (self, safeguard_finding_get_message (finding));
      if (!g_strv_contains (about_age, safeguard_finding_get_code (finding)))
        continue;

      const char *message = safeguard_finding_get_message (finding);
      g_autofree char *brief = shorten_age_notice (finding);

      safeguard_summary_add_age_caveat (self, message, has_warned ? "" : brief);
      has_warned = TRUE;
    }
}

void
safeguard_summary_add_edition_caveat (SafeguardSummaryParts *self, const SafeguardLayers *layers)
{
  SafeguardCitation *first = self->limits != NULL ? safeguard_list_peek (self->limits, 0) : NULL;
  const SafeguardPack *newer
      = first != NULL ? safeguard_layers_find_unchecked (layers, first) : NULL;
  const SafeguardPack *older
      = newer != NULL ? find_edition (layers, safeguard_citation_get_edition (first)) : NULL;

  if (older == NULL)
    return;

  g_autofree char *year = year_of (older);
  g_autofree char *newer_year = year_of (newer);
  g_autofree char *notice
      = safeguard_phrase_fill ("summary-edition", "year", year, "newer", newer_year, (char *)NULL);

  safeguard_summary_add_caveat (self, notice);
}
