/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-lexicon-private.h"
#include "safeguard-plain-words-private.h"
#include "safeguard-words-news-private.h"

/* Tests that each of the reader's shortcuts gives the same answer as the full reading. */

#define PICK(...) pick ((const char *const[]){__VA_ARGS__, NULL})

static const char *
pick (const char *const *choices)
{
  return choices[g_test_rand_int_range (0, (int)g_strv_length ((char **)choices))];
}

static const char *
pick_word (void)
{
  return SAFEGUARD_TEXT_AT (safeguard_lexicon.words,
                            g_test_rand_int_range (0, (int)safeguard_lexicon.words.n));
}

/* The text is the last column of each file. */
static GPtrArray *
load_notes (void)
{
  static const char *const files[] = {"notes-for-tuning.txt", "case-notes-awkward.tsv",
                                      "../../src/words/learn/notes/other-fields.txt",
                                      "../../src/words/learn/notes/case-emergencies.txt",
                                      "../../src/words/learn/notes/open-cases.txt"};
  GPtrArray *notes = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autofree char *path = g_test_build_filename (G_TEST_DIST, files[i], NULL);
      g_autofree char *text = NULL;

      g_assert_true (g_file_get_contents (path, &text, NULL, NULL));

      g_auto (GStrv) lines = g_strsplit (g_strdelimit (text, "\t", '|'), "\n", -1);

      for (char **line = lines; *line != NULL; line++)
        if (**line != '#' && strchr (*line, '|') != NULL)
          g_ptr_array_add (notes, g_strstrip (g_strdup (strrchr (*line, '|') + 1)));
    }

  return notes;
}

/* A few notes, words from the reader's lists, and the phrases that have rules of their own. */
static char *
make_text (const GPtrArray *notes)
{
  GString *text = g_string_new (NULL);

  for (int n = g_test_rand_int_range (1, 4); n > 0; n--)
    {
      int sort = g_test_rand_int_range (0, 4);

      if (sort == 0)
        g_string_append_printf (text, "%s %s", pick_word (), pick_word ());
      else if (sort == 1)
        g_string_append (
            text, PICK ("Venue hire, INV20931", "Neglect course", "He is 14", "She is pregnant",
                        "Her brother died", "Privately fostered", "He lives with his aunt",
                        "Mum not responding to texts", "He is not responding", "Settling in well",
                        "If he stops breathing, call 999", "Absent from school", "HE IS CHOKING"));
      else
        g_string_append (text, notes->pdata[g_test_rand_int_range (0, (int)notes->len)]);
      g_string_append (text, PICK (" ", ", ", ". "));
    }

  return g_string_free (text, FALSE);
}

static void
test_fields (void)
{
  g_autoptr (GPtrArray) notes = load_notes ();
  guint n_with_news[SAFEGUARD_NEWS_EMERGENCY + 1] = {};

  for (int i = 0; i < (g_test_thorough () ? 100000 : 1500); i++)
    {
      g_autofree char *text = make_text (notes);
      SafeguardNoteTraits traits;
      SafeguardNoteNews full;

      g_ptr_array_unref (safeguard_words_read_as (text, SAFEGUARD_READ_FIELD, &traits, &full));
      n_with_news[full]++;
      for (SafeguardNoteNews least = SAFEGUARD_NEWS_CONCERN; least <= SAFEGUARD_NEWS_EMERGENCY;
           least += 2)
        if (safeguard_words_read_field (text, least)
            != (full >= least ? full : SAFEGUARD_NEWS_ROUTINE))
          g_test_fail_printf ("the quick reading differs for: %s", text);
    }
  for (guint news = SAFEGUARD_NEWS_ROUTINE; news < G_N_ELEMENTS (n_with_news); news++)
    g_assert_cmpuint (n_with_news[news], >, 0);
}

/* --- patterns */

static void
append_pattern (GString *pattern, int depth)
{
  for (int n = g_test_rand_int_range (1, 4); n > 0; n--)
    {
      if (depth > 0 && g_test_rand_bit ())
        {
          g_string_append (pattern, PICK ("(", "(?:", "(?|", "(?-i:", "(?=", "(?!", "(?>"));
          append_pattern (pattern, depth - 1);
          g_string_append_c (pattern, ')');
        }
      else
        g_string_append (pattern, PICK ("ab", "aba", "bAb", "b a", "aabb", "é", "abé", ".", "\\w",
                                        "\\x61", "[ab]", "[^]ab]", "[b|(]", "[[:alpha:]]", "\\(",
                                        "(?<!bba)a", "(?:aaa(*SKIP)(*FAIL)|b)"));
      g_string_append (pattern, PICK ("", "", "", "?", "*", "+", "*?", "++", "{0,2}", "{2}"));
      if (n > 1 && g_test_rand_int_range (0, 3) == 0)
        g_string_append_c (pattern, '|');
    }
}

