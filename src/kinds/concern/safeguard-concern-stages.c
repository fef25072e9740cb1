/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Says where a case is: its open stages, and when each began. */
#include "safeguard-concern-stages-private.h"

#include "safeguard-concern-entry-words-private.h"
#include "safeguard-pack-fields-private.h"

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

/* The latest choice that describes the stage, such as a plan's category of abuse. */
typedef struct
{
  SafeguardEvent *event;
  const SafeguardNode *value; /* NULL if there is none */
} Detail;

static Detail
find_detail (SafeguardResult *result, const SafeguardCasePeriod *period)
{
  const SafeguardCasework *casework = safeguard_concern_peek_file (result)->casework;
  const char *field = safeguard_node_say (
      safeguard_node_get (casework->rules->defaults, "stage-details"), period->rule->rule.id);

  for (guint i = casework->entries->len; field != NULL && i-- > 0;)
    {
      const SafeguardCaseEntry *entry = casework->entries->pdata[i];
      const SafeguardNode *value
          = entry->event != NULL ? safeguard_event_peek_field (entry->event, field) : NULL;

      if (entry->at.day < period->entry->at.day)
        break;
      if (value != NULL && value->kind == SAFEGUARD_NODE_SCALAR
          && !safeguard_is_pack_field (safeguard_event_peek_payload (entry->event, NULL), field))
        return (Detail){entry->event, value};
    }
  return (Detail){NULL};
}

/* (transfer full) */
static char *
make_name (SafeguardResult *result, const SafeguardCasePeriod *period, Detail detail)
{
  const char *name = safeguard_casework_rule_get_text (period->rule, "name");
  g_autofree char *title = detail.value != NULL
                               ? safeguard_concern_name_choice (result, detail.event, detail.value)
                               : NULL;

  return title != NULL ? g_strdup_printf ("%s (%s: %s)", name, detail.value->key, title)
                       : g_strdup (name);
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
      g_autofree char *name = make_name (result, period, find_detail (result, period));

      safeguard_listing_put_text (table, name);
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
      Detail detail = find_detail (result, period);
      g_autofree char *name = make_name (result, period, detail);

      safeguard_json_begin_object (json);
      safeguard_json_add_text (json, "id", period->rule->rule.id);
      safeguard_json_add_text (json, "name", name);
      if (detail.value != NULL)
        safeguard_json_add_text (json, detail.value->key, detail.value->text);
      safeguard_json_add_day (json, "began", period->entry->at.day);
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
}
