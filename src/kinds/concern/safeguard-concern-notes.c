/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The reviews of a concern's notes. */
#include "safeguard-concern-internal.h"
#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-record-private.h"
#include "kinds/common/safeguard-stored-note-private.h"

/* A long list of forms helps nobody. The others are offered once these are done. */
#define MAX_REVIEW_STEPS 10

/* (transfer full) */
static GPtrArray *
list_open (const SafeguardWorry *worry, const SafeguardFacts *facts)
{
  g_autoptr (SafeguardNotes) settled = safeguard_notes_settle (worry->details.notes, facts);
  GPtrArray *open
      = settled != NULL ? safeguard_note_list_open (settled, facts) : g_ptr_array_new ();

  for (guint i = 0; i < open->len; i++)
    open->pdata[i] = g_strdup (open->pdata[i]);
  g_ptr_array_set_free_func (open, g_free);
  return open;
}

static gboolean
has_open_facts (const SafeguardWorry *worry, const SafeguardFacts *facts)
{
  g_autoptr (GPtrArray) open = list_open (worry, facts);

  return open->len > 0;
}

gboolean
safeguard_worry_is_unchecked (const SafeguardWorry *worry)
{
  return worry->details.notes != NULL
         && (!worry->is_reviewed || has_open_facts (worry, worry->details.facts));
}

void
safeguard_concern_read_open_case_note (SafeguardConcernFile *file, SafeguardConcernEntry *entry)
{
  const SafeguardNode *fields = safeguard_event_peek_payload (entry->entry.event, NULL);

  safeguard_stored_note_apply_news (entry->note, file->thresholds->vocabulary, fields);
  if (safeguard_stored_note_get_news (fields) == SAFEGUARD_NEWS_POSSIBLE_EMERGENCY)
    safeguard_text_danger_doubt_note (file->result, entry->entry.event);
}

/* Whether @worry is a note after closure that reads as a concern, which its writer denies and
 * nobody has read. */
static gboolean
is_denied_and_unread (const SafeguardConcernFile *file, const SafeguardWorry *worry)
{
  const SafeguardCaseEntry *closure = file->casework->closure, *entry = &worry->entry->entry;

  if (closure == NULL || entry->position <= closure->position || entry->is_late)
    return FALSE;

  SafeguardEvent *note = entry->event;
  const char *said = worry->details.notes != NULL
                         ? safeguard_event_peek_particular (note, SAFEGUARD_FIELD_NEW_CONCERN)
                         : NULL;

  return said != NULL && safeguard_word_to_answer (said) == 0
         && safeguard_stored_note_get_news (safeguard_event_peek_payload (note, NULL))
                >= SAFEGUARD_NEWS_CONCERN
         && worry->report.tasks == NULL && !worry->is_reviewed;
}

void
safeguard_concern_warn_of_denied_notes (SafeguardConcernFile *file)
{
  for (guint i = 0; i < file->worries->len; i++)
    {
      const SafeguardWorry *worry = file->worries->pdata[i];
      const SafeguardCaseEntry *note = &worry->entry->entry;

      if (!is_denied_and_unread (file, worry))
        continue;

      g_autofree char *day = safeguard_day_number_to_text (note->at.day);

      safeguard_result_take_warning (
          file->result,
          g_strdup_printf (
              "The note of %s, after the case closed, may describe harm. Its writer "
              "said that it is not a new concern. Read the note, and record a review of it.",
              day));
    }
}

/* Danger that is over is still a sign of harm. */
void
safeguard_worry_end_noted_fact (SafeguardConcernFile *file, SafeguardWorry *worry, int fact)
{
  SafeguardNotes *note = worry->details.notes;
  const char *id = safeguard_vocabulary_get_ids (file->thresholds->vocabulary)[fact];

  if (note == NULL || safeguard_notes_is_rejected (note, id))
    return;

  SafeguardSuggestion *one = safeguard_notes_find (note, id);

  if (fact == file->danger
      && (note->hint == SAFEGUARD_LEADS_TO_DANGER
          || (one != NULL && one->said != SAFEGUARD_MENTION_DENIED)))
    note->hint = SAFEGUARD_LEADS_TO_SIGN;
  g_ptr_array_remove (note->suggestions, one);
}

