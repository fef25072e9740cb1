/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Learns the points for a note on an open case.
 *
 * Nothing here is random. The effect of dropout is calculated, and a note's place in each pass
 * depends only on its own text. So a small change to the notes is a small change to the points. */
#include "learn.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#define POINTS_PER_UNIT 20
#define PASSES 8
/* The variance that dropout adds to a sign, if 40% of the signs are seen. */
#define NOISE 1.5
#define MIN_EVIDENCE 1.45
#define RATE 0.3
#define SHRINK 0.005
#define FIRST_SQUARES 0.3
/* Each sentence of a routine note is an example too, with this share of the note's weight. */
#define SENTENCE_WEIGHT 0.4
#define PASSAGE_SENTENCES 3

/* To keep the tables small, a sign loses its points unless their square, times the weight of the
 * notes with the sign, reaches `min_worth`. */
static const struct
{
  guint label;
  double min_worth;
  double yes_weight; /* emergencies are few, and missing one costs the most */
} columns[] = {{LABEL_REFER_TODAY, 170, 1}, {LABEL_EMERGENCY, 800, 4}};

#define N_NEWS_COLUMNS G_N_ELEMENTS (columns)

typedef struct
{
  double value;
  double squares; /* the sum of its squared gradients, which slows it down (AdaGrad) */
  double average; /* over the second half of the passes */
} Weight;

typedef struct
{
  guint32 key;
  guint n_notes;
  double evidence; /* the weight of those notes */
  Weight weights[N_NEWS_COLUMNS];
} Sign;

typedef struct
{
  double weight, scale;
  guint least, most;
  guint64 place;
  GPtrArray *signs;
} Example;

typedef struct
{
  GArray *examples;
  GHashTable *signs; /* by key */
  Sign *always;
} Lesson;

static void
clear_example (gpointer example)
{
  g_ptr_array_unref (((Example *)example)->signs);
}

static Sign *
ensure_sign (Lesson *self, guint32 key)
{
  Sign *sign = g_hash_table_lookup (self->signs, GUINT_TO_POINTER (key));

  if (sign == NULL)
    {
      sign = g_new0 (Sign, 1);
      sign->key = key;
      g_hash_table_insert (self->signs, GUINT_TO_POINTER (key), sign);
    }

  return sign;
}

/* Frees the keys of @signs. */
static void
add_example (Lesson *self, Example example, SafeguardTextSigns signs, gboolean is_note)
{
  example.scale = safeguard_signs_get_scale (&signs) / 100.0;
  example.signs = g_ptr_array_sized_new (signs.keys->len);
  for (guint i = 0; i < signs.keys->len; i++)
    {
      Sign *sign = ensure_sign (self, g_array_index (signs.keys, guint32, i));

      if (is_note)
        {
          sign->n_notes++;
          sign->evidence += example.weight;
        }
      g_ptr_array_add (example.signs, sign);
    }
  g_array_append_val (self->examples, example);
  g_array_unref (signs.keys);
}

/* The reader scores passages, so each passage of a routine note is an example too. */
static void
add_passages (Lesson *self, Example example, const SafeguardWords *words)
{
  guint n = words->words->len;

  for (guint from = 0; from < n; from = SAFEGUARD_SENTENCE (words, from).to)
    {
      SafeguardSpan span = {from, from};
      guint n_sentences = 0;

      for (; n_sentences < PASSAGE_SENTENCES && span.to < n; n_sentences++)
        span.to = SAFEGUARD_SENTENCE (words, span.to).to;
      example.place++;
      if (n_sentences == PASSAGE_SENTENCES && span.to - from < n)
        add_example (self, example,
                     safeguard_words_list_signs (words, span, SAFEGUARD_SIGNS_OF_NEWS), FALSE);
    }
}

static gboolean
read_note (Lesson *self, const char *line)
{
  SafeguardWords words;
  Example example = {0};
  int start = 0;

  if (sscanf (line, "%lf %u %u %*c %*c %n", &example.weight, &example.least, &example.most, &start)
          != 3
      || start == 0)
    return FALSE;
  example.place = g_str_hash (line + start);
  safeguard_words_init (&words, LEX, line + start, FALSE);

  guint n = words.words->len;

  add_example (self, example,
               safeguard_words_list_signs (&words, (SafeguardSpan){0, n}, SAFEGUARD_SIGNS_OF_NEWS),
               TRUE);
  example.weight *= SENTENCE_WEIGHT;
  for (SafeguardSpan span = {0, 0}; span.to < n && example.most < LABEL_REFER_TODAY;)
    {
      span = SAFEGUARD_SENTENCE (&words, span.to);
      example.place++;
      if (span.to - span.from < n && span.to - span.from >= MIN_SENTENCE_WORDS)
        add_example (self, example,
                     safeguard_words_list_signs (&words, span, SAFEGUARD_SIGNS_OF_NEWS), FALSE);
    }
  if (example.most < LABEL_REFER_TODAY)
    add_passages (self, example, &words);
  safeguard_words_clear (&words);

  return TRUE;
}

