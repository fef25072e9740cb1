/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The words-learn program, which learns the note reader's points from labelled notes. */
#include "learn.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* words-learn points   reads lines of "WEIGHT LEAST MOST FAMILY SERVICE NOTE" and prints the points
 *                      of each sign for a first concern
 * words-learn news     does the same for a note on an open case
 * words-learn slips    reads one word per line and prints those that the reader would take for
 * typos
 *
 * Each column of points is a logistic regression. The same notes and lists always give the same
 * points. README.md describes the labels and the method. */

#define POINTS_PER_UNIT 10
#define PASSES 20
/* Each run sees the notes differently. Their average changes less when a note or a frame changes.
 */
#define RUNS 4
/* Chance matters most in the columns that decide on a referral or a 999 call. */
#define RUNS_FOR_SAFETY 12
/* The share of the signs that the learner sees in each example. */
#define SEEN 0.5
#define RATE 0.2
#define SHRINK 0.002
#define FIRST_SQUARES 0.3
/* A sentence with more than this weight for harm sounds worrying. */
#define WORRYING (-1.5)
#define SENTENCE_WEIGHT 0.3
/* Ordinary sentences are joined until they have this many bytes. */
#define MAX_NEWS 150

/* To keep the tables small, a sign loses its points in a column unless their square, times the
 * number of notes with the sign, reaches this. */
static const guint min_worth[SAFEGUARD_N_COLUMNS] = {
    [SAFEGUARD_COLUMN_HELP] = 170,     [SAFEGUARD_COLUMN_HARM] = 19,
    [SAFEGUARD_COLUMN_GRAVE] = 400,    [SAFEGUARD_COLUMN_DANGER] = 60,
    [SAFEGUARD_COLUMN_EXPLAINS] = 110, [SAFEGUARD_COLUMN_FAMILY] = 90,
    [SAFEGUARD_COLUMN_AMBULANCE] = 24, [SAFEGUARD_COLUMN_POLICE] = 24,
    [SAFEGUARD_COLUMN_FIRE] = 24,
};

/* The signs of some words, by their numbers in the Lesson. */
typedef struct
{
  GArray *signs; /* of guint32 */
  double scale;
} Text;

typedef struct
{
  Text alone, around;
} Sentence;

typedef struct
{
  double weight;
  guint least, most;
  char family, service;
  Text whole;
  Text news; /* an ordinary sentence joined to some earlier ones; other notes have no signs here */
  GArray *sentences; /* of Sentence; empty if the note has only one */
} Note;

typedef struct
{
  const Text *text;
  double weight;
  gboolean is_yes;
} Example;

typedef struct
{
  guint32 key;
  guint n_notes;
} Sign;

typedef struct
{
  GArray *notes;       /* of Note */
  GArray *signs;       /* of Sign; the first is the one that every text has */
  GHashTable *numbers; /* from a key to its place in @signs */
  GString *news;       /* the latest ordinary sentences */
  double *weights[SAFEGUARD_N_COLUMNS];
} Lesson;

/* --- reading the notes */

static Text
number_signs (Lesson *self, SafeguardTextSigns signs)
{
  for (guint i = 0; i < signs.keys->len; i++)
    {
      guint32 *key = &g_array_index (signs.keys, guint32, i);
      guint number
          = GPOINTER_TO_UINT (g_hash_table_lookup (self->numbers, GUINT_TO_POINTER (*key)));

      if (number == 0)
        {
          Sign sign = {*key, 0};

          number = self->signs->len;
          g_array_append_val (self->signs, sign);
          g_hash_table_insert (self->numbers, GUINT_TO_POINTER (*key), GUINT_TO_POINTER (number));
        }
      *key = number;
    }

  return (Text){signs.keys, safeguard_signs_get_scale (&signs) / 100.0};
}

static void
clear_sentence (gpointer data)
{
  Sentence *sentence = data;

  g_array_unref (sentence->alone.signs);
  g_array_unref (sentence->around.signs);
}

static void
clear_note (gpointer data)
{
  Note *note = data;

  g_array_unref (note->whole.signs);
  g_clear_pointer (&note->news.signs, g_array_unref);
  g_array_unref (note->sentences);
}

/* Joins @text to the latest ordinary sentences, and reads them as the surroundings of a sentence.
 */
