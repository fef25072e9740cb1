/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Splits text into stems for a search, and finds synonyms and corrections for typos. */
#include "safeguard-search-index-private.h"

#include <string.h>

#include "safeguard-lexicon-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-stem-private.h"
#include "safeguard-compare-private.h"

#define MIN_STEM 4
#define RIGHT_QUOTE 0x2019
/* A shorter word is too close to too many others to be corrected. */
#define MIN_CORRECTED 5
/* In a shorter word, one other letter usually makes another real word. */
#define MIN_RESPELT 6

struct _SafeguardSearchWords
{
  GHashTable *words;   /* from a word to its stem, or to NULL if it is ignored */
  GHashTable *stems;   /* owns the stems, by their text */
  GPtrArray *synonyms; /* owns the groups; a group is an array of phrases, each of stems */
};

typedef struct
{
  const GPtrArray *stems;
  const GPtrArray *group;
  SafeguardStem *term; /* stands for the whole group */
} Phrase;

static const char *const synonyms[] = {
#include "safeguard-search-synonyms.def"
};

static const char *const ignored[]
    = {"a",   "about", "an",   "and",  "are",  "as",    "at",    "be",   "by",   "can",    "did",
       "do",  "does",  "for",  "from", "has",  "have",  "how",   "i",    "in",   "is",     "it",
       "its", "much",  "must", "of",   "on",   "or",    "s",     "that", "the",  "there",  "to",
       "was", "we",    "were", "what", "when", "where", "which", "who",  "with", "should", "not"};

/* A search also treats related words as the same, such as "notify" and "notification". The first
 * ending that fits is replaced. */
static const struct
{
  const char *ending;
  const char *replacement;
} endings[] = {
    {"children", "child"}, {"ication", "i"}, {"ment", ""}, {"anc", ""}, {"enc", ""}, {"ship", ""},
    {"ion", ""},           {"ent", ""},      {"or", ""},   {"al", ""},  {"ly", ""},  {"y", "i"}};

static gboolean
replace_ending (GString *word)
{
  for (guint i = 0; i < G_N_ELEMENTS (endings); i++)
    {
      gsize length = strlen (endings[i].ending);

      if (g_str_has_suffix (word->str, endings[i].ending)
          && word->len - length + strlen (endings[i].replacement) >= MIN_STEM)
        {
          g_string_append (g_string_truncate (word, word->len - length), endings[i].replacement);
          return TRUE;
        }
    }

  return FALSE;
}

static char *
find_root (const char *word)
{
  GString *root = g_string_new (word);

  for (gsize before = 0; root->len != before && !g_str_has_prefix (word, SAFEGUARD_SEARCH_SECTION);)
    {
      before = root->len;
      safeguard_stem_cut_inflection (root);
      replace_ending (root);
    }

  return g_string_free (root, FALSE);
}

static void
free_stem (gpointer item)
{
  SafeguardStem *stem = item;

  g_free (stem->text);
  g_clear_pointer (&stem->phrases, g_array_unref);
  g_free (stem);
}

static SafeguardStem *
add_stem (SafeguardSearchWords *self, const char *text)
{
  SafeguardStem *stem = g_hash_table_lookup (self->stems, text);

  if (stem == NULL)
    {
      stem = g_new0 (SafeguardStem, 1);
      stem->text = g_strdup (text);
      g_hash_table_insert (self->stems, stem->text, stem);
    }

  return stem;
}

/* Returns NULL for a word that is ignored. */
static SafeguardStem *
add_word (SafeguardSearchWords *self, const char *word)
{
  gpointer known;

  if (g_hash_table_lookup_extended (self->words, word, NULL, &known))
    return known;

  g_autofree char *root = find_root (word);
  SafeguardStem *stem = add_stem (self, root);

  /* "47" finds section 47 too. */
  if (g_str_has_prefix (word, SAFEGUARD_SEARCH_SECTION))
    stem->number = add_stem (self, word + strlen (SAFEGUARD_SEARCH_SECTION));
  g_hash_table_insert (self->words, g_strdup (word), stem);

  return stem;
}

gboolean
safeguard_search_words_ignore (const SafeguardSearchWords *self, const char *word)
{
  gpointer stem;

  return g_hash_table_lookup_extended (self->words, word, NULL, &stem) && stem == NULL;
}