static void
set_answer (SafeguardConcernFile *file, SafeguardWorry *worry, const SafeguardNode *value)
{
  SafeguardNotes *note = worry->details.notes;
  int fact = safeguard_vocabulary_find (file->thresholds->vocabulary, value->key);
  gboolean is_confirmed = safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED);
  guint place;

  if (g_ptr_array_find_with_equal_func (note->rejected, value->key, g_str_equal, &place))
    g_ptr_array_remove_index (note->rejected, place);
  if (safeguard_note_review_says (value, SAFEGUARD_REVIEW_REJECTED)
      && safeguard_note_can_review (note, value->key))
    safeguard_notes_reject (note, value->key);
  if (note->hint < SAFEGUARD_LEADS_TO_SIGN && safeguard_hint_get_fact (note->hint) != NULL
      && safeguard_notes_is_rejected (note, safeguard_hint_get_fact (note->hint)))
    note->hint = SAFEGUARD_LEADS_TO_NONE;
  if (is_confirmed)
    {
      safeguard_concern_set_truth (worry->details.facts, fact, SAFEGUARD_TRUTH_PRESENT);
      if (fact != SAFEGUARD_NO_FACT)
        file->n_denied[fact] = 0;
    }
}

/* The last review of a note counts, so it takes back what an earlier one confirmed. */
static void
undo_confirmation (SafeguardConcernFile *file, SafeguardWorry *worry, const char *id)
{
  int fact = safeguard_vocabulary_find (file->thresholds->vocabulary, id);

  for (SafeguardWorry *one = worry; one != NULL; one = one->confirmation)
    if (safeguard_concern_get_truth (one->details.facts, fact) == SAFEGUARD_TRUTH_PRESENT)
      {
        safeguard_concern_set_truth (one->details.facts, fact, SAFEGUARD_TRUTH_UNKNOWN);
        safeguard_facts_clear (file->reported, (guint)fact);
        one->is_changed = TRUE;
      }
}

void
safeguard_concern_review_note (SafeguardConcernFile *file, SafeguardConcernEntry *entry)
{
  SafeguardEvent *review = entry->entry.event;
  SafeguardWorry *worry = entry->reviews != NULL ? entry->reviews->of_note : NULL;

  if (worry == NULL)
    {
      if (entry->facts != NULL)
        safeguard_note_review_warn_of_missing_note (file->result, review);
      return;
    }

  const char *read = safeguard_event_peek_particular (review, SAFEGUARD_FIELD_NOTE_CHECKSUM);
  g_autofree char *checksum = safeguard_note_get_checksum (worry->entry->entry.event);
  gboolean is_empty = TRUE;

  /* A review says nothing about words that a correction has added since. But a fact that it
   * confirmed is not only suggested. Danger is the exception, because it may have ended since. */
  gboolean is_current = read == NULL || g_str_equal (read, checksum);

  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (review, NULL))
    if (safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED)
        || safeguard_note_review_says (value, SAFEGUARD_REVIEW_REJECTED)
        || safeguard_note_review_says (value, SAFEGUARD_REVIEW_UNSURE))
      {
        if (is_current
            || (safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED)
                && safeguard_notes_find (worry->details.notes, value->key) != NULL
                && safeguard_vocabulary_find (file->thresholds->vocabulary, value->key)
                       != file->danger))
          set_answer (file, worry, value);
        if (!safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED))
          undo_confirmation (file, worry, value->key);
        is_empty = FALSE;
      }
  if (is_current)
    worry->is_reviewed = worry->is_changed = TRUE;
  if (is_current && is_empty && safeguard_worry_is_unchecked (worry))
    safeguard_case_events_warn_of_empty (file->result, review);
  for (; worry != NULL; worry = worry->confirmation)
    if (worry->is_changed)
      {
        worry->is_changed = FALSE;
        safeguard_worry_revise (file, worry, 0, TRUE);
      }
}

void
safeguard_worry_class_note (SafeguardWorry *worry)
{
  SafeguardNotes *note = worry->details.notes;
  const char *guess = safeguard_hint_get_fact (note->hint);

  /* What the note states still counts, and so does any sign of danger. Social care has to
   * decide on possible harm itself. */
  if (note->hint == SAFEGUARD_LEADS_TO_SIGN && safeguard_notes_find (note, guess) == NULL
      && !safeguard_worry_is (worry, SAFEGUARD_REPORT_WITH_SOCIAL_CARE))
    safeguard_notes_reject (note, guess);
  worry->is_reviewed = TRUE;
}

void
safeguard_concern_class_note (SafeguardConcernFile *file, const SafeguardConcernEntry *entry)
{
  const char *id = safeguard_event_peek_particular (entry->entry.event, SAFEGUARD_FIELD_NOTE);
  const SafeguardConcernEntry *named = id != NULL ? g_hash_table_lookup (file->by_id, id) : NULL;
  SafeguardWorry *worry = named != NULL ? named->of_note : NULL;

  if (worry == NULL || !safeguard_case_entry_covers (&entry->entry, &worry->report)
      || safeguard_observed_is_unmatched (entry->entry.event))
    return;
  safeguard_worry_class_note (worry);
  safeguard_worry_revise (file, worry, 0, TRUE);
}

