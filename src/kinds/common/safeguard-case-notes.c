/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Combines the notes of a record with their reviews. A rejection applies only to the note that was
 * reviewed, so it can never hide what another note says. */
#include "safeguard-common-internal.h"
#include "safeguard-stored-note-private.h"

#include <string.h>

#include "area/safeguard-area-event-private.h"
#include "safeguard-concern-private.h"
#include "safeguard-words-other-child-private.h"

typedef struct
{
  SafeguardEvent *event;
  char *checksum;
  gboolean is_routine;  /* on an open case, it reports nothing new */
  gboolean needs_check; /* it would be routine, but it mentions another child */
  SafeguardNotes *read;
  SafeguardNotes *settled;   /* on its own */
  GHashTable *answers;       /* from a fact to its value in the last review that has one */
  GHashTable *outdated;      /* the facts whose last review was of an earlier text */
  GHashTable *confirmations; /* from a fact to its value in the first review that confirmed it */
} Note;

typedef struct
{
  SafeguardFactsFill *fill;
  const SafeguardVocabulary *vocabulary;
  GPtrArray *notes;
  GHashTable *by_id;
} Notes;

static void
free_note (gpointer data)
{
  Note *note = data;

  g_free (note->checksum);
  safeguard_notes_free (note->read);
  g_clear_pointer (&note->settled, safeguard_notes_free);
  g_hash_table_unref (note->answers);
  g_hash_table_unref (note->outdated);
  g_hash_table_unref (note->confirmations);
  g_free (note);
}

static gboolean
is_present (const Notes *self, const char *id)
{
  int fact = safeguard_vocabulary_find (self->vocabulary, id);

  return fact != SAFEGUARD_NO_FACT
         && safeguard_vocabulary_get_fact (self->vocabulary, (guint)fact)->type
                == SAFEGUARD_FACT_FLAG
         && safeguard_facts_get_flag (self->fill->record->facts, (guint)fact)
                == SAFEGUARD_TRUTH_PRESENT;
}

/* Anything else that the note suggests still has to be checked. */
static void
remove_danger (SafeguardNotes *read)
{
  g_ptr_array_remove (read->suggestions, safeguard_notes_find (read, SAFEGUARD_FACT_DANGER));
  if (read->hint == SAFEGUARD_LEADS_TO_DANGER)
    {
      read->hint = SAFEGUARD_LEADS_TO_NONE;
      read->doubts_harm = TRUE;
    }
  read->traits.is_plain_danger = FALSE;
}

gboolean
safeguard_case_notes_is_on_open_case (SafeguardResult *result, SafeguardEvent *note)
{
  const SafeguardHarmUnderReview *harm = safeguard_harm_under_review_peek (result);
  SafeguardEvent *opened = harm->opened;
  SafeguardDayNumber day = safeguard_event_peek_moment (note)->day;

  /* The notes of the first day report the incident itself. */
  return opened != NULL && day > harm->day && day >= safeguard_event_peek_moment (opened)->day
         && safeguard_result_find_entry (result, note, NULL).number
                > safeguard_result_find_entry (result, opened, NULL).number;
}

static gboolean
suggests_any (const SafeguardNode *fields, const char *const *facts)
{
  const SafeguardNode *suggested = safeguard_node_get (fields, SAFEGUARD_FIELD_SUGGESTED);

  SAFEGUARD_NODE_FOREACH (one, suggested)
    if (g_strcmp0 (safeguard_node_say (one, "said"), "stated") == 0
        && safeguard_node_say (one, "fact") != NULL
        && g_strv_contains (facts, safeguard_node_say (one, "fact")))
      return TRUE;

  return FALSE;
}

static gboolean
is_about_watched_child (SafeguardResult *result, SafeguardEvent *note)
{
  SafeguardEvent *end = safeguard_harm_under_review_peek (result)->watch_end;
  const char *text = safeguard_event_peek_particular (note, SAFEGUARD_FIELD_NOTE_TEXT);

  if (end != NULL)
    {
      SafeguardEntry ended = safeguard_result_find_entry (result, end, NULL);
      SafeguardEntry noted = safeguard_result_find_entry (result, note, NULL);

      if (safeguard_entry_covers (&noted, &ended))
        return FALSE;
    }

  return text != NULL && safeguard_text_reading_is_on (result->context.policy)
         && safeguard_words_mention_other_child (text);
}

/* An arrest is routine news on an open case, but it may be the first sign that a death was abuse.
 */
static gboolean
is_never_routine (const Notes *self, const Note *note)
{
  const SafeguardHarmUnderReview *harm = safeguard_harm_under_review_peek (self->fill->result);

  return suggests_any (safeguard_event_peek_payload (note->event, NULL), harm->never_routine)
         || (!harm->is_cause_known
             && safeguard_stored_note_find_highest (note->read) >= SAFEGUARD_LEADS_TO_SIGN);
}

