/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-words-private.h"

#include <string.h>

#include "safeguard-nearest-private.h"

/* What people write in their own words, as facts of whatever policy the case is judged by. */

#define MOST_OF_A_PHRASE 5

/* What a meaning counts as where the policy has none of its facts. */
static const char *
get_stand_in (SafeguardLeadsTo leads_to)
{
  switch (leads_to)
    {
    case SAFEGUARD_LEADS_TO_DANGER:
      return "immediate-danger";
    case SAFEGUARD_LEADS_TO_ENQUIRIES:
      return "likely-significant-harm";
    case SAFEGUARD_LEADS_TO_SIGN:
      return "signs-of-harm";
    case SAFEGUARD_LEADS_TO_NEED:
      return "significant-welfare-concern";
    case SAFEGUARD_LEADS_TO_HELP:
      return "additional-need";
    default:
      return NULL;
    }
}

static gboolean
is_held (const SafeguardVocabulary *vocabulary, const char *fact)
{
  return fact != NULL && safeguard_vocabulary_find (vocabulary, fact) != SAFEGUARD_NO_FACT;
}

/* A few words that start nothing by themselves, "lives with nan", are understood; a note in which
 * nothing else was found is not. */
static gboolean
is_phrase (const char *text)
{
  guint n = 1;

  for (const char *c = text; *c != '\0'; c++)
    n += *c == ' ';

  return n <= MOST_OF_A_PHRASE;
}

/* "Toddler" is understood; "toddler" beside unknown words is not, nor "3A", which may be a code. */
static gboolean
is_an_age (const char *text, const SafeguardTaken *taken)
{
  gboolean is_code = g_ascii_isdigit (*text) && strchr (text, ' ') == NULL
                     && safeguard_words_read_age (text) < 0;

  return taken->is_all && !is_code;
}

/* Whether the policy has a fact for all that the text says. */
static gboolean
can_take (SafeguardCase *self, const char *text, const GPtrArray *taken)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (self->facts);
  gboolean understood = FALSE;

  for (guint i = 0; i < taken->len; i++)
    {
      const SafeguardTaken *one = g_ptr_array_index (taken, i);
      const SafeguardMeaning *meaning = one->meaning;

      if (meaning->leads_to != SAFEGUARD_LEADS_TO_NONE
          && !is_held (vocabulary, meaning->counts_as[0])
          && !is_held (vocabulary, get_stand_in (meaning->leads_to)))
        return FALSE;
      understood = understood || meaning->leads_to != SAFEGUARD_LEADS_TO_NONE
                   || (strcmp (meaning->id, "age") == 0 ? is_an_age (text, one) : is_phrase (text));
    }

  return understood;
}

/* What the text denies, dates or doubts counts neither way, and is asked about. */
static void
take_fact (SafeguardCase *self, const char *fact, SafeguardSaid said)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (self->facts);
  int index = safeguard_vocabulary_find (vocabulary, fact);

  if (index == SAFEGUARD_NO_FACT
      || safeguard_vocabulary_get_fact (vocabulary, (guint)index)->type != SAFEGUARD_FACT_FLAG)
    return;
  if (said != SAFEGUARD_SAID_PRESENT)
    g_ptr_array_add (self->doubted, g_strdup (fact));
  else
    {
      /* What somebody tells stands against a "no": what is feared counts. */
      safeguard_facts_clear (self->facts, (guint)index);
      safeguard_facts_set_flag (self->facts, (guint)index, TRUE, NULL);
    }
}

static void
take_meaning (SafeguardCase *self, const SafeguardTaken *taken)
{
  const char *const *facts = taken->meaning->counts_as;
  const char *stand_in = get_stand_in (taken->meaning->leads_to);

  if (taken->said == SAFEGUARD_SAID_IN_A_TALE)
    return;
  for (guint i = 0; facts[i] != NULL; i++)
    take_fact (self, facts[i], taken->said);
  if (stand_in != NULL && !is_held (safeguard_facts_get_vocabulary (self->facts), facts[0]))
    take_fact (self, stand_in, taken->said);
}

/* Who is grown up may be a parent: an age that would speak of no child is not taken from a text. */
static void
take_age (SafeguardCase *self, const char *text)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (self->facts);
  int fact = safeguard_vocabulary_find (vocabulary, "age"), age;

  if (fact == SAFEGUARD_NO_FACT || safeguard_facts_is_known (self->facts, (guint)fact)
      || safeguard_vocabulary_get_fact (vocabulary, (guint)fact)->type != SAFEGUARD_FACT_NUMBER)
    return;
  age = safeguard_words_read_age (text);
  if (age >= 0 && age < 18)
    safeguard_facts_set_number (self->facts, (guint)fact, age, NULL);
}

