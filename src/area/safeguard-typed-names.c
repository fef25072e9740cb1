/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares a name that somebody typed with one of ours, word by word.
 *
 * This only chooses and orders suggestions. It never decides what is accepted. */
#include "safeguard-area-internal.h"

#include <string.h>

#include "safeguard-nearest-private.h"
#include "safeguard-step-wording-private.h"

/* These limit the work for a very long name. */
#define MAX_WORDS 16
#define MAX_BYTES 120

/* Two forms of a word share at least this many letters, and one has at most this many more. */
#define MIN_STEM 4
#define MAX_ENDING 3
#define MIN_INITIALS 3

#define MATCH_IN_ID 1.0
#define MATCH_BY_SYNONYM 0.85
#define MATCH_IN_LABEL 0.6

const SafeguardNode *
safeguard_entry_names_get (const char *section)
{
  static SafeguardDocument *defaults;

  return safeguard_node_get (
      safeguard_step_defaults_load ("/org/safeguard/defaults/entry-names.yaml", &defaults),
      section);
}

static gboolean
is_listed (const char *section, const char *word)
{
  return safeguard_node_list_has (safeguard_entry_names_get (section), word);
}

static gboolean
has_any (char *const *words, const SafeguardNode *list)
{
  for (; *words != NULL; words++)
    if (safeguard_node_list_has (list, *words))
      return TRUE;

  return FALSE;
}

/* --- words */

/* Such as the "A" in "childAge". */
static gboolean
starts_camel_word (const char *letter)
{
  return g_ascii_isupper (letter[0]) && g_ascii_islower (letter[-1]);
}

char **
safeguard_name_split (const char *text)
{
  g_autofree char *start = g_strndup (text != NULL ? text : "", MAX_BYTES);
  GPtrArray *words = g_ptr_array_new ();

  for (const char *c = start; *c != '\0' && words->len < MAX_WORDS;)
    {
      gssize length = 0;

      while (g_ascii_isalnum (c[length]) && (length == 0 || !starts_camel_word (c + length)))
        length++;
      if (length > 0)
        g_ptr_array_add (words, g_ascii_strdown (c, length));
      c += MAX (length, 1);
    }
  g_ptr_array_add (words, NULL);

  return (char **)g_ptr_array_free (words, FALSE);
}

char **
safeguard_name_list_keywords (const char *text)
{
  g_auto (GStrv) words = safeguard_name_split (text);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();

  for (char **word = words; *word != NULL; word++)
    if (!is_listed ("ignored", *word) && !is_listed ("negatives", *word))
      g_strv_builder_add (builder, *word);

  g_auto (GStrv) keywords = g_strv_builder_end (builder);

  return keywords[0] != NULL ? g_steal_pointer (&keywords) : g_steal_pointer (&words);
}

/* Whether the words start alike, and the shorter has at most @max_ending more letters. */
static gboolean
differ_only_in_ending (const char *one, const char *other, gsize max_ending)
{
  gsize shared = 0;

  while (one[shared] != '\0' && one[shared] == other[shared])
    shared++;
  if (one[shared] == other[shared])
    return TRUE;

  gsize ending = MIN (strlen (one), strlen (other)) - shared;

  return shared >= MIN_STEM && ending <= max_ending;
}

/* Such as "decided" and "decision". It also joins "overdue" and "overdose", so it can only order a
 * list. */
static gboolean
has_same_stem (const char *one, const char *other)
{
  return differ_only_in_ending (one, other, MAX_ENDING);
}

/* A word that entry-names.yaml lists was probably typed on purpose. */
static gboolean
is_real_word (const char *word)
{
  SAFEGUARD_NODE_FOREACH (synonyms, safeguard_entry_names_get ("synonyms"))
    if (g_str_equal (synonyms->key, word) || safeguard_node_list_has (synonyms, word))
      return TRUE;

  return is_listed ("negatives", word);
}