SafeguardStem *
safeguard_search_words_find (const SafeguardSearchWords *self, const char *word)
{
  g_autofree char *root = find_root (word);
  SafeguardStem *stem = g_hash_table_lookup (self->stems, root);

  return stem != NULL && stem->n_entries > 0 && !safeguard_search_words_ignore (self, word) ? stem
                                                                                            : NULL;
}

/* The comma of "13,800". */
static gboolean
groups_digits (const char *text, const char *at)
{
  return *at == ',' && at > text && g_ascii_isdigit (at[-1]) && strspn (at + 1, "0123456789") == 3;
}

char **
safeguard_search_split (const char *text)
{
  g_autofree char *folded = g_str_is_ascii (text) ? NULL : g_utf8_casefold (text, -1);
  g_autofree char *plain = folded != NULL ? g_utf8_normalize (folded, -1, G_NORMALIZE_ALL) : NULL;
  g_autoptr (GString) word = g_string_new (NULL);
  GPtrArray *words = g_ptr_array_new ();
  const char *start = plain != NULL ? plain : text;
  gunichar c = ' ';

  for (const char *at = start;; at = g_utf8_next_char (at))
    {
      /* The "s" of "child's 5 rights" is not short for "section". */
      const char *end = word->len == 0 && c != '\'' && c != RIGHT_QUOTE
                            ? safeguard_search_read_number (at, words)
                            : NULL;

      at = end != NULL ? end : at;
      c = g_utf8_get_char (at);
      if (g_ascii_isalnum (*at))
        g_string_append_c (word, g_ascii_tolower (*at));
      else if (c >= 128 && g_unichar_isalnum (c))
        g_string_append_unichar (word, c);
      else if (word->len > 0 && !g_unichar_ismark (c) && !groups_digits (start, at))
        {
          g_ptr_array_add (words, g_strdup (word->str));
          g_string_truncate (word, 0);
        }
      if (c == 0)
        break;
    }
  g_ptr_array_add (words, NULL);

  return (char **)g_ptr_array_free (words, FALSE);
}

GPtrArray *
safeguard_search_words_read (SafeguardSearchWords *self, const char *text)
{
  g_auto (GStrv) words = safeguard_search_split (text);
  GPtrArray *stems = g_ptr_array_new ();

  for (char **word = words; *word != NULL; word++)
    {
      SafeguardStem *stem = add_word (self, *word);

      if (stem != NULL)
        g_ptr_array_add (stems, stem);
    }

  return stems;
}

static void
add_synonyms (SafeguardSearchWords *self, const char *line)
{
  g_auto (GStrv) texts = g_strsplit (line, "|", -1);
  GPtrArray *group = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);

  g_ptr_array_add (self->synonyms, group);
  for (char **text = texts; *text != NULL; text++)
    {
      GPtrArray *stems = safeguard_search_words_read (self, *text);
      SafeguardStem *first = g_ptr_array_index (stems, 0);
      Phrase phrase = {stems, group, add_stem (self, line)};

      g_ptr_array_add (group, stems);
      if (first->phrases == NULL)
        first->phrases = g_array_new (FALSE, FALSE, sizeof (Phrase));
      g_array_append_val (first->phrases, phrase);
    }
}

/* Whether the stems from @at on start with those of @phrase. */
static gboolean
has_at (const GPtrArray *stems, guint at, const GPtrArray *phrase)
{
  return phrase->len > 0 && at + phrase->len <= stems->len
         && memcmp (stems->pdata + at, phrase->pdata, phrase->len * sizeof (gpointer)) == 0;
}

/* The next synonym that starts at @at, from the one at @position on. NULL after the last. */
static const Phrase *
next_phrase (const GPtrArray *stems, guint at, guint *position)
{
  const GArray *phrases = ((const SafeguardStem *)stems->pdata[at])->phrases;

  while (phrases != NULL && *position < phrases->len)
    {
      const Phrase *phrase = &g_array_index (phrases, Phrase, (*position)++);

      if (has_at (stems, at, phrase->stems))
        return phrase;
    }

  return NULL;
}

