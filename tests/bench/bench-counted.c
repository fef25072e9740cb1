/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-table-private.h"

#include <stdio.h>

/* "At least 3 of 28", a hundred such rules over 128 flags and then a thousand: what loading them
 * costs a rule, which is to stay the same, and judging beside the same counted by hand. */

#define N_FLAGS 128
#define N_OF 28
#define COUNT 3
#define N_CASES 20000
#define ROUNDS 9

static SafeguardVocabulary *
make_vocabulary (void)
{
  SafeguardFactDeclaration facts[N_FLAGS] = {0};
  g_autoptr (GStringChunk) ids = g_string_chunk_new (1024);

  for (guint i = 0; i < N_FLAGS; i++)
    {
      char id[32];

      g_snprintf (id, sizeof id, "indicator-%u", i);
      facts[i].id = g_string_chunk_insert (ids, id);
    }

  return safeguard_vocabulary_new (facts, N_FLAGS);
}

static guint
flag_of (guint rule, guint nth)
{
  return (rule * 37 + nth * (2 * (rule % 7) + 1)) % N_FLAGS;
}

static SafeguardDecisionTable *
make_table (SafeguardVocabulary *vocabulary, guint n_rules)
{
  g_autofree SafeguardTableRow *rows = g_new0 (SafeguardTableRow, n_rules);
  g_autoptr (GError) error = NULL;
  SafeguardDecisionTable *table;

  for (guint i = 0; i < n_rules; i++)
    {
      SafeguardCondition *parts[N_OF];

      for (guint j = 0; j < N_OF; j++)
        parts[j] = safeguard_condition_new_flag (flag_of (i, j), TRUE);
      rows[i] = (SafeguardTableRow){.id = "row", .rank = 1, .index = i};
      rows[i].condition = safeguard_condition_new_at_least (COUNT, parts, N_OF);
    }
  table = safeguard_table_new (vocabulary, SAFEGUARD_PICK_FIRST, rows, n_rules, &error);
  if (table == NULL)
    g_error ("%s", error->message);
  for (guint i = 0; i < n_rules; i++)
    safeguard_condition_unref (rows[i].condition);

  return table;
}

/* The first rule that is met, or -1, by two words of flags that are all known. */
static int
answer_by_hand (const guint64 (*masks)[2], guint n_rules, const guint64 *flags)
{
  for (guint i = 0; i < n_rules; i++)
    if (__builtin_popcountll (masks[i][0] & flags[0])
            + __builtin_popcountll (masks[i][1] & flags[1])
        >= COUNT)
      return (int)i;

  return -1;
}

static double
time_loading (SafeguardVocabulary *vocabulary, guint n_rules)
{
  gint64 least = G_MAXINT64;

  for (guint i = 0; i < ROUNDS; i++)
    {
      gint64 since = g_get_monotonic_time ();

      safeguard_table_free (make_table (vocabulary, n_rules));
      least = MIN (least, g_get_monotonic_time () - since);
    }

  return (double)least / n_rules;
}

static guint64 *
make_cases (void)
{
  guint64 *cases = g_new0 (guint64, 4 * (gsize)N_CASES);
  g_autoptr (GRand) random = g_rand_new_with_seed (7);

  for (guint i = 0; i < N_CASES; i++)
    {
      guint64 *words = cases + 4 * (gsize)i;

      for (guint j = 0; j < 4; j++)
        words[g_rand_int_range (random, 0, 2)] |= G_GUINT64_CONSTANT (1)
                                                  << g_rand_int_range (random, 0, 64);
      words[2] = ~words[0];
      words[3] = ~words[1];
    }

  return cases;
}

/* In turn, so that what else the machine does falls on both. */
static void
compare_judging (SafeguardVocabulary *vocabulary, guint n_rules)
{
  g_autoptr (SafeguardDecisionTable) table = make_table (vocabulary, n_rules);
  g_autofree SafeguardMatch *match = g_malloc0 (safeguard_table_get_match_size (table));
  g_autofree guint64 (*masks)[2] = g_malloc0_n (n_rules, sizeof *masks);
  g_autofree guint64 *cases = make_cases ();
  g_autofree int *expected = g_new (int, N_CASES);
  gint64 engine = G_MAXINT64, hand = G_MAXINT64;

  for (guint i = 0; i < n_rules; i++)
    for (guint j = 0; j < N_OF; j++)
      masks[i][flag_of (i, j) / 64] |= G_GUINT64_CONSTANT (1) << (flag_of (i, j) % 64);
  for (guint round = 0; round < ROUNDS; round++)
    {
      gint64 start = g_get_monotonic_time (), middle;

      for (guint i = 0; i < N_CASES; i++)
        expected[i] = answer_by_hand (masks, n_rules, cases + 4 * (gsize)i);
      middle = g_get_monotonic_time ();
      for (guint i = 0; i < N_CASES; i++)
        {
          safeguard_table_match_words (table, cases + 4 * (gsize)i, match);
          if (match->winner != expected[i])
            g_error ("case %u: row %d, and by hand %d", i, match->winner, expected[i]);
        }
      hand = MIN (hand, middle - start);
      engine = MIN (engine, g_get_monotonic_time () - middle);
    }
  printf ("judging %u rules: %.1f times counting by hand\n", n_rules,
          (double)engine / (double)MAX (hand, 1));
}

int
main (void)
{
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  double hundred = time_loading (vocabulary, 100), thousand = time_loading (vocabulary, 1000);

  printf ("loading a rule among 1000: %.2f times that of one among 100\n", thousand / hundred);
  compare_judging (vocabulary, 100);
  compare_judging (vocabulary, 1000);

  return 0;
}
