/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A fund's forecast, next year's shares, cuts and reserve. Amounts are in pence. */
#include "arrangements.h"

#include <string.h>

#define NOW "2026-12-21T12:00:00"
#define EMPTY (-1e18)

#define PLEDGES                                                                                    \
  "pledged at=2026-04-01 from=local-authority pence=12000000; "                                    \
  "pledged at=2026-04-01 from=health pence=6000000; "                                              \
  "pledged at=2026-04-01 from=police pence=2000000"

static SafeguardAreaRecord *
create (const char *name, const char *now)
{
  static SafeguardCatalogue *catalogue;
  const char *paths[] = {g_test_get_filename (G_TEST_DIST, "budget", "notice.yaml", NULL),
                         g_test_get_filename (G_TEST_DIST, "budget", "shares.yaml", NULL),
                         g_test_get_filename (G_TEST_DIST, "budget", "expired.yaml", NULL), NULL};
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) time = london_time (now);

  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new (paths, &error);
  g_assert_no_error (error);

  g_autoptr (SafeguardArea) area = safeguard_area_open_full (name, catalogue, time, &error);

  g_assert_no_error (error);

  return safeguard_area_create (area, "fund", "f-1", NULL);
}

/* @line is "TYPE name=value...", "correct:ID name=value..." or "retract:ID". */
static gboolean
change (SafeguardAreaRecord *record, const char *line, GError **error)
{
  g_auto (GStrv) words = g_strsplit (line, " ", -1);
  GVariantDict dict;

  g_variant_dict_init (&dict, NULL);
  for (guint i = 1; words[i] != NULL; i++)
    {
      g_auto (GStrv) pair = g_strsplit (words[i], "=", 2);

      g_variant_dict_insert (&dict, pair[0], "s", pair[1]);
    }

  GVariant *fields = g_variant_dict_end (&dict);

  if (g_str_has_prefix (line, "correct:"))
    return safeguard_area_record_correct (record, words[0] + 8, "Mistake", fields, error);
  if (g_str_has_prefix (line, "retract:"))
    return safeguard_area_record_retract (record, words[0] + 8, "Mistake", fields, error);

  return safeguard_area_record_add (record, words[0], fields, error) != NULL;
}

/* Makes the changes in @script, which are separated by semicolons, and evaluates the record. The
 * record owns the result until the next call. */
static SafeguardResult *
apply (SafeguardAreaRecord *record, const char *script)
{
  g_auto (GStrv) lines = g_strsplit (script, "; ", -1);
  g_autoptr (GError) error = NULL;

  for (guint i = 0; lines[i] != NULL; i++)
    {
      change (record, lines[i], &error);
      g_assert_no_error (error);
    }

  SafeguardResult *result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_assert_no_error (error);
  g_object_set_data_full (G_OBJECT (record), "result", result, g_object_unref);

  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  g_autofree char *text = safeguard_summary_to_text (summary);

  g_assert_null (strchr (text, '{'));

  return result;
}

static gboolean
has (SafeguardResult *result, const char *code)
{
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (SAFEGUARD_RULING (result));

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr (SafeguardFinding) finding = g_list_model_get_item (findings, i);

      if (g_str_equal (safeguard_finding_get_code (finding), code))
        return TRUE;
    }

  return FALSE;
}

static guint
find_column (SafeguardTable *table, const char *id)
{
  g_assert_nonnull (table);
  g_assert_cmpint (safeguard_table_find_column (table, id), >=, 0);

  return (guint)safeguard_table_find_column (table, id);
}

/* The cell in the last row that has @key as any of its strings. */
static double
cell (SafeguardResult *result, const char *id, const char *key, const char *column_id)
{
  SafeguardTable *table = safeguard_result_find_table (result, id);
  guint column = find_column (table, column_id);

  for (guint row = safeguard_table_get_n_rows (table); row-- > 0;)
    for (guint i = 0; i < safeguard_table_get_n_columns (table); i++)
      if (g_strcmp0 (safeguard_table_get_text (table, row, i), key) == 0)
        return safeguard_table_has_number (table, row, column)
                   ? safeguard_table_get_number (table, row, column)
                   : EMPTY;
  g_assert_not_reached ();
}

