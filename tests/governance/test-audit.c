/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Records of the kind "audit". With -m perf, it also times an audit of 600 and 6,000 schools. */
#include <safeguard/safeguard.h>
#include <string.h>
#include <time.h>

#define OPEN_OWN "opened|at=2026-11-02|under=section-11|standards=Leadership,Training"
#define ASK "return-requested|at=2026-11-02|due=2026-12-11|agencies=police,Housing,St. Mary's"

static SafeguardArea *
open_area (const char *name)
{
  static SafeguardCatalogue *catalogue;
  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 12, 21, 12, 0, 0);
  g_autoptr (GError) error = NULL;

  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new (
        (const char *[]){g_test_get_filename (G_TEST_DIST, "audit-overlay.yaml", NULL), NULL},
        &error);
  g_assert_no_error (error);

  return safeguard_area_open_full (name, catalogue, now, NULL);
}

static SafeguardAreaRecord *
create (const char *name)
{
  g_autoptr (SafeguardArea) area = open_area (name);

  return safeguard_area_create (area, "audit", "a-1", NULL);
}

/* @line is "TYPE|name=value|...", "correct:ID|..." or "retract:ID". Commas make a list. */
static gboolean
change (SafeguardAreaRecord *record, const char *line, GError **error)
{
  g_auto (GStrv) words = g_strsplit (line, "|", -1);
  GVariantDict dict;

  if (g_str_has_prefix (line, "retract:"))
    return safeguard_area_record_retract (record, line + strlen ("retract:"), "Wrong", NULL, error);
  g_variant_dict_init (&dict, NULL);
  for (guint i = 1; words[i] != NULL; i++)
    {
      g_auto (GStrv) pair = g_strsplit (words[i], "=", 2);
      g_auto (GStrv) items = g_strsplit (pair[1], ",", -1);

      g_variant_dict_insert_value (&dict, pair[0],
                                   g_strv_length (items) > 1
                                       ? g_variant_new_strv ((const char *const *)items, -1)
                                       : g_variant_new_string (pair[1]));
    }
  if (g_str_has_prefix (line, "correct:"))
    return safeguard_area_record_correct (record, words[0] + strlen ("correct:"), "Wrong",
                                          g_variant_dict_end (&dict), error);

  return safeguard_area_record_add (record, words[0], g_variant_dict_end (&dict), error) != NULL;
}

static void
apply (SafeguardAreaRecord *record, const char *const *lines)
{
  for (; *lines != NULL; lines++)
    {
      g_autoptr (GError) error = NULL;

      change (record, *lines, &error);
      g_assert_no_error (error);
    }
}

#define APPLY(record, ...) apply (record, (const char *const[]){__VA_ARGS__, NULL})

/* Saves and loads the record, and evaluates it at noon on that day of December 2026. */
static SafeguardResult *
evaluate (SafeguardAreaRecord *record, int day)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) at = g_date_time_new_utc (2026, 12, day, 12, 0, 0);
  g_autofree char *text = safeguard_area_record_to_json (record);
  g_autoptr (SafeguardAreaRecord) loaded
      = safeguard_area_load (safeguard_area_record_get_area (record), text, "audit", &error);

  g_assert_no_error (error);

  SafeguardResult *result = safeguard_area_record_evaluate (loaded, at, NULL, &error);

  g_assert_no_error (error);
  g_free (safeguard_ruling_to_json (SAFEGUARD_RULING (result)));

  return result;
}

static void
assert_cell (
    SafeguardResult *result, const char *id, guint row, const char *column, const char *text)
{
  SafeguardTable *table = safeguard_result_find_table (result, id);

  g_assert_cmpint (safeguard_table_find_column (table, column), >=, 0);

  g_autofree char *cell = safeguard_table_format_cell (
      table, row, (guint)safeguard_table_find_column (table, column));

  g_assert_cmpstr (cell, ==, text);
}

static SafeguardChecklistItem *
find_item (SafeguardResult *result, const char *id)
{
  GListModel *items = safeguard_result_get_checklist (result);

  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (items, i);

      if (g_str_equal (safeguard_checklist_item_get_id (item), id))
        return item;
    }
  g_assert_not_reached ();
}