/* A rare pair would only help to memorise its notes. */
static void
drop_rare_pairs (GPtrArray *signs)
{
  for (guint i = signs->len; i-- > 0;)
    {
      const Sign *sign = signs->pdata[i];

      if (sign->key >= LEX->first_sign[SAFEGUARD_SIGN_PAIR]
          && (sign->n_notes < 2 || sign->evidence < MIN_EVIDENCE))
        g_ptr_array_remove_index (signs, i);
    }
}

static void
move_weight (Weight *self, double gradient)
{
  self->squares += gradient * gradient;
  self->value -= RATE * (gradient + SHRINK * self->value) / sqrt (FIRST_SQUARES + self->squares);
}

/* With dropout, the sum of the weights is roughly a normal distribution. This follows the gradient
 * of the loss that is expected under it, so that no answer depends on a single word. */
static void
learn_example (Lesson *self, const Example *example, guint column, gboolean is_yes)
{
  Sign **signs = (Sign **)example->signs->pdata;
  Weight *always = &self->always->weights[column];
  double sum = 0, squares = 0, noise = NOISE * example->scale * example->scale;

  for (guint i = 0; i < example->signs->len; i++)
    {
      double value = signs[i]->weights[column].value;

      sum += value;
      squares += value * value;
    }

  double slope = 1 / sqrt (1 + G_PI / 8 * noise * squares);
  double chance = 1 / (1 + exp (-slope * (always->value + example->scale * sum)));
  double cost = example->weight * (is_yes ? columns[column].yes_weight : 1);
  double error = cost * (chance - is_yes);
  double penalty = cost * chance * (1 - chance) * slope * noise;

  move_weight (always, error);
  for (guint i = 0; i < example->signs->len; i++)
    {
      Weight *weight = &signs[i]->weights[column];

      move_weight (weight, error * example->scale + penalty * weight->value);
    }
}

static int
compare_places (gconstpointer a, gconstpointer b)
{
  guint64 one = ((const Example *)a)->place, other = ((const Example *)b)->place;

  return one < other ? -1 : one > other;
}

static void
learn_pass (Lesson *self)
{
  for (guint i = 0; i < self->examples->len; i++)
    g_array_index (self->examples, Example, i).place *= G_GUINT64_CONSTANT (6364136223846793005);
  g_array_sort (self->examples, compare_places);
  for (guint i = 0; i < self->examples->len; i++)
    for (guint column = 0; column < N_NEWS_COLUMNS; column++)
      {
        const Example *example = &g_array_index (self->examples, Example, i);
        guint label = columns[column].label;

        /* A note whose range of labels includes both answers teaches nothing. */
        if (example->least >= label || example->most < label)
          learn_example (self, example, column, example->least >= label);
      }
}

static void
add_to_average (gpointer key, gpointer sign, gpointer unused)
{
  Weight *weights = ((Sign *)sign)->weights;

  for (guint column = 0; column < N_NEWS_COLUMNS; column++)
    weights[column].average += weights[column].value / (PASSES / 2);
}

static void
print_points (gpointer key, gpointer value, gpointer unused)
{
  const Sign *sign = value;
  int points[SAFEGUARD_N_COLUMNS] = {0};

  for (guint column = 0; column < N_NEWS_COLUMNS; column++)
    {
      double exact = POINTS_PER_UNIT * sign->weights[column].average;

      if (exact * exact * sign->evidence >= columns[column].min_worth)
        points[SAFEGUARD_COLUMN_NEW_HARM + column] = CLAMP ((int)lrint (exact), -127, 127);
    }
  if (points[SAFEGUARD_COLUMN_NEW_HARM] == 0 && points[SAFEGUARD_COLUMN_NEW_DANGER] == 0)
    return;
  printf ("%u", sign->key);
  for (guint column = 0; column < SAFEGUARD_N_COLUMNS; column++)
    printf (" %d", points[column]);
  printf ("\n");
}

int
learn_news (void)
{
  g_autoptr (GArray) examples = g_array_new (FALSE, FALSE, sizeof (Example));
  g_autoptr (GHashTable) signs = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  Lesson lesson = {examples, signs, NULL};
  char line[4096];

  g_array_set_clear_func (examples, clear_example);
  lesson.always = ensure_sign (&lesson, LEX->first_sign[SAFEGUARD_SIGN_ALWAYS]);
  lesson.always->evidence = G_MAXUINT;
  for (guint number = 1; fgets (line, sizeof line, stdin) != NULL; number++)
    if (strchr (line, '\n') == NULL || !read_note (&lesson, g_strchomp (line)))
      {
        fprintf (stderr, "words-learn: note %u is too long or has no labels\n", number);
        return 1;
      }
  for (guint i = 0; i < examples->len; i++)
    drop_rare_pairs (g_array_index (examples, Example, i).signs);
  for (guint pass = 0; pass < PASSES; pass++)
    {
      learn_pass (&lesson);
      if (pass >= PASSES / 2)
        g_hash_table_foreach (signs, add_to_average, NULL);
    }
  g_hash_table_foreach (signs, print_points, NULL);

  return 0;
}
