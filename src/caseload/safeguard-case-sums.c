/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-sums-private.h"

/* A number cannot be worked out if all sums also hold with another in its place, and with all that
 * is shown as it is. So the small numbers are made to grow, each in proportion to itself, which
 * changes every sum of them too; Gaussian elimination finds which others have to give way, the
 * lowest in rank first; and these are suppressed. That can always be done, since all numbers may
 * grow together. What is 0 is published and stays; a star stands for 1 at least, so that a 1 always
 * grows. */

/* Fractions are exact as remainders of a prime, which is above every number of children. */
#define PRIME G_GINT64_CONSTANT (2147483647)

typedef struct
{
  guint32 value;
  guint series;
  SafeguardSumsRank rank;
  gboolean suppressed;
} Number;

typedef struct
{
  guint place;
  gint32 factor;
} Term;

typedef struct
{
  guint first, end; /* among the terms */
  gint64 rest;      /* what they come to */
} Sum;

typedef enum
{
  SERIES_SAFE,
  SERIES_WAITS,
  SERIES_GROWS,
} SeriesState;

struct _SafeguardSums
{
  guint threshold;
  GArray *numbers, *terms, *sums;
  GByteArray *states; /* of SeriesState */
  Sum begun;
};

static Number *
number_at (const SafeguardSums *self, guint place)
{
  return &g_array_index (self->numbers, Number, place);
}

/* --- what is known */

SafeguardSums *
safeguard_sums_new (guint threshold)
{
  SafeguardSums *self = g_new0 (SafeguardSums, 1);

  self->threshold = threshold;
  self->numbers = g_array_new (FALSE, TRUE, sizeof (Number));
  self->terms = g_array_new (FALSE, FALSE, sizeof (Term));
  self->sums = g_array_new (FALSE, FALSE, sizeof (Sum));
  self->states = g_byte_array_new ();
  g_array_set_size (self->numbers, 1);

  return self;
}

void
safeguard_sums_free (SafeguardSums *self)
{
  g_array_unref (self->numbers);
  g_array_unref (self->terms);
  g_array_unref (self->sums);
  g_byte_array_unref (self->states);
  g_free (self);
}

guint
safeguard_sums_add (SafeguardSums *self, guint32 value, guint series, SafeguardSumsRank rank)
{
  const Number number = {value, series, rank, value < self->threshold};
  const guint8 safe = SERIES_SAFE;

  if (value == 0)
    return 0;
  while (self->states->len <= series)
    g_byte_array_append (self->states, &safe, 1);
  if (number.suppressed)
    self->states->data[series] = SERIES_WAITS;
  g_array_append_val (self->numbers, number);

  return self->numbers->len - 1;
}

gint64
safeguard_sums_take (SafeguardSums *self, guint place, int sign)
{
  const Term term = {place, sign};

  if (place != 0)
    g_array_append_val (self->terms, term);
  self->begun.rest += sign * (gint64)number_at (self, place)->value;

  return self->begun.rest;
}

void
safeguard_sums_end (SafeguardSums *self)
{
  self->begun.end = self->terms->len;
  if (self->begun.end > self->begun.first)
    g_array_append_val (self->sums, self->begun);
  self->begun = (Sum){self->terms->len, 0, 0};
}

void
safeguard_sums_drop (SafeguardSums *self)
{
  g_array_set_size (self->terms, self->begun.first);
  self->begun.rest = 0;
}

void
safeguard_sums_end_difference (SafeguardSums *self)
{
  if (ABS (self->begun.rest) < self->threshold)
    safeguard_sums_end (self);
  else
    safeguard_sums_drop (self);
}

gboolean
safeguard_sums_is_suppressed (const SafeguardSums *self, guint place)
{
  return number_at (self, place)->suppressed;
}

/* --- which series grow together */

static gboolean
grows (const SafeguardSums *self, const Number *number)
{
  return number->value == 1
         || (number->value < self->threshold && self->states->data[number->series] == SERIES_GROWS);
}

/* A large total of small numbers would grow with them. One of them waits for another round instead,
 * and makes up for the others in this. */
static void
spare_total (SafeguardSums *self, const Sum *sum)
{
  const Number *greatest = NULL;
  gboolean has_several = FALSE;
  guint n_large = 0;

  for (guint i = sum->first; i < sum->end; i++)
    {
      const Number *number = number_at (self, g_array_index (self->terms, Term, i).place);

      if (number->value >= self->threshold)
        n_large++;
      else if (!grows (self, number))
        return;
      else if (number->value > 1)
        {
          has_several |= greatest != NULL && greatest->series != number->series;
          greatest = greatest == NULL || number->value > greatest->value ? number : greatest;
        }
    }
  if (n_large == 1 && has_several)
    self->states->data[greatest->series] = SERIES_WAITS;
}

/* Of those that wait, one at least grows. TRUE if any is left for another round. */
static gboolean
choose_series (SafeguardSums *self)
{
  gboolean any_waits = FALSE;

  for (guint i = 0; i < self->states->len; i++)
    self->states->data[i] = self->states->data[i] == SERIES_WAITS ? SERIES_GROWS : SERIES_SAFE;
  for (guint i = 0; i < self->sums->len; i++)
    spare_total (self, &g_array_index (self->sums, Sum, i));
  for (guint i = 0; i < self->states->len; i++)
    any_waits |= self->states->data[i] == SERIES_WAITS;

  return any_waits;
}

/* --- what has to give way */

/* The unknowns are how much each number changes. The first is the growth itself; those that are
 * shown follow, the dearest first. Each sum says the last of its unknowns by earlier ones. */