#define assert_state(result, id, state)                                                            \
  g_assert_cmpint (safeguard_checklist_item_get_state (find_item (result, id)), ==,                \
                   SAFEGUARD_ITEM_STATE_##state)

static guint
count_findings (gpointer result, const char *code)
{
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (SAFEGUARD_RULING (result));
  guint n = 0;

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr (SafeguardFinding) finding = g_list_model_get_item (findings, i);

      n += g_str_equal (safeguard_finding_get_code (finding), code);
    }

  return n;
}

static void
assert_summary (SafeguardResult *result, SafeguardUrgency urgency, const char *headline)
{
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

  g_assert_cmpstr (safeguard_summary_get_headline (summary), ==, headline);
  g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, urgency);
}

/* @dates has the due dates in order, with a space after each. */
static void
assert_due (SafeguardResult *result, const char *dates)
{
  GListModel *due = safeguard_result_get_due (result);
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (due); i++)
    {
      g_autoptr (SafeguardClock) clock = g_list_model_get_item (due, i);

      g_string_append_printf (text, "%s ", safeguard_clock_get_due_text (clock));
    }
  g_assert_cmpstr (text->str, ==, dates);
}

static void
test_returns (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("hull");
  g_autoptr (SafeguardResult) empty = evaluate (record, 1);

  assert_state (empty, "opened", DUE);
  APPLY (record, OPEN_OWN, ASK, "return-received|at=2026-12-11|by=The Police|leadership=met",
         "return-requested|at=2026-12-12|due=2026-12-18|agencies=st marys",
         "reminder-sent|at=2026-12-14|agencies=housing", "return-received|at=2026-12-15|by=Housing",
         "excused|at=2026-12-20|agencies=St Mary’s|reason=Closed");

  /* A return is in time until the end of its due date. */
  g_autoptr (SafeguardResult) on_time = evaluate (record, 11);

  assert_summary (on_time, SAFEGUARD_URGENCY_TODAY,
                  "2 of 3 returns are missing: Housing and St. Mary's.");
  assert_state (on_time, "return-received/police", DONE);
  assert_state (on_time, "return-received/housing", DUE);
  assert_due (on_time, "2026-12-11 ");
  g_assert_cmpuint (count_findings (on_time, "clock-overdue"), ==, 0);

  g_autoptr (SafeguardResult) late = evaluate (record, 12);

  assert_summary (late, SAFEGUARD_URGENCY_TODAY,
                  "2 of 3 returns are missing: Housing and St. Mary's.");
  assert_state (late, "return-received/housing", OVERDUE);
  assert_state (late, "return-received/st-marys", DUE);
  assert_due (late, "2026-12-11 2026-12-18 ");
  g_assert_cmpuint (count_findings (late, "clock-overdue"), ==, 1);

  g_autoptr (SafeguardResult) end = evaluate (record, 21);

  assert_summary (end, SAFEGUARD_URGENCY_NEXT, "Moderate the returns from the police and Housing.");
  assert_state (end, "return-received/st-marys", NOT_NEEDED);
  assert_due (end, "");
  assert_cell (end, "returns", 0, "status", "Received");
  assert_cell (end, "returns", 1, "status", "Received late");
  assert_cell (end, "returns", 1, "reminders", "1");
  /* A return with no grades is not a return that meets no standard. */
  assert_cell (end, "returns", 1, "met", "");
  assert_cell (end, "standards", 0, "no_grade", "1");
}

