/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Combines several notes into one, and lists the facts that still need to be confirmed. */
#include "safeguard-common-internal.h"
#include "safeguard-stored-note-private.h"

static void
ask_about (const SafeguardNotes *note, const SafeguardFacts *facts, const char *id, GPtrArray *open)
{
  int fact = id != NULL ? safeguard_vocabulary_find (safeguard_facts_get_vocabulary (facts), id)
                        : SAFEGUARD_NO_FACT;

  if (fact != SAFEGUARD_NO_FACT
      && safeguard_vocabulary_get_fact (safeguard_facts_get_vocabulary (facts), (guint)fact)->type
             == SAFEGUARD_FACT_FLAG
      && safeguard_facts_get_flag (facts, (guint)fact) != SAFEGUARD_TRUTH_PRESENT
      && !safeguard_notes_is_rejected (note, id))
    g_ptr_array_add (open, (gpointer)id);
}

/* The facts that a person still has to confirm or reject. A hint is asked about only if no
 * suggestion accounts for it. (transfer container) */
GPtrArray *
safeguard_note_list_open (const SafeguardNotes *settled, const SafeguardFacts *facts)
{
  GPtrArray *open = g_ptr_array_new ();
  SafeguardLeadsTo named = SAFEGUARD_LEADS_TO_NONE;

  if (settled->hint == SAFEGUARD_LEADS_TO_DANGER)
    ask_about (settled, facts, SAFEGUARD_FACT_DANGER, open);
  for (guint i = 0; i < settled->suggestions->len; i++)
    {
      const SafeguardSuggestion *one = settled->suggestions->pdata[i];

      if (safeguard_suggestion_is_pending (one))
        g_ptr_array_add (open, one->fact);
      if (safeguard_suggestion_is_assumed (one)
          || one->state == SAFEGUARD_SUGGESTION_STATE_CONFIRMED)
        named = MAX (named, one->leads_to);
    }
  if (named >= SAFEGUARD_LEADS_TO_SIGN)
    return open;
  if (settled->doubts_harm || settled->hint >= SAFEGUARD_LEADS_TO_SIGN)
    ask_about (settled, facts, SAFEGUARD_FACT_ANY_SIGN, open);
  if (settled->hint > named && settled->hint < SAFEGUARD_LEADS_TO_SIGN)
    ask_about (settled, facts, safeguard_hint_get_fact (settled->hint), open);

  return open;
}

/* --- several notes */

/* Removes the rejected suggestions. Unless @only_in is NULL, it removes only those that it has. */
static void
remove_rejected (SafeguardNotes *note, const SafeguardNotes *only_in)
{
  for (guint i = note->suggestions->len; i > 0; i--)
    {
      const SafeguardSuggestion *one = note->suggestions->pdata[i - 1];

      if (one->state == SAFEGUARD_SUGGESTION_STATE_REJECTED
          && (only_in == NULL || safeguard_notes_find (only_in, one->fact) != NULL))
        g_ptr_array_remove_index (note->suggestions, i - 1);
    }
}

/* Someone who has just written a note is asked about its words, and not an earlier note's. */
static void
quote_later_note (SafeguardNotes *combined, const SafeguardNotes *note)
{
  for (guint i = 0; i < note->suggestions->len; i++)
    {
      const SafeguardSuggestion *later = note->suggestions->pdata[i];
      SafeguardSuggestion *one = safeguard_notes_find (combined, later->fact);

      if (one == NULL || one->said != later->said)
        continue;
      g_free (one->words);
      one->words = g_strdup (later->words);
    }
}

/* The rules apply a rejection to all the notes at once. So the notes are first combined without the
 * rejected suggestions, which are added only if that changes nothing else. (transfer full) */
SafeguardNotes *
safeguard_notes_combine (const GPtrArray *notes, const SafeguardFacts *facts)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (facts);
  g_autoptr (SafeguardNotes) live = safeguard_notes_new ();

  for (guint i = 0; i < notes->len; i++)
    {
      g_autoptr (SafeguardNotes) rest = safeguard_notes_copy (notes->pdata[i]);

      remove_rejected (rest, NULL);
      if (safeguard_notes_is_rejected (rest, SAFEGUARD_FACT_DANGER))
        rest->traits = (SafeguardNoteTraits){.implicates_family = rest->traits.implicates_family};
      safeguard_stored_note_merge (live, vocabulary, rest, rest);
      quote_later_note (live, rest);
      if (rest->age >= 0)
        live->age = rest->age;
    }

  g_autoptr (SafeguardNotes) all = safeguard_notes_copy (live);

  for (guint i = 0; i < notes->len; i++)
    {
      g_autoptr (SafeguardNotes) rest = safeguard_notes_copy (notes->pdata[i]);

      remove_rejected (rest, live);
      safeguard_stored_note_merge (all, vocabulary, rest, live);
      for (guint j = 0; j < rest->rejected->len; j++)
        if (safeguard_notes_find (live, rest->rejected->pdata[j]) == NULL)
          safeguard_notes_reject (all, rest->rejected->pdata[j]);
    }

  g_autoptr (SafeguardNotes) settled = safeguard_notes_settle (all, facts);

  return settled->hint == live->hint && settled->doubts_harm == live->doubts_harm
             ? g_steal_pointer (&all)
             : g_steal_pointer (&live);
}
