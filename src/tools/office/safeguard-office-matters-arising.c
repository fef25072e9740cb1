/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Applies what a meeting recorded about an earlier meeting's actions and decisions. */
#include "safeguard-office-stored-private.h"

#include "safeguard-event-fields-private.h"
#include "safeguard-name-key-private.h"
#include "safeguard-result-private.h"
#include "safeguard-texts-private.h"

typedef struct
{
  const SafeguardYearStored *from;
  const char *meeting, *action, *decision, *status;
  SafeguardDayNumber day, due;
} Matter;

static int
compare_matters (gconstpointer a, gconstpointer b)
{
  return (int)((const Matter *)a)->day - (int)((const Matter *)b)->day;
}

/* Oldest first. (transfer full) */
static GArray *
list_matters (const SafeguardYearRecords *records)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Matter));

  SAFEGUARD_OFFICE_FOREACH (SafeguardYearStored, stored, records->counted)
    {
      SafeguardTable *table = stored->result != NULL && stored->result->kind->has_agenda
                                  ? safeguard_result_find_table (stored->result, "matters-arising")
                                  : NULL;

      for (guint row = 0; row < safeguard_stored_count_rows (table); row++)
        {
          Matter matter = {stored,
                           safeguard_stored_get_text (table, row, "meeting"),
                           safeguard_stored_get_text (table, row, "action"),
                           safeguard_stored_get_text (table, row, "decision"),
                           safeguard_stored_get_text (table, row, "status"),
                           safeguard_stored_get_day (table, row, "date"),
                           safeguard_stored_get_day (table, row, "due")};

          g_array_append_val (all, matter);
        }
    }
  g_array_sort (all, compare_matters);

  return all;
}

static void
index_row (GHashTable *index, SafeguardAreaRecord *record, const char *ref, gpointer row)
{
  if (record == NULL || !g_str_equal (safeguard_area_record_get_kind (record), "meeting"))
    return;
  if (!g_hash_table_contains (index, ref))
    g_hash_table_insert (index, (char *)ref, g_ptr_array_new ());
  g_ptr_array_add (g_hash_table_lookup (index, ref), row);
}

/* The date of the last entry about the action in its own record. */
static SafeguardDayNumber
find_last_change (const SafeguardYearStored *stored, const char *action)
{
  const GPtrArray *events = stored->result->context.action_events;

  for (guint i = events->len; i-- > 0;)
    if (safeguard_name_matches (safeguard_event_peek_particular (events->pdata[i], "action"),
                                action, SAFEGUARD_NAME_OF_PERSON))
      return safeguard_event_peek_moment (events->pdata[i])->day;

  return 0;
}

static gboolean
review_action (SafeguardYearRecords *records, GHashTable *index, const Matter *matter)
{
  g_autofree char *ref = g_strconcat (matter->meeting, "/", matter->action, NULL);
  const GPtrArray *rows = g_hash_table_lookup (index, ref);
  SafeguardYearAction *action = NULL;

  /* A reference may be used again in a later year. */
  for (guint i = 0; rows != NULL && i < rows->len; i++)
    {
      SafeguardYearAction *one = rows->pdata[i];

      if (one->raised <= matter->day && (action == NULL || one->raised > action->raised))
        action = one;
    }
  if (action == NULL)
    return FALSE;
  if (find_last_change (g_hash_table_lookup (records->results, action->record), matter->action)
      > matter->day)
    return TRUE;
  if (matter->due != 0)
    action->due = matter->due;
  action->is_dropped = g_strcmp0 (matter->status, "dropped") == 0;
  if (!action->is_dropped && g_strcmp0 (matter->status, "completed") != 0)
    action->ended = 0;
  else if (action->ended == 0)
    action->ended = matter->day;

  return TRUE;
}

static gboolean
confirm_decisions (SafeguardYearRecords *records, GHashTable *index, const Matter *matter)
{
  const GPtrArray *rows = g_hash_table_lookup (index, matter->meeting);
  const SafeguardYearDecision *latest = NULL;
  gboolean is_found = FALSE, is_changed = FALSE, has_more = FALSE;

  for (guint i = 0; rows != NULL && i < rows->len; i++)
    {
      const SafeguardYearDecision *one = rows->pdata[i];

      if (one->day <= matter->day && (latest == NULL || one->day > latest->day))
        latest = one;
    }
  for (guint i = 0; latest != NULL && i < rows->len; i++)
    {
      SafeguardYearDecision *one = rows->pdata[i];

      if (one->record != latest->record)
        continue;

      gboolean is_named
          = matter->decision == NULL
            || safeguard_name_matches (one->title, matter->decision, SAFEGUARD_NAME_OF_PERSON);

      if (is_named && one->needs_confirming)
        {
          one->needs_confirming = one->is_not_taken = FALSE;
          one->outcome = "Confirmed";
          /* It takes effect, and is counted, when it is confirmed. */
          one->day = matter->day;
          is_changed = TRUE;
        }
      is_found |= is_named && !one->is_not_taken;
      has_more |= one->needs_confirming;
    }
  if (is_changed && !has_more)
    ((SafeguardYearStored *)g_hash_table_lookup (records->results, latest->record))->is_confirmed
        = TRUE;

  return is_found;
}

static void
report_unmatched (SafeguardYearRecords *records, const Matter *matter)
{
  SafeguardYearRemark remark
      = {matter->from->at, SAFEGUARD_YEAR_REMARK_FAULT,
         matter->action != NULL
             ? safeguard_texts_print (
                 records->texts,
                 "no earlier meeting has the action %s/%s, so its progress is not counted",
                 matter->meeting, matter->action)
             : safeguard_texts_print (
                 records->texts,
                 "a confirmation matches no decision of meeting %s, so it is not counted",
                 matter->meeting)};

  g_array_append_val (records->remarks, remark);
}

void
safeguard_year_records_follow_up (SafeguardYearRecords *self)
{
  g_autoptr (GArray) matters = list_matters (self);
  g_autoptr (GHashTable) actions = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                                             (GDestroyNotify)g_ptr_array_unref);
  g_autoptr (GHashTable) decisions = safeguard_name_table_new (SAFEGUARD_NAME_OF_PERSON, NULL,
                                                               (GDestroyNotify)g_ptr_array_unref);

  SAFEGUARD_OFFICE_FOREACH (SafeguardYearAction, action, self->actions)
    index_row (actions, action->record, action->ref, action);
  SAFEGUARD_OFFICE_FOREACH (SafeguardYearDecision, decision, self->decisions)
    index_row (decisions, decision->record, decision->ref, decision);
  SAFEGUARD_OFFICE_FOREACH (Matter, matter, matters)
    if (matter->action != NULL ? !review_action (self, actions, matter)
                               : g_strcmp0 (matter->status, "confirmed") == 0
                                     && !confirm_decisions (self, decisions, matter))
      report_unmatched (self, matter);
}
