/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Keeps the notes about harm in a journey, and works out which of their facts are confirmed. */
#include "safeguard-journey-private.h"
#include "safeguard-event-private.h"
#include "safeguard-reading-switch-private.h"

#include <string.h>

typedef struct
{
  SafeguardMoment at;
  GPtrArray *taken; /* of SafeguardTaken about harm, borrowed from the members below */
  SafeguardNoteTraits traits;
  GPtrArray *read, *named;
  SafeguardMeaning named_meaning;
  SafeguardTaken named_taken;
} Note;

struct _SafeguardJourneyNotes
{
  GPtrArray *notes;      /* of Note, shared between copies */
  GHashTable *facts;     /* the latest day of each fact that has no event of its own, by id */
  GHashTable *suggested; /* a set of fact ids */
  GHashTable *rejected;  /* a set of fact ids */
};

static void
clear_note (gpointer data)
{
  Note *note = data;

  g_ptr_array_unref (note->taken);
  g_ptr_array_unref (note->read);
  g_clear_pointer (&note->named, g_ptr_array_unref);
}

static void
release_note (gpointer note)
{
  g_atomic_rc_box_release_full (note, clear_note);
}

/* The ids in the tables belong to the policy's vocabulary. */
static SafeguardJourneyNotes *
notes_new (void)
{
  SafeguardJourneyNotes *self = g_new (SafeguardJourneyNotes, 1);

  self->notes = g_ptr_array_new_with_free_func (release_note);
  self->facts = g_hash_table_new (g_str_hash, g_str_equal);
  self->suggested = g_hash_table_new (g_str_hash, g_str_equal);
  self->rejected = g_hash_table_new (g_str_hash, g_str_equal);

  return self;
}

static void
copy_entry (gpointer key, gpointer value, gpointer table)
{
  g_hash_table_insert (table, key, value);
}

SafeguardJourneyNotes *
safeguard_journey_notes_copy (const SafeguardJourneyNotes *self)
{
  SafeguardJourneyNotes *copy = notes_new ();

  for (guint i = 0; i < self->notes->len; i++)
    g_ptr_array_add (copy->notes, g_atomic_rc_box_acquire (g_ptr_array_index (self->notes, i)));
  g_hash_table_foreach (self->facts, copy_entry, copy->facts);
  g_hash_table_foreach (self->suggested, copy_entry, copy->suggested);
  g_hash_table_foreach (self->rejected, copy_entry, copy->rejected);

  return copy;
}

void
safeguard_journey_notes_free (SafeguardJourneyNotes *self)
{
  g_ptr_array_unref (self->notes);
  g_hash_table_unref (self->facts);
  g_hash_table_unref (self->suggested);
  g_hash_table_unref (self->rejected);
  g_free (self);
}

static SafeguardJourneyNotes *
ensure_notes (SafeguardJourney *self)
{
  if (self->notes == NULL)
    self->notes = notes_new ();

  return self->notes;
}

/* --- meanings, facts and events */

/* The policy's own copy of @id, or NULL if it has no such fact. */
static const char *
find_fact (SafeguardJourney *self, const char *id)
{
  const SafeguardVocabulary *vocabulary = self->journeys->vocabulary;
  int fact = id != NULL ? safeguard_vocabulary_find (vocabulary, id) : SAFEGUARD_NO_FACT;

  return fact != SAFEGUARD_NO_FACT ? safeguard_vocabulary_get_ids (vocabulary)[fact] : NULL;
}

/* An event and its fact can have different ids, as "went-missing" and "goes-missing" do. */
static const char *
find_fact_of_step (SafeguardJourney *self, const SafeguardStepEntry *entry)
{
  const char *fact = find_fact (self, entry->id);

  for (guint i = 0; fact == NULL && entry->also != NULL && entry->also[i] != NULL; i++)
    fact = find_fact (self, entry->also[i]);

  return fact != NULL ? fact : entry->id;
}

/* The event that a meaning adds to a journey, or NULL if it is not about harm. */
static const char *
find_step_of (const SafeguardMeaning *meaning)
{
  const SafeguardStepEntry *entry
      = meaning->fact != NULL && meaning->leads_to >= SAFEGUARD_LEADS_TO_SIGN
            ? safeguard_step_find (meaning->fact)
            : NULL;

  if (meaning->leads_to == SAFEGUARD_LEADS_TO_DANGER)
    return safeguard_step_is_danger (entry) ? entry->id : SAFEGUARD_FACT_DANGER;
  if (meaning->leads_to < SAFEGUARD_LEADS_TO_SIGN)
    return NULL;

  return safeguard_step_is_harm (entry) ? entry->id : SAFEGUARD_FACT_ANY_SIGN;
}

