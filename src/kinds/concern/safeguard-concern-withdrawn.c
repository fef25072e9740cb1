/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-concern-withdrawn-private.h"

#include "safeguard-concern-file-private.h"
#include "safeguard-history-index-private.h"
#include "safeguard-note-review-private.h"
#include "safeguard-plain-notes-private.h"
#include "safeguard-ruling-sources-private.h"
#include "safeguard-step-done-private.h"
#include "safeguard-stored-note-private.h"
#include "safeguard-summary-notices-private.h"
#include "safeguard-summary-questions-private.h"
#include "safeguard-text-danger-private.h"

/* The entries of one form are stored within this time of each other. */
constexpr gint64 SAME_FORM = G_TIME_SPAN_MINUTE;

/* The whole reason must say this, because "Wrong child named, will retype" means something else. */
static const char wrong_child[]
    = "^\\W*((this|it|note|was|entered|added|put|typed|recorded|on|to|for|against|the)\\s+)*"
      "wrong\\s+(pupil|child|student)(\\W+s\\s+(record|file))?\\W*$";

/* Whether @entry only described the child on the day that @note was typed, or only followed it up.
 */
static gboolean
came_with_note (const SafeguardConcernEntry *entry, SafeguardEvent *note, guint withdrawn)
{
  const SafeguardCaseEntry *base = &entry->entry;

  if (base->event == NULL || base->tick != NULL
      || g_str_equal (base->type, SAFEGUARD_EVENT_NOTE_REVIEWED))
    return TRUE;

  gint64 typed = safeguard_event_peek_recorded (note);

  return g_str_equal (base->type, SAFEGUARD_EVENT_FACTS) && entry->unknown == NULL
         && entry->seen == NULL && entry->not_understood == NULL && base->entered <= withdrawn
         && entry->recorded != G_MININT64 && typed != G_MININT64
         && safeguard_moment_from_instant (entry->recorded).day
                == safeguard_moment_from_instant (typed).day;
}

static gboolean
reports_something (const SafeguardWorry *worry)
{
  return (worry->report.signs != NULL && worry->report.signs->len > 0)
         || worry->report.meaning.severity != SAFEGUARD_SEVERITY_NONE || worry->details.nothing_fits
         || worry->details.is_unclear || safeguard_worry_is (worry, SAFEGUARD_REPORT_UNCHECKED);
}

/* The last note that was withdrawn, or NULL. */
static const SafeguardRetraction *
find_last_note (SafeguardHistory *history)
{
  const SafeguardRetraction *one, *last = NULL;

  for (guint i = 0; (one = safeguard_history_get_retraction (history, i)) != NULL; i++)
    if (safeguard_event_is_note (one->event))
      last = one;

  return last;
}

/* A record with an earlier date may have had a reason of its own. */
static gboolean
began_before (const SafeguardConcernFile *file, SafeguardEvent *note)
{
  for (guint i = 0; i < file->n_entries; i++)
    if (file->entries[i].entry.at.day < safeguard_event_get_day_number (note))
      return TRUE;

  return FALSE;
}

static gboolean
is_withdrawn (const SafeguardConcernFile *file)
{
  const SafeguardRetraction *one;
  guint n = 0;

  while ((one = safeguard_history_get_retraction (file->result->context.history, n++)) != NULL
         && !safeguard_event_is_note (one->event))
    continue;
  if (one == NULL || began_before (file, one->event))
    return FALSE;
  for (guint i = 0; i < file->n_entries; i++)
    if (!came_with_note (&file->entries[i], one->event, one->n_versions))
      return FALSE;
  for (guint i = 0; i < file->worries->len; i++)
    if (reports_something (file->worries->pdata[i]))
      return FALSE;
  return TRUE;
}

/* --- whether to ask before the record closes */

/* Where the first version of @event was stored. */
static guint
find_position (SafeguardHistory *history, SafeguardEvent *event)
{
  const GPtrArray *versions = safeguard_history_get_versions (history);
  guint i = 0;

  while (i < versions->len
         && g_strcmp0 (safeguard_event_get_id (versions->pdata[i]), safeguard_event_get_id (event))
                != 0)
    i++;

  return i;
}

static gboolean
describes_child (const SafeguardConcernFile *file, SafeguardEvent *facts)
{
  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (facts, NULL))
    if (g_str_equal (value->key, SAFEGUARD_FIELD_AGE)
        || g_str_equal (value->key, SAFEGUARD_FIELD_BIRTH)
        || g_str_equal (value->key, SAFEGUARD_FIELD_EXPECTED_BIRTH)
        || (!g_str_equal (value->key, SAFEGUARD_FACT_REPORTER)
            && safeguard_vocabulary_find (file->thresholds->vocabulary, value->key)
                   != SAFEGUARD_NO_FACT))
      return TRUE;

  return FALSE;
}

