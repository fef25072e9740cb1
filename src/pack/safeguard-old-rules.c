/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds packs that are old and overlays that have expired, and words the notices about them. */
#include "safeguard-old-rules-private.h"

#include <string.h>

#include "safeguard-phrase-private.h"

#define MONTHS_IN_A_YEAR 12

/* --- old packs */

char *
safeguard_old_rules_describe_packs (const char *version, SafeguardDayNumber day)
{
  guint year, month, date, this_year, this_month, this_date;
  SafeguardDayNumber released;

  if (version == NULL || day == 0)
    return NULL;

  g_autofree char *iso = g_strdelimit (g_strndup (version, strlen ("2027.01.05")), ".", '-');

  if (!safeguard_day_number_parse (iso, NULL, &released, NULL) || day < released)
    return NULL;
  safeguard_day_number_to_ymd (released, &year, &month, &date);
  safeguard_day_number_to_ymd (day, &this_year, &this_month, &this_date);

  guint months = (this_year - year) * MONTHS_IN_A_YEAR + this_month - month - (this_date < date);
  gboolean in_years = months >= 2 * MONTHS_IN_A_YEAR;

  if (months < MONTHS_IN_A_YEAR)
    return NULL;

  g_autofree char *age = g_strdup_printf ("%u %s", in_years ? months / MONTHS_IN_A_YEAR : months,
                                          in_years ? "years" : "months");

  return safeguard_phrase_fill ("packs-are-old", "age", age, (char *)NULL);
}

char *
safeguard_old_rules_describe_layers (const SafeguardLayers *layers, SafeguardDayNumber day)
{
  const char *newest = NULL;

  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const char *version = safeguard_pack_get_release (safeguard_layers_get_pack (layers, i));

      if (g_strcmp0 (version, newest) > 0)
        newest = version;
    }

  return safeguard_old_rules_describe_packs (newest, day);
}

/* --- expired overlays */

static const SafeguardNode *
find_counterpart (const SafeguardNode *parent, const SafeguardNode *node)
{
  if (parent->kind != SAFEGUARD_NODE_LIST)
    return safeguard_node_get (parent, node->key);
  SAFEGUARD_NODE_FOREACH (item, parent)
    if (g_strcmp0 (safeguard_node_say (item, "id"), safeguard_node_say (node, "id")) == 0)
      return item;

  return NULL;
}

/* Whether both give a value for the same key, such as `governance.bodies.executive.quorum`. */
static gboolean
set_same_key (const SafeguardNode *a, const SafeguardNode *b)
{
  if (b == NULL)
    return FALSE;
  if (a->kind == SAFEGUARD_NODE_SCALAR || a->kind != b->kind)
    return TRUE;
  SAFEGUARD_NODE_FOREACH (child, a)
    if (set_same_key (child, find_counterpart (b, child)))
      return TRUE;

  return FALSE;
}

static gboolean
set_same_rule (const SafeguardPack *a, const SafeguardPack *b)
{
  static const char *const not_rules[]
      = {"overlays", "partnership", "in-force", "sources", "status", "reasons", NULL};

  SAFEGUARD_NODE_FOREACH (section, safeguard_pack_get_root (a))
    if (section->kind != SAFEGUARD_NODE_SCALAR && !g_strv_contains (not_rules, section->key)
        && set_same_key (section, safeguard_node_get (safeguard_pack_get_root (b), section->key)))
      return TRUE;

  return FALSE;
}

/* A later overlay about something else, such as this year's term dates, replaces nothing. */
static gboolean
replaces (const SafeguardPack *later, const SafeguardPack *expired, SafeguardDayNumber day)
{
  return !safeguard_pack_is_published (later) && safeguard_pack_get_from (later) <= day
         && safeguard_pack_get_from (later) >= safeguard_pack_get_from (expired)
         && safeguard_last_day_of (later) > safeguard_last_day_of (expired)
         && set_same_rule (expired, later);
}

gboolean
safeguard_overlay_has_expired (const SafeguardEditions *editions,
                               const SafeguardPack *pack,
                               SafeguardDayNumber day)
{
  if (!safeguard_pack_is_overlay (pack) || safeguard_pack_is_published (pack)
      || day <= safeguard_last_day_of (pack))
    return FALSE;

  const GPtrArray *others
      = safeguard_editions_get_overlays (editions, safeguard_pack_get_area (pack));

  for (guint i = 0; i < others->len; i++)
    if (replaces (others->pdata[i], pack, day))
      return FALSE;

  return TRUE;
}

static void
add_expired (GPtrArray *expired,
             const SafeguardEditions *editions,
             const SafeguardLayers *layers,
             const char *area)
{
  const GPtrArray *overlays = safeguard_editions_get_overlays (editions, area);

  /* An overlay that ended with its edition can still be in use, and that edition has a notice. */
  for (guint i = 0; i < overlays->len; i++)
    if (safeguard_overlay_has_expired (editions, overlays->pdata[i],
                                       safeguard_layers_get_on (layers))
        && !g_strv_contains (safeguard_layers_get_ids (layers),
                             safeguard_pack_get_id (overlays->pdata[i]))
        && !g_ptr_array_find (expired, overlays->pdata[i], NULL))
      g_ptr_array_add (expired, overlays->pdata[i]);
}

char *
safeguard_old_rules_describe_overlays (const SafeguardEditions *editions,
                                       const SafeguardLayers *layers)
{
  g_autoptr (GPtrArray) expired = g_ptr_array_new ();
  g_autoptr (GPtrArray) notices = g_ptr_array_new_with_free_func (g_free);
  const char *asked = safeguard_layers_get_asked (layers);

  add_expired (expired, editions, layers,
               asked != NULL ? asked : safeguard_layers_get_area (layers));
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    add_expired (expired, editions, layers,
                 safeguard_pack_get_area (safeguard_layers_get_pack (layers, i)));
  if (expired->len == 0)
    return NULL;
  for (guint i = 0; i < expired->len; i++)
    {
      g_autofree char *end
          = safeguard_day_number_to_short_text (safeguard_pack_get_to (expired->pdata[i]));

      g_ptr_array_add (notices, safeguard_phrase_fill ("overlay-expired", "id",
                                                       safeguard_pack_get_id (expired->pdata[i]),
                                                       "day", end, (char *)NULL));
    }
  g_ptr_array_add (notices, NULL);

  return g_strjoinv (" ", (char **)notices->pdata);
}