#define assert_cell(result, id, key, column, expected)                                             \
  g_assert_cmpfloat_with_epsilon (cell (result, id, key, column), expected, 1e-6)

static double
add_up (SafeguardResult *result, const char *id, const char *column_id)
{
  SafeguardTable *table = safeguard_result_find_table (result, id);
  guint column = find_column (table, column_id);
  double sum = 0;

  for (guint row = 0; row < safeguard_table_get_n_rows (table); row++)
    sum += safeguard_table_get_number (table, row, column);

  return sum;
}

/* -1 if there is no such item. */
static int
state_of (SafeguardResult *result, const char *id)
{
  GListModel *items = safeguard_result_get_checklist (result);

  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (items, i);

      if (g_str_equal (safeguard_checklist_item_get_id (item), id))
        return (int)safeguard_checklist_item_get_state (item);
    }

  return -1;
}

static void
spend_monthly (SafeguardAreaRecord *record, const char *heading, guint first, guint last)
{
  for (guint month = first; month <= last; month++)
    {
      g_autofree char *line
          = g_strdup_printf ("spent at=2026-%02u-20 heading=%s pence=1000000", month, heading);

      g_assert_true (change (record, line, NULL));
    }
}

/* --- the forecast */

static void
test_forecast (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);

  spend_monthly (record, "staffing", 4, 12);
  spend_monthly (record, "scrutiny", 8, 10);
  spend_monthly (record, "venues", 4, 7);

  SafeguardResult *result
      = apply (record, PLEDGES "; received at=2026-05-01 from=health pence=3000000"
                               "; budgeted at=2026-04-01 heading=staffing pence=11000000"
                               "; budgeted at=2026-04-01 heading=training pence=1500000"
                               "; spent at=2026-06-01 heading=training pence=400000"
                               "; committed id=c1 at=2026-06-01 heading=reviews pence=900000"
                               "; paid at=2026-07-01 commitment=c1 pence=200000");

  /* 12 months at £10,000, although the budget is £110,000. */
  assert_cell (result, "forecast", "staffing", "forecast", 12000000);
  /* August to March is 8 months. November has not been entered yet. */
  assert_cell (result, "forecast", "scrutiny", "forecast", 8000000);
  /* These payments stopped in July. */
  assert_cell (result, "forecast", "venues", "forecast", 4000000);
  assert_cell (result, "forecast", "training", "forecast", 1500000);
  assert_cell (result, "forecast", "reviews", "forecast", 900000);
  assert_cell (result, "forecast", "health-contribution", "so_far", 3000000);
  assert_cell (result, "forecast", "health-contribution", "forecast", 6000000);
  /* £264,000 out and £200,000 in. */
  g_assert_true (has (result, "forecast-shortfall"));
  g_assert_true (has (result, "forecast-uses-promises"));
  g_assert_true (has (result, "forecast-uses-average"));
  g_assert_true (has (result, "forecast-uses-budget"));
  g_assert_true (has (result, "forecast-uses-commitments"));
  g_assert_true (has (result, "forecast-assumes-no-more"));
  g_assert_false (has (result, "forecast-early"));

  /* April was £18,000, so 8 months cost £88,000 and 12 cost £132,000. */
  result = apply (record,
                  "correct:e1 pence=1800000; cut-notified from=police year=2026-27 pence=500000");
  assert_cell (result, "forecast", "staffing", "forecast", 13200000);
  assert_cell (result, "forecast", "police-contribution", "forecast", 500000);
}

