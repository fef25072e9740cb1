/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-name-key-private.h"

#include <string.h>

/* Apostrophes, and invisible characters that come with pasted text. */
static gboolean
is_ignored (gunichar letter)
{
  return letter == '\'' || letter == '`' || letter == 0x2018 || letter == 0x2019 || letter == 0x2BC
         || g_unichar_type (letter) == G_UNICODE_FORMAT;
}

/* A person is often a reference such as "1.2" or "p#3", whose other symbols matter. */
static gboolean
ends_word (gunichar letter, gunichar before, SafeguardNameOf of)
{
  if (of == SAFEGUARD_NAME_OF_AGENCY)
    return !g_unichar_isalnum (letter) && !g_unichar_ismark (letter);

  return g_unichar_isspace (letter)
         || (g_unichar_isalpha (before)
             && (letter == '.' || g_unichar_type (letter) == G_UNICODE_DASH_PUNCTUATION));
}

/* The words in lower case, with one space between them. (transfer full) */
static char *
list_words (const char *name, SafeguardNameOf of)
{
  g_autofree char *composed
      = g_str_is_ascii (name) ? NULL : g_utf8_normalize (name, -1, G_NORMALIZE_NFKC);
  g_autofree char *folded
      = composed != NULL ? g_utf8_casefold (composed, -1) : g_ascii_strdown (name, -1);
  GString *words = g_string_new (NULL);
  gunichar before = ' ';

  for (const char *at = folded; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar letter = g_utf8_get_char (at);

      if (is_ignored (letter))
        continue;
      if (ends_word (letter, before, of))
        letter = ' ';
      if (letter != ' ' || before != ' ')
        g_string_append_unichar (words, letter);
      before = letter;
    }

  return g_strchomp (g_string_free (words, FALSE));
}

/* The "a" in "A and E" is an initial. */
static gboolean
starts_with_article (char **words)
{
  if (words[0] == NULL || words[1] == NULL)
    return FALSE;
  if (g_str_equal (words[0], "a"))
    return strlen (words[1]) > 1 && !g_str_equal (words[1], "and");

  return g_str_equal (words[0], "the") || g_str_equal (words[0], "an");
}

/* Only numbers stay apart, because "Ward 1/2" is not "Ward 12". (transfer full) */
static char *
join_words (const char *text)
{
  g_auto (GStrv) words = g_strsplit (text, " ", -1);
  GString *key = g_string_new (NULL);
  char **word = words;

  while (starts_with_article (word))
    word++;
  for (; *word != NULL; word++)
    {
      if (key->len > 0 && g_ascii_isdigit (key->str[key->len - 1]) && g_ascii_isdigit (**word))
        g_string_append_c (key, ' ');
      if (!g_str_equal (*word, "and"))
        g_string_append (key, *word);
    }

  return g_string_free (key, FALSE);
}

char *
safeguard_name_make_key (const char *name, SafeguardNameOf of)
{
  /* One word in lower case is its own key. */
  if (name[strspn (name, G_CSET_a_2_z)] == '\0' || !g_utf8_validate (name, -1, NULL))
    return g_strdup (name);

  g_autofree char *words = list_words (name, of);
  g_autofree char *key
      = of == SAFEGUARD_NAME_OF_AGENCY ? join_words (words) : g_steal_pointer (&words);

  return *key != '\0' ? g_steal_pointer (&key) : g_strdup (name);
}

gboolean
safeguard_name_matches (const char *a, const char *b, SafeguardNameOf of)
{
  if (a == NULL || b == NULL)
    return FALSE;
  if (g_str_equal (a, b))
    return TRUE;

  g_autofree char *first = safeguard_name_make_key (a, of);
  g_autofree char *second = safeguard_name_make_key (b, of);

  return g_str_equal (first, second);
}

static guint
hash_agency (gconstpointer name)
{
  g_autofree char *key = safeguard_name_make_key (name, SAFEGUARD_NAME_OF_AGENCY);

  return g_str_hash (key);
}

static guint
hash_person (gconstpointer name)
{
  g_autofree char *key = safeguard_name_make_key (name, SAFEGUARD_NAME_OF_PERSON);

  return g_str_hash (key);
}

static gboolean
is_same_agency (gconstpointer a, gconstpointer b)
{
  return safeguard_name_matches (a, b, SAFEGUARD_NAME_OF_AGENCY);
}

static gboolean
is_same_person (gconstpointer a, gconstpointer b)
{
  return safeguard_name_matches (a, b, SAFEGUARD_NAME_OF_PERSON);
}

GHashTable *
safeguard_name_table_new (SafeguardNameOf of, GDestroyNotify free_name, GDestroyNotify free_value)
{
  return of == SAFEGUARD_NAME_OF_AGENCY
             ? g_hash_table_new_full (hash_agency, is_same_agency, free_name, free_value)
             : g_hash_table_new_full (hash_person, is_same_person, free_name, free_value);
}
