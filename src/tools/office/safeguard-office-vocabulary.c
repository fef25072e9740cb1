/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises labels that are made only from the field's own terms, and so cannot name a person. */
#include "safeguard-office-vocabulary-private.h"

#include <string.h>

#include "safeguard-authorities-private.h"
#include "safeguard-office-words-private.h"

/* A longer text is a sentence rather than a label. */
#define MAX_LABEL_BYTES 160
#define MAX_LABEL_WORDS 20
#define MAX_TERM_WORDS 6
/* Folding turns "&" into " and". */
#define MAX_FOLDED_BYTES (4 * MAX_LABEL_BYTES)

enum
{
  OWN = 1 << 0,
  JOINING = 1 << 1,
  PLACE = 1 << 2,
  AGENCY = 1 << 3,
  GROUP = 1 << 4,
  TOPIC = 1 << 5,
  PURPOSE = 1 << 6,
  SOURCE = 1 << 7,
  METHOD = 1 << 8,
  CATEGORY = 1 << 9,
  YEAR = 1 << 10,
};

/* In the order of the flags above. */
static const char *const list_names[] = {"own",   "joining", "place",  "agency", "group",
                                         "topic", "purpose", "source", "method", "category"};

/* A label needs at least one main term. Many places are also surnames, so a place is never one. */
static const struct
{
  guint main, extra;
} lists_of_kind[] = {
    [SAFEGUARD_LABEL_PROSE] = {0, 0},
    [SAFEGUARD_LABEL_OWN] = {OWN, 0},
    [SAFEGUARD_LABEL_AGENCY] = {AGENCY, JOINING | PLACE},
    [SAFEGUARD_LABEL_GROUP] = {GROUP | AGENCY, JOINING | PLACE},
    [SAFEGUARD_LABEL_TOPIC] = {TOPIC | GROUP | AGENCY, JOINING | YEAR},
    [SAFEGUARD_LABEL_PURPOSE] = {PURPOSE | AGENCY, JOINING | YEAR},
    [SAFEGUARD_LABEL_SOURCE] = {SOURCE | GROUP | AGENCY, JOINING},
    [SAFEGUARD_LABEL_METHOD] = {METHOD, JOINING},
    [SAFEGUARD_LABEL_CATEGORY] = {CATEGORY | TOPIC | AGENCY, JOINING},
};

static GHashTable *
get_terms (void)
{
  static GHashTable *terms;

  if (g_once_init_enter (&terms))
    {
      GHashTable *made = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

      for (const char *const *line = safeguard_office_labels_list; *line != NULL; line++)
        {
          g_auto (GStrv) sides = g_strsplit (*line, ":", 2);
          g_auto (GStrv) typed = g_strsplit (sides[1], "|", -1);
          guint list = 0;

          while (list < G_N_ELEMENTS (list_names) && strcmp (list_names[list], sides[0]) != 0)
            list++;
          g_assert (list < G_N_ELEMENTS (list_names));
          for (char **one = typed; *one != NULL; one++)
            {
              char *term = safeguard_office_fold (*one);
              guint lists = GPOINTER_TO_UINT (g_hash_table_lookup (made, term)) | 1u << list;

              g_hash_table_insert (made, term, GUINT_TO_POINTER (lists));
            }
        }
      g_once_init_leave (&terms, made);
    }

  return terms;
}

static gboolean
is_number (const char *word, gsize min_digits, gsize max_digits)
{
  gsize length = 0;

  while (g_ascii_isdigit (word[length]))
    length++;

  return word[length] == '\0' && length >= min_digits && length <= max_digits;
}

/* "2025", "2025 26" or "2025 2026", but not the reference "2025 03". */
static gboolean
is_year (char **words, guint n)
{
  guint64 year = is_number (words[0], 4, 4) ? g_ascii_strtoull (words[0], NULL, 10) : 0;

  return year / 100 == 20
         && (n == 1
             || (n == 2 && is_number (words[1], 2, 4)
                 && g_ascii_strtoull (words[1], NULL, 10) % 2000 == (year + 1) % 2000));
}

/* Which of the @wanted lists have the term made of the first @n @words. */
static guint
find_lists (char **words, guint n, guint wanted)
{
  char term[MAX_FOLDED_BYTES + 1];
  char *end = term;

  for (guint i = 0; i < n; i++)
    {
      if (i > 0)
        *end++ = ' ';
      end = g_stpcpy (end, is_number (words[i], 1, 3) ? "0" : words[i]);
    }

  guint lists = GPOINTER_TO_UINT (g_hash_table_lookup (get_terms (), term));

  /* A plural. Joining words and places have none. */
  if (end[-1] == 's')
    {
      end[-1] = '\0';
      lists |= ~(guint)(JOINING | PLACE)
               & GPOINTER_TO_UINT (g_hash_table_lookup (get_terms (), term));
      end[-1] = 's';
    }
  if ((wanted & PLACE) != 0 && safeguard_authorities_has (g_strdelimit (term, " ", '-')))
    lists |= PLACE;
  if ((wanted & YEAR) != 0 && is_year (words, n))
    lists |= YEAR;

  return lists & wanted;
}

/* Splits @folded in place. Returns the number of words, or 0 if there are too many. */
static guint
split_words (char *folded, char *words[MAX_LABEL_WORDS])
{
  guint n = 0;

  for (char *at = *folded != '\0' ? folded : NULL; at != NULL;)
    {
      if (n == MAX_LABEL_WORDS)
        return 0;
      words[n++] = at;
      at = strchr (at, ' ');
      if (at != NULL)
        *at++ = '\0';
    }

  return n;
}

/* Folding drops symbols, and a name can be spelt with those. */
static gboolean
has_plain_characters (const char *text)
{
  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    {
      gunichar c = g_utf8_get_char (at);

      if (c >= 0x80 && c != 0xa0 && !(c >= 0x2010 && c <= 0x201d))
        return FALSE;
    }

  return TRUE;
}

gboolean
safeguard_vocabulary_covers (SafeguardLabelKind kind, const char *text)
{
  enum
  {
    UNREACHED,
    WITHOUT_MAIN_TERM,
    WITH_MAIN_TERM
  };

  guint main_lists = lists_of_kind[kind].main, extra_lists = lists_of_kind[kind].extra;

  if (main_lists == 0 || strlen (text) > MAX_LABEL_BYTES || !has_plain_characters (text))
    return FALSE;

  g_autofree char *folded = safeguard_office_fold (text);
  char *words[MAX_LABEL_WORDS];
  guint n = split_words (folded, words);
  /* Whether the words before each position can be divided into terms. */
  guint reached[MAX_LABEL_WORDS + 1] = {WITHOUT_MAIN_TERM};

  if (n == 0)
    return FALSE;
  if (kind == SAFEGUARD_LABEL_OWN)
    return find_lists (words, n, OWN) != 0;
  for (guint start = 0; start < n; start++)
    for (guint end = start + 1;
         reached[start] != UNREACHED && end <= MIN (n, start + MAX_TERM_WORDS); end++)
      {
        guint lists = find_lists (words + start, end - start, main_lists | extra_lists);

        if ((lists & main_lists) != 0)
          reached[end] = WITH_MAIN_TERM;
        else if (lists != 0)
          reached[end] = MAX (reached[end], reached[start]);
      }

  return reached[n] == WITH_MAIN_TERM;
}