/* A doubt counts as a sign here, because a record cannot be asked a question. */
static gboolean
counts (const SafeguardTaken *taken)
{
  return find_step_of (taken->meaning) != NULL
         && (taken->said == SAFEGUARD_SAID_PRESENT || taken->said == SAFEGUARD_SAID_DOUBTED);
}

static void
keep_latest (GHashTable *days, const char *id, SafeguardDayNumber day)
{
  if (day > GPOINTER_TO_UINT (g_hash_table_lookup (days, id)))
    g_hash_table_insert (days, (gpointer)id, GUINT_TO_POINTER (day));
}

/* --- adding to a journey */

static void
name_step (SafeguardJourney *self, Note *note, const char *words, const SafeguardStepEntry *entry)
{
  g_autofree char *name = g_ascii_strdown (entry->name, -1);
  gboolean is_danger = safeguard_step_is_danger (entry);

  note->named = safeguard_words_take_as_name (words, find_fact_of_step (self, entry), name);
  note->named_taken = *(SafeguardTaken *)g_ptr_array_index (note->named, 0);
  note->named_meaning = *note->named_taken.meaning;
  note->named_meaning.leads_to
      = MAX (note->named_meaning.leads_to,
             is_danger ? SAFEGUARD_LEADS_TO_DANGER : SAFEGUARD_LEADS_TO_SIGN);
  note->named_taken.meaning = &note->named_meaning;
  note->traits.is_plain_danger = note->traits.is_plain_danger || is_danger;
  g_ptr_array_insert (note->taken, 0, &note->named_taken);
}

/* Takes @read. */
static Note *
note_new (const SafeguardMoment *at, GPtrArray *read)
{
  Note *note = g_atomic_rc_box_new0 (Note);

  note->at = *at;
  note->read = read;
  note->taken = g_ptr_array_new ();
  for (guint i = 0; i < read->len; i++)
    if (find_step_of (((SafeguardTaken *)g_ptr_array_index (read, i))->meaning) != NULL)
      g_ptr_array_add (note->taken, g_ptr_array_index (read, i));

  return note;
}

/* Takes @note. Returns FALSE, and drops the note, if it suggests no harm. */
static gboolean
add_note (SafeguardJourney *self, Note *note)
{
  gboolean suggests_harm = FALSE;

  for (guint i = 0; i < note->taken->len; i++)
    suggests_harm = suggests_harm || counts (g_ptr_array_index (note->taken, i));
  if (!suggests_harm)
    {
      release_note (note);
      return FALSE;
    }
  g_ptr_array_add (ensure_notes (self)->notes, note);
  for (guint i = 0; i < note->taken->len; i++)
    {
      const char *fact
          = find_fact (self, ((SafeguardTaken *)g_ptr_array_index (note->taken, i))->meaning->fact);

      if (fact != NULL)
        g_hash_table_add (self->notes->suggested, (gpointer)fact);
    }

  return TRUE;
}

GPtrArray *
safeguard_journey_add_words (SafeguardJourney *self,
                             const char *words,
                             const SafeguardStepEntry *named,
                             const SafeguardMoment *at)
{
  SafeguardNoteReading reading
      = safeguard_vocabulary_read_note (self->journeys->vocabulary, self, words);
  Note *note = note_new (at, reading.taken);

  note->traits = reading.traits;
  if (named != NULL)
    name_step (self, note, words, named);

  return add_note (self, note) ? g_ptr_array_ref (note->read) : NULL;
}

guint
safeguard_journey_count_notes (const SafeguardJourney *self)
{
  return self->notes != NULL ? self->notes->notes->len : 0;
}

/* Returns whether any event was added. */
static gboolean
add_steps (SafeguardJourney *self, const GPtrArray *taken, const SafeguardMoment *at)
{
  gboolean is_added = FALSE;

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);
      const char *step = one->meaning->leads_to == SAFEGUARD_LEADS_TO_ENQUIRIES
                             ? "significant-harm-suspected"
                             : find_step_of (one->meaning);

      if (counts (one) && safeguard_record_append_at (SAFEGUARD_RECORD (self), step, at, NULL))
        is_added = TRUE;
    }

  return is_added;
}