static void
test_moderation (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("leeds");

  APPLY (
      record, OPEN_OWN, ASK, "return-received|at=2026-12-01|by=police|Leadership=Met|training=met",
      "evidence-requested|at=2026-12-02|agency=police|standard=Training|due=2026-12-04",
      "evidence-received|at=2026-12-07|by=police", "evidence-received|at=2026-12-08|by=police",
      "moderated|at=2026-12-08|agency=police|training=partly met",
      "moderated|at=2026-12-09|agency=police|agree-rest=yes",
      "return-received|at=2026-12-10|by=police|leadership=not-met|training=met",
      "signed-off|at=2026-12-14", "evidence-requested|at=2026-12-15|agency=police|due=2027-01-29");

  g_autoptr (SafeguardResult) waiting = evaluate (record, 5);

  assert_state (waiting, "evidence-received/police/e4", OVERDUE);
  assert_state (waiting, "moderated/police", LATER);
  g_assert_cmpuint (count_findings (waiting, "audit-evidence-missing"), ==, 1);
  assert_due (waiting, "2026-12-04 2026-12-11 ");

  g_autoptr (SafeguardResult) part = evaluate (record, 8);

  g_assert_cmpuint (count_findings (part, "audit-evidence-missing"), ==, 0);
  g_assert_cmpuint (count_findings (part, "event-not-counted"), ==, 0);
  assert_state (part, "moderated/police", DUE);
  assert_cell (part, "evidence", 0, "status", "Received late");
  assert_cell (part, "grades", 0, "leadership", "Met (self-assessed)");
  assert_cell (part, "grades", 0, "training", "Partly met (self-assessed as Met)");
  assert_cell (part, "grades", 1, "training", "");

  g_autoptr (SafeguardResult) whole = evaluate (record, 9);

  assert_state (whole, "moderated/police", DONE);
  assert_state (whole, "signed-off", LATER);
  assert_cell (whole, "grades", 0, "leadership", "Met (agreed)");
  assert_cell (whole, "moderation", 0, "moderated", "Partly met");
  assert_cell (whole, "returns", 0, "not_met", "1");
  g_assert_cmpuint (count_findings (whole, "audit-standard-not-met"), ==, 1);

  /* After moderation, an agency can lower its grade but cannot raise it. */
  g_autoptr (SafeguardResult) revised = evaluate (record, 10);

  assert_state (revised, "moderated/police", DUE);
  assert_cell (revised, "returns", 0, "not_met", "2");

  g_autoptr (SafeguardResult) closed = evaluate (record, 21);

  assert_state (closed, "return-received/housing", NOT_RECORDED);
  assert_state (closed, "evidence-received/police/e11", DUE);
  assert_due (closed, "2027-01-29 ");
  g_assert_cmpuint (count_findings (closed, "audit-return-missing"), ==, 2);
}

static void
test_standards (void)
{
  static const struct
  {
    const char *area, *opened;
    guint n_standards, n_grades;
    SafeguardBasis basis;
  } cases[] = {
      {"hull", "opened|at=2026-11-02|under=section-11", 8, 3, SAFEGUARD_BASIS_MODEL},
      {"leeds", "opened|at=2026-11-02|under=section-175", 10, 3, SAFEGUARD_BASIS_MODEL},
      {"rutland", "opened|at=2026-11-02|under=section-11", 7, 2, SAFEGUARD_BASIS_LOCAL},
      {"rutland", "opened|at=2026-11-02|under=section-175", 2, 2, SAFEGUARD_BASIS_LOCAL},
      {"stockport", "opened|at=2012-04-02|under=section-11", 11, 0, SAFEGUARD_BASIS_LOCAL},
      {"stockport", "opened|at=2017-11-01|under=section-11|grades=A,B|lowest-met=a", 3, 2,
       SAFEGUARD_BASIS_LOCAL},
      {"stockport", "opened|at=2026-11-02|under=section-11", 8, 3, SAFEGUARD_BASIS_MODEL},
      {"salford", "opened|at=2022-11-01|under=section-11", 0, 0, SAFEGUARD_BASIS_LOCAL},
      {"cheshire-west-and-chester", "opened|at=2019-11-01|under=section-175|standards=One,Two", 2,
       0, SAFEGUARD_BASIS_LOCAL},
      {"hull", "opened|at=2020-11-02|under=section-11", 0, 0, SAFEGUARD_BASIS_LOCAL},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create (cases[i].area);

      g_test_message ("%s: %s", cases[i].area, cases[i].opened);
      APPLY (record, cases[i].opened, ASK);

      g_autoptr (SafeguardResult) result = evaluate (record, 21);
      g_autoptr (SafeguardSummary) summary
          = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));

      g_assert_cmpuint (
          safeguard_table_get_n_columns (safeguard_result_find_table (result, "grades")), ==,
          1 + cases[i].n_standards);
      g_assert_cmpuint (
          safeguard_table_get_n_columns (safeguard_result_find_table (result, "standards")), ==,
          2 + cases[i].n_grades);
      g_assert_cmpint (safeguard_summary_get_basis (summary), ==, cases[i].basis);
      assert_due (result, "2026-12-11 ");
    }
}