static gboolean
is_one_form (SafeguardEvent *note, SafeguardEvent *observed)
{
  return safeguard_event_is_of_type (note, SAFEGUARD_EVENT_NOTE)
         && safeguard_event_is_of_type (observed, SAFEGUARD_EVENT_OBSERVED)
         && safeguard_event_peek_particular (observed, SAFEGUARD_FIELD_NOTE) == NULL
         && safeguard_event_peek_moment (note)->day == safeguard_event_peek_moment (observed)->day
         && g_strcmp0 (safeguard_event_peek_particular (note, SAFEGUARD_FIELD_RECORDED_BY),
                       safeguard_event_peek_particular (observed, SAFEGUARD_FIELD_RECORDED_BY))
                == 0;
}

/* Takes two entries as they were first made. Returns whether they were one form. */
static gboolean
pair_entries (SafeguardConcernFile *file, SafeguardEvent *note, SafeguardEvent *observed)
{
  if (!is_one_form (note, observed))
    return FALSE;

  SafeguardConcernEntry *written = g_hash_table_lookup (file->by_id, safeguard_event_get_id (note));
  const SafeguardConcernEntry *chosen
      = g_hash_table_lookup (file->by_id, safeguard_event_get_id (observed));

  if (written != NULL && chosen != NULL)
    written->has_indicators
        = written->entry.at.day == chosen->entry.at.day
          && safeguard_event_peek_particular (chosen->entry.event, SAFEGUARD_FIELD_NOTE) == NULL
          && !safeguard_observed_is_unmatched (chosen->entry.event);
  return TRUE;
}

/* Retracted entries take part, so that their indicators do not pass to another note. */
void
safeguard_concern_pair_notes (SafeguardConcernFile *file)
{
  const GPtrArray *versions = safeguard_history_get_versions (file->result->context.history);
  const SafeguardEntryOrder *order = safeguard_entry_order_peek (file->result);
  SafeguardEvent *previous = NULL;

  if (!g_ptr_array_find_with_equal_func ((GPtrArray *)versions, SAFEGUARD_EVENT_OBSERVED,
                                         (GEqualFunc)safeguard_event_is_of_type, NULL))
    return;
  for (guint i = 0; i < versions->len; i++)
    {
      SafeguardEvent *event = versions->pdata[i];
      gboolean is_correction = safeguard_entry_order_find (order, event, NULL).number != i + 1;

      if (is_correction
          || (previous != NULL
              && (pair_entries (file, previous, event) || pair_entries (file, event, previous))))
        previous = NULL;
      else if (!safeguard_event_is_of_type (event, SAFEGUARD_EVENT_FACTS))
        previous = event;
    }
}

static gboolean
awaits_review (const SafeguardWorry *worry)
{
  const SafeguardCaseTask *task
      = safeguard_worry_is (worry, SAFEGUARD_REPORT_UNCHECKED) ? worry->report.tasks : NULL;

  while (task != NULL && task->ended_by != NULL)
    task = task->next_of_report;
  return task != NULL;
}

gboolean
safeguard_concern_needs_review (SafeguardResult *result)
{
  const SafeguardConcernFile *file = safeguard_concern_peek_file (result);

  for (guint i = file->worries->len; file->current != NULL && i-- > 0;)
    if (awaits_review (file->worries->pdata[i])
        && safeguard_worry_is_current (file, file->worries->pdata[i])
        && has_open_facts (file->worries->pdata[i], file->current->facts))
      return TRUE;
  return FALSE;
}

static int
compare_urgency (gconstpointer a, gconstpointer b)
{
  return (int)(*(SafeguardCaseReport *const *)b)->meaning.answer->action
         - (int)(*(SafeguardCaseReport *const *)a)->meaning.answer->action;
}

void
safeguard_concern_add_review_steps (SafeguardResult *result, GPtrArray *out)
{
  const SafeguardConcernFile *file = safeguard_concern_peek_file (result);
  g_autoptr (GPtrArray) worries = g_ptr_array_new ();

  for (guint i = 0; i < file->worries->len; i++)
    if (awaits_review (file->worries->pdata[i])
        || is_denied_and_unread (file, file->worries->pdata[i]))
      g_ptr_array_add (worries, file->worries->pdata[i]);
  if (worries->len > MAX_REVIEW_STEPS)
    g_ptr_array_sort (worries, compare_urgency);
  for (guint i = 0; i < MIN (worries->len, MAX_REVIEW_STEPS); i++)
    {
      const SafeguardWorry *worry = worries->pdata[i];
      g_autoptr (GPtrArray) open = list_open (worry, worry->details.facts);
      g_autoptr (SafeguardFields) fields = safeguard_note_review_describe_step (
          file->thresholds->vocabulary, worry->entry->entry.event, open);

      safeguard_result_add_step (result, out, fields, NULL);
    }
}
