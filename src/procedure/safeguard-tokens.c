/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-tokens-private.h"

#include <string.h>

/* No real name is this long. */
#define MAX_LENGTH 200
#define MAX_PHRASE_WORDS 6
#define MAX_INITIALS 12

typedef struct
{
  char **phrases;
  const char *id, *general;
} Kind;

typedef struct
{
  GHashTable *classes;     /* from a word to its SafeguardTokenClass flags */
  GHashTable *short_forms; /* from a phrase to what it is read as */
  GArray *kinds;
} Lists;

static void
add_words (Lists *self, guint class, const char *text)
{
  g_auto (GStrv) words = g_strsplit (text, " ", -1);

  for (char **word = words; *word != NULL; word++)
    g_hash_table_insert (
        self->classes, g_strdup (*word),
        GUINT_TO_POINTER (class | GPOINTER_TO_UINT (g_hash_table_lookup (self->classes, *word))));
}

static void
add_short_forms (Lists *self, const char *text, const char *full)
{
  g_auto (GStrv) forms = g_strsplit (text, "|", -1);

  for (char **form = forms; *form != NULL; form++)
    {
      g_hash_table_insert (self->short_forms, g_strdup (*form), (char *)full);
      if (strchr (*form, ' ') != NULL)
        g_hash_table_insert (self->short_forms, g_strconcat (*form, "s", NULL), (char *)full);
    }
}

static gpointer
read_lists (gpointer unused)
{
  Lists *self = g_new (Lists, 1);

  self->classes = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->short_forms = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->kinds = g_array_new (FALSE, FALSE, sizeof (Kind));
#define SHORT(forms, full) add_short_forms (self, forms, full);
#define WORDS(class, words) add_words (self, SAFEGUARD_TOKEN_##class, words);
#define KIND(phrases, id, general)                                                                 \
  g_array_append_vals (self->kinds, &(Kind){g_strsplit (phrases, "|", -1), id, general}, 1);
#include "safeguard-organisation-words.def"
#undef SHORT
#undef WORDS
#undef KIND

  return self;
}

static const Lists *
get_lists (void)
{
  static GOnce once = G_ONCE_INIT;

  return g_once (&once, read_lists, NULL);
}

/* Apostrophes, the full stops in initials, and invisible characters from pasted text. */
static gboolean
is_ignored (gunichar letter, const char *next)
{
  if (letter == '.')
    return g_ascii_isalpha (next[0]) && !g_ascii_isalpha (next[1]);

  return letter == '\'' || letter == '`' || letter == 0x2018 || letter == 0x2019 || letter == 0x2BC
         || g_unichar_type (letter) == G_UNICODE_FORMAT;
}

GPtrArray *
safeguard_tokens_split (const char *text)
{
  GPtrArray *words = g_ptr_array_new_with_free_func (g_free);

  if (strlen (text) > MAX_LENGTH || !g_utf8_validate (text, -1, NULL))
    return words;

  g_autofree char *composed
      = g_str_is_ascii (text) ? NULL : g_utf8_normalize (text, -1, G_NORMALIZE_NFKC);
  g_autoptr (GString) word = g_string_new (NULL);

  for (const char *at = composed != NULL ? composed : text;; at = g_utf8_next_char (at))
    {
      gunichar letter = g_utf8_get_char (at);

      if (is_ignored (letter, at + 1))
        continue;
      if (g_unichar_isalnum (letter) || g_unichar_ismark (letter))
        g_string_append_unichar (word, g_unichar_tolower (letter));
      else if (word->len > 0)
        {
          g_ptr_array_add (words, g_strdup (word->str));
          g_string_truncate (word, 0);
        }
      if (letter == '&')
        g_ptr_array_add (words, g_strdup ("and"));
      if (letter == 0)
        return words;
    }
}

/* The value of the longest key of @known that starts at word @from. @n_words gets its length. */
static gconstpointer
find_longest (const GPtrArray *words, guint from, GHashTable *known, guint *n_words)
{
  g_autoptr (GString) phrase = g_string_new (NULL);
  gconstpointer found = NULL;

  for (guint n = 1; n <= MAX_PHRASE_WORDS && from + n <= words->len; n++)
    {
      gconstpointer value
          = g_hash_table_lookup (known, g_string_append (phrase, words->pdata[from + n - 1])->str);

      if (value != NULL)
        {
          found = value;
          *n_words = n;
        }
      g_string_append_c (phrase, ' ');
    }

  return found;
}

static char *
make_singular (const char *word)
{
  gsize length = strlen (word);
  gboolean is_plural = length > 4 && word[length - 1] == 's' && word[length - 2] != 's';

  return g_strndup (word, is_plural ? length - 1 : length);
}

