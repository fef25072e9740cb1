/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the parts of a free text that can be compared without understanding it: numbers, periods,
 * addresses, agencies and names. A difference in these shows that a change is more than wording.
 * No difference does not show that two texts mean the same, so callers still report the change. */
#include "safeguard-news-private.h"

#include <string.h>

/* Each entry is a list of alternatives between bars. */
static const char *const numbers[] = {
    "|one|",     "|two|",     "|three|",     "|four|",     "|five|",     "|six|",      "|seven|",
    "|eight|",   "|nine|",    "|ten|",       "|eleven|",   "|twelve|",   "|thirteen|", "|fourteen|",
    "|fifteen|", "|sixteen|", "|seventeen|", "|eighteen|", "|nineteen|", "|twenty|",   NULL};
static const char *const units[]
    = {"|working|",    "|school|",   "|calendar|",   "|minute|minutes|",
       "|hour|hours|", "|day|days|", "|week|weeks|", "|month|months|",
       "|year|years|", "|am|",       "|pm|",         NULL};
static const char *const agencies_and_times[]
    = {"|police|",
       "|ambulance|",
       "|health|nhs|icb|integrated care|",
       "|council|local authority|social care|social worker|",
       "|school|schools|",
       "|probation|",
       "|ofsted|",
       "|lado|designated officer|",
       "|now|at once|immediate|immediately|",
       "|today|same day|",
       "|tomorrow|next day|",
       NULL};

/* The position of the entry that has @words, counting from 1. Returns 0 if there is none. */
static guint
find (const char *const *entries, const char *words)
{
  g_autofree char *small = g_ascii_strdown (words != NULL ? words : "", -1);
  g_autofree char *key = g_strconcat ("|", small, "|", NULL);

  for (guint i = 0; entries[i] != NULL; i++)
    if (strstr (entries[i], key) != NULL)
      return i + 1;

  return 0;
}

/* Runs of letters, runs of digits and full stops. */
static GPtrArray *
list_words (const char *text)
{
  GPtrArray *words = g_ptr_array_new_with_free_func (g_free);

  while (*text != '\0')
    {
      gsize length = *text == '.' ? 1 : strspn (text, G_CSET_DIGITS);

      if (length == 0)
        length = strspn (text, G_CSET_a_2_z G_CSET_A_2_Z);
      if (length > 0)
        g_ptr_array_add (words, g_strndup (text, length));
      text += MAX (length, 1);
    }

  return words;
}

static const char *
word_at (const GPtrArray *words, guint i)
{
  return i < words->len ? g_ptr_array_index (words, i) : NULL;
}

/* "School" is a unit in "school days", but not in "school forums". */
static gboolean
is_unit (const GPtrArray *words, guint i)
{
  static const char *const qualifiers[] = {"|working|school|calendar|", NULL};

  return find (units, word_at (words, i + (find (qualifiers, word_at (words, i)) != 0))) != 0;
}

/* The numbers in order, each followed by a letter for each of its units. "One" is a number only
 * before a unit. */
static GPtrArray *
list_numbers (const char *text)
{
  g_autoptr (GPtrArray) words = list_words (text);
  GPtrArray *found = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < words->len; i++)
    {
      const char *word = word_at (words, i);
      guint spelt = is_unit (words, i + 1) ? find (numbers, word) : 0;

      if (spelt == 0 && !g_ascii_isdigit (*word))
        continue;

      GString *number = g_string_new (word);

      if (spelt != 0)
        g_string_printf (number, "%u", spelt);
      while (is_unit (words, i + 1))
        g_string_append_c (number, (char)('a' + find (units, word_at (words, ++i))));
      g_ptr_array_add (found, g_string_free (number, FALSE));
    }

  return found;
}

/* A number such as a stage, a section or a year, and not a period or a telephone number. */
static gboolean
is_plain_number (const char *number)
{
  gsize n = strspn (number, G_CSET_DIGITS);

  return n == strlen (number) && (n <= 2 || (n == 4 && *number != '0'));
}

/* Email and web addresses, in order. */
static char *
list_addresses (const char *text)
{
  g_auto (GStrv) words = g_strsplit_set (text, " \n(),;", 0);
  GString *found = g_string_new (NULL);

  for (guint i = 0; words[i] != NULL; i++)
    if (strchr (words[i], '@') != NULL || strstr (words[i], "://") != NULL
        || strstr (words[i], ".uk") != NULL)
      g_string_append_len (found, words[i],
                           (gssize)(strlen (words[i]) - g_str_has_suffix (words[i], ".")));

  return g_string_free (found, FALSE);
}

SafeguardNumbersChange
safeguard_news_compare_numbers (const char *was, const char *is)
{
  g_autoptr (GPtrArray) old_numbers = list_numbers (was);
  g_autoptr (GPtrArray) new_numbers = list_numbers (is);
  g_autofree char *old_addresses = list_addresses (was);
  g_autofree char *new_addresses = list_addresses (is);
  guint kept = 0;

  for (guint i = 0; i < new_numbers->len; i++)
    if (g_strcmp0 (word_at (new_numbers, i), word_at (old_numbers, kept)) == 0)
      kept++;
    else if (!is_plain_number (word_at (new_numbers, i)))
      return SAFEGUARD_NUMBERS_CHANGED;
  if (kept < old_numbers->len || strcmp (old_addresses, new_addresses) != 0)
    return SAFEGUARD_NUMBERS_CHANGED;

  return kept < new_numbers->len ? SAFEGUARD_NUMBERS_ADDED : SAFEGUARD_NUMBERS_SAME;
}

/* One bit for each entry of agencies_and_times that is mentioned. */
static guint
find_agencies_and_times (const GPtrArray *words)
{
  guint found = 0;

  for (guint i = 0; i < words->len; i++)
    {
      g_autofree char *two = g_strjoin (" ", word_at (words, i), word_at (words, i + 1), NULL);

      found |= 1u << find (agencies_and_times, word_at (words, i));
      found |= 1u << find (agencies_and_times, two);
    }

  return found >> 1;
}

static gboolean
is_same_word (gconstpointer a, gconstpointer b)
{
  return g_ascii_strcasecmp (a, b) == 0;
}

/* Whether @words has a capitalised word, not at the start of a sentence, that @others lacks. */
static gboolean
has_own_name (const GPtrArray *words, GPtrArray *others)
{
  for (guint i = 1; i < words->len; i++)
    if (g_ascii_isupper (*word_at (words, i)) && *word_at (words, i - 1) != '.'
        && !g_ptr_array_find_with_equal_func (others, word_at (words, i), is_same_word, NULL))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_news_key_terms_differ (const char *was, const char *is)
{
  g_autoptr (GPtrArray) old_words = list_words (was);
  g_autoptr (GPtrArray) new_words = list_words (is);

  return safeguard_news_compare_numbers (was, is) == SAFEGUARD_NUMBERS_CHANGED
         || find_agencies_and_times (old_words) != find_agencies_and_times (new_words)
         || (has_own_name (old_words, new_words) && has_own_name (new_words, old_words));
}