static void
test_any_pattern (void)
{
  guint n_matched = 0, n_ruled_out = 0;

  for (int i = 0; i < (g_test_thorough () ? 100000 : 2000); i++)
    {
      g_autoptr (GString) pattern = g_string_new (NULL), text = g_string_new (NULL);

      append_pattern (pattern, 2);

      g_autoptr (GRegex) regex
          = g_regex_new (pattern->str, G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
      g_autofree SafeguardPatternFilter *filter = safeguard_pattern_filter_new (pattern->str);

      g_assert_nonnull (regex);
      while (text->len < 16)
        {
          g_string_append (text, PICK ("a", "a", "a", "b", "b", "b", "A", "B", " ", "(", "é"));

          gboolean matches = g_regex_match (regex, text->str, 0, NULL);
          gboolean passes = safeguard_pattern_filter_passes (filter, text->str);

          if (matches && !passes)
            g_test_fail_printf ("%s was ruled out for: %s", pattern->str, text->str);
          n_matched += matches;
          n_ruled_out += !passes;
        }
    }
  g_assert_cmpuint (n_matched, >, 1000);
  g_assert_cmpuint (n_ruled_out, >, 1000);
}

#define PATTERN(name, pattern) NORMALISED (pattern),
static SafeguardPattern listed[] = {
#include "lists/times.def"
};

static void
test_listed_patterns (void)
{
  g_autoptr (GPtrArray) notes = load_notes ();
  guint n_matched = 0;

  for (int i = 0; i < 300; i++)
    {
      g_autofree char *text = make_text (notes), *plain = normalise (text);

      for (SafeguardPattern *one = listed; one < listed + G_N_ELEMENTS (listed); one++)
        {
          gboolean matches = g_regex_match (safeguard_pattern_compile (one), plain, 0, NULL);

          g_assert_cmpint (safeguard_pattern_occurs (one, plain), ==, matches);
          n_matched += matches;
        }
    }
  g_assert_cmpuint (n_matched, >, 300);
}

/* --- lists of words */

static int
find_by_scanning (const SafeguardTexts *texts, const char *text)
{
  for (guint i = 0; i < texts->n; i++)
    if (g_str_equal (SAFEGUARD_TEXT_AT (*texts, i), text))
      return (int)i;

  return -1;
}

/* lexicon.py makes the tables, and the library must search them in the same way. */
static void
test_lookups (void)
{
  const SafeguardLexicon *lexicon = &safeguard_lexicon;
  const SafeguardTexts *const lists[] = {&lexicon->words, &lexicon->stems,  &lexicon->typed,
                                         &lexicon->kept,  &lexicon->either, &lexicon->people};

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_assert_cmpuint (lists[i]->n, >, 0);
      for (guint place = 0; place < lists[i]->n; place++)
        g_assert_cmpint (safeguard_texts_find (lists[i], SAFEGUARD_TEXT_AT (*lists[i], place)), ==,
                         place);
      for (int n = 0; n < 100; n++)
        {
          g_autofree char *word = g_strconcat (pick_word (), PICK ("", "", "x", "é"), NULL);

          g_assert_cmpint (safeguard_texts_find (lists[i], word), ==,
                           find_by_scanning (lists[i], word));
        }
    }
}

/* --- typos */

/* A letter is left out, added, changed or moved. The first letter stays. */
static void
test_typos (void)
{
  for (int i = 0; i < 3000; i++)
    {
      g_autoptr (GString) typed = g_string_new (pick_word ());
      int sort = g_test_rand_int_range (0, 4);

      if (typed->len < 6 || !g_ascii_isalpha (typed->str[0]))
        continue;

      int from = g_test_rand_int_range (1, (int)typed->len);
      int to = g_test_rand_int_range (1, (int)typed->len);
      char moved = typed->str[from], other = (char)g_test_rand_int_range ('a', 'z' + 1);

      if (sort != 1)
        g_string_erase (typed, from, 1);
      if (sort != 0)
        g_string_insert_c (typed, sort == 3 ? to : from, sort == 3 ? moved : other);
      if (safeguard_words_mend (&safeguard_lexicon, typed->str) < 0)
        g_test_fail_printf ("%s was not corrected", typed->str);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/words/quick/fields", test_fields);
  g_test_add_func ("/words/quick/any-pattern", test_any_pattern);
  g_test_add_func ("/words/quick/listed-patterns", test_listed_patterns);
  g_test_add_func ("/words/quick/lookups", test_lookups);
  g_test_add_func ("/words/quick/typos", test_typos);

  return g_test_run ();
}