static void
read_for_news (Notes *self, Note *note)
{
  const SafeguardNode *fields = safeguard_event_peek_payload (note->event, NULL);
  SafeguardNoteNews news = safeguard_stored_note_get_news (fields);

  note->needs_check
      = news == SAFEGUARD_NEWS_ROUTINE && is_about_watched_child (self->fill->result, note->event);
  if (news == SAFEGUARD_NEWS_ROUTINE && is_never_routine (self, note))
    return;
  safeguard_stored_note_apply_news (note->read, self->vocabulary, fields);
  note->is_routine = news == SAFEGUARD_NEWS_ROUTINE && !note->needs_check;
  if (news == SAFEGUARD_NEWS_POSSIBLE_EMERGENCY)
    safeguard_text_danger_doubt_note (self->fill->result, note->event);
}

static void
add_note (Notes *self, SafeguardEvent *event)
{
  Note *note = g_new0 (Note, 1);

  note->event = event;
  note->checksum = safeguard_note_get_checksum (event);
  note->read
      = safeguard_stored_note_load_under (self->fill->result->context.policy, self->vocabulary,
                                          safeguard_event_peek_payload (event, NULL));
  if (safeguard_text_danger_is_account (&self->fill->result->context, event))
    remove_danger (note->read);
  else if (safeguard_case_notes_is_on_open_case (self->fill->result, event))
    read_for_news (self, note);
  note->answers = g_hash_table_new (g_str_hash, g_str_equal);
  note->outdated = g_hash_table_new (g_str_hash, g_str_equal);
  note->confirmations = g_hash_table_new (g_str_hash, g_str_equal);
  g_ptr_array_add (self->notes, note);
  g_hash_table_insert (self->by_id, (gpointer)safeguard_event_get_id (event), note);
}

/* --- reviews */

static Note *
find_reviewed (const Notes *self, SafeguardEvent *review)
{
  const char *id = safeguard_event_peek_particular (review, SAFEGUARD_FIELD_NOTE);

  return id != NULL ? g_hash_table_lookup (self->by_id, id) : NULL;
}

static gboolean
is_rejected (const Note *note, const char *fact)
{
  const SafeguardNode *value = g_hash_table_lookup (note->answers, fact);

  return value != NULL && safeguard_note_review_says (value, SAFEGUARD_REVIEW_REJECTED);
}

static void
collect_answers (Notes *self, SafeguardEvent *review)
{
  Note *note = find_reviewed (self, review);
  const char *checksum = safeguard_event_peek_particular (review, SAFEGUARD_FIELD_NOTE_CHECKSUM);

  if (safeguard_note_review_is_empty (review))
    safeguard_case_events_warn_of_empty (self->fill->result, review);
  if (note == NULL)
    return;

  gboolean is_current = checksum == NULL || strcmp (checksum, note->checksum) == 0;

  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (review, NULL))
    if (safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED)
        || (is_current && safeguard_note_review_says (value, SAFEGUARD_REVIEW_REJECTED)))
      {
        if (safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED)
            && !g_hash_table_contains (note->confirmations, value->key))
          g_hash_table_insert (note->confirmations, (gpointer)value->key, (gpointer)value);
        g_hash_table_insert (note->answers, (gpointer)value->key, (gpointer)value);
        if (is_current)
          g_hash_table_remove (note->outdated, value->key);
        else
          g_hash_table_add (note->outdated, (gpointer)value->key);
      }
    else if (safeguard_note_review_says (value, SAFEGUARD_REVIEW_UNSURE)
             || safeguard_note_review_says (value, SAFEGUARD_REVIEW_REJECTED))
      g_hash_table_remove (note->answers, value->key);
}

/* A note that states a fact is the report of it, and the first review only agrees. A second one
 * is a repeated "yes". @note may be NULL. */
static SafeguardSays
classify_confirmation (const Note *note, const SafeguardNode *value)
{
  const char *fact = value->key;
  const SafeguardSuggestion *one = note != NULL ? safeguard_notes_find (note->read, fact) : NULL;

  return one != NULL && one->said == SAFEGUARD_MENTION_STATED
                 && g_hash_table_lookup (note->confirmations, fact) == value
             ? SAFEGUARD_SAYS_CONFIRMED
             : SAFEGUARD_SAYS_YES;
}