static Text
read_news (Lesson *self, const char *text)
{
  SafeguardWords words;

  if (self->news->len > MAX_NEWS)
    g_string_truncate (self->news, 0);
  g_string_append_printf (self->news, "%s. ", text);
  safeguard_words_init (&words, LEX, self->news->str, FALSE);

  SafeguardSpan middle = {words.words->len / 2, words.words->len / 2};
  Text news
      = number_signs (self, safeguard_words_list_signs (&words, middle, SAFEGUARD_SIGNS_AROUND));

  safeguard_words_clear (&words);

  return news;
}

static gboolean
read_note (Lesson *self, const char *line)
{
  SafeguardWords words;
  Note note = {0};
  int start;

  if (sscanf (line, "%lf %u %u %c %c %n", &note.weight, &note.least, &note.most, &note.family,
              &note.service, &start)
      != 5)
    return FALSE;
  safeguard_words_init (&words, LEX, line + start, FALSE);

  guint n = words.words->len;

  note.whole = number_signs (
      self, safeguard_words_list_signs (&words, (SafeguardSpan){0, n}, SAFEGUARD_SIGNS_IN));
  for (guint i = 0; i < note.whole.signs->len; i++)
    g_array_index (self->signs, Sign, g_array_index (note.whole.signs, guint32, i)).n_notes++;
  note.sentences = g_array_new (FALSE, FALSE, sizeof (Sentence));
  g_array_set_clear_func (note.sentences, clear_sentence);
  SAFEGUARD_SENTENCE_FOREACH (span, &words)
    {
      if (span.to - span.from == n || span.to - span.from < MIN_SENTENCE_WORDS)
        continue;

      Sentence sentence;

      sentence.alone
          = number_signs (self, safeguard_words_list_signs (&words, span, SAFEGUARD_SIGNS_IN));
      sentence.around
          = number_signs (self, safeguard_words_list_signs (&words, span, SAFEGUARD_SIGNS_AROUND));
      g_array_append_val (note.sentences, sentence);
    }
  if (note.most == LABEL_RECORD && note.sentences->len == 0)
    note.news = read_news (self, line + start);
  g_array_append_val (self->notes, note);
  safeguard_words_clear (&words);

  return TRUE;
}

/* A pair that is in only one note is not worth its place in the tables. */
static void
drop_rare_pairs (const Lesson *self, Text *text)
{
  guint kept = 0;

  for (guint i = 0; i < text->signs->len; i++)
    {
      guint32 number = g_array_index (text->signs, guint32, i);
      const Sign *sign = &g_array_index (self->signs, Sign, number);

      if (sign->n_notes > 1 || sign->key < LEX->first_sign[SAFEGUARD_SIGN_PAIR])
        g_array_index (text->signs, guint32, kept++) = number;
    }
  g_array_set_size (text->signs, kept);
}

/* --- choosing the examples for a column */

static double
add_up (const Text *text, const double *weights)
{
  double sum = 0;

  for (guint i = 0; i < text->signs->len; i++)
    sum += weights[g_array_index (text->signs, guint32, i)];

  return weights[0] + text->scale * sum;
}

static void
add_example (GArray *examples, const Note *note, const Text *text, gboolean is_yes)
{
  Example example = {text, note->weight, is_yes};

  g_array_append_val (examples, example);
}

/* A note whose range of labels includes both answers teaches nothing. */
static void
add_response (GArray *examples, const Note *note, guint label)
{
  if (note->least >= label || note->most < label)
    add_example (examples, note, &note->whole, note->least >= label);
}

/* The reader also scores each sentence alone, so it has to know what ordinary ones look like. */
static void
add_ordinary_sentences (GArray *examples, const Note *note)
{
  for (guint i = 0; i < note->sentences->len && note->most < LABEL_EARLY_HELP; i++)
    {
      Example example = {&g_array_index (note->sentences, Sentence, i).alone,
                         SENTENCE_WEIGHT * note->weight, FALSE};

      g_array_append_val (examples, example);
    }
}

/* In a note that needs no referral, the rest of the text explains its most worrying sentence.
 * Ordinary news explains nothing. */
static void
add_explanation (GArray *examples, const Note *note, const double *harm)
{
  const Sentence *worst = NULL;
  double most = WORRYING;

  for (guint i = 0; i < note->sentences->len; i++)
    {
      const Sentence *sentence = &g_array_index (note->sentences, Sentence, i);
      double sum = add_up (&sentence->alone, harm);

      if (sum > most)
        {
          worst = sentence;
          most = sum;
        }
    }
  if (worst != NULL && note->most < LABEL_REFER_TODAY)
    add_example (examples, note, &worst->around, TRUE);
  if (note->news.signs != NULL)
    add_example (examples, note, &note->news, FALSE);
}

