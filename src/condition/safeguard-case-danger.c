/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads input that a concern or an incident has rejected, in case it reports danger. */
#include "safeguard-case-danger-private.h"

#include <string.h>

#include "safeguard-case-words-private.h"
#include "safeguard-nearest-private.h"

gboolean
safeguard_danger_is_denied (const char *text)
{
  static const char *const words[]
      = {"0",   "absent",   "denied", "don",     "dont",      "excluded",     "f",       "false",
         "n",   "na",       "never",  "nil",     "no",        "none",         "not",     "null",
         "off", "rejected", "ruled",  "unclear", "undecided", "undetermined", "unknown", "unsure",
         NULL};
  gsize length = 0;

  while (g_ascii_isalnum (text[length]))
    length++;

  g_autofree char *first = g_ascii_strdown (text, (gssize)length);

  return g_strv_contains (words, first) || safeguard_nearly_alike (first, "absent");
}

static int
find_fact_allowing_typo (const SafeguardVocabulary *vocabulary, const char *name)
{
  int fact = safeguard_vocabulary_understand (vocabulary, name);

  if (fact != SAFEGUARD_NO_FACT)
    return fact;

  const char *nearest = safeguard_nearest (name, safeguard_vocabulary_get_ids (vocabulary));

  if (nearest == NULL || !safeguard_nearly_alike (name, nearest))
    return SAFEGUARD_NO_FACT;

  return safeguard_vocabulary_find (vocabulary, nearest);
}

/* Nothing is added unless some of the text is understood. */
static void
add_part_of_note (SafeguardCase *trial, const char *start, gsize length)
{
  g_autofree char *part = g_utf8_make_valid (start, (gssize)length);
  g_autoptr (GPtrArray) taken = safeguard_case_take_words (trial, part, NULL);
}

/* A note that is too long to read is read only at its start and its end. */
static void
add_note (SafeguardCase *trial, const char *note)
{
  const gsize part = SAFEGUARD_WORDS_MAX_LENGTH / 2;
  gsize length = strlen (note);

  if (length <= SAFEGUARD_WORDS_MAX_LENGTH)
    {
      add_part_of_note (trial, note, length);
      return;
    }
  add_part_of_note (trial, note, part);
  add_part_of_note (trial, note + length - part, part);
}

void
safeguard_case_fill_trial (SafeguardCase *trial, SafeguardCase *from, const char *text)
{
  SafeguardVocabulary *own = safeguard_facts_get_vocabulary (trial->facts);

  safeguard_case_copy_facts (trial, from);
  /* While two policies are compared, a case is read with the facts of both. */
  if (safeguard_facts_get_vocabulary (trial->facts) != own)
    safeguard_case_move (trial, own, NULL);
  if (text == NULL)
    return;

  int fact = find_fact_allowing_typo (own, text);

  if (fact != SAFEGUARD_NO_FACT)
    {
      safeguard_facts_clear (trial->facts, (guint)fact);
      safeguard_facts_set_flag (trial->facts, (guint)fact, TRUE, NULL);
    }
  else if (strchr (text, ' ') != NULL)
    add_note (trial, text);
}