static gboolean
is_same_word (const char *typed, const char *ours)
{
  if (differ_only_in_ending (typed, ours, 1))
    return TRUE;

  /* Two more letters at the start make another word, as in "reopened". */
  gboolean has_prefix = *typed != *ours && ABS ((int)strlen (typed) - (int)strlen (ours)) > 1;

  return !has_prefix && safeguard_nearly_alike (typed, ours) && !is_real_word (typed);
}

static gboolean
has_word (char *const *ours, const char *typed)
{
  /* By itself, a short word is too like others, as "case" is like "care". */
  gboolean may_be_mistyped = strlen (typed) > MIN_STEM;

  for (; ours != NULL && *ours != NULL; ours++)
    if (has_same_stem (typed, *ours) || (may_be_mistyped && is_same_word (typed, *ours)))
      return TRUE;

  return FALSE;
}

static gboolean
has_same_word (char *const *words, const char *word)
{
  for (; *words != NULL; words++)
    if (differ_only_in_ending (word, *words, 1))
      return TRUE;

  return FALSE;
}

static gboolean
is_synonym (const char *typed, const char *ours)
{
  const SafeguardNode *synonyms = safeguard_node_get (safeguard_entry_names_get ("synonyms"), ours);

  SAFEGUARD_NODE_FOREACH (synonym, synonyms)
    if (has_same_stem (typed, synonym->text))
      return TRUE;

  return FALSE;
}

/* Such as "dob" for "date-of-birth". */
static gboolean
is_initials (const char *typed, char *const *words)
{
  gsize n = 0;

  while (words[n] != NULL && typed[n] == words[n][0])
    n++;

  return n >= MIN_INITIALS && words[n] == NULL && typed[n] == '\0';
}

double
safeguard_word_match (const char *word, char *const *id, char *const *label)
{
  if (has_word (id, word) || is_initials (word, id))
    return MATCH_IN_ID;
  /* As a word of a longer name, "at" is not a date and "to" is not a stage. */
  for (char *const *ours = id; *ours != NULL; ours++)
    {
      gboolean is_keyword = id[1] == NULL || !is_listed ("ignored", *ours);

      if (is_synonym (word, *ours) && is_keyword)
        return MATCH_BY_SYNONYM;
    }

  return strlen (word) >= MIN_STEM && has_word (label, word) ? MATCH_IN_LABEL : 0;
}

/* --- names */

double
safeguard_name_match (const char *typed, const char *id, const char *label)
{
  g_auto (GStrv) words = safeguard_name_list_keywords (typed);
  g_auto (GStrv) id_words = safeguard_name_split (id);
  g_auto (GStrv) label_words = safeguard_name_split (label);
  double sum = 0;

  for (char **word = words; *word != NULL; word++)
    sum += safeguard_word_match (*word, id_words, label_words);

  return sum / MAX (g_strv_length (words), 1);
}

/* Such as "unresolved" for "resolved". */
static gboolean
is_negated_by_prefix (const char *word, char *const *others)
{
  SAFEGUARD_NODE_FOREACH (prefix, safeguard_entry_names_get ("negative-prefixes"))
    {
      gboolean has_prefix = g_str_has_prefix (word, prefix->text);

      if (has_prefix && has_word (others, word + strlen (prefix->text)))
        return !has_word (others, word);
    }

  return FALSE;
}

/* Whether @typed says that one of the words of @id did not happen. */
static gboolean
denies (char *const *typed, char *const *id)
{
  gboolean follows_negative = FALSE;

  for (; *typed != NULL; typed++)
    {
      if (is_negated_by_prefix (*typed, id))
        return TRUE;
      if (follows_negative && safeguard_word_match (*typed, id, NULL) > 0)
        return TRUE;
      follows_negative |= is_listed ("negatives", *typed);
    }

  return FALSE;
}

/* The same for a negative at the end, as in "resolve-failed". */
static gboolean
denies_at_end (char *const *typed, char *const *id)
{
  guint n = g_strv_length ((char **)typed);

  if (n == 0 || !is_listed ("negatives", typed[n - 1]))
    return FALSE;
  for (guint i = 0; i + 1 < n; i++)
    if (safeguard_word_match (typed[i], id, NULL) > 0)
      return TRUE;

  return FALSE;
}