gboolean
safeguard_journey_add_fact (SafeguardJourney *self, const char *id, const SafeguardMoment *at)
{
  const char *fact = find_fact (self, id);

  if (fact == NULL)
    return FALSE;

  g_autoptr (GPtrArray) named = safeguard_words_take_as_name (fact, fact, fact);
  g_autoptr (GPtrArray) read = safeguard_words_read (fact);
  gboolean is_suggested
      = self->notes != NULL && g_hash_table_contains (self->notes->suggested, fact);

  /* The reader has no meaning for some facts, but can still read their ids. */
  if (!add_steps (self, named, at) && !add_steps (self, read, at) && !is_suggested)
    return FALSE;
  keep_latest (ensure_notes (self)->facts, fact, at->day);

  return TRUE;
}

gboolean
safeguard_journey_reject_suggestion (SafeguardJourney *self, const char *fact, GError **error)
{
  const SafeguardVocabulary *vocabulary = self->journeys->vocabulary;
  int index = safeguard_vocabulary_require (vocabulary, fact, error);

  if (index == SAFEGUARD_NO_FACT)
    return FALSE;
  g_hash_table_add (ensure_notes (self)->rejected,
                    (gpointer)safeguard_vocabulary_get_ids (vocabulary)[index]);

  return TRUE;
}

/* --- settling the notes */

/* The latest day on which each fact is recorded. (transfer full) */
static GHashTable *
list_recorded (SafeguardJourney *self)
{
  GHashTable *days = g_hash_table_new (g_str_hash, g_str_equal);

  g_hash_table_foreach (self->notes->facts, copy_entry, days);
  for (guint i = 0; i < safeguard_record_get_n_events (SAFEGUARD_RECORD (self)); i++)
    {
      SafeguardEvent *event = safeguard_record_peek_event (SAFEGUARD_RECORD (self), i);
      const char *type = safeguard_event_get_event_type (event);
      const SafeguardStepEntry *entry = safeguard_step_find (type);
      SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

      keep_latest (days, type, day);
      if (safeguard_step_is_harm (entry))
        keep_latest (days, find_fact_of_step (self, entry), day);
    }

  return days;
}

/* An event dated before the note is about something else, so it does not confirm the note. */
static gboolean
is_confirmed (GHashTable *recorded, const char *fact, const Note *note)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (recorded, fact)) >= note->at.day;
}

static void
reject (gpointer fact, gpointer value, gpointer notes)
{
  safeguard_notes_reject (notes, fact);
}

/* Settles @n notes as one. A fact is confirmed only if it is confirmed in each note that has it. */
static SafeguardNotes *
settle (SafeguardJourney *self, GHashTable *recorded, gpointer *notes, guint n)
{
  SafeguardVocabulary *vocabulary = self->journeys->vocabulary;
  g_autoptr (SafeguardNotes) all = safeguard_notes_new ();
  g_autoptr (SafeguardFacts) confirmed = safeguard_facts_new (vocabulary);
  g_autoptr (GHashTable) open = g_hash_table_new (g_str_hash, g_str_equal);

  g_hash_table_foreach (self->notes->rejected, reject, all);
  for (guint i = 0; i < n; i++)
    {
      const Note *note = notes[i];

      safeguard_notes_add (all, vocabulary, note->taken, &note->traits);
      for (guint j = 0; j < note->taken->len; j++)
        {
          const char *fact = ((SafeguardTaken *)g_ptr_array_index (note->taken, j))->meaning->fact;

          if (fact != NULL && !is_confirmed (recorded, fact, note))
            g_hash_table_add (open, (gpointer)fact);
        }
    }
  for (guint i = 0; i < all->suggestions->len; i++)
    {
      const char *fact = ((SafeguardSuggestion *)g_ptr_array_index (all->suggestions, i))->fact;

      if (!g_hash_table_contains (open, fact))
        safeguard_facts_set_flag (confirmed, (guint)safeguard_vocabulary_find (vocabulary, fact),
                                  TRUE, NULL);
    }

  return safeguard_notes_settle (all, confirmed);
}

SafeguardNotes *
safeguard_journey_settle_notes (SafeguardJourney *self)
{
  if (safeguard_journey_count_notes (self) == 0)
    return NULL;

  g_autoptr (GHashTable) recorded = list_recorded (self);

  return settle (self, recorded, self->notes->notes->pdata, self->notes->notes->len);
}
