/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Text in Windows-1252 is repaired or rejected, and a time after the year 9999 gives an error. */
#include <safeguard/safeguard.h>
#include <string.h>

#define WINDOWS_1252 "Zo\xeb \x93hurt\x94"
#define REPAIRED "Zoë “hurt”"

static SafeguardArea *
open_area (void)
{
  g_autoptr (GDateTime) now = g_date_time_new_utc (2026, 12, 15, 12, 0, 0);

  return safeguard_area_open_full ("kent", NULL, now, NULL);
}

static SafeguardAreaRecord *
make_meeting (SafeguardArea *area)
{
  SafeguardAreaRecord *record = safeguard_area_create (area, "meeting", "m-1", NULL);

  g_assert_true (
      safeguard_area_record_add (record, "opened", SAFEGUARD_FIELDS ("body", "executive"), NULL));
  g_assert_true (
      safeguard_area_record_add (record, "action-agreed",
                                 SAFEGUARD_FIELDS ("action", "A1", "what", "Write the plan",
                                                   "owner", "police", "due", "2026-12-18"),
                                 NULL));

  return record;
}

static void
test_judgement (void)
{
  g_autoptr (SafeguardArea) area = open_area ();
  g_autoptr (SafeguardPolicy) policy = safeguard_area_find_policy (area, NULL, NULL);
  g_autoptr (SafeguardConcern) concern
      = safeguard_concern_new (safeguard_policy_get_thresholds (policy, NULL));

  g_assert_true (safeguard_concern_record_judgement (concern, 2, WINDOWS_1252, "2026-12-15",
                                                     WINDOWS_1252, NULL));

  g_autoptr (GListModel) judgements = safeguard_concern_get_judgements (concern);
  g_autoptr (SafeguardJudgement) judgement = g_list_model_get_item (judgements, 0);

  g_assert_cmpstr (safeguard_judgement_get_by (judgement), ==, REPAIRED);
  g_assert_cmpstr (safeguard_judgement_get_reason (judgement), ==, REPAIRED);
}

static void
test_owner (void)
{
  g_autoptr (SafeguardArea) area = open_area ();
  g_autoptr (SafeguardAreaRecord) record = make_meeting (area);
  g_autoptr (SafeguardDueList) list = safeguard_area_list_due (area, &record, 1, NULL, NULL);
  GListModel *rows = safeguard_due_list_get_rows (list);
  guint n_own = 0;

  for (guint i = 0; i < g_list_model_get_n_items (rows); i++)
    {
      g_autoptr (SafeguardDueRow) row = g_list_model_get_item (rows, i);
      gboolean is_for_anyone = safeguard_due_row_is_for (row, "Elm Academy");

      /* Broken text names no known agency, so it hides no row. */
      g_assert_true (safeguard_due_row_is_for (row, "police \xe2\x80"));
      n_own += safeguard_due_row_is_for (row, "police") && !is_for_anyone;
    }
  g_assert_cmpuint (n_own, >, 0);
}

/* A file can be in Windows-1252, but a string cannot. */
static void
test_json (void)
{
  g_autoptr (SafeguardArea) area = open_area ();
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", "c-1", NULL);
  GError *errors[4] = {NULL};

#define EVENTS                                                                                     \
  "[{\"type\":\"note\",\"at\":\"2026-12-01\",\"text\":\"The baby isn\222t breathing\"}]"
  g_assert_null (safeguard_area_load (area,
                                      "{\"safeguard-record\":1,\"kind\":\"concern\",\"id\":\"c-1\","
                                      "\"area\":\"kent\",\"events\":" EVENTS "}",
                                      NULL, &errors[0]));
  g_assert_null (safeguard_area_import_record (area, "concern", EVENTS, NULL, &errors[1]));
  g_assert_false (safeguard_area_record_set_extra (record, "x-name", "\"Zo\353\"", &errors[2]));
  g_assert_null (safeguard_fund_mapping_new ("source: \243", &errors[3]));
  for (guint i = 0; i < G_N_ELEMENTS (errors); i++)
    {
      g_autoptr (GError) error = errors[i];
      g_autofree char *danger = safeguard_error_dup_danger (error);

      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_NOT_UTF8);
      g_assert_cmpint (danger != NULL, ==, i < 2);
    }
}

/* One bad byte must not stop a child's other rows, or hide the danger in its own. */
static void
test_fed_json (void)
{
  g_autoptr (SafeguardArea) area = open_area ();
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", "c-1", NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardTable) table
      = safeguard_area_record_sync (record,
                                    "[{\"id\":1,\"type\":\"note\",\"at\":\"2026-12-01\","
                                    "\"text\":\"The baby isn\222t breathing\"}]",
                                    NULL, &error);

  g_assert_no_error (error);

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_assert_no_error (error);
  g_assert_true (safeguard_summary_is_danger (safeguard_result_get_summary (result)));
}

static void
test_stamp (void)
{
  g_autoptr (SafeguardArea) area = open_area ();
  g_autoptr (SafeguardAreaRecord) record = make_meeting (area);
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, NULL);
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  g_autoptr (GDateTime) last = g_date_time_new_from_iso8601 ("9999-12-31T23:59:59Z", NULL);
  g_autoptr (GDateTime) later = g_date_time_new_from_iso8601 ("9999-12-31T23:59:59-05:00", NULL);
  g_autoptr (GError) error = NULL;

  g_assert_true (safeguard_diary_put (diary, "m-1", SAFEGUARD_RULING (result), NULL));

  g_autofree char *text = safeguard_diary_to_icalendar (diary, NULL, NULL, last, &error);

  g_assert_nonnull (strstr (text, "DTSTAMP:99991231T235959Z"));
  g_assert_null (safeguard_diary_to_icalendar (diary, NULL, NULL, later, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_OUT_OF_RANGE);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/bad-arguments/judgement", test_judgement);
  g_test_add_func ("/bad-arguments/owner", test_owner);
  g_test_add_func ("/bad-arguments/json", test_json);
  g_test_add_func ("/bad-arguments/fed-json", test_fed_json);
  g_test_add_func ("/bad-arguments/stamp", test_stamp);

  return g_test_run ();
}
