/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-analysis-private.h"
#include "safeguard-explain-private.h"
#include "safeguard-table-inside-private.h"

/* "At least k of n" at the size of a checklist of indicators, where the alternatives are too many
 * to be listed. Small ones are compared with every case elsewhere; here the answers follow from
 * counting. */

#define N_FACTS 120

typedef struct
{
  gint32 rank;
  guint count;
  guint first; /* of the facts it counts */
  guint n;
} Rule;

static SafeguardVocabulary *
make_vocabulary (void)
{
  SafeguardFactDeclaration facts[N_FACTS] = {0};
  g_autoptr (GStringChunk) ids = g_string_chunk_new (1024);

  for (guint i = 0; i < N_FACTS; i++)
    {
      char id[16];

      g_snprintf (id, sizeof id, "fact-%u", i);
      facts[i].id = g_string_chunk_insert (ids, id);
    }

  return safeguard_vocabulary_new (facts, N_FACTS);
}

static SafeguardCondition *
make_count (const Rule *rule)
{
  SafeguardCondition *parts[N_FACTS];

  for (guint i = 0; i < rule->n; i++)
    parts[i] = safeguard_condition_new_flag (rule->first + i, TRUE);

  return safeguard_condition_new_at_least (rule->count, parts, rule->n);
}

static SafeguardDecisionTable *
make_table (SafeguardVocabulary *vocabulary, SafeguardPick pick, const Rule *rules, guint n)
{
  g_autofree SafeguardTableRow *rows = g_new0 (SafeguardTableRow, n);
  g_autoptr (GError) error = NULL;
  SafeguardDecisionTable *table;

  for (guint i = 0; i < n; i++)
    {
      rows[i].id = "row";
      rows[i].rank = rules[i].rank;
      rows[i].index = i;
      rows[i].condition = make_count (&rules[i]);
    }
  table = safeguard_table_new (vocabulary, pick, rows, n, &error);
  g_assert_no_error (error);
  for (guint i = 0; i < n; i++)
    safeguard_condition_unref (rows[i].condition);

  return table;
}

static void
set_facts (SafeguardFacts *facts, guint first, guint n, gboolean present)
{
  for (guint i = first; i < first + n; i++)
    g_assert_true (safeguard_facts_set_flag (facts, i, present, NULL));
}

static SafeguardRowState
judge (const SafeguardDecisionTable *table, const SafeguardFacts *facts)
{
  g_autofree SafeguardMatch *match = safeguard_table_new_match (table);

  safeguard_table_match (table, facts, match);

  return safeguard_match_get_state (match, 0);
}

static void
test_match (void)
{
  const Rule two_of_eighty = {3, 2, 0, 80};
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  g_autoptr (SafeguardDecisionTable) table
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, &two_of_eighty, 1);
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (vocabulary);

  set_facts (facts, 0, 78, FALSE);
  g_assert_cmpint (judge (table, facts), ==, SAFEGUARD_ROW_STATE_OPEN);
  set_facts (facts, 78, 1, TRUE);
  g_assert_cmpint (judge (table, facts), ==, SAFEGUARD_ROW_STATE_OPEN);
  set_facts (facts, 79, 1, TRUE);
  g_assert_cmpint (judge (table, facts), ==, SAFEGUARD_ROW_STATE_YES);

  g_autoptr (SafeguardFacts) others = safeguard_facts_new (vocabulary);
  set_facts (others, 0, 79, FALSE);
  g_assert_cmpint (judge (table, others), ==, SAFEGUARD_ROW_STATE_NO);
}