/* Rutland has adopted 7 of the model's standards and added 2. Hull has only suggestions. */
static void
test_unrated_in_assurance (void)
{
  g_autoptr (GDate) day = g_date_new_dmy (1, G_DATE_DECEMBER, 2026);

  for (guint i = 0; i < 2; i++)
    {
      g_autoptr (SafeguardArea) area = open_area (i == 0 ? "hull" : "rutland");
      g_autoptr (SafeguardPolicy) policy = safeguard_area_find_policy (area, day, NULL);
      SafeguardGovernance *rules = safeguard_policy_get_governance (policy, NULL);
      g_autoptr (SafeguardAssurance) year = safeguard_assurance_new (rules, "y", day, day, NULL);
      g_autoptr (SafeguardAssuranceRuling) ruling
          = safeguard_governance_assess_assurance (rules, year, NULL, NULL);

      g_assert_cmpuint (count_findings (ruling, "expectation-not-rated"), ==, i == 0 ? 0 : 7 + 2);
    }
}

static void
test_own_grades (void)
{
  g_autoptr (SafeguardAreaRecord) own = create ("hull"), overlaid = create ("rutland");

  APPLY (own, OPEN_OWN "|grades=4,3,2,1|lowest-met=3", ASK,
         "return-received|by=police|leadership=3|training=2",
         "correct:e1|standards=training: Staff training,Leadership,Date");
  APPLY (overlaid, "opened|at=2026-11-02|under=section-175", ASK,
         "return-received|by=police|A secure site=green|standard-reason=red|reason=A note");

  g_autoptr (SafeguardResult) first = evaluate (own, 21), second = evaluate (overlaid, 21);

  assert_cell (first, "returns", 0, "met", "1");
  assert_cell (first, "standards", 0, "standard", "Staff training");
  assert_cell (first, "standards", 0, "grade_3", "1");
  assert_cell (second, "returns", 0, "met", "1");
  assert_cell (second, "standards", 0, "grade_1", "1");
  assert_cell (second, "standards", 1, "grade_2", "1");
}

static void
test_rejected (void)
{
  static const struct
  {
    gboolean is_open;
    const char *line;
    SafeguardError code;
  } cases[] = {
      {FALSE, ASK, SAFEGUARD_ERROR_MISSING_KEY},
      {FALSE, "opened|under=section-12", SAFEGUARD_ERROR_WRONG_VALUE},
      {FALSE, "opened|under=section-11|standards=A b,a-B", SAFEGUARD_ERROR_WRONG_VALUE},
      {FALSE, "opened|under=section-11|standards=?,A", SAFEGUARD_ERROR_WRONG_VALUE},
      {FALSE, OPEN_OWN "|grades=Green,Red", SAFEGUARD_ERROR_MISSING_KEY},
      {FALSE, OPEN_OWN "|grades=Red,Green|lowest-met=Green", SAFEGUARD_ERROR_WRONG_VALUE},
      {FALSE, OPEN_OWN "|grades=Green,Red|lowest-met=Blue", SAFEGUARD_ERROR_WRONG_VALUE},
      {FALSE, OPEN_OWN "|grades=Green,green|lowest-met=Green", SAFEGUARD_ERROR_WRONG_VALUE},
      {TRUE, OPEN_OWN, SAFEGUARD_ERROR_DUPLICATE_EVENT},
      {TRUE, "returned|by=police", SAFEGUARD_ERROR_UNKNOWN_EVENT},
      {TRUE, "return-received|by=Hosuing", SAFEGUARD_ERROR_UNKNOWN_ACTOR},
      {TRUE, "return-received|by=police|training=good", SAFEGUARD_ERROR_WRONG_VALUE},
      {TRUE, "return-received|by=police|trainig=met", SAFEGUARD_ERROR_UNKNOWN_KEY},
      {TRUE, "return-requested|agencies=Oak School,oak school", SAFEGUARD_ERROR_WRONG_VALUE},
      {TRUE, "return-requested|agencies=,", SAFEGUARD_ERROR_MISSING_KEY},
      {TRUE, "return-requested|agencies=Oak|due=2026-12-20", SAFEGUARD_ERROR_WRONG_VALUE},
      {TRUE, "return-requested|agencies=Oak|due=2027-02-30", SAFEGUARD_ERROR_IMPOSSIBLE_DATE},
      {TRUE, "excused|agencies=police", SAFEGUARD_ERROR_MISSING_KEY},
      {TRUE, "moderated|agency=police|agree-rest=no", SAFEGUARD_ERROR_MISSING_KEY},
      {TRUE, "correct:e1|standards=Leadership,Policies", SAFEGUARD_ERROR_WRONG_VALUE},
      {TRUE, "correct:e1|grades=Green,Red|lowest-met=Green", SAFEGUARD_ERROR_WRONG_VALUE},
      {TRUE, "retract:e1", SAFEGUARD_ERROR_WRONG_VALUE},
  };
  g_autoptr (SafeguardAreaRecord) empty = create ("hull"), open = create ("hull");

  APPLY (open, OPEN_OWN, ASK, "return-received|by=police|training=met");
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_false (change (cases[i].is_open ? open : empty, cases[i].line, &error));
      g_test_message ("%s", error->message);
      g_assert_error (error, SAFEGUARD_ERROR, (int)cases[i].code);
    }
  g_assert_cmpuint (safeguard_area_record_get_revision (empty), ==, 0);
  g_assert_cmpuint (safeguard_area_record_get_revision (open), ==, 3);
}