typedef struct
{
  guint *unknown_of; /* by the place of a number; 0: it grows */
  GPtrArray *said;   /* by unknown: Terms of earlier ones; NULL: it is free to stay */
  GTree *left;       /* of the sum in hand: unknown -> factor */
} Round;

static gint64
to_remainder (gint64 number)
{
  return (number % PRIME + PRIME) % PRIME;
}

static gint64
invert (gint64 number)
{
  gint64 inverse = 1;

  if (number == 1 || number == PRIME - 1)
    return number;
  for (gint64 power = PRIME - 2; power > 0; power /= 2, number = number * number % PRIME)
    if (power % 2 != 0)
      inverse = inverse * number % PRIME;

  return inverse;
}

static int
compare_unknowns (gconstpointer a, gconstpointer b)
{
  return GPOINTER_TO_UINT (a) < GPOINTER_TO_UINT (b) ? -1 : a != b;
}

static void
add_unknown (Round *round, guint unknown, gint64 factor)
{
  gpointer key = GUINT_TO_POINTER (unknown);
  gint64 now = to_remainder (GPOINTER_TO_INT (g_tree_lookup (round->left, key)) + factor);

  if (now == 0)
    g_tree_remove (round->left, key);
  else
    g_tree_insert (round->left, key, GINT_TO_POINTER ((gint)now));
}

/* Takes the last unknown out of the sum in hand. */
static Term
take_last (Round *round)
{
  GTreeNode *node = g_tree_node_last (round->left);
  const Term term
      = {GPOINTER_TO_UINT (g_tree_node_key (node)), GPOINTER_TO_INT (g_tree_node_value (node))};

  g_tree_remove (round->left, g_tree_node_key (node));

  return term;
}

static void
solve_for (Round *round, Term last)
{
  GArray *terms = g_array_new (FALSE, FALSE, sizeof (Term));
  gint64 by = PRIME - invert (last.factor);

  while (g_tree_nnodes (round->left) > 0)
    {
      Term term = take_last (round);

      term.factor = (gint32)(term.factor * by % PRIME);
      g_array_append_val (terms, term);
    }
  round->said->pdata[last.place] = terms;
}

static void
eliminate (const SafeguardSums *self, Round *round, const Sum *sum)
{
  add_unknown (round, 0, -sum->rest);
  for (guint i = sum->first; i < sum->end; i++)
    {
      const Term *term = &g_array_index (self->terms, Term, i);
      guint unknown = round->unknown_of[term->place];

      add_unknown (round, unknown,
                   term->factor
                       * (gint64)(unknown == 0 ? number_at (self, term->place)->value : 1));
    }
  while (g_tree_nnodes (round->left) > 0)
    {
      Term last = take_last (round);
      const GArray *terms = round->said->pdata[last.place];

      if (terms == NULL)
        solve_for (round, last);
      for (guint i = 0; terms != NULL && i < terms->len; i++)
        add_unknown (round, g_array_index (terms, Term, i).place,
                     (gint64)last.factor * g_array_index (terms, Term, i).factor);
    }
}

static gboolean
is_shown (const Number *number)
{
  return number->rank != SAFEGUARD_SUMS_UNSHOWN && !number->suppressed;
}

static int
compare_worth (gconstpointer a, gconstpointer b, gpointer self)
{
  const Number *one = number_at (self, *(const guint *)a);
  const Number *two = number_at (self, *(const guint *)b);

  if (is_shown (one) != is_shown (two))
    return is_shown (one) ? -1 : 1;
  if (one->rank != two->rank)
    return one->rank > two->rank ? -1 : 1;

  return one->value > two->value ? -1 : one->value < two->value;
}

static void
terms_free (gpointer terms)
{
  if (terms != NULL)
    g_array_unref (terms);
}

static void
give_way (SafeguardSums *self)
{
  g_autoptr (GArray) places = g_array_new (FALSE, FALSE, sizeof (guint));
  g_autofree guint *unknown_of = g_new0 (guint, self->numbers->len);
  g_autofree gint64 *changes = g_new0 (gint64, self->numbers->len);
  g_autoptr (GPtrArray) said = g_ptr_array_new_with_free_func (terms_free);
  g_autoptr (GTree) left = g_tree_new (compare_unknowns);
  Round round = {unknown_of, said, left};

  for (guint i = 1; i < self->numbers->len; i++)
    if (!grows (self, number_at (self, i)))
      g_array_append_val (places, i);
  g_array_sort_with_data (places, compare_worth, self);
  for (guint i = 0; i < places->len; i++)
    unknown_of[g_array_index (places, guint, i)] = i + 1;
  g_ptr_array_set_size (said, (gint)places->len + 1);
  for (guint i = 0; i < self->sums->len; i++)
    eliminate (self, &round, &g_array_index (self->sums, Sum, i));
  changes[0] = 1;
  for (guint i = 1; i <= places->len; i++)
    {
      const GArray *terms = said->pdata[i];

      for (guint j = 0; terms != NULL && j < terms->len; j++)
        {
          const Term *term = &g_array_index (terms, Term, j);

          changes[i] = (changes[i] + term->factor * changes[term->place]) % PRIME;
        }
      number_at (self, g_array_index (places, guint, i - 1))->suppressed |= changes[i] != 0;
    }
}

static int
compare_lengths (gconstpointer a, gconstpointer b)
{
  const Sum *one = a, *two = b;

  return (int)(one->end - one->first) - (int)(two->end - two->first);
}

void
safeguard_sums_suppress (SafeguardSums *self)
{
  gboolean any_waits = TRUE;

  /* The few sums over all groups come last, and make no other as long as they are. */
  g_array_sort (self->sums, compare_lengths);
  while (any_waits)
    {
      any_waits = choose_series (self);
      give_way (self);
    }
}