static void
test_explain (void)
{
  const Rule two_of_eighty = {3, 2, 0, 80};
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  g_autoptr (SafeguardDecisionTable) table
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, &two_of_eighty, 1);
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (vocabulary);

  set_facts (facts, 7, 1, TRUE);
  set_facts (facts, 0, 7, FALSE);

  /* Any other of the 72 that nobody knows would do. */
  g_autoptr (GPtrArray) questions = safeguard_table_questions (table, facts);
  g_assert_cmpuint (questions->len, ==, 72);
  for (guint i = 0; i < questions->len; i++)
    g_assert_cmpuint (((SafeguardTableQuestion *)g_ptr_array_index (questions, i))->n_others, ==,
                      0);

  g_autoptr (GPtrArray) missing = safeguard_table_why_not (table, facts, 3);
  const SafeguardTableTrace *trace = g_ptr_array_index (missing, 0);
  g_assert_cmpuint (missing->len, ==, 1);
  g_assert_cmpuint (trace->needs->len, ==, 1);
  g_assert_cmpstr (g_array_index (trace->needs, SafeguardTableNeed, 0).needed, ==, "present");

  /* One change: any of the 79 others. */
  g_autoptr (SafeguardSmallestChanges) changes = safeguard_table_smallest_changes (table, facts, 3);
  g_assert_true (changes->exact);
  g_assert_false (changes->complete);
  g_assert_cmpuint (changes->changes->len, ==, SAFEGUARD_MAX_CHANGES);
  g_assert_cmpuint (((GArray *)g_ptr_array_index (changes->changes, 0))->len, ==, 1);

  set_facts (facts, 8, 2, TRUE);
  g_autoptr (SafeguardTableTrace) reasons = safeguard_table_trace_row (table, facts, 0);
  g_assert_cmpuint (reasons->needs->len, ==, 3);
}

/* To leave a level that three of 40 make, two of five must go. */
static void
test_lower (void)
{
  const Rule rules[] = {{3, 4, 0, 40}, {1, 0, 0, 1}};
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  g_autoptr (SafeguardDecisionTable) table
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, rules, G_N_ELEMENTS (rules));
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (vocabulary);

  set_facts (facts, 0, 5, TRUE);
  set_facts (facts, 5, 35, FALSE);

  g_autoptr (SafeguardSmallestChanges) changes = safeguard_table_smallest_changes (table, facts, 1);
  g_assert_true (changes->exact);
  g_assert_true (changes->complete);
  g_assert_cmpuint (changes->changes->len, ==, 10);
  g_assert_cmpuint (((GArray *)g_ptr_array_index (changes->changes, 0))->len, ==, 2);
}

/* 60 of 119, with a level above them to leave: more ways than there are atoms, of which the first
 * are told. */
static void
test_half (void)
{
  const Rule rules[] = {{4, 1, 119, 1}, {3, 60, 0, 119}};
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  g_autoptr (SafeguardDecisionTable) table
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, rules, G_N_ELEMENTS (rules));
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (vocabulary);

  set_facts (facts, 119, 1, TRUE);

  g_autoptr (SafeguardSmallestChanges) changes = safeguard_table_smallest_changes (table, facts, 3);
  g_assert_true (changes->exact);
  g_assert_false (changes->complete);
  g_assert_cmpuint (changes->changes->len, ==, SAFEGUARD_MAX_CHANGES);
  for (guint i = 0; i < changes->changes->len; i++)
    {
      const GArray *way = g_ptr_array_index (changes->changes, i);

      /* The first 59, any other, and the one that is to go. */
      g_assert_cmpuint (way->len, ==, 61);
      for (guint j = 0; j < 59; j++)
        g_assert_cmpuint (g_array_index (way, SafeguardTableChange, j).fact, ==, j);
      g_assert_cmpuint (g_array_index (way, SafeguardTableChange, 59).fact, ==, 59 + i);
      g_assert_cmpuint (g_array_index (way, SafeguardTableChange, 60).fact, ==, 119);
    }
}

typedef struct
{
  const char *name;
  Rule higher, lower;
  gboolean shadowed;
} Shadow;

static const Shadow shadows[] = {
    {"fewer-of-the-same", {4, 9, 0, 40}, {3, 10, 0, 40}, TRUE},
    {"more-of-the-same", {4, 10, 0, 40}, {3, 9, 0, 40}, FALSE},
    {"of-more", {4, 10, 0, 60}, {3, 10, 10, 40}, TRUE},
    {"of-fewer", {4, 10, 10, 40}, {3, 10, 0, 60}, FALSE},
    /* 15 of 0 to 39 are at least 5 of 0 to 29. */
    {"by-the-rest", {4, 5, 0, 30}, {3, 15, 0, 40}, TRUE},
    {"not-by-the-rest", {4, 6, 0, 30}, {3, 15, 0, 40}, FALSE},
};