/* What a person confirmed still counts after its note has been retracted. */
static void
confirm (Notes *self, SafeguardEvent *review)
{
  Note *note = find_reviewed (self, review);
  gboolean confirms = FALSE;

  SAFEGUARD_NODE_FOREACH (value, safeguard_event_peek_payload (review, NULL))
    if (safeguard_note_review_says (value, SAFEGUARD_REVIEW_CONFIRMED)
        && (note == NULL || g_hash_table_lookup (note->answers, value->key) == value))
      {
        safeguard_facts_fill_value (self->fill, review, value->key, "yes",
                                    classify_confirmation (note, value));
        confirms = TRUE;
      }
  if (note == NULL && confirms)
    safeguard_note_review_warn_of_missing_note (self->fill->result, review);
}

/* A confirmed fact that has changed since is not assumed again from the same words. A
 * correction may have added new ones. */
static void
settle (Notes *self, Note *note)
{
  const char *hinted = safeguard_hint_get_fact (note->read->hint);
  GHashTableIter iter;
  gpointer fact;

  g_hash_table_iter_init (&iter, note->answers);
  while (g_hash_table_iter_next (&iter, &fact, NULL))
    if (is_present (self, fact))
      continue;
    else if (g_hash_table_contains (note->outdated, fact))
      g_hash_table_iter_remove (&iter);
    else if (safeguard_note_can_review (note->read, fact))
      safeguard_notes_reject (note->read, fact);
  if (hinted != NULL && note->read->hint < SAFEGUARD_LEADS_TO_SIGN
      && safeguard_notes_is_rejected (note->read, hinted))
    note->read->hint = SAFEGUARD_LEADS_TO_NONE;
  note->settled = safeguard_notes_settle (note->read, self->fill->record->facts);
}

static void
add_report (Notes *self, const Note *note, const char *fact, SafeguardSays how)
{
  int index = safeguard_vocabulary_find (self->vocabulary, fact);

  if (index != SAFEGUARD_NO_FACT)
    safeguard_statements_add (self->fill->statements, note->event, SAFEGUARD_FIELD_NOTE_TEXT, how,
                              index);
}

/* Anything that a note suggests is a report until a person rejects it. */
static void
add_reports (Notes *self, const Note *note)
{
  const SafeguardNotes *read = note->read;
  gboolean names_harm = FALSE, is_all_rejected = TRUE;

  for (guint i = 0; i < read->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = read->suggestions->pdata[i];
      gboolean is_stated = one->said == SAFEGUARD_MENTION_STATED;

      if (is_stated && one->leads_to >= SAFEGUARD_LEADS_TO_SIGN)
        {
          names_harm = TRUE;
          is_all_rejected &= is_rejected (note, one->fact);
        }
      if (one->said != SAFEGUARD_MENTION_DENIED)
        add_report (self, note, one->fact,
                    is_rejected (note, one->fact) ? SAFEGUARD_SAYS_WITHDRAWN
                    : is_stated                   ? SAFEGUARD_SAYS_SUGGESTED
                                                  : SAFEGUARD_SAYS_DOUBTED);
    }

  gboolean is_harm_rejected
      = is_rejected (note, SAFEGUARD_FACT_ANY_SIGN) || (names_harm && is_all_rejected);
  SafeguardSays hint = is_harm_rejected ? SAFEGUARD_SAYS_WITHDRAWN : SAFEGUARD_SAYS_DOUBTED;

  if (read->doubts_harm || read->hint >= SAFEGUARD_LEADS_TO_SIGN)
    add_report (self, note, SAFEGUARD_FACT_ANY_SIGN, hint);
  if (read->hints_at_abuse)
    add_report (self, note, "abuse", hint);
  if (read->hint == SAFEGUARD_LEADS_TO_DANGER && is_rejected (note, SAFEGUARD_FACT_DANGER))
    add_report (self, note, SAFEGUARD_FACT_DANGER, SAFEGUARD_SAYS_WITHDRAWN);
}

/* Reassurance in a note, such as "no injuries" or "child found", expires as an answer would. */
static void
remove_expired (Notes *self, Note *note)
{
  for (guint i = note->read->suggestions->len; i-- > 0;)
    {
      const SafeguardSuggestion *one = note->read->suggestions->pdata[i];

      if (safeguard_statements_would_expire (
              self->fill->statements, note->event,
              one->said == SAFEGUARD_MENTION_DENIED ? SAFEGUARD_SAYS_NO : SAFEGUARD_SAYS_YES,
              (guint)safeguard_vocabulary_find (self->vocabulary, one->fact)))
        g_ptr_array_remove_index (note->read->suggestions, i);
    }
}

/* The earlier report still counts. Only a review takes away a hint of danger. */
static void
remove_resent (Notes *self, Note *note)
{
  SafeguardNotes *read = note->read;

  if (!safeguard_statements_is_resent (self->fill->statements, note->event)
      || read->hint == SAFEGUARD_LEADS_TO_DANGER)
    return;
  if (read->hint >= SAFEGUARD_LEADS_TO_SIGN)
    read->hint = SAFEGUARD_LEADS_TO_NONE;
  for (guint i = read->suggestions->len; i-- > 0;)
    if (is_present (self, ((SafeguardSuggestion *)read->suggestions->pdata[i])->fact))
      g_ptr_array_remove_index (read->suggestions, i);
}

