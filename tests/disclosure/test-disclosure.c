/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Each puzzle has four groups of children and three totals. A reader tries every size of the groups
 * that agrees with what is published. A count that is the same in every try has been revealed. */
#include "safeguard-disclosure-private.h"

#define N_GROUPS 4
#define N_COUNTS 7
#define MAX_SIZE 10

typedef enum
{
  NESTED,      /* no count is a part of two totals */
  OVERLAPPING, /* any count can be */
  FOUND_LATE,  /* the same, with a sum finder */
  SERIES,      /* the same, and the first two groups are a series */
} Shape;

typedef struct
{
  SafeguardDisclosure *disclosure;
  guint parts[N_COUNTS]; /* of a total: a bit for each earlier count */
  gboolean has_sum[N_COUNTS];
  int values[N_COUNTS];
  guint ids[N_COUNTS];
  gboolean is_published[N_COUNTS];
  gboolean can_differ[N_COUNTS];
  gboolean series_can_differ;
} Puzzle;

static int
add_up (const Puzzle *self, const int *values, guint total)
{
  int sum = 0;

  for (guint i = 0; i < total; i++)
    sum += (self->parts[total] >> i & 1) != 0 ? values[i] : 0;

  return sum;
}

static gboolean
add_sums_with (guint id, gpointer user_data)
{
  Puzzle *self = user_data;

  for (guint total = N_GROUPS; total < N_COUNTS; total++)
    for (guint i = 0; i <= total && !self->has_sum[total]; i++)
      if (self->ids[i] == id && (i == total || (self->parts[total] >> i & 1) != 0))
        {
          for (guint part = 0; part < total; part++)
            if ((self->parts[total] >> part & 1) != 0)
              safeguard_disclosure_add_term (self->disclosure, self->ids[part], 1);
          g_assert_cmpint (safeguard_disclosure_add_term (self->disclosure, self->ids[total], -1),
                           ==, 0);
          safeguard_disclosure_end_sum (self->disclosure);
          self->has_sum[total] = TRUE;
        }

  return TRUE;
}

static void
fill_puzzle (Puzzle *self, Shape shape, GRand *random)
{
  guint used = 0;

  for (guint i = 0; i < N_COUNTS; i++)
    {
      SafeguardRank rank = i >= N_GROUPS ? SAFEGUARD_RANK_TOTAL : SAFEGUARD_RANK_PART;

      if (i >= N_GROUPS)
        self->parts[i] = (guint)g_rand_int_range (random, 1, 1 << (shape == NESTED ? i : N_GROUPS))
                         & ~(shape == NESTED ? used : 0);
      used |= self->parts[i];
      self->values[i] = i >= N_GROUPS ? add_up (self, self->values, i)
                                      : g_rand_int_range (random, 0, MAX_SIZE + 1);
      if (self->values[i] > 0 && g_rand_int_range (random, 0, 8) == 0)
        rank = SAFEGUARD_RANK_UNPUBLISHED;
      self->is_published[i] = rank != SAFEGUARD_RANK_UNPUBLISHED;
      self->ids[i] = safeguard_disclosure_add_count (self->disclosure, self->values[i], rank);
      if (shape == SERIES)
        safeguard_disclosure_set_series (self->disclosure, self->ids[i], MAX (i, 1));
    }
  if (shape == FOUND_LATE)
    safeguard_disclosure_set_sum_finder (self->disclosure, add_sums_with, self);
  else
    for (guint i = N_GROUPS; i < N_COUNTS; i++)
      add_sums_with (self->ids[i], self);
}

static gboolean
is_shown (const Puzzle *self, guint i)
{
  return self->is_published[i] && !safeguard_disclosure_is_hidden (self->disclosure, self->ids[i]);
}

static void
try_values (Puzzle *self, int *tried, guint next)
{
  if (next == N_COUNTS)
    {
      for (guint i = 0; i < N_COUNTS; i++)
        self->can_differ[i] |= tried[i] != self->values[i];
      self->series_can_differ |= tried[0] + tried[1] != self->values[0] + self->values[1];
      return;
    }

  gboolean is_known = is_shown (self, next);
  int min = next >= N_GROUPS ? add_up (self, tried, next) : is_known ? self->values[next] : 1;
  int max = next >= N_GROUPS || is_known ? min : self->values[next] + MAX_SIZE / 2;

  for (tried[next] = min; tried[next] <= max; tried[next]++)
    if (is_known ? tried[next] == self->values[next] : tried[next] >= 1)
      try_values (self, tried, next + 1);
}

static gboolean
is_small (int value)
{
  return value >= 1 && value <= 5;
}

static void
test_nothing_is_revealed (gconstpointer data)
{
  Shape shape = (Shape)GPOINTER_TO_INT (data);
  g_autoptr (GRand) random = g_rand_new_with_seed (45);
  guint n_small = 0, n_large = 0, n_shown = 0;

  for (guint round = 0; round < 500; round++)
    {
      g_autoptr (SafeguardDisclosure) disclosure
          = safeguard_disclosure_new (SAFEGUARD_DEFAULT_THRESHOLD);
      Puzzle puzzle = {.disclosure = disclosure};
      int tried[N_COUNTS];

      fill_puzzle (&puzzle, shape, random);
      safeguard_disclosure_suppress (disclosure);
      try_values (&puzzle, tried, 0);
      for (guint i = 0; i < N_COUNTS; i++)
        {
          gboolean is_hidden = safeguard_disclosure_is_hidden (disclosure, puzzle.ids[i]);

          g_assert_true (is_hidden || !is_small (puzzle.values[i]));
          g_assert_false (is_hidden && puzzle.values[i] == 0);
          g_assert_true (!is_hidden || puzzle.can_differ[i]);
          n_small += is_small (puzzle.values[i]) ? 1 : 0;
          n_large += puzzle.values[i] > 5 ? 1 : 0;
          n_shown += puzzle.values[i] > 5 && is_shown (&puzzle, i) ? 1 : 0;
        }
      if (shape == SERIES && is_small (puzzle.values[0] + puzzle.values[1]))
        g_assert_true (puzzle.series_can_differ);
    }
  g_assert_cmpuint (n_small, >, 500);
  g_assert_cmpuint (n_shown, >, n_large / 3);
}

static gboolean
give_up (guint id, gpointer user_data)
{
  return FALSE;
}

static void
test_too_many_sums (void)
{
  g_autoptr (SafeguardDisclosure) disclosure
      = safeguard_disclosure_new (SAFEGUARD_DEFAULT_THRESHOLD);
  guint large = safeguard_disclosure_add_count (disclosure, 400, SAFEGUARD_RANK_TOTAL);

  safeguard_disclosure_add_count (disclosure, 5, SAFEGUARD_RANK_PART);
  safeguard_disclosure_set_sum_finder (disclosure, give_up, NULL);
  safeguard_disclosure_suppress (disclosure);
  g_assert_true (safeguard_disclosure_is_hidden (disclosure, large));
}

int
main (int argc, char **argv)
{
  static const char *const paths[] = {"/disclosure/nested", "/disclosure/overlapping",
                                      "/disclosure/found-late", "/disclosure/series"};

  g_test_init (&argc, &argv, NULL);
  for (int shape = NESTED; shape <= SERIES; shape++)
    g_test_add_data_func (paths[shape], GINT_TO_POINTER (shape), test_nothing_is_revealed);
  g_test_add_func ("/disclosure/too-many-sums", test_too_many_sums);

  return g_test_run ();
}