GPtrArray *
safeguard_case_take_words (SafeguardCase *self, const char *text, GError **error)
{
  if (strlen (text) > SAFEGUARD_WORDS_MAX_LENGTH)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                           "this note is too long to be read: %d bytes are the most",
                           SAFEGUARD_WORDS_MAX_LENGTH);
      return NULL;
    }

  g_autoptr (GPtrArray) taken = safeguard_words_read (text);

  if (!can_take (self, text, taken))
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_FACT, NULL, NULL,
                           "nothing in these words is a fact that the policy declares");
      return NULL;
    }
  for (guint i = 0; i < taken->len; i++)
    take_meaning (self, g_ptr_array_index (taken, i));
  take_age (self, text);

  return g_steal_pointer (&taken);
}

/* "complex-neds" is the name of a fact with a slip in it, which only whoever wrote it can mend, and
 * "care-leaver-under-25" one of another edition; "neglected" is a word. */
static gboolean
is_name (const char *text, const GError *error)
{
  const char *nearest = safeguard_issue_get_nearest (safeguard_error_peek_issue (error));
  const char *hyphen = strchr (text, '-');

  if (strpbrk (text, " \t\n") != NULL)
    return FALSE;

  return (hyphen != NULL && strchr (hyphen + 1, '-') != NULL)
         || (nearest != NULL && !safeguard_words_have (text)
             && safeguard_nearly_alike (text, nearest));
}

/* What is said of a text in which nothing was understood. */
static void
refuse_words (const char *said, GError *unread, GError *failure, GError **error)
{
  /* Why a note could not be read says more than that it is the name of no fact. */
  if (g_error_matches (unread, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE))
    g_propagate_error (error, g_error_copy (unread));
  else if (strchr (said, ' ') != NULL
           && safeguard_issue_get_nearest (safeguard_error_peek_issue (failure)) == NULL)
    safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_FACT, NULL, NULL,
                         "nothing in these words is understood as a sign or a need");
  else
    g_propagate_error (error, g_error_copy (failure));
}

/* "baby with a bruise" is what a policy calls one of its facts too. (transfer full); NULL: @said is
 * an id, however it is spelt, or one word. */
static GPtrArray *
tell_other_name (const SafeguardVocabulary *vocabulary, const char *said)
{
  int fact = strchr (said, ' ') != NULL ? safeguard_vocabulary_understand (vocabulary, said) : -1;

  if (fact < 0)
    return NULL;

  const char *id = safeguard_vocabulary_get_ids (vocabulary)[fact];
  g_autofree char *as_id = g_strdelimit (g_strstrip (g_strdup (said)), " _", '-');

  if (g_ascii_strcasecmp (as_id, id) == 0)
    return NULL;

  g_autofree char *name = safeguard_vocabulary_name_fact (vocabulary, (guint)fact);

  return safeguard_words_take_as_name (said, id, name);
}

gboolean
safeguard_case_add_said (SafeguardCase *self, const char *said, GPtrArray **taken, GError **error)
{
  const SafeguardVocabulary *vocabulary = safeguard_facts_get_vocabulary (self->facts);
  g_autoptr (GError) failure = NULL, unread = NULL;

  *taken = NULL;
  /* To look for the nearest name takes longer than to read a note. */
  if ((strchr (said, ' ') != NULL || (strchr (said, '-') == NULL && safeguard_words_have (said)))
      && safeguard_vocabulary_understand (vocabulary, said) < 0)
    *taken = safeguard_case_take_words (self, said, &unread);
  if (*taken != NULL)
    return TRUE;
  if (safeguard_case_add_present (self, said, &failure))
    {
      *taken = tell_other_name (vocabulary, said);
      return TRUE;
    }
  if (unread == NULL && !is_name (said, failure)
      && g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_FACT))
    *taken = safeguard_case_take_words (self, said, &unread);
  if (*taken == NULL)
    refuse_words (said, unread, failure, error);

  return *taken != NULL;
}

/**
 * safeguard_case_add_note:
 * @self: a case
 * @note: what somebody wrote of a child in their own words, such as "bruise on a
 *   baby, mum's boyfriend is violent"
 * @error: return location for an error
 *
 * Records as present what a note says to be so. What it denies, dates or doubts
 * is neither present nor absent: of a concern it is asked about.
 *
 * Errors: %SAFEGUARD_ERROR_UNKNOWN_FACT if nothing in it is understood;
 * %SAFEGUARD_ERROR_TOO_LARGE if it is too long to be read. Nothing is recorded
 * then.
 *
 * Returns: %TRUE if something was understood
 *
 * Since: 1.2
 */
gboolean
safeguard_case_add_note (SafeguardCase *self, const char *note, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASE (self) && self->facts != NULL, FALSE);
  g_return_val_if_fail (note != NULL, FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  SAFEGUARD_HOLD_RECORD (self);
  g_autoptr (GPtrArray) taken = safeguard_case_take_words (self, note, error);

  return taken != NULL;
}