GPtrArray *
safeguard_tokens_new (const char *text)
{
  g_autoptr (GPtrArray) typed = safeguard_tokens_split (text);
  GPtrArray *words = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < typed->len;)
    {
      guint n = 1;
      const char *full = find_longest (typed, i, get_lists ()->short_forms, &n);

      if (full != NULL)
        g_ptr_array_extend_and_steal (words, safeguard_tokens_split (full));
      else if (!safeguard_token_is (typed->pdata[i], SAFEGUARD_TOKEN_SMALL))
        g_ptr_array_add (words, make_singular (typed->pdata[i]));
      i += n;
    }

  return words;
}

GPtrArray *
safeguard_tokens_copy (const GPtrArray *words)
{
  GPtrArray *copy = g_ptr_array_new_full (words->len, g_free);

  for (guint i = 0; i < words->len; i++)
    g_ptr_array_add (copy, g_strdup (words->pdata[i]));

  return copy;
}

char *
safeguard_tokens_join (const GPtrArray *words)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < words->len; i++)
    g_string_append (g_string_append (text, i > 0 ? " " : ""), words->pdata[i]);

  return g_string_free (text, FALSE);
}

char *
safeguard_tokens_normalise (const char *text)
{
  g_autoptr (GPtrArray) words = safeguard_tokens_new (text);

  return safeguard_tokens_join (words);
}

gboolean
safeguard_token_is (const char *word, guint classes)
{
  return word != NULL
         && (GPOINTER_TO_UINT (g_hash_table_lookup (get_lists ()->classes, word)) & classes) != 0;
}

guint
safeguard_tokens_count (const GPtrArray *words, guint classes)
{
  guint n = 0;

  for (guint i = 0; i < words->len; i++)
    n += safeguard_token_is (words->pdata[i], classes) ? 1 : 0;

  return n;
}

gboolean
safeguard_tokens_are_all (const GPtrArray *words, guint classes)
{
  return safeguard_tokens_count (words, classes) == words->len;
}

gboolean
safeguard_tokens_end_in (const GPtrArray *words, guint classes)
{
  return words->len > 0 && safeguard_token_is (words->pdata[words->len - 1], classes);
}

void
safeguard_tokens_remove (GPtrArray *words, guint classes)
{
  for (guint i = words->len; i-- > 0;)
    if (safeguard_token_is (words->pdata[i], classes))
      g_ptr_array_remove_index (words, i);
}

gboolean
safeguard_tokens_have (const GPtrArray *words, const char *phrase)
{
  for (guint from = 0; from < words->len; from++)
    {
      const char *rest = phrase;

      for (guint i = from; i < words->len && g_str_has_prefix (rest, words->pdata[i]); i++)
        {
          rest += strlen (words->pdata[i]);
          if (*rest == '\0')
            return TRUE;
          if (*rest++ != ' ')
            break;
        }
    }

  return FALSE;
}

gconstpointer
safeguard_tokens_take (GPtrArray *words, GHashTable *known, guint *position)
{
  gconstpointer found = NULL;
  guint start = 0, length = 0;

  for (guint i = 0; i < words->len; i++)
    {
      guint n = 0;
      gconstpointer value = find_longest (words, i, known, &n);

      if (n <= length)
        continue;
      found = value;
      start = i;
      length = n;
    }
  if (found != NULL)
    g_ptr_array_remove_range (words, start, length);
  if (position != NULL)
    *position = start;

  return found;
}

gboolean
safeguard_tokens_have_initials (const GPtrArray *words, const char *letters)
{
  gsize length = strlen (letters);
  /* Bit n is set if the words so far can give the first n letters. */
  guint reached = 1;

  if (length > MAX_INITIALS)
    return FALSE;
  for (guint i = 0; i < words->len && reached != 0; i++)
    {
      const char *word = words->pdata[i];
      guint next
          = safeguard_token_is (word, SAFEGUARD_TOKEN_SMALL | SAFEGUARD_TOKEN_LEGAL) ? reached : 0;

      for (guint n = 0; n < length; n++)
        if (letters[n] == *word)
          next |= (reached & 1U << n) << 1;
      reached = next;
    }

  return (reached & 1U << length) != 0;
}

const char *
safeguard_tokens_find_kind (const GPtrArray *words, const char **general)
{
  const GArray *kinds = get_lists ()->kinds;

  *general = NULL;
  for (guint i = 0; i < kinds->len; i++)
    {
      const Kind *kind = &g_array_index (kinds, Kind, i);

      for (char **phrase = kind->phrases; *phrase != NULL; phrase++)
        if (safeguard_tokens_have (words, *phrase))
          {
            *general = kind->general;
            return kind->id;
          }
    }

  return NULL;
}
