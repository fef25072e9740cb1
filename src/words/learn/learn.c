/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-lexicon-private.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* words-learn points: of lines "LEAST MOST NOTE", numbers of SafeguardLeadsTo between which the
 * note leads, what each small sign counts words-learn slips:  of lines with a word each those that
 * the reader would take for a slip of typing, if nothing kept them
 *
 * Points are the weights of a logistic regression for each column. The same notes and lists always
 * give the same points. */

#define LEX (&safeguard_lexicon)
#define TIMES 8
#define RATE 0.3
#define SHRINK 0.03
#define SCALE 10
/* A pair that stands in one note says nothing of others. */
#define LEAST_SEEN 2
/* Less is told apart by chance. */
#define LEAST_OF_A_PAIR 2
#define PARTS 4

/* From where on a note leads each column is learned to tell, and how many of the other notes may be
 * taken for it: measured on notes that the points were not learned from. A sum above 0 counts. */
static const struct
{
  SafeguardLeadsTo from;
  double mistaken;
} columns[SAFEGUARD_N_POINTS] = {
    [SAFEGUARD_POINTS_OF_CONCERN] = {SAFEGUARD_LEADS_TO_SIGN, 0.06},
    [SAFEGUARD_POINTS_OF_HARM] = {SAFEGUARD_LEADS_TO_ENQUIRIES, 0.06},
    [SAFEGUARD_POINTS_OF_DANGER] = {SAFEGUARD_LEADS_TO_DANGER, 0.03},
    [SAFEGUARD_POINTS_OF_NEED] = {SAFEGUARD_LEADS_TO_HELP, 0.05},
};

typedef struct
{
  guint least, most;
  GArray *signs; /* of guint */
} Note;

typedef struct
{
  GArray *notes;
  GHashTable *pairs; /* key -> number of notes, and then its sign */
  GArray *keys;      /* of those pairs that are signs */
  guint n_signs;
} Lesson;

static void
read_note (Lesson *self, const char *line)
{
  SafeguardWords words;
  Note note;
  char *text;

  note.least = (guint)strtoul (line, &text, 10);
  note.most = (guint)strtoul (text, &text, 10);
  safeguard_words_init (&words, text);

  g_autoptr (GArray) found = safeguard_words_find (&words);
  g_autoptr (GHashTable) seen = g_hash_table_new (NULL, NULL);

  note.signs = safeguard_words_list_signs (&words, found, 0, words.words->len);
  for (guint i = 0; i < words.words->len; i++)
    {
      gpointer key = GUINT_TO_POINTER (safeguard_words_get_pair (&words, i));

      if (key == NULL || !g_hash_table_add (seen, key))
        continue;
      g_hash_table_insert (
          self->pairs, key,
          GUINT_TO_POINTER (GPOINTER_TO_UINT (g_hash_table_lookup (self->pairs, key)) + 1));
      /* Marked, until it is known which pairs are signs. */
      guint marked = self->n_signs + GPOINTER_TO_UINT (key);
      g_array_append_val (note.signs, marked);
    }
  g_array_append_val (self->notes, note);
  safeguard_words_clear (&words);
}

static int
compare (gconstpointer a, gconstpointer b)
{
  guint one = *(const guint *)a, other = *(const guint *)b;

  return one < other ? -1 : one > other;
}

static void
number_pairs (Lesson *self)
{
  GHashTableIter iter;
  gpointer key, n;
  guint first = self->n_signs;

  g_hash_table_iter_init (&iter, self->pairs);
  while (g_hash_table_iter_next (&iter, &key, &n))
    {
      guint number = GPOINTER_TO_UINT (key);

      if (GPOINTER_TO_UINT (n) >= LEAST_SEEN)
        g_array_append_val (self->keys, number);
    }
  g_array_sort (self->keys, compare);
  g_hash_table_remove_all (self->pairs);
  for (guint i = 0; i < self->keys->len; i++)
    g_hash_table_insert (self->pairs, GUINT_TO_POINTER (g_array_index (self->keys, guint, i)),
                         GUINT_TO_POINTER (first + i + 1));
  for (guint i = 0; i < self->notes->len; i++)
    {
      GArray *signs = g_array_index (self->notes, Note, i).signs;
      guint kept = 0;

      for (guint j = 0; j < signs->len; j++)
        {
          guint sign = g_array_index (signs, guint, j);

          if (sign >= first)
            sign = GPOINTER_TO_UINT (
                g_hash_table_lookup (self->pairs, GUINT_TO_POINTER (sign - first)));
          else
            sign++;
          if (sign > 0)
            g_array_index (signs, guint, kept++) = sign - 1;
        }
      g_array_set_size (signs, kept);
      g_array_sort (signs, compare);
    }
  self->n_signs += self->keys->len;
}

static double
add_up (const Note *note, const double *weights)
{
  double sum = 0;

  for (guint i = 0; i < note->signs->len; i++)
    sum += weights[g_array_index (note->signs, guint, i)];

  return sum;
}