/* Whether the record had been started when @note was typed. A note's own form says first who keeps
 * the record, and that does not count. */
static gboolean
was_started_before (const SafeguardConcernFile *file, SafeguardEvent *note)
{
  SafeguardHistory *history = file->result->context.history;
  guint position = find_position (history, note);

  for (guint i = 0; i < file->n_entries; i++)
    {
      const SafeguardConcernEntry *entry = &file->entries[i];
      SafeguardEvent *event = entry->entry.event;

      if (event != NULL && safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS)
          && find_position (history, event) < position
          && (describes_child (file, event)
              || entry->recorded + SAME_FORM < safeguard_event_peek_recorded (note)))
        return TRUE;
    }

  return FALSE;
}

static gboolean
was_on_wrong_child (SafeguardResult *result, SafeguardEvent *note)
{
  g_autoptr (GHashTable) ids = g_hash_table_new (g_str_hash, g_str_equal);

  g_hash_table_add (ids, (gpointer)safeguard_event_get_id (note));
  for (guint i = 0; i < result->log->len; i++)
    {
      SafeguardEvent *event = result->log->pdata[i];
      const char *corrects = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_CORRECTS);

      if (corrects == NULL || !g_hash_table_contains (ids, corrects))
        continue;
      g_hash_table_add (ids, (gpointer)safeguard_event_get_id (event));
      if (!safeguard_event_is_of_type (event, SAFEGUARD_EVENT_RETRACTED))
        continue;

      const char *reason = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_REASON);

      return reason != NULL && g_regex_match_simple (wrong_child, reason, G_REGEX_CASELESS, 0);
    }

  return FALSE;
}

static gboolean
may_have_own_concern (const SafeguardConcernFile *file)
{
  const SafeguardRetraction *one;

  for (guint i = 0;
       (one = safeguard_history_get_retraction (file->result->context.history, i)) != NULL; i++)
    if (safeguard_event_is_note (one->event)
        && (!was_on_wrong_child (file->result, one->event)
            || was_started_before (file, one->event)))
      return TRUE;

  return FALSE;
}

/* --- danger that may be typed again */

static gboolean
suggests_danger (const SafeguardConcernFile *file, SafeguardEvent *note)
{
  g_autoptr (SafeguardNotes) read = safeguard_stored_note_load_under (
      file->result->context.policy, file->thresholds->vocabulary,
      safeguard_event_peek_payload (note, NULL));

  return read != NULL && safeguard_stored_note_find_highest (read) == SAFEGUARD_LEADS_TO_DANGER;
}

/* Whether the note was typed again, somebody has answered for its danger, or the case has closed
 * since it was withdrawn. */
static gboolean
is_followed_up (const SafeguardPlan *plan, const SafeguardRetraction *note)
{
  const SafeguardConcernFile *file = safeguard_concern_peek_file (plan->result);
  SafeguardHistory *history = plan->result->context.history;
  const GPtrArray *versions = safeguard_history_get_versions (history);
  const char *id = safeguard_event_get_id (note->event);
  const char *fact
      = file->danger != SAFEGUARD_NO_FACT
            ? safeguard_vocabulary_get_fact (file->thresholds->vocabulary, (guint)file->danger)->id
            : NULL;

  if (plan->status == SAFEGUARD_RECORD_STATUS_CLOSED && versions->len > note->n_versions)
    return TRUE;
  for (guint i = 0, position = find_position (history, note->event); i < versions->len; i++)
    {
      SafeguardEvent *event = versions->pdata[i];
      const char *danger = fact != NULL ? safeguard_event_peek_particular (event, fact) : NULL;

      if (safeguard_history_find (history, safeguard_event_get_id (event)) == NULL)
        continue;
      if (safeguard_event_is_note (event)
          && ((i > position && suggests_danger (file, event))
              || g_strcmp0 (
                     safeguard_event_peek_particular (event, SAFEGUARD_FIELD_NOTE_TEXT),
                     safeguard_event_peek_particular (note->event, SAFEGUARD_FIELD_NOTE_TEXT))
                     == 0))
        return TRUE;
      /* An answer about this child says nothing about the child whom the note was for. */
      if (danger != NULL && i > position && !was_on_wrong_child (plan->result, note->event)
          && (safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS)
                  ? safeguard_word_to_answer (danger) >= 0
                  : g_strcmp0 (safeguard_note_review_get_note (event), id) == 0
                        && !g_str_equal (danger, SAFEGUARD_REVIEW_UNSURE)))
        return TRUE;
    }

  return FALSE;
}

