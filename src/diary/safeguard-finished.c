/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a concern is finished, and until when that is certain. */
#include "safeguard-finished-private.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "casework/safeguard-casework-private.h"
#include "kinds/concern/safeguard-kind-concern-private.h"
#include "safeguard-allocation-private.h"
#include "safeguard-diary-checklist-private.h"
#include "safeguard-task-private.h"

/* Work can be open although no list shows it yet, as in a care leaver's stage. */
static gboolean
has_open_work (SafeguardResult *result)
{
  const SafeguardCasework *casework = safeguard_concern_peek_file (result)->casework;
  const GPtrArray *items = safeguard_result_peek_plan (result)->items;

  for (guint i = 0;
       i < safeguard_casework_rules_list (casework->rules, SAFEGUARD_CASEWORK_STAGES)->len; i++)
    if (casework->periods[i].length > 0)
      return TRUE;
  for (guint i = 0; i < casework->tasks->len; i++)
    if (((const SafeguardCaseTask *)casework->tasks->pdata[i])->ended_by == NULL)
      return TRUE;
  for (guint i = 0; i < items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (items->pdata[i]);

      if (safeguard_item_parts_is_open (item) || item->state == SAFEGUARD_ITEM_STATE_LATER)
        return TRUE;
    }

  return safeguard_concern_count_unchecked_tasks (result) > 0;
}

/* An entry with a later date has yet to count. A team's list shows the work that a correction took
 * away, for as long as that is news. */
static gboolean
has_unsettled_entry (const SafeguardResult *result)
{
  const SafeguardMoment *at = &result->context.at;
  gint64 news_from = safeguard_day_number_to_instant (at->day - safeguard_feed_get_news_days ());

  for (guint i = 0; i < result->stored->len; i++)
    if (safeguard_event_get_day_number (result->stored->pdata[i]) >= at->day)
      return TRUE;
  for (guint i = 0; i < result->log->len; i++)
    {
      SafeguardEvent *event = result->log->pdata[i];
      gint64 recorded = safeguard_event_peek_recorded (event);

      if (recorded > at->instant
          || (recorded >= news_from
              && safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS) != NULL))
        return TRUE;
    }

  return FALSE;
}

static gboolean
has_rows_in_list (SafeguardResult *result)
{
  g_autoptr (GArray) alarms = safeguard_alarms_new ();
  g_autoptr (GPtrArray) entries = g_ptr_array_new_with_free_func (g_object_unref);
  g_autoptr (GRefString) id = g_ref_string_new ("");

  safeguard_alarms_add (alarms, id, SAFEGUARD_RULING (result));
  safeguard_diary_list_entries (id, SAFEGUARD_RULING (result), NULL, entries, NULL);

  return alarms->len > 0 || entries->len > 0
         || (result->warnings != NULL && result->warnings->len > 0);
}

gint64
safeguard_result_find_finished_until (SafeguardResult *result)
{
  gint64 now = result->context.at.instant, until = G_MAXINT64;

  if (safeguard_concern_peek_file (result) == NULL
      || safeguard_result_get_status (result) != SAFEGUARD_RECORD_STATUS_CLOSED
      || has_open_work (result) || has_unsettled_entry (result) || has_rows_in_list (result))
    return now;

  /* These are the times that `next_change` tries, such as birthdays. Trying one costs as much as
   * the rest of this record's night, so it is assumed to be a change. */
  g_autoptr (GArray) times = g_array_new (FALSE, FALSE, sizeof (gint64));

  result->kind->add_times (result, times);
  for (guint i = 0; i < times->len; i++)
    if (g_array_index (times, gint64, i) > now)
      until = MIN (until, g_array_index (times, gint64, i));

  return until;
}

char *
safeguard_finished_describe_group (const SafeguardAreaRecord *record, SafeguardResult *result)
{
  const char *team = safeguard_allocation_find (record, result).team;
  g_autoptr (GArray) others = safeguard_allocation_list_others (record);
  g_auto (GStrv) not_checked = safeguard_concern_list_not_checked (result);
  GString *text = g_string_new (safeguard_area_get_id (record->area));

  g_string_append_printf (text, "\n%s", team != NULL ? team : "");
  for (guint i = 0; others != NULL && i < others->len; i++)
    g_string_append_printf (text, "\n%s", g_array_index (others, SafeguardAllocation, i).team);
  for (char **phrase = not_checked; phrase != NULL && *phrase != NULL; phrase++)
    g_string_append_printf (text, "\t%s", *phrase);

  return g_string_free (text, FALSE);
}