/* Learns from all notes but those of @part. (transfer full) */
static double *
learn (const Lesson *self, guint column, guint part)
{
  g_autofree double *moved = g_new (double, self->n_signs);
  g_autofree guint *order = g_new (guint, self->notes->len);
  double *weights = g_new0 (double, self->n_signs);
  guint from = columns[column].from;
  guint64 chance = 1;

  for (guint i = 0; i < self->n_signs; i++)
    moved[i] = 1;
  for (guint i = 0; i < self->notes->len; i++)
    order[i] = i;
  for (guint time = 0; time < TIMES; time++)
    for (guint i = self->notes->len; i > 0; i--)
      {
        chance = chance * G_GUINT64_CONSTANT (6364136223846793005) + 1442695040888963407;
        guint other = (guint)((chance >> 33) % i), at = order[other];
        const Note *note = &g_array_index (self->notes, Note, at);

        order[other] = order[i - 1];
        order[i - 1] = at;
        if (at % PARTS == part || (note->least < from && note->most >= from))
          continue;

        double miss = 1 / (1 + exp (-add_up (note, weights))) - (note->least >= from);

        for (guint j = 0; j < note->signs->len; j++)
          {
            guint sign = g_array_index (note->signs, guint, j);
            double step = miss + SHRINK * weights[sign];

            moved[sign] += step * step;
            weights[sign] -= RATE * step / sqrt (moved[sign]);
          }
      }

  return weights;
}

static int
compare_sums (gconstpointer a, gconstpointer b)
{
  double one = *(const double *)a, other = *(const double *)b;

  return one > other ? -1 : one < other;
}

/* The sum that no more than the allowed share of the other notes comes to. */
static double
find_limit (const Lesson *self, guint column)
{
  g_autoptr (GArray) sums = g_array_new (FALSE, FALSE, sizeof (double));

  for (guint part = 0; part < PARTS; part++)
    {
      g_autofree double *weights = learn (self, column, part);

      for (guint i = part; i < self->notes->len; i += PARTS)
        {
          const Note *note = &g_array_index (self->notes, Note, i);
          double sum = add_up (note, weights);

          if (note->most < columns[column].from)
            g_array_append_val (sums, sum);
        }
    }
  g_array_sort (sums, compare_sums);

  return g_array_index (sums, double, (guint)(columns[column].mistaken * sums->len));
}

static int
count_points (double weight)
{
  return CLAMP ((int)lrint (SCALE * weight), -127, 127);
}

static void
print_points (const Lesson *self, double *const *weights)
{
  guint first_pair = self->n_signs - self->keys->len;

  for (guint i = 0; i < self->n_signs; i++)
    {
      int points[SAFEGUARD_N_POINTS], most = 0;

      for (guint j = 0; j < SAFEGUARD_N_POINTS; j++)
        {
          points[j] = count_points (weights[j][i]);
          most = MAX (most, abs (points[j]));
        }
      if (most < (i < first_pair ? 1 : LEAST_OF_A_PAIR))
        continue;
      if (i < first_pair)
        printf ("%u", i);
      else
        {
          guint key = g_array_index (self->keys, guint, i - first_pair);

          printf ("%s+%s", (const char *)LEX->stems.text + LEX->stems.at[key >> 16],
                  (const char *)LEX->stems.text + LEX->stems.at[key & 0xffff]);
        }
      for (guint j = 0; j < SAFEGUARD_N_POINTS; j++)
        printf (" %d", points[j]);
      printf ("\n");
    }
}

static void
learn_points (void)
{
  Lesson lesson
      = {g_array_new (FALSE, FALSE, sizeof (Note)), g_hash_table_new (NULL, NULL),
         g_array_new (FALSE, FALSE, sizeof (guint)), LEX->first_sign[SAFEGUARD_SIGN_PAIR]};
  double *weights[SAFEGUARD_N_POINTS];
  char line[4096];

  while (fgets (line, sizeof line, stdin) != NULL)
    read_note (&lesson, g_strchomp (line));
  number_pairs (&lesson);
  for (guint i = 0; i < SAFEGUARD_N_POINTS; i++)
    {
      weights[i] = learn (&lesson, i, PARTS);
      weights[i][LEX->first_sign[SAFEGUARD_SIGN_ALWAYS]] -= find_limit (&lesson, i);
    }
  print_points (&lesson, weights);
  for (guint i = 0; i < SAFEGUARD_N_POINTS; i++)
    g_free (weights[i]);
  for (guint i = 0; i < lesson.notes->len; i++)
    g_array_unref (g_array_index (lesson.notes, Note, i).signs);
  g_array_unref (lesson.notes);
  g_array_unref (lesson.keys);
  g_hash_table_unref (lesson.pairs);
}

static void
find_slips (void)
{
  char line[4096];

  while (fgets (line, sizeof line, stdin) != NULL)
    if (safeguard_texts_find (&LEX->words, g_strchomp (line)) < 0
        && safeguard_words_mend (line) >= 0)
      printf ("%s\n", line);
}

int
main (int argc, char **argv)
{
  if (argc == 2 && strcmp (argv[1], "points") == 0)
    learn_points ();
  else if (argc == 2 && strcmp (argv[1], "slips") == 0)
    find_slips ();
  else
    {
      fprintf (stderr, "usage: words-learn points|slips\n");
      return 2;
    }

  return 0;
}