/* --- the tasks */

static const SafeguardItemParts concern_check = {
    .name = "Check whether you still have a concern",
    .to_do_label = "If you still have a concern, record it. If not, mark this as done.",
    .done_label = "Checked whether there is still a concern",
    .headline = "A note was withdrawn. Do you still have a concern about this child?",
    .brief = "Check whether you still have a concern",
    .why = "Withdrawing a note does not show that there is no concern.",
    .urgency = SAFEGUARD_URGENCY_NEXT,
};

static const SafeguardItemParts danger_check = {
    .name = "Check whether a withdrawn note needs entering again",
    .to_do_label = "If the withdrawn note is true of any child, enter it on their record. Call 999 "
                   "if a child is in danger now.",
    .done_label = "Checked whether a withdrawn note needs entering again",
    .headline = "A note was withdrawn. Check today whether it needs entering again.",
    .brief = "Today: check a withdrawn note",
    .why = "The note may have described danger, and nothing has replaced it.",
    .urgency = SAFEGUARD_URGENCY_TODAY,
    .stated_urgency = SAFEGUARD_URGENCY_TODAY,
};

/* Returns whether the task is open. Each note has at most one. */
static gboolean
add_check (SafeguardPlan *plan, SafeguardItemParts parts, SafeguardEvent *note)
{
  g_autoptr (GHashTable) ticks = safeguard_step_done_index (plan->result);
  g_autofree char *id = safeguard_item_make_id (SAFEGUARD_STEP_CHECK_WITHDRAWN, NULL,
                                                safeguard_event_get_id (note));
  SafeguardEvent *tick = g_hash_table_lookup (ticks, id);

  for (guint i = 0; i < plan->items->len; i++)
    if (g_str_equal (safeguard_checklist_item_get_id (plan->items->pdata[i]), id))
      return FALSE;
  parts.id = id;
  parts.act = SAFEGUARD_EVENT_STEP_DONE;
  parts.anywhere = parts.is_own_advice = TRUE;
  parts.state = tick != NULL ? SAFEGUARD_ITEM_STATE_DONE : SAFEGUARD_ITEM_STATE_DUE;
  if (tick != NULL)
    {
      parts.done = safeguard_event_get_day_number (tick);
      parts.ended_by = safeguard_event_get_id (tick);
    }
  else
    plan->status = SAFEGUARD_RECORD_STATUS_OPEN;
  safeguard_plan_add (plan, &parts);

  return tick == NULL;
}

gboolean
safeguard_concern_check_withdrawn_danger (SafeguardPlan *plan)
{
  const SafeguardConcernFile *file = safeguard_concern_peek_file (plan->result);
  const SafeguardRetraction *one, *last = NULL;

  for (guint i = 0;
       (one = safeguard_history_get_retraction (plan->result->context.history, i)) != NULL; i++)
    if (safeguard_event_is_note (one->event) && suggests_danger (file, one->event))
      last = one;

  return last != NULL && !plan->answer.danger && !is_followed_up (plan, last)
         && add_check (plan, danger_check, last->event);
}

gboolean
safeguard_concern_propose_withdrawn (SafeguardPlan *plan)
{
  SafeguardResult *result = plan->result;
  SafeguardSummaryParts *answer = &plan->answer;
  const SafeguardConcernFile *file = safeguard_concern_peek_file (result);

  if (!is_withdrawn (file) || safeguard_text_danger_is_unchecked (&result->context))
    return FALSE;
  safeguard_ruling_fill_sources (SAFEGUARD_RULING (safeguard_result_get_concern (result)), answer);
  safeguard_ruling_omit_first_questions (SAFEGUARD_RULING (result));
  if (safeguard_concern_check_withdrawn_danger (plan)
      || (may_have_own_concern (file)
          && add_check (plan, concern_check, find_last_note (result->context.history)->event)))
    return TRUE;
  answer->headline = g_strdup ("The note was withdrawn, so there is nothing to do. If it was about "
                               "another child, add it to their record.");
  answer->brief = g_strdup ("Nothing is due");
  answer->urgency = SAFEGUARD_URGENCY_NEXT;
  safeguard_summary_add_notice (answer, "If you have a concern about this child, record it again.");
  plan->is_verdict = TRUE;
  plan->closes_when_done = TRUE;

  return TRUE;
}
