/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-office-words-private.h"

#include <string.h>

/* No phrase of a list is longer. */
#define PHRASE_SIZE 64

enum
{
  BEGINS_A_PHRASE = 1,
  IS_A_PHRASE,
};

static gunichar
get_char (const char *at)
{
  return (guchar)*at < 0x80 ? (gunichar)*at : g_utf8_get_char (at);
}

static gboolean
is_apostrophe (gunichar c)
{
  return c == '\'' || c == '`' || c == 0x2018 || c == 0x2019;
}

/* A sign that is a word by itself: ticks, crosses and arrows. */
static gboolean
is_sign (gunichar c)
{
  return c == '%' || c == '#' || c == '&' || c == 0xd7 || (c >= 0x2190 && c <= 0x27bf)
         || c == 0x3003;
}

static gboolean
is_letter (gunichar c)
{
  return c < 0x80 ? g_ascii_isalpha ((char)c) : g_unichar_isalpha (c);
}

char *
safeguard_office_fold (const char *text)
{
  GString *folded = g_string_sized_new (strlen (text));
  gboolean is_apart = FALSE;

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar c = get_char (at);

      if (is_apostrophe (c))
        continue;
      if (!is_sign (c) && !is_letter (c) && !(c >= '0' && c <= '9'))
        {
          is_apart = TRUE;
          continue;
        }
      if ((is_apart || is_sign (c)) && folded->len > 0)
        g_string_append_c (folded, ' ');
      if (c == '&')
        g_string_append (folded, "and");
      else if (c < 0x80)
        g_string_append_c (folded, g_ascii_tolower ((char)c));
      else
        g_string_append_unichar (folded, g_unichar_tolower (c));
      is_apart = is_sign (c);
    }

  return g_string_free (folded, FALSE);
}

/* Returns where it ends. */
static const char *
read_token (const char *at, SafeguardToken *token)
{
  gboolean is_number = g_ascii_isdigit (*at);
  gsize n = 0;

  if (is_sign (get_char (at)))
    {
      memcpy (token->word, *at == '&' ? "and" : at,
              *at == '&' ? 3 : (gsize)g_utf8_skip[(guchar)*at]);
      return g_utf8_next_char (at);
    }
  for (; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar c = get_char (at);

      if (!is_number && is_apostrophe (c) && g_ascii_isalpha (*g_utf8_next_char (at)))
        continue;
      if (is_number ? !g_ascii_isdigit (*at) : !is_letter (c))
        break;
      if (n < sizeof token->word - 1)
        token->word[n++] = c < 0x80 ? g_ascii_tolower ((char)c) : '?';
      if (is_number && ++token->digits <= 9)
        token->number = token->number * 10 + (guint)(*at - '0');
    }

  return at;
}

GArray *
safeguard_office_split (const char *text)
{
  GArray *tokens = g_array_sized_new (TRUE, TRUE, sizeof (SafeguardToken), 4);
  SafeguardToken token = {0};

  for (const char *at = text; *at != '\0';)
    {
      gunichar c = get_char (at);

      if (is_sign (c) || is_letter (c) || g_ascii_isdigit (*at))
        {
          token.start = (guint)(at - text);
          at = read_token (at, &token);
          token.end = (guint)(at - text);
          g_array_append_val (tokens, token);
          token = (SafeguardToken){.sentence = token.sentence};
          continue;
        }
      if (c == '\n' || c == ';' || (c == '.' && at[1] == ' ' && !g_ascii_isdigit (at[2])))
        token.sentence++;
      if (g_unichar_isspace (c))
        token.is_spaced = TRUE;
      else
        token.mark = is_apostrophe (c) ? '\'' : c < 0x80 ? (char)c : '-';
      at = g_utf8_next_char (at);
    }

  return tokens;
}

static void
add_phrase (GHashTable *list, const char *typed)
{
  char *phrase = safeguard_office_fold (typed);

  for (const char *blank = strchr (phrase, ' '); blank != NULL; blank = strchr (blank + 1, ' '))
    {
      g_autofree char *start = g_strndup (phrase, (gsize)(blank - phrase));

      if (!g_hash_table_contains (list, start))
        g_hash_table_insert (list, g_steal_pointer (&start), GINT_TO_POINTER (BEGINS_A_PHRASE));
    }
  g_hash_table_insert (list, phrase, GINT_TO_POINTER (IS_A_PHRASE));
}

static GHashTable *
get_list (const char *name)
{
  static GHashTable *lists;

  if (g_once_init_enter (&lists))
    {
      GHashTable *made = g_hash_table_new (g_str_hash, g_str_equal);

      for (const char *const *line = safeguard_office_words_list; *line != NULL; line++)
        {
          g_auto (GStrv) sides = g_strsplit (*line, ":", 2);
          g_auto (GStrv) phrases = g_strsplit (sides[1], "|", -1);

          if (!g_hash_table_contains (made, sides[0]))
            g_hash_table_insert (made, g_strdup (sides[0]),
                                 g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL));
          for (char **phrase = phrases; *phrase != NULL; phrase++)
            add_phrase (g_hash_table_lookup (made, sides[0]), *phrase);
        }
      g_once_init_leave (&lists, made);
    }

  return g_hash_table_lookup (lists, name);
}

guint
safeguard_office_match (const char *list, const SafeguardToken *at)
{
  GHashTable *phrases = get_list (list);
  char phrase[PHRASE_SIZE + sizeof at->word + 1];
  char *end = phrase;
  guint longest = 0;

  for (guint n = 0; at[n].word[0] != '\0' && end - phrase < PHRASE_SIZE; n++)
    {
      if (n > 0)
        *end++ = ' ';
      end = g_stpcpy (end, at[n].word);

      int found = GPOINTER_TO_INT (g_hash_table_lookup (phrases, phrase));

      if (found == 0)
        break;
      if (found == IS_A_PHRASE)
        longest = n + 1;
    }

  return longest;
}

gboolean
safeguard_office_says (const char *list, const char *text)
{
  if (*text == '\0' || strlen (text) > PHRASE_SIZE)
    return FALSE;

  g_autofree char *folded = safeguard_office_fold (text);

  return GPOINTER_TO_INT (g_hash_table_lookup (get_list (list), folded)) == IS_A_PHRASE;
}

gboolean
safeguard_office_begins (const char *list, const char *text)
{
  g_autoptr (GArray) tokens = safeguard_office_split (text);

  return safeguard_office_match (list, &g_array_index (tokens, SafeguardToken, 0)) > 0;
}

gboolean
safeguard_office_mentions (const char *list, const char *text)
{
  if (*text == '\0')
    return FALSE;

  g_autoptr (GArray) tokens = safeguard_office_split (text);

  for (guint i = 0; i < tokens->len; i++)
    if (safeguard_office_match (list, &g_array_index (tokens, SafeguardToken, i)) > 0)
      return TRUE;

  return FALSE;
}