static void
test_shadow (gconstpointer data)
{
  const Shadow *shadow = data;
  const Rule rules[] = {shadow->higher, shadow->lower};
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  g_autoptr (SafeguardDecisionTable) table
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, rules, 2);
  gint64 budget = SAFEGUARD_CHECK_BUDGET;
  g_autoptr (GArray) shadowed = safeguard_table_find_shadowed (table, &budget);

  g_assert_cmpint (budget, >, 0);
  g_assert_cmpuint (shadowed->len, ==, shadow->shadowed ? 1 : 0);
}

/* Both can be met where together they ask no more than there is. */
static void
test_overlap (void)
{
  const Rule rules[] = {{1, 30, 0, 60}, {2, 30, 30, 60}};
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  g_autoptr (SafeguardDecisionTable) table = make_table (vocabulary, SAFEGUARD_PICK_ONLY, rules, 2);
  gint64 budget = SAFEGUARD_CHECK_BUDGET;
  g_autoptr (GPtrArray) overlaps = safeguard_table_find_overlaps (table, &budget);

  g_assert_cmpint (budget, >, 0);
  g_assert_cmpuint (overlaps->len, ==, 1);
}

static void
test_difference (void)
{
  const Rule rules[] = {{3, 2, 0, 80}, {2, 3, 20, 90}};
  const Rule others[] = {{3, 3, 0, 80}, {2, 3, 20, 90}};
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  g_autoptr (SafeguardDecisionTable) table
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, rules, 2);
  g_autoptr (SafeguardDecisionTable) same
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, rules, 2);
  g_autoptr (SafeguardDecisionTable) other
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, others, 2);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardRegions) none = safeguard_table_find_difference (table, same, &error);

  g_assert_no_error (error);
  g_assert_true (none->complete);
  g_assert_cmpuint (none->regions->len, ==, 0);

  /* Two, and no more, in 3160 combinations. */
  g_autoptr (SafeguardRegions) some = safeguard_table_find_difference (table, other, &error);
  g_assert_no_error (error);
  g_assert_false (some->complete);
  g_assert_cmpuint (some->regions->len, >, 0);
  for (guint i = 0; i < some->regions->len; i++)
    {
      const SafeguardRegion *region = g_ptr_array_index (some->regions, i);

      g_assert_cmpint (region->rank, ==, 3);
      g_assert_cmpint (region->other_rank, <, 3);
    }
}

/* A pack of a hundred such rules costs what a hundred rules cost: no limit of a table is met, and
 * every check comes to an end. */
static void
test_many (void)
{
  Rule rules[100];
  g_autoptr (SafeguardVocabulary) vocabulary = make_vocabulary ();
  gint64 budget = SAFEGUARD_CHECK_BUDGET;

  for (guint i = 0; i < G_N_ELEMENTS (rules); i++)
    {
      const Rule rule = {(gint32)(i % 4) + 1, 3, i * 7 % 93, 28};

      rules[i] = rule;
    }

  g_autoptr (SafeguardDecisionTable) table
      = make_table (vocabulary, SAFEGUARD_PICK_HIGHEST, rules, G_N_ELEMENTS (rules));
  g_autoptr (SafeguardFacts) facts = safeguard_facts_new (vocabulary);
  g_autoptr (GPtrArray) questions = safeguard_table_questions (table, facts);
  g_autoptr (GArray) shadowed = safeguard_table_find_shadowed (table, &budget);

  g_test_message ("%" G_GINT64_FORMAT " steps", SAFEGUARD_CHECK_BUDGET - budget);
  g_assert_cmpuint (questions->len, ==, N_FACTS);
  g_assert_cmpint (budget, >, 0);
  g_assert_cmpuint (shadowed->len, >, 0);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_test_add_func ("/condition/counted/match", test_match);
  g_test_add_func ("/condition/counted/explain", test_explain);
  g_test_add_func ("/condition/counted/lower", test_lower);
  g_test_add_func ("/condition/counted/half", test_half);
  for (guint i = 0; i < G_N_ELEMENTS (shadows); i++)
    {
      g_autofree char *path = g_strdup_printf ("/condition/counted/shadow/%s", shadows[i].name);

      g_test_add_data_func (path, &shadows[i], test_shadow);
    }
  g_test_add_func ("/condition/counted/overlap", test_overlap);
  g_test_add_func ("/condition/counted/difference", test_difference);
  g_test_add_func ("/condition/counted/many", test_many);

  return g_test_run ();
}
