/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A note that is dated after the response to it, usually because its date was left empty. */
#include "safeguard-concern-internal.h"

#include "kinds/common/safeguard-stored-note-private.h"

/* The earliest of the @responses that was entered after @review, and is dated between it and its
 * @note. NULL if there is none. */
static SafeguardEvent *
find_response (const SafeguardEntryOrder *order,
               const GPtrArray *responses,
               SafeguardEvent *note,
               SafeguardEvent *review)
{
  guint reviewed = safeguard_entry_order_find (order, review, NULL).number;
  SafeguardEvent *found = review;

  for (guint i = 0; i < responses->len; i++)
    {
      SafeguardEvent *one = responses->pdata[i];

      if (safeguard_event_get_day_number (one) < safeguard_event_get_day_number (found)
          && safeguard_moment_compare (safeguard_event_peek_moment (one),
                                       safeguard_event_peek_moment (note))
                 >= 0
          && safeguard_entry_order_find (order, one, NULL).number > reviewed)
        found = one;
    }

  return found != review ? found : NULL;
}

/* A review moves back only as far as a response. Moving it to the note's own date could put a new
 * report into an episode that has closed. */
void
safeguard_concern_redate_reviews (SafeguardHistory *history, SafeguardThresholds *thresholds)
{
  const GPtrArray *events = safeguard_history_get_events (history);
  const GPtrArray *versions = safeguard_history_get_versions (history);

  if (versions == events || !safeguard_history_has_type (history, SAFEGUARD_EVENT_NOTE_REVIEWED))
    return;

  const SafeguardNode *types = safeguard_casework_rules_get_default (
      safeguard_thresholds_peek_casework (thresholds), "act-on-reports");
  g_autoptr (GPtrArray) responses = g_ptr_array_new ();
  SafeguardEntryOrder *order = safeguard_entry_order_new (history);

  for (guint i = 0; i < events->len; i++)
    if (safeguard_node_list_has (types, safeguard_event_get_event_type (events->pdata[i])))
      g_ptr_array_add (responses, events->pdata[i]);
  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *review = events->pdata[i];
      const char *id = safeguard_note_review_get_note (review);
      SafeguardEvent *note = id != NULL ? safeguard_history_find (history, id) : NULL;
      SafeguardEvent *first
          = note != NULL
                ? versions->pdata[safeguard_entry_order_find (order, note, NULL).number - 1]
                : NULL;
      SafeguardEvent *response = first != note
                                         && safeguard_event_get_day_number (first)
                                                == safeguard_event_get_day_number (review)
                                     ? find_response (order, responses, note, review)
                                     : NULL;

      if (response != NULL)
        safeguard_history_replace (
            history, i, safeguard_event_copy_at (review, *safeguard_event_peek_moment (response)));
    }
  safeguard_entry_order_free (order);
}

/* The note or review that has an open response, and is dated after @response although it was
 * entered first. NULL if there is none, or its date is not the day on which it was typed. */
static const SafeguardCaseEntry *
find_later_note (const SafeguardConcernFile *file, const SafeguardCaseEntry *response)
{
  for (guint i = file->casework->tasks->len; i-- > 0;)
    {
      const SafeguardCaseTask *task = file->casework->tasks->pdata[i];

      if (task->ended_by != NULL || task->report == NULL || !task->step->is_response)
        continue;

      const SafeguardCaseEntry *report = task->report->entry;
      const SafeguardCaseEntry *note = safeguard_case_entry_get_origin (report);
      const SafeguardCaseEntry *later = note->at.day > response->at.day ? note : report;

      if (note->event != NULL && safeguard_event_is_note (note->event)
          && report->entered < response->entered && later->at.day > response->at.day
          && safeguard_entry_get_delay (&(SafeguardEntry){
                 later->event, .recorded = safeguard_event_peek_recorded (later->event)})
                 == 0)
        return later;
    }

  return NULL;
}

char *
safeguard_concern_explain_note_date (const SafeguardConcernFile *file)
{
  const SafeguardCaseEntry *response
      = file->actions != NULL ? file->actions->pdata[file->actions->len - 1] : NULL;
  const SafeguardCaseEntry *later = response != NULL ? find_later_note (file, response) : NULL;

  if (later == NULL)
    return NULL;

  const char *what = later->note != NULL ? "confirmation" : "note";
  g_autofree char *name = safeguard_concern_name_event (file->result, response->type);
  g_autofree char *day = safeguard_day_number_to_text (later->at.day);
  g_autofree char *earlier = safeguard_day_number_to_text (response->at.day);

  return g_strdup_printf ("The %s of %s is dated after '%s' on %s, so its task is still open. If "
                          "the %s's date is wrong, correct it.",
                          what, day, name, earlier, what);
}
