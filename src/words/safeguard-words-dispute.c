/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-words-dispute-private.h"

#include <string.h>

/* How many bytes before an escalation are searched for a denial. */
#define MAX_DENIAL_LENGTH 80

typedef struct
{
  SafeguardDisputeSubject subject;
  const char *pattern;
} Subject;

typedef struct
{
  const char *stages;
  const char *pattern;
} Rank;

#define SUBJECT(id, name, topic, pattern) {{id, name, SAFEGUARD_TOPIC_##topic}, pattern},
#define RANK(stages, pattern)
#define PATTERN(name, pattern)
static const Subject subjects[] = {
#include "lists/disputes.def"
};
#undef SUBJECT
#undef RANK

#define SUBJECT(id, name, topic, pattern)
#define RANK(stages, pattern) {stages, pattern},
static const Rank ranks[] = {
#include "lists/disputes.def"
};
#undef RANK
#undef PATTERN

#define RANK(stages, pattern)
#define PATTERN(name, pattern) static const char PATTERN_##name[] = pattern;
#include "lists/disputes.def"

/* Returns @text in the form that the patterns expect, with a space at each end. */
static char *
normalise (const char *text)
{
  GString *plain = g_string_new (" ");

  for (const char *c = text; *c != '\0'; c++)
    {
      gboolean in_word = plain->str[plain->len - 1] != ' ';

      if (g_str_has_prefix (c, "’"))
        c += strlen ("’") - 1;
      else if (g_ascii_isalnum (*c))
        g_string_append_c (plain, g_ascii_tolower (*c));
      else if (g_str_has_prefix (c, "£"))
        g_string_append (plain, in_word ? " pounds " : "pounds ");
      else if (*c == '&')
        g_string_append (plain, in_word ? " and " : "and ");
      else if (strchr (",.;:!?()\n", *c) != NULL)
        g_string_append (plain, in_word ? " , " : ", ");
      else if (*c != '\'' && in_word)
        g_string_append_c (plain, ' ');
    }
  if (plain->str[plain->len - 1] != ' ')
    g_string_append_c (plain, ' ');

  return g_string_free (plain, FALSE);
}

/* Each pattern is compiled when it is first needed, and kept. The result is borrowed. */
static GRegex *
compile (const char *pattern)
{
  static GMutex lock;
  static GHashTable *compiled;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  if (compiled == NULL)
    compiled = g_hash_table_new (g_str_hash, g_str_equal);

  GRegex *regex = g_hash_table_lookup (compiled, pattern);

  if (regex == NULL)
    {
      g_autofree char *whole = g_strconcat ("(?<= )(?:", pattern, ")(?= |$)", NULL);

      regex = g_regex_new (whole, G_REGEX_RAW, 0, NULL);
      g_hash_table_insert (compiled, g_strdup (pattern), regex);
    }

  return regex;
}

static gboolean
has (const char *plain, const char *pattern)
{
  return g_regex_match (compile (pattern), plain, 0, NULL);
}

static gboolean
says (const char *text, const char *pattern)
{
  g_autofree char *plain = normalise (text);

  return has (plain, pattern);
}

/* Replaces each match in @plain with a comma. Takes @plain. */
static char *
blank_out (char *plain, const char *pattern)
{
  g_autofree char *old = plain;
  char *rest = g_regex_replace_literal (compile (pattern), old, -1, 0, ",", 0, NULL);

  return rest != NULL ? rest : g_steal_pointer (&old);
}

/* --- escalation */

/* Matches an escalation to @rank, or a meeting of those people. (transfer full) */
static char *
make_escalation_pattern (const Rank *rank)
{
  return g_strdup_printf ("(%s) (%s)|(%s) (%s)", PATTERN_TAKEN_TO, rank->pattern, rank->pattern,
                          PATTERN_HAVE_TALKED);
}

/* Whether @pattern matches somewhere that is not denied or only planned. */
static gboolean
has_happened (const char *plain, const char *pattern)
{
  g_autoptr (GMatchInfo) match = NULL;
  int start;

  g_regex_match (compile (pattern), plain, 0, &match);
  while (g_match_info_matches (match) && g_match_info_fetch_pos (match, 0, &start, NULL))
    {
      int length = MIN (start, MAX_DENIAL_LENGTH);
      g_autofree char *before = g_strndup (plain + start - length, (gsize)length);

      if (!has (before, PATTERN_NOT_ESCALATED))
        return TRUE;
      g_match_info_next (match, NULL);
    }

  return FALSE;
}