static void
test_corrections (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("hull");
  g_autoptr (GError) error = NULL;

  APPLY (record, OPEN_OWN, ASK, "return-received|by=Housing|training=met",
         "return-received|by=police", "retract:e4",
         "correct:e2|agencies=police,Oak School|due=2026-12-23");
  g_assert_false (change (record, "return-received|by=St Marys", &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_ACTOR);

  /* Housing is no longer asked, but its return is not lost. */
  g_autoptr (SafeguardResult) result = evaluate (record, 21);

  assert_summary (result, SAFEGUARD_URGENCY_BY,
                  "2 of 3 returns are missing: the police and Oak School.");
  assert_due (result, "2026-12-23 ");
  assert_cell (result, "returns", 2, "requested", "");
  assert_cell (result, "returns", 2, "met", "1");
}

/* Loading checks only the structure, so evaluating must cope with anything. */
static void
test_edited_file (void)
{
  g_autoptr (SafeguardArea) area = open_area ("hull");
  g_autofree char *text = g_strdelimit (
      g_strdup ("{'safeguard-record': 1, 'kind': 'audit', 'id': 'a', 'area': 'hull', 'events': ["
                "{'type': 'opened', 'at': '2026-11-02', 'under': 'section-11'},"
                "{'type': 'opened', 'at': '2026-11-02'},"
                "{'type': 'return-requested', 'at': '2026-11-02', 'agencies': 'A', 'due': 'soon'},"
                "{'type': 'return-received', 'at': '2026-11-03'},"
                "{'type': 'return-received', 'at': '2026-11-03', 'by': 'A', 's11-training': 'met',"
                " 's11-policies': ['met'], 'other': 'met'},"
                "{'type': 'moderated', 'at': '2026-11-04', 'agency': 'A', 's11-training': 'poor',"
                " 'agree-rest': true},"
                "{'type': 'evidence-received', 'at': '2026-11-04', 'by': 'A'},"
                "{'type': 'excused', 'at': '2026-11-04', 'agencies': ['B']},"
                "{'type': 'vote', 'at': '2026-11-04'}]}"),
      "'", '"');
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load (area, text, NULL, NULL);
  g_autoptr (SafeguardResult) result = evaluate (record, 21);

  /* Every event but the first has a problem. */
  g_assert_cmpuint (count_findings (result, "event-not-counted"), ==, 8);
  assert_cell (result, "grades", 0, "s11-training", "Met (self-assessed)");
  assert_state (result, "moderated/a", DUE);
}

/* Whatever the order of entry, the latest request and the first return decide each school's state.
 */
static void
test_random_returns (void)
{
  g_autoptr (GRand) rand = g_rand_new_with_seed (175);

  for (guint round = 0; round < 10; round++)
    {
      g_autoptr (SafeguardAreaRecord) record = create ("hull");
      int today = g_rand_int_range (rand, 2, 22), due[12], received[12];
      guint n_missing = 0;

      APPLY (record, OPEN_OWN);
      for (guint i = 0; i < G_N_ELEMENTS (due); i++)
        {
          due[i] = g_rand_int_range (rand, 2, 22);
          received[i] = g_rand_int_range (rand, 3, 22);

          g_autofree char *again = g_strdup_printf (
              "return-requested|at=2026-12-02|agencies=School %u|due=2026-12-%02d", i, due[i]);
          g_autofree char *first = g_strdup_printf (
              "return-requested|at=2026-12-01|agencies=School %u|due=2026-12-01", i);
          g_autofree char *answer
              = g_strdup_printf ("return-received|at=2026-12-%02d|by=School %u", received[i], i);

          APPLY (record, again, answer, first);
        }

      g_autoptr (SafeguardResult) result = evaluate (record, today);

      for (guint i = 0; i < G_N_ELEMENTS (due); i++)
        {
          g_autofree char *id = g_strdup_printf ("return-received/school-%u", i);

          n_missing += received[i] > today;
          g_assert_cmpint (safeguard_checklist_item_get_state (find_item (result, id)), ==,
                           received[i] <= today ? SAFEGUARD_ITEM_STATE_DONE
                           : due[i] < today     ? SAFEGUARD_ITEM_STATE_OVERDUE
                                                : SAFEGUARD_ITEM_STATE_DUE);
        }
      g_assert_cmpuint (count_findings (result, "audit-return-missing"), ==, n_missing);
    }
}

static void
report_time (const char *what, clock_t *since)
{
  g_test_message ("%s: %.0f ms", what, 1000.0 * (double)(clock () - *since) / CLOCKS_PER_SEC);
  *since = clock ();
}

/* Each school has its own request. Of every 10, 9 make a return, and 3 are then moderated down. */
static void
test_many_schools (gconstpointer data)
{
  guint n = GPOINTER_TO_UINT (data);
  g_autoptr (SafeguardAreaRecord) record = create ("hull");

  APPLY (record, "opened|at=2026-11-02|under=section-175|standards=a,b,c,d,e,f,g,h,i,j");

  clock_t since = clock ();

  for (guint i = 0; i < n; i++)
    {
      g_autofree char *ask
          = g_strdup_printf ("return-requested|at=2026-11-02|due=2026-12-11|agencies=School %u", i);
      g_autofree char *answer
          = g_strdup_printf ("return-received|by=School "
                             "%u|a=met|b=met|c=met|d=met|e=met|f=met|g=met|h=met|i=met|j=met",
                             i);
      g_autofree char *moderate = g_strdup_printf ("moderated|agency=School %u|agree-rest=yes%s", i,
                                                   i % 10 < 4 ? "|a=not-met" : "");

      APPLY (record, ask, i % 10 != 0 ? answer : NULL, moderate);
    }
  report_time ("add", &since);

  g_autofree char *text = safeguard_area_record_to_json (record);
  g_autoptr (SafeguardAreaRecord) loaded
      = safeguard_area_load (safeguard_area_record_get_area (record), text, NULL, NULL);

  report_time ("save and load", &since);

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (loaded, NULL, NULL, NULL);
  g_autofree char *headline = g_strdup_printf (
      "%u of %u returns are missing: School 0, School 10, School 20 and %u more.", n / 10, n,
      n / 10 - 3);

  assert_summary (result, SAFEGUARD_URGENCY_TODAY, headline);
  report_time ("evaluate and summarise", &since);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_result_get_checklist (result)), ==,
                    2 * n + 3);
  g_assert_cmpuint (safeguard_table_get_n_rows (safeguard_result_find_table (result, "moderation")),
                    ==, 3 * n / 10);
  g_assert_cmpuint (g_list_model_get_n_items (safeguard_result_get_next_steps (result)), ==, 5);
  report_time ("checklist, tables and next steps", &since);
  assert_due (result, "2026-12-11 ");
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/audit/returns", test_returns);
  g_test_add_func ("/audit/moderation", test_moderation);
  g_test_add_func ("/audit/standards", test_standards);
  g_test_add_func ("/audit/unrated-in-assurance", test_unrated_in_assurance);
  g_test_add_func ("/audit/own-grades", test_own_grades);
  g_test_add_func ("/audit/rejected", test_rejected);
  g_test_add_func ("/audit/corrections", test_corrections);
  g_test_add_func ("/audit/edited-file", test_edited_file);
  g_test_add_func ("/audit/random-returns", test_random_returns);
  g_test_add_data_func ("/audit/schools/600", GUINT_TO_POINTER (600), test_many_schools);
  if (g_test_perf ())
    g_test_add_data_func ("/audit/schools/6000", GUINT_TO_POINTER (6000), test_many_schools);

  return g_test_run ();
}