static void
test_brought_forward (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);
  SafeguardResult *result = apply (record, "received at=2025-05-01 from=health pence=500"
                                           "; carried-forward at=2026-03-31 year=2025-26 pence=500"
                                           "; budgeted heading=training pence=500");

  g_assert_true (has (result, "forecast-balance"));
  g_assert_true (has (result, "forecast-brought-forward"));
  g_assert_true (has (result, "forecast-no-more-income"));
  g_assert_true (has (apply (record, "correct:e3 pence=501"), "forecast-shortfall"));
}

static void
test_unknown_balance (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);
  SafeguardResult *result
      = apply (record, "budgeted heading=staffing pence=900; spent heading=staffing pence=100");

  g_assert_true (has (result, "forecast-balance-unknown"));
  g_assert_false (has (result, "forecast-shortfall"));
  /* These add up to a balance that is known to be 0. */
  result = apply (record,
                  "carried-forward year=2024-25 pence=50; carried-forward year=2025-26 pence=-50");
  g_assert_true (has (result, "forecast-shortfall"));
}

static void
test_too_little_data (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-06-25T12:00:00");
  g_autoptr (SafeguardAreaRecord) ended = create ("rutland", "2026-03-31T12:00:00");

  /* June is not complete. */
  spend_monthly (record, "staffing", 4, 6);

  SafeguardResult *result = apply (record, PLEDGES);

  g_assert_true (has (result, "forecast-not-possible"));
  g_assert_null (safeguard_result_find_table (result, "forecast"));
  result = apply (record, "budgeted heading=staffing pence=11000000");
  g_assert_true (has (result, "forecast-early"));
  assert_cell (result, "forecast", "staffing", "forecast", 11000000);
  g_assert_null (safeguard_result_find_table (apply (ended, "budgeted heading=staffing pence=100"),
                                              "forecast"));
}

static void
test_budget_of_subtotal (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("stockport", "2017-12-01T12:00:00");
  SafeguardResult *result
      = apply (record, "budgeted heading=other-costs pence=1000; spent heading=sundries pence=300");

  assert_cell (result, "forecast", "other-costs", "forecast", 700);
  g_assert_cmpfloat (add_up (result, "forecast", "forecast"), ==, 1000);
}

/* --- contributions and shares */

static void
test_partner_with_no_amount (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);
  SafeguardResult *result = apply (record, "pledged at=2026-04-01 from=local-authority pence=100"
                                           "; pledged at=2026-04-01 from=health pence=100"
                                           "; budget-proposed basis-points=1000");

  g_assert_true (has (result, "proposal-omits-partner"));
  result = apply (record, "pledged at=2026-04-01 from=police pence=100");
  g_assert_false (has (result, "proposal-omits-partner"));
}

static void
test_years (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);
  SafeguardResult *result = apply (
      record, "received at=2025-05-01 from=health pence=100"
              "; received at=2025-05-01 from=police pence=100"
              "; received at=2025-05-01 from=probation pence=100"
              "; received at=2026-03-30 from=health year=2026-27 pence=150"
              "; received at=2026-06-01 from=health heading=training-income pence=999"
              "; pledged at=2026-04-01 from=police pence=80"
              "; waived at=2026-05-01 from=police pence=30; budget-proposed basis-points=1000");

  assert_cell (result, "recent-contributions", "health", "share_1", 33.34);
  assert_cell (result, "recent-contributions", "police", "share_1", 33.33);
  assert_cell (result, "contributions", "health", "contribution", 150);
  assert_cell (result, "contributions", "health", "share", 75);
  assert_cell (result, "contributions", "health", "difference_percent", 50);
  assert_cell (result, "contributions", "police", "difference", -50);
  assert_cell (result, "recent-contributions", "probation", "contribution_0", EMPTY);
  /* The waiver was for one year. */
  assert_cell (result, "shares", "police", "contribution", 88);
  g_assert_true (has (result, "proposal-uses-payments"));
  g_assert_true (has (result, "proposal-omits-partner"));
}

