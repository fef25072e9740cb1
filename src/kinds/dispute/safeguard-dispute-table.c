/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The table "stages" of a dispute. */
#include "safeguard-dispute-internal.h"

#include "area/safeguard-result-private.h"
#include "safeguard-listing-private.h"
#include "safeguard-policy-private.h"
#include "safeguard-timescales-private.h"

/* The first day is not counted. Returns -1 outside the calendar. */
static int
count_working_days (SafeguardPolicy *policy, SafeguardDayNumber from, SafeguardDayNumber to)
{
  SafeguardCalendar *calendar
      = safeguard_timescales_peek_calendar (safeguard_policy_peek_timescales (policy));
  g_autoptr (GDate) first = safeguard_day_number_to_date (from + 1);
  g_autoptr (GDate) after = safeguard_day_number_to_date (to + 1);
  g_autoptr (GError) outside = NULL;
  int days = calendar != NULL ? safeguard_calendar_count (calendar, first, after, &outside) : -1;

  return outside == NULL ? days : -1;
}

static void
put_entries (SafeguardListing *table, const GArray *entries)
{
  g_autofree char *text = safeguard_dispute_entries_join (entries);

  safeguard_listing_put_text (table, text);
}

static void
put_stage (SafeguardListing *table,
           const SafeguardDisputeLog *log,
           const SafeguardDisputeStage *stage,
           const SafeguardItemParts *outcome)
{
  const GArray *responses = stage->responses;

  safeguard_listing_put_number (table, stage->number > 0, stage->number);
  safeguard_listing_put_text (table, stage->name);
  safeguard_listing_put_day (table, stage->began);
  safeguard_listing_put_text (table, stage->challenger);
  put_entries (table, stage->challenges);
  put_entries (table, stage->wanted);
  safeguard_listing_put_day (table, stage->acknowledged);
  safeguard_listing_put_day (
      table, responses->len > 0 ? g_array_index (responses, SafeguardDisputeEntry, 0).day : 0);
  put_entries (table, responses);
  safeguard_listing_put_day (table, outcome->suggested ? 0 : outcome->due);
  safeguard_listing_put_day (table, outcome->suggested ? outcome->due : 0);
  safeguard_listing_put_day (table, stage->ended);
  safeguard_listing_put_text (table, stage->ending != NULL ? stage->ending : "open");
  put_entries (table, stage->outcomes);
  safeguard_listing_put_count (
      table,
      count_working_days (log->policy, stage->began, stage->ended != 0 ? stage->ended : log->on));
}

void
safeguard_dispute_add_tables (const SafeguardContext *context,
                              SafeguardResult *result,
                              GPtrArray *out)
{
  static const SafeguardListingColumn columns[] = {
      {"number", "Stage number", SAFEGUARD_COLUMN_COUNT, FALSE},
      {"stage", "Stage", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"began", "Began", SAFEGUARD_COLUMN_DAY, FALSE},
      {"by", "Challenged by", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"challenge", "Challenge", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"wanted", "Outcome wanted", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"acknowledged", "Acknowledged", SAFEGUARD_COLUMN_DAY, TRUE},
      {"responded", "First response", SAFEGUARD_COLUMN_DAY, TRUE},
      {"response", "Response", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"due", "Due", SAFEGUARD_COLUMN_DAY, TRUE},
      {"suggested", "Suggested date", SAFEGUARD_COLUMN_DAY, TRUE},
      {"ended", "Ended", SAFEGUARD_COLUMN_DAY, FALSE},
      {"state", "Status", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"outcome", "Outcome", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"working_days", "Working days", SAFEGUARD_COLUMN_COUNT, FALSE},
      {0},
  };
  g_autoptr (SafeguardDisputeLog) log = safeguard_dispute_log_new (result);
  SafeguardListing *table = safeguard_listing_new ("stages", "Stages", columns);
  const GPtrArray *items = safeguard_result_peek_plan (result)->items;
  g_autoptr (GHashTable) by_id = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < items->len; i++)
    g_hash_table_insert (by_id, (char *)safeguard_checklist_item_get_id (items->pdata[i]),
                         items->pdata[i]);
  for (guint i = 0; i < log->stages->len; i++)
    {
      const SafeguardDisputeStage *stage = &g_array_index (log->stages, SafeguardDisputeStage, i);
      g_autofree char *id = safeguard_dispute_make_id ("outcome", stage);
      SafeguardChecklistItem *item = g_hash_table_lookup (by_id, id);

      put_stage (table, log, stage,
                 item != NULL ? safeguard_checklist_item_peek_parts (item)
                              : &(SafeguardItemParts){0});
    }
  g_ptr_array_add (out, table);
}
