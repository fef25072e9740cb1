/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says where a case is: its open stages, and when each began. */
#include "safeguard-concern-stages-private.h"

/* Of SafeguardCasePeriod, in the order in which they began. (transfer container) */
static GSList *
list_open_periods (SafeguardResult *result)
{
  const SafeguardCasework *casework = safeguard_concern_peek_file (result)->casework;
  const SafeguardNode *unlisted = safeguard_node_get (casework->rules->defaults, "unlisted-stages");
  GSList *periods = NULL;

  for (const SafeguardCasePeriod *period = casework->last_period; period != NULL;
       period = period->previous)
    if (period->closed_by == NULL && !safeguard_node_list_has (unlisted, period->rule->rule.id))
      periods = g_slist_prepend (periods, (gpointer)period);
  return periods;
}

static const char *
get_name (const SafeguardCasePeriod *period)
{
  return safeguard_casework_rule_get_text (period->rule, "name");
}

SafeguardListing *
safeguard_concern_make_stages (SafeguardResult *result)
{
  static const SafeguardListingColumn columns[] = {
      {"name", "Stage", SAFEGUARD_COLUMN_TEXT},
      {"began", "Began", SAFEGUARD_COLUMN_DAY},
      {"id", "Id", SAFEGUARD_COLUMN_TEXT, TRUE},
      {NULL},
  };
  SafeguardListing *table = safeguard_listing_new ("stages", "Open stages", columns);
  g_autoptr (GSList) periods = list_open_periods (result);

  for (const GSList *link = periods; link != NULL; link = link->next)
    {
      const SafeguardCasePeriod *period = link->data;

      safeguard_listing_put_text (table, get_name (period));
      safeguard_listing_put_day (table, period->entry->at.day);
      safeguard_listing_put_text (table, period->rule->rule.id);
    }
  return table;
}

void
safeguard_concern_write_stages (SafeguardResult *result, SafeguardJson *json)
{
  g_autoptr (GSList) periods = list_open_periods (result);

  safeguard_json_begin_list (json, "stages");
  for (const GSList *link = periods; link != NULL; link = link->next)
    {
      const SafeguardCasePeriod *period = link->data;

      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "id", period->rule->rule.id);
      safeguard_json_add_text (json, "name", get_name (period));
      safeguard_json_add_day (json, "began", period->entry->at.day);
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
}