static void
test_proposal (void)
{
  static const char *const areas[]
      = {"rutland", "leeds", "stockport", "salford", "cheshire-west-and-chester"};

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create (areas[i], NOW);
      SafeguardResult *result
          = apply (record, PLEDGES "; budget-proposed at=2026-11-01 pence=21000001");

      /* The council's remainder of 0.6p is the largest. */
      assert_cell (result, "shares", "local-authority", "contribution", 12600001);
      assert_cell (result, "shares", "police", "difference", 100000);
      assert_cell (result, "shares", "police", "difference_percent", 5);
      g_assert_true (has (result, "proposal-in-proportion"));
      result = apply (record, "budget-proposed at=2026-10-01 pence=5");
      assert_cell (result, "shares", "health", "contribution", 6300000);
      result = apply (record, "correct:e4 pence= basis-points=-250");
      assert_cell (result, "shares", "health", "contribution", 5850000);
      g_assert_true (has (result, "proposal-fall"));
      g_assert_null (
          safeguard_result_find_table (apply (record, "retract:e4; retract:e5"), "shares"));
    }
}

static void
test_own_shares (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("birmingham", NOW);
  g_autoptr (SafeguardAreaRecord) empty = create ("rutland", NOW);
  SafeguardResult *result = apply (record, "budget-proposed basis-points=1000");

  /* £220,000: a fixed £20,000, 30% and the rest. */
  assert_cell (result, "shares", "police", "difference", 0);
  assert_cell (result, "shares", "health", "contribution", 6600000);
  assert_cell (result, "shares", "local-authority", "difference", 1400000);
  g_assert_true (has (result, "proposal-by-shares"));
  g_assert_true (has (apply (record, "budget-proposed pence=20000000"), "proposal-level"));
  result = apply (record, "budget-proposed pence=1000000");
  g_assert_true (has (result, "proposal-not-divisible"));
  g_assert_null (safeguard_result_find_table (result, "shares"));
  g_assert_true (has (apply (empty, "budget-proposed pence=100"), "proposal-without-base"));
}

static void
test_shares_add_up (void)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (48);

  for (guint round = 0; round < 40; round++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);
      g_autoptr (GString) script = g_string_new (NULL);
      gint total = g_rand_int_range (random, 1, 100000000), before = 0;
      gint amounts[4];
      const char *const names[] = {"local-authority", "health", "police", "probation"};

      for (guint i = 0; i < 4; i++)
        {
          before += amounts[i] = g_rand_int_range (random, 1, 1 << (round % 24 + 2));
          g_string_append_printf (script, "pledged from=%s pence=%d; ", names[i], amounts[i]);
        }
      g_string_append_printf (script, "budget-proposed pence=%d", total);

      SafeguardResult *result = apply (record, script->str);

      g_assert_cmpfloat (add_up (result, "shares", "contribution"), ==, total);
      g_assert_cmpfloat (add_up (result, "shares", "difference"), ==, total - before);
      g_assert_cmpfloat_with_epsilon (add_up (result, "shares", "share"), 100, 1e-9);
      for (guint i = 0; i < 4; i++)
        g_assert_cmpfloat_with_epsilon (cell (result, "shares", names[i], "contribution"),
                                        (double)total * amounts[i] / before, 1);
    }
}

/* --- cuts */

static void
test_notice (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("kirklees", NOW);
  SafeguardResult *result
      = apply (record, PLEDGES "; cut-notified at=2026-10-01 from=police pence=1500000"
                               "; cut-notified at=2026-12-01 from=police pence=1500000");

  /* Six months before 1 April is 1 October. Repeating a notice does not make it late. */
  assert_cell (result, "cuts", "police", "cut", 500000);
  assert_cell (result, "cuts", "police", "cut_percent", 25);
  g_assert_true (has (result, "cut-below-last-year"));
  g_assert_true (has (result, "cut-notice-in-time"));
  g_assert_true (has (apply (record, "correct:e4 at=2026-10-02"), "cut-notice-late"));

  result = apply (record,
                  "pledged from=police year=2027-28 pence=2400000; budget-proposed basis-points=0"
                  "; pledged from=health year=2027-28 pence=5400000");
  assert_cell (result, "cuts", "police", "cut_percent", 37.5);
  assert_cell (result, "cuts", "health", "cut_percent", 10);
  assert_cell (result, "shares", "police", "contribution", 2000000);
  g_assert_true (has (result, "cut-below-promise"));
  g_assert_true (has (result, "cut-notice-not-recorded"));
  g_assert_true (has (result, "proposal-above-offer"));
}