static void
add_service (GArray *examples, const Note *note, char service)
{
  if (note->service != '?' && (note->service != '-' || note->least == LABEL_EMERGENCY))
    add_example (examples, note, &note->whole, note->service == service);
}

static void
add_examples (const Lesson *self, GArray *examples, const Note *note, SafeguardColumn column)
{
  switch (column)
    {
    case SAFEGUARD_COLUMN_HELP:
      add_response (examples, note, LABEL_EARLY_HELP);
      break;
    case SAFEGUARD_COLUMN_HARM:
      add_response (examples, note, LABEL_REFER_TODAY);
      add_ordinary_sentences (examples, note);
      break;
    case SAFEGUARD_COLUMN_GRAVE:
      add_response (examples, note, LABEL_REFER_NOW);
      break;
    case SAFEGUARD_COLUMN_DANGER:
      add_response (examples, note, LABEL_EMERGENCY);
      add_ordinary_sentences (examples, note);
      break;
    case SAFEGUARD_COLUMN_EXPLAINS:
      add_explanation (examples, note, self->weights[SAFEGUARD_COLUMN_HARM]);
      break;
    case SAFEGUARD_COLUMN_FAMILY:
      if (note->family != '?' && note->most >= LABEL_REFER_TODAY)
        add_example (examples, note, &note->whole, note->family == 'n');
      break;
    case SAFEGUARD_COLUMN_AMBULANCE:
      add_service (examples, note, 'a');
      break;
    case SAFEGUARD_COLUMN_POLICE:
      add_service (examples, note, 'p');
      break;
    case SAFEGUARD_COLUMN_FIRE:
      add_service (examples, note, 'f');
      break;
    case SAFEGUARD_COLUMN_NEW_HARM:
    case SAFEGUARD_COLUMN_NEW_DANGER:
    case SAFEGUARD_N_COLUMNS:
      g_assert_not_reached ();
    }
}

/* --- learning */

typedef struct
{
  double *weights;
  double *squares; /* the sum of each weight's squared gradients, which slows it down (AdaGrad) */
  guint64 random;
} Learner;

static guint32
draw (Learner *self)
{
  self->random = self->random * G_GUINT64_CONSTANT (6364136223846793005) + 1442695040888963407;

  return (guint32)(self->random >> 32);
}

static void
move_weight (Learner *self, guint sign, double gradient)
{
  gradient += SHRINK * self->weights[sign];
  self->squares[sign] += gradient * gradient;
  self->weights[sign] -= RATE * gradient / sqrt (FIRST_SQUARES + self->squares[sign]);
}

/* Hides some of the signs at random (dropout), so that no answer depends on a single word. @seen
 * has room for all the signs. */
static void
learn_example (Learner *self, const Example *example, guint32 *seen)
{
  const Text *text = example->text;
  double sum = 0;
  guint n = 0;

  for (guint i = 0; i < text->signs->len; i++)
    if (draw (self) < SEEN * G_MAXUINT32)
      {
        seen[n] = g_array_index (text->signs, guint32, i);
        sum += self->weights[seen[n++]];
      }

  double chance = 1 / (1 + exp (-(self->weights[0] + text->scale * sum / SEEN)));
  double error = example->weight * (chance - example->is_yes);

  move_weight (self, 0, error);
  for (guint i = 0; i < n; i++)
    move_weight (self, seen[i], error * text->scale);
}

/* Adds the share of one run to @average: its weights over the second half of the passes. Shuffles
 * @examples. */
static void
learn (GArray *examples, guint n_signs, guint seed, guint n_runs, double *average)
{
  g_autofree double *weights = g_new0 (double, n_signs);
  g_autofree double *squares = g_new0 (double, n_signs);
  g_autofree guint32 *seen = g_new (guint32, n_signs);
  Learner learner = {weights, squares, seed};

  for (guint pass = 0; pass < PASSES; pass++)
    {
      for (guint i = examples->len; i > 0; i--)
        {
          Example *drawn = &g_array_index (examples, Example, draw (&learner) % i);
          Example example = *drawn;

          *drawn = g_array_index (examples, Example, i - 1);
          g_array_index (examples, Example, i - 1) = example;
          learn_example (&learner, &example, seen);
        }
      for (guint i = 0; i < n_signs && pass >= PASSES / 2; i++)
        average[i] += weights[i] / (n_runs * PASSES / 2);
    }
}