/* Such as "danger-not-ended" for `immediate-danger-ended`, which "no-danger" could mean. */
static gboolean
denies_negative_act (char *const *typed, char *const *id)
{
  for (; *id != NULL; id++)
    {
      char *const act[] = {*id, NULL};

      if (is_listed ("negative-acts", *id) && (denies (typed, act) || denies_at_end (typed, act)))
        return TRUE;
    }

  return FALSE;
}

static gboolean
is_only_on_side (char *const *words, const SafeguardNode *side, const SafeguardNode *other)
{
  return has_any (words, side) && !has_any (words, other);
}

gboolean
safeguard_name_is_opposite (const char *typed, const char *id, const char *label)
{
  g_auto (GStrv) words = safeguard_name_split (typed);
  g_auto (GStrv) ours = safeguard_name_split (id);

  SAFEGUARD_NODE_FOREACH (pair, safeguard_entry_names_get ("opposites"))
    {
      const SafeguardNode *one = pair->first, *other = one->next;

      if (is_only_on_side (words, one, other) && is_only_on_side (ours, other, one))
        return TRUE;
      if (is_only_on_side (words, other, one) && is_only_on_side (ours, one, other))
        return TRUE;
    }

  const SafeguardNode *negatives = safeguard_entry_names_get ("negatives");
  /* "plan-not-ended" says that there is a plan, so it is not `no-child-protection-plan`. */
  gboolean has_double_negative = denies_negative_act (words, words);

  if (denies_negative_act (words, ours) || (has_double_negative && has_any (ours, negatives)))
    return TRUE;

  gboolean has_failed = denies_at_end (words, ours) && !is_listed ("any-outcome", id);

  if (!has_failed && !denies (words, ours))
    return FALSE;

  g_auto (GStrv) label_words = safeguard_name_split (label);
  gboolean says_no = has_any (ours, negatives) || has_any (label_words, negatives);

  return !says_no && !has_any (ours, safeguard_entry_names_get ("negative-acts"));
}

gboolean
safeguard_name_adds_negative (const char *typed, const char *id)
{
  g_auto (GStrv) words = safeguard_name_split (typed);
  g_auto (GStrv) ours = safeguard_name_split (id);

  if (has_any (words, safeguard_entry_names_get ("negatives")))
    return FALSE;
  for (char **word = ours; *word != NULL; word++)
    {
      gboolean is_negative = is_listed ("negatives", *word) || is_listed ("negative-acts", *word);

      if (is_negative && safeguard_name_match (typed, *word, NULL) <= 0)
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_name_is_typo (const char *typed, const char *id)
{
  g_auto (GStrv) words = safeguard_name_split (typed);
  g_auto (GStrv) ours = safeguard_name_split (id);
  g_autofree char *letters = g_strjoinv ("", words), *our_letters = g_strjoinv ("", ours);

  if (g_str_equal (letters, our_letters))
    return TRUE;
  if (g_strv_length (words) != g_strv_length (ours)
      || !safeguard_nearly_alike (letters, our_letters))
    return FALSE;
  for (guint i = 0; words[i] != NULL; i++)
    if (!is_same_word (words[i], ours[i]))
      return FALSE;

  return !safeguard_name_is_opposite (typed, id, NULL);
}

gboolean
safeguard_name_has_same_words (const char *typed, const char *id)
{
  g_auto (GStrv) words = safeguard_name_split (typed);
  g_auto (GStrv) ours = safeguard_name_split (id);

  if (words[0] == NULL)
    return FALSE;
  if (words[1] == NULL && is_initials (words[0], ours))
    return TRUE;
  for (char **word = words; *word != NULL; word++)
    if (!has_same_word (ours, *word) && !is_listed ("ignored", *word))
      return FALSE;
  for (char **word = ours; *word != NULL; word++)
    {
      gboolean is_optional = is_listed ("ignored", *word) || is_listed ("implied", *word);

      if (!is_optional && !has_same_word (words, *word))
        return FALSE;
    }

  return TRUE;
}