static const Rank *
find_recipient (const char *plain)
{
  for (guint i = 0; i < G_N_ELEMENTS (ranks); i++)
    {
      g_autofree char *pattern = make_escalation_pattern (&ranks[i]);

      if (has_happened (plain, pattern))
        return &ranks[i];
    }

  return NULL;
}

/* Those who received an escalation are neither its subject nor its parties. */
static char *
normalise_without_recipients (const char *text)
{
  char *plain = normalise (text);

  for (guint i = 0; i < G_N_ELEMENTS (ranks); i++)
    {
      g_autofree char *pattern = g_strdup_printf ("(%s) (%s)", PATTERN_TAKEN_TO, ranks[i].pattern);

      plain = blank_out (plain, pattern);
    }

  return plain;
}

static guint
parse_number (const char *number)
{
  static const char *const numbers[] = {"one", "two", "three", "four", "five"};

  for (guint i = 0; i < G_N_ELEMENTS (numbers); i++)
    if (strcmp (number, numbers[i]) == 0)
      return i + 1;

  return (guint)g_ascii_digit_value (*number);
}

guint
safeguard_words_read_stage_number (const char *text)
{
  g_autofree char *plain = normalise (text);
  g_autoptr (GMatchInfo) match = NULL;
  guint highest = 0;

  g_regex_match (compile (PATTERN_STAGE_NUMBER), plain, 0, &match);
  for (; g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *number = g_match_info_fetch (match, 2);

      highest = MAX (highest, parse_number (number));
    }

  /* "escalated after stage 1" names the stage that it has left. */
  return highest == 1 && has (plain, PATTERN_ESCALATED) ? 0 : highest;
}

gboolean
safeguard_words_say_escalated (const char *text)
{
  g_autofree char *plain = normalise (text);
  g_autofree char *to_stage = g_strdup_printf ("(%s) %s", PATTERN_TAKEN_TO, PATTERN_STAGE_NUMBER);

  return has_happened (plain, PATTERN_ESCALATED) || find_recipient (plain) != NULL
         || (safeguard_words_read_stage_number (text) > 1 && has_happened (plain, to_stage));
}

const char *
safeguard_words_read_rank (const char *text)
{
  g_autofree char *plain = normalise (text);
  const Rank *rank = find_recipient (plain);

  if (rank == NULL && has (plain, PATTERN_ESCALATED))
    return NULL;
  for (guint i = 0; rank == NULL && i < G_N_ELEMENTS (ranks); i++)
    if (has (plain, ranks[i].pattern))
      rank = &ranks[i];

  return rank != NULL ? rank->stages : NULL;
}

/* --- subject and parties */

const SafeguardDisputeSubject *
safeguard_words_read_subject (const char *text)
{
  g_autofree char *plain = blank_out (normalise_without_recipients (text), PATTERN_NOT_A_CHILD);

  for (guint i = 0; i < G_N_ELEMENTS (subjects); i++)
    if (has (plain, subjects[i].pattern))
      return &subjects[i].subject;

  return NULL;
}

gboolean
safeguard_words_are_only_business (const char *text)
{
  const SafeguardDisputeSubject *subject = safeguard_words_read_subject (text);
  g_autofree char *plain = blank_out (normalise (text), PATTERN_NOT_A_CHILD);

  return subject != NULL && subject->topic != SAFEGUARD_TOPIC_CHILD && !has (plain, PATTERN_CHILD);
}

char *
safeguard_words_remove_business (const char *text)
{
  g_autofree char *plain = blank_out (normalise_without_recipients (text), PATTERN_BUSINESS);

  return g_strdup (g_strstrip (g_strdelimit (plain, ",", ' ')));
}

gboolean
safeguard_words_name_all_partners (const char *text)
{
  g_autofree char *plain = normalise_without_recipients (text);

  return has (plain, PATTERN_ALL_PARTNERS);
}

gboolean
safeguard_words_say_many_agencies (const char *text)
{
  return says (text, PATTERN_MANY_AGENCIES);
}

char **
safeguard_words_list_party_words (const char *text)
{
  g_autofree char *plain = blank_out (normalise_without_recipients (text), PATTERN_NOT_A_PARTY);

  return g_strsplit (g_strstrip (plain), " ", -1);
}
