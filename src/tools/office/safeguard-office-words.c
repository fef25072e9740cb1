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

static const char *
next_char (const char *at)
{
  return (guchar)*at < 0x80 ? at + 1 : g_utf8_next_char (at);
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
  return c < 0x80 ? (c | 0x20) - 'a' < 26 : g_unichar_isalpha (c);
}

static char
to_lower (gunichar c)
{
  return (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
}

void
safeguard_office_fold_into (const char *text, char *folded)
{
  char *end = folded;
  gboolean is_apart = FALSE;

  for (const char *at = text; *at != '\0'; at = next_char (at))
    {
      gunichar c = get_char (at);
      gboolean is_in_word = is_letter (c) || (c >= '0' && c <= '9'), is_alone = is_sign (c);

      if (!is_in_word && !is_alone)
        {
          is_apart |= !is_apostrophe (c);
          continue;
        }
      if ((is_apart || is_alone) && end > folded)
        *end++ = ' ';
      if (c == '&')
        end = g_stpcpy (end, "and");
      else if (c < 0x80)
        *end++ = to_lower (c);
      else
        end += g_unichar_to_utf8 (g_unichar_tolower (c), end);
      is_apart = is_alone;
    }
  *end = '\0';
}

char *
safeguard_office_fold (const char *text)
{
  char *folded = g_malloc (SAFEGUARD_FOLDED_SIZE (strlen (text)));

  safeguard_office_fold_into (text, folded);

  return g_realloc (folded, strlen (folded) + 1);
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
  for (; *at != '\0'; at = next_char (at))
    {
      gunichar c = get_char (at);

      if (!is_number && is_apostrophe (c) && g_ascii_isalpha (*g_utf8_next_char (at)))
        continue;
      if (is_number ? !g_ascii_isdigit (*at) : !is_letter (c))
        break;
      if (n < sizeof token->word - 1)
        token->word[n++] = c < 0x80 ? to_lower (c) : '?';
      if (is_number && ++token->digits <= 9)
        token->number = token->number * 10 + (guint)(*at - '0');
    }

  return at;
}

/* Doubles the room for tokens when there is none left for the one that ends them. */
static void
make_room (SafeguardTokens *tokens, gsize *size)
{
  if (tokens->len < *size)
    return;
  if (tokens->data == tokens->few)
    tokens->data = g_memdup2 (tokens->few, sizeof tokens->few);
  *size *= 2;
  tokens->data = g_renew (SafeguardToken, tokens->data, *size);
}

void
safeguard_office_split_into (const char *text, SafeguardTokens *tokens)
{
  SafeguardToken *token = tokens->data = tokens->few;
  gsize size = G_N_ELEMENTS (tokens->few);

  tokens->len = 0;
  *token = (SafeguardToken){0};
  for (const char *at = text; *at != '\0';)
    {
      gunichar c = get_char (at);

      if (is_letter (c) || g_ascii_isdigit (*at) || is_sign (c))
        {
          token->start = (guint)(at - text);
          at = read_token (at, token);
          token->end = (guint)(at - text);
          tokens->len++;
          make_room (tokens, &size);
          token = tokens->data + tokens->len;
          *token = (SafeguardToken){.sentence = token[-1].sentence};
          continue;
        }
      if (c == '\n' || c == ';' || (c == '.' && at[1] == ' ' && !g_ascii_isdigit (at[2])))
        token->sentence++;
      if (c == ' ' || ((c < ' ' || c >= 0x80) && g_unichar_isspace (c)))
        token->is_spaced = TRUE;
      else
        token->mark = is_apostrophe (c) ? '\'' : c < 0x80 ? (char)c : '-';
      at = next_char (at);
    }
  *token = (SafeguardToken){0};
}

void
safeguard_tokens_clear (SafeguardTokens *tokens)
{
  if (tokens->data != tokens->few)
    g_free (tokens->data);
}

GArray *
safeguard_office_split (const char *text)
{
  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (text, &tokens);

  return g_array_append_vals (g_array_sized_new (TRUE, TRUE, sizeof (SafeguardToken), tokens.len),
                              tokens.data, tokens.len);
}

typedef struct
{
  char *name;
  GHashTable *phrases;
  guint8 is_initial[256]; /* the first bytes of its phrases, which rule out most cells */
} List;

static void
add_phrase (List *list, const char *typed)
{
  char *phrase = safeguard_office_fold (typed);

  for (const char *blank = strchr (phrase, ' '); blank != NULL; blank = strchr (blank + 1, ' '))
    {
      g_autofree char *start = g_strndup (phrase, (gsize)(blank - phrase));

      if (!g_hash_table_contains (list->phrases, start))
        g_hash_table_insert (list->phrases, g_steal_pointer (&start),
                             GINT_TO_POINTER (BEGINS_A_PHRASE));
    }
  list->is_initial[(guchar)*phrase] = TRUE;
  g_hash_table_insert (list->phrases, phrase, GINT_TO_POINTER (IS_A_PHRASE));
}

static List *
list_new (const char *name)
{
  List *list = g_new0 (List, 1);

  list->name = g_strdup (name);
  list->phrases = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  return list;
}

static const List *
look_up_list (const char *name)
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
            {
              List *list = list_new (sides[0]);

              g_hash_table_insert (made, list->name, list);
            }
          for (char **phrase = phrases; *phrase != NULL; phrase++)
            add_phrase (g_hash_table_lookup (made, sides[0]), *phrase);
        }
      g_once_init_leave (&lists, made);
    }

  return g_hash_table_lookup (lists, name);
}