static void
test_cut_without_rule (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);
  g_autoptr (SafeguardAreaRecord) frozen
      = create ("cheshire-west-and-chester", "2019-12-01T12:00:00");
  SafeguardResult *result = apply (record, PLEDGES);

  /* Nothing is recorded for next year, which is not a cut. */
  g_assert_null (safeguard_result_find_table (result, "cuts"));
  result = apply (record, "cut-notified from=police pence=0; cut-notified from=probation pence=5"
                          "; cut-notified from=health pence=7000000");
  assert_cell (result, "cuts", "police", "cut_percent", 100);
  assert_cell (result, "cuts", "police", "notice_due", EMPTY);
  assert_cell (result, "cuts", "probation", "cut", EMPTY);
  g_assert_true (has (result, "cut-size-unknown"));
  g_assert_true (has (result, "cut-not-lower"));
  g_assert_true (has (result, "cut-notice-period-unknown"));
  g_assert_false (has (result, "cut-notice-late"));
  result = apply (frozen, "pledged from=police pence=200; cut-notified from=police pence=100");
  g_assert_true (has (result, "cut-in-standstill"));
  g_assert_true (has (apply (frozen, "correct:e2 year=2021-22"), "cut-perhaps-in-standstill"));
}

static void
test_expired_rules (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("our-town", NOW);
  SafeguardResult *result
      = apply (record, "cut-notified from=police pence=5; budget-proposed pence=1000");

  g_assert_true (has (result, "cut-notice-perhaps-late"));
  g_assert_false (has (result, "cut-notice-late"));
  /* The shares are percentages, so there are no amounts for this year. */
  g_assert_true (has (apply (record, "retract:e1"), "proposal-total"));
  assert_cell (apply (record, ""), "shares", "police", "contribution", 400);
}

/* --- the reserve */

static void
test_reserve (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);
  SafeguardResult *result
      = apply (record, "spent id=s1 at=2026-08-01 heading=reviews review=A pence=600");

  g_assert_true (has (result, "reviews-payment-unmatched"));
  result = apply (record, "review-started at=2026-07-01 review=A pence=1800");
  assert_cell (result, "reviews", "A", "to_pay", 1200);
  g_assert_true (has (result, "reviews-reserve-unknown"));
  g_assert_false (has (result, "reviews-payment-unmatched"));
  result = apply (record, "reserve-added reserve=review-reserve pence=1200");
  g_assert_true (has (result, "reviews-within-reserve"));
  result = apply (record, "corrected entry=s1 pence=599 reason=typo; review-started review=B");
  assert_cell (result, "reviews", "A", "to_pay", 1201);
  assert_cell (result, "reviews", "B", "to_pay", EMPTY);
  g_assert_true (has (result, "reviews-exceed-reserve"));
  g_assert_true (has (result, "reviews-cost-unknown"));
  assert_cell (apply (record, "review-started review=A pence=500"), "reviews", "A", "to_pay",
               EMPTY);
  result = apply (record, "review-ended review=A; review-ended review=B");
  g_assert_true (has (result, "reviews-none-recorded"));
  g_assert_null (safeguard_result_find_table (result, "reviews"));
}