GPtrArray *
safeguard_search_words_expand (const GPtrArray *stems)
{
  GPtrArray *more = g_ptr_array_new ();

  for (guint at = 0; at < stems->len; at++)
    {
      const SafeguardStem *stem = stems->pdata[at];
      const Phrase *phrase;

      if (stem->number != NULL)
        g_ptr_array_add (more, stem->number);
      for (guint i = 0; (phrase = next_phrase (stems, at, &i)) != NULL;)
        {
          g_ptr_array_add (more, phrase->term);
          for (guint other = 0; other < phrase->group->len; other++)
            g_ptr_array_extend (more, phrase->group->pdata[other], NULL, NULL);
        }
    }

  return more;
}

GPtrArray *
safeguard_search_words_find_terms (const GPtrArray *stems)
{
  GPtrArray *terms = g_ptr_array_new ();
  const Phrase *phrase;

  for (guint at = 0; at < stems->len; at++)
    for (guint i = 0; (phrase = next_phrase (stems, at, &i)) != NULL;)
      if (phrase->stems->len > 1)
        g_ptr_array_add (terms, phrase->term);

  return terms;
}

static gboolean
are_equal (const GPtrArray *a, const GPtrArray *b)
{
  return a->len == b->len && has_at (a, 0, b);
}

gboolean
safeguard_search_words_are_same (const GPtrArray *a, const GPtrArray *b)
{
  const Phrase *phrase;

  for (guint i = 0; a->len > 0 && (phrase = next_phrase (a, 0, &i)) != NULL;)
    for (guint other = 0; phrase->stems->len == a->len && other < phrase->group->len; other++)
      if (are_equal (b, phrase->group->pdata[other]))
        return TRUE;

  return are_equal (a, b);
}

/* The reader of notes has the largest list of real words in the library. */
static gboolean
is_real_word (const char *word)
{
  return safeguard_words_have (word) || safeguard_texts_find (&safeguard_lexicon.kept, word) >= 0;
}

static gboolean
has_swapped_letters (const char *a, const char *b)
{
  gsize i = 0;

  while (a[i] != '\0' && a[i] == b[i])
    i++;

  return a[i] != '\0' && b[i] != '\0' && a[i] == b[i + 1] && a[i + 1] == b[i]
         && strcmp (a + i + 2, b + i + 2) == 0;
}

const char *
safeguard_search_words_correct (SafeguardSearchWords *self, const char *word)
{
  g_autoptr (GPtrArray) near = g_ptr_array_new ();
  GHashTableIter iter;
  gpointer known, stem;

  if (strlen (word) < MIN_CORRECTED || strpbrk (word, "0123456789") != NULL || is_real_word (word))
    return NULL;
  g_hash_table_iter_init (&iter, self->words);
  while (g_hash_table_iter_next (&iter, &known, &stem))
    if (stem != NULL && ((SafeguardStem *)stem)->n_entries > 0 && *word == *(char *)known
        && (g_str_has_prefix (known, word) || has_swapped_letters (word, known)
            || ((strlen (word) >= MIN_RESPELT || strlen (word) != strlen (known))
                && safeguard_nearly_alike (word, known))))
      g_ptr_array_add (near, known);
  g_ptr_array_sort (near, safeguard_compare_strings);
  g_ptr_array_add (near, NULL);

  const char *nearest = safeguard_nearest (word, (const char *const *)near->pdata);

  return nearest != NULL ? nearest : near->pdata[0];
}

SafeguardSearchWords *
safeguard_search_words_new (void)
{
  SafeguardSearchWords *self = g_new (SafeguardSearchWords, 1);

  self->words = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->stems = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, free_stem);
  self->synonyms = g_ptr_array_new_with_free_func ((GDestroyNotify)g_ptr_array_unref);
  for (guint i = 0; i < G_N_ELEMENTS (ignored); i++)
    g_hash_table_insert (self->words, g_strdup (ignored[i]), NULL);
  for (guint i = 0; i < G_N_ELEMENTS (synonyms); i++)
    add_synonyms (self, synonyms[i]);

  return self;
}

void
safeguard_search_words_free (SafeguardSearchWords *self)
{
  g_hash_table_unref (self->words);
  g_hash_table_unref (self->stems);
  g_ptr_array_unref (self->synonyms);
  g_free (self);
}