/* Each cell is tested against many lists. Their names are nearly always constants, so the address
 * of a name is a quick guess at its list. */
static const List *
get_list (const char *name)
{
  static gconstpointer guesses[509];
  gconstpointer *guess = &guesses[GPOINTER_TO_SIZE (name) % G_N_ELEMENTS (guesses)];
  const List *list = g_atomic_pointer_get (guess);

  if (list == NULL || strcmp (list->name, name) != 0)
    {
      list = look_up_list (name);
      g_atomic_pointer_set (guess, list);
    }

  return list;
}

static guint
match (const List *list, const SafeguardToken *at)
{
  if (!list->is_initial[(guchar)at->word[0]])
    return 0;

  char phrase[PHRASE_SIZE + sizeof at->word + 1];
  char *end = phrase;
  guint longest = 0;

  for (guint n = 0; at[n].word[0] != '\0' && end - phrase < PHRASE_SIZE; n++)
    {
      if (n > 0)
        *end++ = ' ';
      end = g_stpcpy (end, at[n].word);

      int found = GPOINTER_TO_INT (g_hash_table_lookup (list->phrases, phrase));

      if (found == 0)
        break;
      if (found == IS_A_PHRASE)
        longest = n + 1;
    }

  return longest;
}

guint
safeguard_office_match (const char *list, const SafeguardToken *at)
{
  return match (get_list (list), at);
}

/* FALSE if the first character of @text shows that it cannot start with a phrase of @list. */
static gboolean
may_begin (const List *list, const char *text)
{
  return !g_ascii_isalnum (*text) || list->is_initial[(guchar)to_lower ((gunichar)*text)];
}

gboolean
safeguard_office_says (const char *list, const char *text)
{
  const List *found = *text != '\0' ? get_list (list) : NULL;
  char folded[SAFEGUARD_FOLDED_SIZE (PHRASE_SIZE)];

  if (found == NULL || !may_begin (found, text) || strlen (text) > PHRASE_SIZE)
    return FALSE;
  safeguard_office_fold_into (text, folded);

  return GPOINTER_TO_INT (g_hash_table_lookup (found->phrases, folded)) == IS_A_PHRASE;
}

gboolean
safeguard_office_begins (const char *list, const char *text)
{
  const List *found = get_list (list);

  if (!may_begin (found, text))
    return FALSE;

  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (text, &tokens);

  return match (found, tokens.data) > 0;
}

/* FALSE if the first characters of its words show that @text has no phrase of @list. */
static gboolean
may_mention (const List *list, const char *text)
{
  for (char before = ' '; *text != '\0'; before = *text++)
    {
      gboolean starts_word
          = g_ascii_isalpha (*text) ? !g_ascii_isalpha (before) : g_ascii_isdigit (*text);

      if ((guchar)*text >= 0x80 || is_sign ((gunichar)*text)
          || (starts_word && may_begin (list, text)))
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_office_mentions (const char *list, const char *text)
{
  const List *found = get_list (list);

  if (!may_mention (found, text))
    return FALSE;

  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (text, &tokens);
  for (guint i = 0; i < tokens.len; i++)
    if (match (found, tokens.data + i) > 0)
      return TRUE;

  return FALSE;
}
