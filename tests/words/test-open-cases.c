/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-words-news-private.h"

/* Tests whether the reader finds what is new in a note on an open case. */

#define N_AROUND 4

typedef enum
{
  ROUTINE,
  NEW_HARM,
  EMERGENCY,
  N_LABELS
} Label;

static SafeguardNoteNews
read_news (const char *text)
{
  SafeguardNoteTraits traits;
  SafeguardNoteNews news;

  g_ptr_array_unref (safeguard_words_read_as (text, SAFEGUARD_READ_NOTE, &traits, &news));

  return news;
}

static gboolean
is_wrong (const char *text, Label label)
{
  SafeguardNoteNews news = read_news (text);

  if (label == ROUTINE)
    return news != SAFEGUARD_NEWS_ROUTINE;

  return news < (label == EMERGENCY ? SAFEGUARD_NEWS_POSSIBLE_EMERGENCY : SAFEGUARD_NEWS_CONCERN);
}

static GPtrArray *
load_held_out (Label label)
{
  static const char *const columns[] = {"\troutine\t", "\tnew-harm\t", "\temergency\t"};
  g_autofree char *path = g_test_build_filename (G_TEST_DIST, "case-notes-held-out.tsv", NULL);
  g_autofree char *text = NULL;
  GPtrArray *notes = g_ptr_array_new_with_free_func (g_free);

  g_assert_true (g_file_get_contents (path, &text, NULL, NULL));

  g_auto (GStrv) lines = g_strsplit (text, "\n", -1);

  for (char **line = lines; *line != NULL; line++)
    if (g_strrstr (*line, columns[label]) != NULL)
      g_ptr_array_add (notes, g_strdup (g_strrstr (*line, "\t") + 1));
  g_assert_cmpuint (notes->len, >, 0);

  return notes;
}

static char *
put_among (const char *text, const GPtrArray *routine, GRand *random)
{
  GString *note = g_string_new (NULL);

  for (guint i = 0; i <= N_AROUND; i++)
    g_string_append_printf (
        note, "%s ",
        i == N_AROUND / 2
            ? text
            : (char *)routine->pdata[g_rand_int_range (random, 0, (int)routine->len)]);

  return g_string_free (note, FALSE);
}

/* Prints totals only, so that nobody fits the reader to single notes. The limits are the counts
 * that the reader reaches. Lower them when it improves. */
static void
test_held_out (void)
{
  static const struct
  {
    const char *name;
    guint alone, among;
  } limits[] = {
      [ROUTINE] = {"routine notes read as new", 6, 28},
      [NEW_HARM] = {"new harm missed", 2, 3},
      [EMERGENCY] = {"emergencies missed", 0, 1},
  };
  g_autoptr (GPtrArray) routine = load_held_out (ROUTINE);
  g_autoptr (GRand) random = g_rand_new_with_seed (1);

  for (Label label = 0; label < N_LABELS; label++)
    {
      g_autoptr (GPtrArray) notes = load_held_out (label);
      guint alone = 0, among = 0;

      for (guint i = 0; i < notes->len; i++)
        {
          g_autofree char *longer = put_among (notes->pdata[i], routine, random);

          alone += is_wrong (notes->pdata[i], label);
          among += is_wrong (longer, label);
        }
      g_test_message ("%s: %u of %u, and %u among routine notes", limits[label].name, alone,
                      notes->len, among);
      g_assert_cmpuint (alone, <=, limits[label].alone);
      g_assert_cmpuint (among, <=, limits[label].among);
    }
}

static void
test_short_notes (void)
{
  static const struct
  {
    const char *text;
    Label label;
  } cases[] = {
      {"", ROUTINE},
      {"Postcode corrected.", ROUTINE},
      {"Child seen. Bedroom seen. NFA.", ROUTINE},
      {"No bruises.", ROUTINE},
      {"self harm", NEW_HARM},
      {"fgm", NEW_HARM},
      {"The child has died. Minutes filed and letter sent to the school.", NEW_HARM},
      {"not breathing", EMERGENCY},
      {"Core group went well. No concerns. He is choking. Minutes to follow.", EMERGENCY},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_test_message ("%s", cases[i].text);
      g_assert_false (is_wrong (cases[i].text, cases[i].label));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/open-cases/held-out", test_held_out);
  g_test_add_func ("/open-cases/short-notes", test_short_notes);

  return g_test_run ();
}