static void
test_bad_events (void)
{
  static const struct
  {
    const char *line;
    int code;
  } cases[] = {
      {"budget-proposed", SAFEGUARD_ERROR_MISSING_KEY},
      {"budget-proposed pence=5 basis-points=5", SAFEGUARD_ERROR_WRONG_VALUE},
      {"budget-proposed pence=10000000000001", SAFEGUARD_ERROR_OUT_OF_RANGE},
      {"budget-proposed basis-points=-10001", SAFEGUARD_ERROR_OUT_OF_RANGE},
      {"cut-notified from=police", SAFEGUARD_ERROR_MISSING_KEY},
      {"cut-notified from=police pence=-1", SAFEGUARD_ERROR_OUT_OF_RANGE},
      {"review-started", SAFEGUARD_ERROR_MISSING_KEY},
      {"review-ended review=B", SAFEGUARD_ERROR_UNKNOWN_ENTRY},
      {"review-ended at=2026-06-30 review=A", SAFEGUARD_ERROR_UNKNOWN_ENTRY},
  };
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);

  apply (record, "review-started at=2026-07-01 review=A");
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_false (change (record, cases[i].line, &error));
      g_test_message ("%s", error->message);
      g_assert_error (error, SAFEGUARD_ERROR, cases[i].code);
    }
  g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, 1);
}

static void
test_checklist (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", NOW);
  SafeguardResult *result
      = apply (record, PLEDGES "; due at=2026-10-31 from=police; due at=2027-01-31 from=health"
                               "; contribution-requested from=police"
                               "; received from=local-authority pence=12000000");

  g_assert_cmpint (state_of (result, "received/2026-27/police"), ==, SAFEGUARD_ITEM_STATE_OVERDUE);
  g_assert_cmpint (state_of (result, "received/2026-27/health"), ==, SAFEGUARD_ITEM_STATE_DUE);
  g_assert_cmpint (state_of (result, "received/2026-27/local-authority"), ==,
                   SAFEGUARD_ITEM_STATE_DONE);
  g_assert_cmpint (state_of (result, "contribution-requested/2026-27/police"), ==,
                   SAFEGUARD_ITEM_STATE_DONE);
  g_assert_cmpint (state_of (result, "contributions-agreed/2027-28"), ==,
                   SAFEGUARD_ITEM_STATE_LATER);
  result = apply (
      record, "budget-proposed at=2026-11-01 basis-points=300; contributions-agreed at=2026-11-15");
  g_assert_cmpint (state_of (result, "contributions-agreed/2027-28"), ==,
                   SAFEGUARD_ITEM_STATE_DONE);
  g_assert_cmpint (state_of (result, "pledged/2027-28/health"), ==, SAFEGUARD_ITEM_STATE_DUE);
  result = apply (record, "budget-proposed at=2026-12-01 basis-points=400");
  g_assert_cmpint (state_of (result, "contributions-agreed/2027-28"), ==, SAFEGUARD_ITEM_STATE_DUE);
  g_assert_cmpint (state_of (result, "pledged/2027-28/health"), ==, SAFEGUARD_ITEM_STATE_LATER);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/area/budget/forecast", test_forecast);
  g_test_add_func ("/area/budget/brought-forward", test_brought_forward);
  g_test_add_func ("/area/budget/unknown-balance", test_unknown_balance);
  g_test_add_func ("/area/budget/too-little-data", test_too_little_data);
  g_test_add_func ("/area/budget/budget-of-subtotal", test_budget_of_subtotal);
  g_test_add_func ("/area/budget/years", test_years);
  g_test_add_func ("/area/budget/partner-with-no-amount", test_partner_with_no_amount);
  g_test_add_func ("/area/budget/proposal", test_proposal);
  g_test_add_func ("/area/budget/own-shares", test_own_shares);
  g_test_add_func ("/area/budget/shares-add-up", test_shares_add_up);
  g_test_add_func ("/area/budget/notice", test_notice);
  g_test_add_func ("/area/budget/cut-without-rule", test_cut_without_rule);
  g_test_add_func ("/area/budget/expired-rules", test_expired_rules);
  g_test_add_func ("/area/budget/reserve", test_reserve);
  g_test_add_func ("/area/budget/bad-events", test_bad_events);
  g_test_add_func ("/area/budget/checklist", test_checklist);

  return g_test_run ();
}