/* An earlier "yes" does not say who is behind the abuse in a new note. */
static void
keep_caution (Notes *self, Note *note)
{
  for (guint i = 0; i < note->read->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = note->read->suggestions->pdata[i];

      if (one->is_abuse && one->said != SAFEGUARD_MENTION_DENIED && is_present (self, one->fact)
          && !is_rejected (note, one->fact)
          && !safeguard_statements_is_answered (
              self->fill->statements, note->event,
              safeguard_vocabulary_find (self->vocabulary, one->fact)))
        note->read->traits.implicates_family = TRUE;
    }
}

/* An emergency that is over does not choose the service for a new one. */
static void
remove_earlier_services (Notes *self)
{
  g_autoptr (GPtrArray) statements = safeguard_statements_list (self->fill->statements);
  int danger = safeguard_vocabulary_find (self->vocabulary, SAFEGUARD_FACT_DANGER);
  const SafeguardFactEntry *denial = NULL, *end = NULL;

  for (guint i = 0; i < statements->len; i++)
    {
      const SafeguardFactEntry *said = statements->pdata[i];

      if (said->fact == danger && said->says == SAFEGUARD_SAYS_NO)
        denial = said;
      else if (said->fact == danger && safeguard_fact_entry_is_report (said))
        end = denial;
    }
  for (guint i = 0; end != NULL && i < self->notes->len; i++)
    {
      Note *note = self->notes->pdata[i];
      SafeguardEntry entry = safeguard_result_find_entry (self->fill->result, note->event,
                                                          SAFEGUARD_FIELD_NOTE_TEXT);

      if (safeguard_entry_covers (&end->entry, &entry))
        note->read->traits.service = SAFEGUARD_EMERGENCY_SERVICE_NONE;
    }
}

GPtrArray *
safeguard_case_notes_fill (SafeguardFactsFill *fill, const GPtrArray *events)
{
  g_autoptr (GPtrArray) notes = g_ptr_array_new_with_free_func (free_note);
  /* A person can confirm what these suggest, but nothing else depends on them. */
  g_autoptr (GPtrArray) routine = g_ptr_array_new_with_free_func (free_note);
  g_autoptr (GHashTable) by_id = g_hash_table_new (g_str_hash, g_str_equal);
  Notes self = {fill, safeguard_facts_get_vocabulary (fill->record->facts), notes, by_id};
  GPtrArray *reviews = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_fields_unref);
  g_autoptr (GPtrArray) settled = g_ptr_array_new ();

  for (guint i = 0; i < events->len; i++)
    if (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_NOTE))
      add_note (&self, events->pdata[i]);

  for (guint i = 0; i < events->len; i++)
    if (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_NOTE_REVIEWED))
      collect_answers (&self, events->pdata[i]);
  for (guint i = 0; i < events->len; i++)
    if (safeguard_event_is_of_type (events->pdata[i], SAFEGUARD_EVENT_NOTE_REVIEWED))
      confirm (&self, events->pdata[i]);
  for (guint i = notes->len; i-- > 0;)
    if (((Note *)notes->pdata[i])->is_routine)
      g_ptr_array_add (routine, g_ptr_array_steal_index (notes, i));
  for (guint i = 0; i < notes->len; i++)
    add_reports (&self, notes->pdata[i]);
  safeguard_facts_fill_finish (fill);
  remove_earlier_services (&self);
  for (guint i = 0; i < notes->len; i++)
    {
      Note *note = notes->pdata[i];

      remove_expired (&self, note);
      remove_resent (&self, note);
      keep_caution (&self, note);
      settle (&self, note);

      g_autoptr (GPtrArray) open = safeguard_note_list_open (note->settled, fill->record->facts);

      g_ptr_array_add (settled, note->settled);

      if (open->len > 0)
        g_ptr_array_add (reviews,
                         safeguard_note_review_describe_step (self.vocabulary, note->event, open));
      /* "The twin has not had a medical" suggests no fact to review, but someone must read it. */
      else if (note->needs_check && g_hash_table_size (note->answers) == 0)
        safeguard_free_text_ask_about_harm (fill->result, note->event, SAFEGUARD_FIELD_NOTE_TEXT);
    }
  if (notes->len > 0)
    fill->record->notes = notes->len == 1 ? safeguard_notes_copy (((Note *)notes->pdata[0])->read)
                                          : safeguard_notes_combine (settled, fill->record->facts);

  return reviews;
}