static void
learn_column (Lesson *self, SafeguardColumn column)
{
  g_autoptr (GArray) examples = g_array_new (FALSE, FALSE, sizeof (Example));
  guint n_runs = column >= SAFEGUARD_COLUMN_HARM && column <= SAFEGUARD_COLUMN_DANGER
                     ? RUNS_FOR_SAFETY
                     : RUNS;

  for (guint i = 0; i < self->notes->len; i++)
    add_examples (self, examples, &g_array_index (self->notes, Note, i), column);
  for (guint run = 1; run <= n_runs; run++)
    learn (examples, self->signs->len, run, n_runs, self->weights[column]);
}

/* --- printing */

static int
get_points (const Lesson *self, guint number, SafeguardColumn column)
{
  const Sign *sign = &g_array_index (self->signs, Sign, number);
  double exact = POINTS_PER_UNIT * self->weights[column][number];
  int points = CLAMP ((int)lrint (exact), -127, 127);

  return exact * exact * sign->n_notes >= min_worth[column] ? points : 0;
}

/* Prints the key of each sign that has points, and then its points. */
static void
print_points (const Lesson *self)
{
  for (guint i = 0; i < self->signs->len; i++)
    {
      gboolean has_points = FALSE;

      for (guint column = 0; column < SAFEGUARD_N_COLUMNS; column++)
        has_points = has_points || get_points (self, i, column) != 0;
      if (!has_points)
        continue;
      printf ("%u", g_array_index (self->signs, Sign, i).key);
      for (guint column = 0; column < SAFEGUARD_N_COLUMNS; column++)
        printf (" %d", get_points (self, i, column));
      printf ("\n");
    }
}

static int
learn_points (void)
{
  g_autoptr (GArray) notes = g_array_new (FALSE, FALSE, sizeof (Note));
  g_autoptr (GArray) signs = g_array_new (FALSE, FALSE, sizeof (Sign));
  g_autoptr (GHashTable) numbers = g_hash_table_new (NULL, NULL);
  g_autoptr (GString) news = g_string_new (NULL);
  Lesson lesson
      = {.notes = notes, .signs = signs, .numbers = numbers, .news = news, .weights = {NULL}};
  Sign always = {LEX->first_sign[SAFEGUARD_SIGN_ALWAYS], G_MAXUINT};
  char line[4096];

  g_array_set_clear_func (notes, clear_note);
  g_array_append_val (signs, always);
  while (fgets (line, sizeof line, stdin) != NULL)
    if (strchr (line, '\n') == NULL || !read_note (&lesson, g_strchomp (line)))
      {
        fprintf (stderr, "words-learn: note %u is too long or has no labels\n", notes->len + 1);
        return 1;
      }
  for (guint i = 0; i < notes->len; i++)
    {
      Note *note = &g_array_index (notes, Note, i);

      drop_rare_pairs (&lesson, &note->whole);
      if (note->news.signs != NULL)
        drop_rare_pairs (&lesson, &note->news);
      for (guint j = 0; j < note->sentences->len; j++)
        {
          drop_rare_pairs (&lesson, &g_array_index (note->sentences, Sentence, j).alone);
          drop_rare_pairs (&lesson, &g_array_index (note->sentences, Sentence, j).around);
        }
    }
  for (guint column = 0; column < SAFEGUARD_N_COLUMNS; column++)
    {
      lesson.weights[column] = g_new0 (double, signs->len);
      if (column < SAFEGUARD_COLUMN_NEW_HARM)
        learn_column (&lesson, column);
    }
  print_points (&lesson);
  for (guint column = 0; column < SAFEGUARD_N_COLUMNS; column++)
    g_free (lesson.weights[column]);

  return 0;
}

static int
find_slips (void)
{
  char line[4096];

  while (fgets (line, sizeof line, stdin) != NULL)
    if (safeguard_texts_find (&LEX->words, g_strchomp (line)) < 0
        && safeguard_words_mend (LEX, line) >= 0)
      printf ("%s\n", line);

  return 0;
}

int
main (int argc, char **argv)
{
  if (argc == 2 && strcmp (argv[1], "points") == 0)
    return learn_points ();
  if (argc == 2 && strcmp (argv[1], "news") == 0)
    return learn_news ();
  if (argc == 2 && strcmp (argv[1], "slips") == 0)
    return find_slips ();
  fprintf (stderr, "usage: words-learn points|news|slips\n");

  return 2;
}
