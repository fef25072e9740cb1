/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An incident's local review: its timetable, its reviewer and its actions. */
#include <glib/gstdio.h>
#include <safeguard/safeguard.h>
#include <string.h>

static SafeguardCatalogue *catalogue;

static GDateTime *
noon (const char *day)
{
  g_autofree char *text = g_strconcat (day, "T12:00:00Z", NULL);

  return g_date_time_new_from_iso8601 (text, NULL);
}

/* @fields is the inside of a GVariant dictionary, or NULL. */
static const char *
try_add (SafeguardAreaRecord *record,
         const char *type,
         const char *day,
         const char *fields,
         GError **error)
{
  g_autofree char *text = g_strdup_printf ("{'at': <'%s'>%s%s}", day, fields != NULL ? ", " : "",
                                           fields != NULL ? fields : "");

  return safeguard_area_record_add (record, type, g_variant_new_parsed (text), error);
}

static const char *
add (SafeguardAreaRecord *record, const char *type, const char *day, const char *fields)
{
  g_autoptr (GError) error = NULL;
  const char *id = try_add (record, type, day, fields, &error);

  g_assert_no_error (error);

  return id;
}

static SafeguardArea *
open_area (SafeguardCatalogue *packs, const char *name)
{
  g_autoptr (GDateTime) now = noon ("2027-12-01");

  return safeguard_area_open_full (name, packs, now, NULL);
}

/* A rapid review that was sent on 24 November of @year, with the decision @decision. */
static SafeguardAreaRecord *
start_in (SafeguardCatalogue *packs, const char *name, const char *year, const char *decision)
{
  g_autoptr (SafeguardArea) area = open_area (packs, name);
  SafeguardAreaRecord *record = safeguard_area_create (area, "incident", "r-1", NULL);
  g_autofree char *aware = g_strconcat (year, "-11-04", NULL);
  g_autofree char *sent = g_strconcat (year, "-11-24", NULL);

  add (record, "authority-aware", aware, NULL);
  add (record, "facts", aware,
       "'child-seriously-harmed': <true>, 'abuse-or-neglect-known-or-suspected': <true>, "
       "'in-area': <true>");
  add (record, "notification-sent", aware, NULL);
  add (record, "review-undertaken", sent, NULL);
  add (record, decision, sent, NULL);
  add (record, "rapid-review-sent", sent, NULL);

  return record;
}

static SafeguardAreaRecord *
start (const char *decision)
{
  return start_in (catalogue, "rutland", "2026", decision);
}

static SafeguardResult *
evaluate (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GDateTime) at = noon (day);
  SafeguardResult *result = safeguard_area_record_evaluate (record, at, NULL, &error);

  g_assert_no_error (error);

  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
  g_autofree char *text = safeguard_summary_to_text (summary);

  g_assert_cmpuint (g_utf8_strlen (safeguard_summary_get_short (summary), -1), <, 50);
  if (g_test_verbose ())
    g_test_message ("%s\n%s", day, text);

  return result;
}

/* Takes @date. */
static void
append_date (GString *text, GDate *date)
{
  if (date == NULL)
    return;
  g_string_append_printf (text, " %d-%02u-%02d", g_date_get_year (date), g_date_get_month (date),
                          g_date_get_day (date));
  g_date_free (date);
}

/* Borrowed. */
static SafeguardChecklistItem *
find_item (SafeguardResult *result, const char *id)
{
  GListModel *items = safeguard_result_get_checklist (result);
  SafeguardChecklistItem *found = NULL;

  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (items, i);

      if (strcmp (safeguard_checklist_item_get_id (item), id) != 0)
        continue;
      g_assert_null (found);
      found = item;
    }
  g_assert_nonnull (found);

  return found;
}

/* @expected is the state and any due date, such as "due 2027-01-29" or "later 2027-03-10?". The
 * question mark means that the date is a suggestion. */
static void
assert_item (SafeguardAreaRecord *record, const char *day, const char *id, const char *expected)
{
  static const char *const states[]
      = {"done", "due", "overdue", "later", "not-needed", "not-recorded"};
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  SafeguardChecklistItem *item = find_item (result, id);
  g_autoptr (GString) text = g_string_new (states[safeguard_checklist_item_get_state (item)]);

  append_date (text, safeguard_checklist_item_dup_due (item));
  if (safeguard_checklist_item_is_suggested (item))
    g_string_append_c (text, '?');
  g_assert_cmpstr (text->str, ==, expected);
}

static guint
count_findings (SafeguardAreaRecord *record, const char *day, const char *code)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  g_autoptr (GListModel) findings = safeguard_ruling_get_findings (SAFEGUARD_RULING (result));
  guint n = 0;

  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr (SafeguardFinding) finding = g_list_model_get_item (findings, i);

      n += strcmp (safeguard_finding_get_code (finding), code) == 0;
    }

  return n;
}

static gboolean
is_closed (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);

  return safeguard_proceeding_ruling_is_closed (
      SAFEGUARD_PROCEEDING_RULING (safeguard_result_get_review (result)));
}

static SafeguardSummary *
summarise (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);

  return safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
}

static void
assert_headline (SafeguardAreaRecord *record,
                 const char *day,
                 SafeguardUrgency urgency,
                 const char *part)
{
  g_autoptr (SafeguardSummary) summary = summarise (record, day);

  if (strstr (safeguard_summary_get_headline (summary), part) == NULL)
    g_assert_cmpstr (safeguard_summary_get_headline (summary), ==, part);
  g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, urgency);
}

static void
assert_cell (SafeguardAreaRecord *record,
             const char *day,
             guint row,
             const char *column,
             const char *expected)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  SafeguardTable *table = safeguard_result_find_table (result, "actions");
  g_autofree char *text = safeguard_table_format_cell (
      table, row, (guint)safeguard_table_find_column (table, column));

  g_assert_cmpstr (text, ==, expected);
}

static gboolean
offers (SafeguardAreaRecord *record, const char *day, const char *type)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  GListModel *steps = safeguard_result_get_next_steps (result);

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardNextStep) step = g_list_model_get_item (steps, i);

      if (strcmp (safeguard_next_step_get_act (step), type) == 0)
        return TRUE;
    }

  return FALSE;
}

/* --- the timetable */

/* Six months from 24 November is Monday 24 May, and 7 working days before that is 13 May.
 * From Friday 9 April, past Easter (26 and 29 March), 7 working days back is 31 March, 10 is
 * 24 March, 20 is 10 March and 40 is 10 February. 22 weeks back is before the decision. */
static void
test_planned_date (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("local-review-decided");
  const char *day = "2027-01-11";

  assert_item (record, day, "report-sent-before-publication", "later 2027-05-13");

  const char *plan = add (record, "publication-planned", "2026-12-01", "'date': <'2027-04-09'>");

  assert_item (record, "2026-12-01", "local-review-commissioned", "due 2026-12-21?");
  add (record, "local-review-commissioned", "2026-12-14", NULL);
  assert_item (record, day, "review-written", "due 2027-02-10?");
  assert_item (record, day, "local-review-signed-off", "later 2027-03-10?");
  assert_item (record, day, "report-shared-with-family", "later 2027-03-24?");
  assert_item (record, day, "report-sent-before-publication", "later 2027-03-31");
  assert_item (record, day, "publication-planned", "later 2027-04-09");
  assert_headline (record, day, SAFEGUARD_URGENCY_BY, "31 Mar 2027");

  /* Missing the partnership's own plan is not a breach. */
  assert_headline (record, "2027-04-12", SAFEGUARD_URGENCY_TODAY, "31 Mar 2027");
  g_assert_cmpuint (count_findings (record, "2027-04-12", "planned-publication-passed"), ==, 1);
  g_assert_cmpuint (count_findings (record, "2027-04-12", "clock-overdue"), ==, 0);

  g_assert_true (safeguard_area_record_retract (record, plan, "Entered by mistake", NULL, NULL));
  assert_headline (record, day, SAFEGUARD_URGENCY_BY, "13 May 2027");
}

/* Seven working days after 6 April is 15 April, which is after the planned date. */
static void
test_report_sent (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("local-review-decided");

  add (record, "publication-planned", "2026-12-01", "'date': <'2027-04-09'>");
  add (record, "review-written", "2027-03-01", NULL);

  const char *sent = add (record, "report-sent-before-publication", "2027-03-31", NULL);

  assert_headline (record, "2027-04-06", SAFEGUARD_URGENCY_BY, "9 Apr 2027");
  assert_headline (record, "2027-04-09", SAFEGUARD_URGENCY_TODAY, "9 Apr 2027");
  g_assert_true (safeguard_area_record_correct (
      record, sent, "Wrong date", g_variant_new_parsed ("{'at': <'2027-04-06'>}"), NULL));

  g_autoptr (SafeguardSummary) summary = summarise (record, "2027-04-06");
  g_autofree char *text = safeguard_summary_to_text (summary);

  g_assert_nonnull (strstr (text, "15 Apr 2027"));
  g_assert_null (strstr (text, "as planned"));
}

/* Seven working days before Friday 30 July is 21 July. */
static void
test_late_plan (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("local-review-decided");

  add (record, "local-review-commissioned", "2026-12-14", NULL);
  add (record, "publication-planned", "2026-12-01", "'date': <'2027-04-09'>");
  add (record, "publication-planned", "2027-02-01", "'date': <'2027-07-30'>");
  g_assert_cmpuint (count_findings (record, "2027-01-29", "planned-publication-late"), ==, 0);
  g_assert_cmpuint (count_findings (record, "2027-02-01", "planned-publication-late"), ==, 1);
  assert_item (record, "2027-05-25", "local-review-published", "overdue 2027-05-24");
  assert_headline (record, "2027-05-25", SAFEGUARD_URGENCY_BY, "21 Jul 2027");
}

/* 40 working days before 24 May, past 3 May and Easter, is 24 March. */
static void
test_adopted (void)
{
  g_autofree char *folder = g_dir_make_tmp ("safeguard-XXXXXX", NULL);
  g_autofree char *path = g_build_filename (folder, "own.yaml", NULL);

  g_assert_true (g_file_set_contents (path,
                                      "safeguard-pack: 1\nid: own\noverlays: rutland\n"
                                      "in-force: {from: 2026-04-01}\n"
                                      "adopts: {model: 2026, by: the executive}\n",
                                      -1, NULL));

  g_autoptr (SafeguardCatalogue) packs
      = safeguard_catalogue_new ((const char *[]){path, NULL}, NULL);
  g_autoptr (SafeguardAreaRecord) record
      = start_in (packs, "rutland", "2026", "local-review-decided");

  add (record, "local-review-commissioned", "2026-12-14", NULL);
  add (record, "publication-planned", "2026-12-15", "'date': <'2027-04-09'>");
  assert_item (record, "2027-02-11", "review-written", "overdue 2027-02-10");
  add (record, "publication-planned", "2027-02-12", "'date': <'2027-07-30'>");
  assert_item (record, "2027-02-12", "review-written", "due 2027-03-24");
  g_unlink (path);
  g_rmdir (folder);
}

/* --- the reviewer */

static void
test_every_answer (void)
{
  static const char *const answers[] = {"no", "unknown", "yes"};

  for (guint i = 0; i < 27; i++)
    {
      g_autoptr (SafeguardAreaRecord) record = start ("local-review-decided");
      g_autofree char *fields = g_strdup_printf (
          "'involved-in-case': <'%s'>, 'works-for-agency': <'%s'>, 'conflict-of-interest': <'%s'>",
          answers[i % 3], answers[i / 3 % 3], answers[i / 9]);
      const char *code = strstr (fields, "'yes'") != NULL ? "reviewer-not-independent"
                         : i > 0                          ? "reviewer-not-checked"
                                                          : "reviewer-independent";

      add (record, "reviewer-appointed", "2026-12-07", fields);
      g_assert_cmpuint (count_findings (record, "2026-12-08", code), ==, 1);
      assert_item (record, "2026-12-08", "reviewer-checked", i == 0 ? "done" : "due");
    }
}

static guint
count_steps_with (SafeguardAreaRecord *record, const char *day, const char *words)
{
  g_autoptr (SafeguardSummary) summary = summarise (record, day);
  GListModel *steps = safeguard_summary_get_steps (summary);
  guint n = 0;

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardSummaryStep) step = g_list_model_get_item (steps, i);

      n += strstr (safeguard_summary_step_get_act (step), words) != NULL;
    }

  return n;
}

static void
test_appointed_once (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("local-review-decided");

  add (record, "reviewer-appointed", "2026-12-07", NULL);
  g_assert_cmpuint (count_steps_with (record, "2026-12-04", "Appoint"), ==, 1);
  g_assert_cmpuint (count_steps_with (record, "2026-12-07", "Appoint"), ==, 0);
  g_assert_cmpuint (count_steps_with (record, "2026-12-07", "terms of reference"), ==, 1);
  add (record, "publication-planned", "2026-12-08", "'date': <'2027-05-21'>");
  g_assert_cmpuint (count_steps_with (record, "2026-12-08", "Appoint"), ==, 0);
}

static void
test_new_reviewer (void)
{
  g_autoptr (SafeguardAreaRecord) record
      = start_in (catalogue, "salford", "2022", "local-review-decided");

  assert_item (record, "2022-11-25", "reviewer-checked", "due");
  add (record, "reviewer-checked", "2022-11-28",
       "'involved-in-case': <false>, 'works-for-agency': <false>");
  add (record, "reviewer-appointed", "2022-11-29",
       "'by': <'practice-review'>, 'conflict-of-interest': <false>");
  assert_item (record, "2022-11-29", "reviewer-checked", "done");
  assert_item (record, "2022-11-29", "reviewer-appointed", "done");
  add (record, "reviewer-checked", "2022-12-01", "'conflict-of-interest': <true>");
  add (record, "reviewer-checked", "2022-12-02", "'conflict-of-interest': <'unknown'>");
  g_assert_cmpuint (count_findings (record, "2022-12-02", "reviewer-not-independent"), ==, 1);
  g_assert_true (offers (record, "2022-12-02", "reviewer-appointed"));
  add (record, "reviewer-appointed", "2022-12-05", "'conflict-of-interest': <false>");
  g_assert_cmpuint (count_findings (record, "2022-12-05", "reviewer-not-checked"), ==, 1);
  add (record, "local-review-published", "2023-05-02", NULL);
  assert_item (record, "2023-05-02", "reviewer-checked", "not-recorded");
}

/* --- actions */

#define A1 "'action': <'A1'>"
#define A2 "'action': <'A2'>"

static void
agree_two (SafeguardAreaRecord *record)
{
  add (record, "action-agreed", "2026-11-24",
       A1 ", 'what': <'Update the guidance\\non bruising'>, 'owner': <'health'>, 'due': "
          "<'2027-01-29'>");
  add (record, "action-agreed", "2026-11-24",
       A2 ", 'what': <'Brief all staff'>, 'owner': <'Elm Academy, Year-2 team'>, 'due': "
          "<'2027-01-15'>");
}

static void
finish (SafeguardAreaRecord *record, const char *action, const char *day)
{
  g_autofree char *accepted = g_strconcat (action, ", 'outcome': <'accepted'>", NULL);

  add (record, "action-completed", day, action);
  add (record, "action-moderated", day, accepted);
  add (record, "action-signed-off", day, action);
}

static void
test_report_not_sent (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("local-review-decided");

  add (record, "local-review-commissioned", "2026-12-14", NULL);
  add (record, "review-written", "2027-03-01", NULL);
  add (record, "local-review-published", "2027-04-09", NULL);
  add (record, "action-agreed", "2027-04-09", A1 ", 'what': <'Brief all staff'>");
  finish (record, A1, "2027-04-12");

  g_autoptr (SafeguardSummary) summary = summarise (record, "2027-04-13");
  g_autofree char *text = safeguard_summary_to_text (summary);

  assert_headline (record, "2027-04-13", SAFEGUARD_URGENCY_TODAY, "Send the full report");
  g_assert_null (strstr (text, "Carry out the actions"));
}

static void
test_after_rapid_review (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("no-review-decided");

  g_assert_true (offers (record, "2026-11-24", "action-agreed"));
  agree_two (record);
  add (record, "panel-answered", "2026-12-15", NULL);
  assert_headline (record, "2027-01-04", SAFEGUARD_URGENCY_BY, "A2 by Fri 15 Jan 2027");
  assert_item (record, "2027-01-15", "action-completed/A2", "due 2027-01-15");
  assert_item (record, "2027-01-18", "action-completed/A2", "overdue 2027-01-15");
  assert_cell (record, "2027-01-18", 1, "days_late", "3");
  assert_headline (record, "2027-01-18", SAFEGUARD_URGENCY_TODAY, "A2");
  add (record, "action-completed", "2027-01-19",
       "'action': <' a2'>, 'by': <'Elm Academy'>, 'evidence': <'Slides'>");
  add (record, "action-moderated", "2027-01-25",
       A2 ", 'outcome': <'returned'>, 'due': <'2027-02-12'>");
  assert_item (record, "2027-01-20", "action-moderated/A2", "due");
  assert_item (record, "2027-01-25", "action-completed/A2", "due 2027-02-12");
  assert_cell (record, "2027-01-25", 1, "status", "Returned");
  assert_cell (record, "2027-01-25", 1, "first_due", "15 Jan 2027");
  finish (record, A1, "2027-01-28");
  add (record, "action-completed", "2027-02-10", A2);
  assert_headline (record, "2027-02-10", SAFEGUARD_URGENCY_NEXT, "Moderate action A2");
  g_assert_false (offers (record, "2027-02-10", "action-completed"));
  add (record, "action-moderated", "2027-02-22", A2 ", 'outcome': <'accepted'>");
  assert_headline (record, "2027-02-22", SAFEGUARD_URGENCY_NEXT, "Sign off action A2");

  const char *last = add (record, "action-signed-off", "2027-03-09", A2);

  g_assert_false (is_closed (record, "2027-03-08"));
  g_assert_true (is_closed (record, "2027-03-09"));
  g_assert_cmpuint (count_findings (record, "2027-03-09", "event-not-counted"), ==, 0);
  g_assert_true (safeguard_area_record_retract (record, last, "Deferred", NULL, NULL));
  g_assert_false (is_closed (record, "2027-03-09"));
}

static void
test_due_dates (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("no-review-decided");

  agree_two (record);
  add (record, "action-agreed", "2026-11-24", "'action': <'A3'>, 'what': <'Audit'>");

  g_autoptr (SafeguardResult) result = evaluate (record, "2027-01-18");
  g_autoptr (SafeguardClock) first = g_list_model_get_item (safeguard_result_get_due (result), 0);
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  g_autoptr (GDateTime) at = noon ("2027-02-01");
  g_autofree char *json = safeguard_ruling_to_json (SAFEGUARD_RULING (result));

  g_assert_nonnull (strstr (json, "\"review-action\""));
  g_assert_cmpstr (safeguard_clock_get_due_text (first), ==, "2027-01-15");
  g_assert_cmpstr (safeguard_clock_get_holder_name (first), ==, "Elm Academy, Year-2 team");
  g_assert_true (safeguard_clock_is_overdue (first));
  g_assert_true (safeguard_diary_put (diary, "r-1", SAFEGUARD_RULING (result), NULL));

  g_autoptr (GListModel) overdue = safeguard_diary_get_overdue (diary, at);

  g_assert_cmpuint (g_list_model_get_n_items (overdue), ==, 2);
  g_assert_cmpstr (safeguard_checklist_item_get_who (find_item (result, "action-moderated/A1")), ==,
                   "the quality assurance subgroup");
  g_assert_cmpstr (safeguard_checklist_item_get_who (find_item (result, "action-signed-off/A1")),
                   ==, "the executive");
  g_assert_cmpuint (count_findings (record, "2027-01-18", "review-action-incomplete"), ==, 2);
  add (record, "action-changed", "2027-01-19", A2 ", 'due': <'2027-03-01'>");
  add (record, "action-dropped", "2027-01-19", A1 ", 'reason': <'Covered by national guidance'>");
  g_assert_cmpuint (count_findings (record, "2027-02-01", "clock-overdue"), ==, 0);
  assert_item (record, "2027-02-01", "action-signed-off/A1", "not-needed");
}

static void
test_not_finished_early (void)
{
  g_autoptr (SafeguardAreaRecord) local = start ("local-review-decided");
  g_autoptr (SafeguardAreaRecord) closed = start ("no-review-decided");

  agree_two (local);
  finish (local, A1, "2027-01-04");
  finish (local, A2, "2027-01-04");
  g_assert_false (is_closed (local, "2027-01-05"));
  assert_headline (local, "2027-01-05", SAFEGUARD_URGENCY_BY, "13 May 2027");
  add (local, "report-sent-before-publication", "2027-05-04", NULL);
  add (local, "local-review-published", "2027-05-20", NULL);
  g_assert_false (is_closed (local, "2027-05-20"));
  add (local, "review-closed", "2027-05-21", NULL);
  g_assert_true (is_closed (local, "2027-05-21"));

  agree_two (closed);
  add (closed, "review-closed", "2026-12-01", NULL);
  g_assert_false (is_closed (closed, "2026-12-02"));
  g_assert_cmpuint (count_findings (closed, "2026-12-02", "review-closed-early"), ==, 1);
  assert_item (closed, "2026-12-02", "review-closed", "later");
  finish (closed, A1, "2027-01-04");
  add (closed, "action-signed-off", "2027-01-05", A2);
  g_assert_true (is_closed (closed, "2027-01-05"));
  assert_item (closed, "2027-01-05", "action-completed/A2", "not-recorded 2027-01-15");
  g_assert_cmpuint (count_findings (closed, "2027-01-05", "review-action-step-missing"), ==, 2);
}

static void
test_immediate_action (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("no-review-decided");

  agree_two (record);
  add (record, "immediate-action-determined", "2026-11-24", "'action': <'Visit the sibling'>");
  add (record, "panel-answered", "2026-12-15", NULL);
  finish (record, A1, "2027-01-04");
  finish (record, A2, "2027-01-04");
  g_assert_false (is_closed (record, "2027-01-04"));
  add (record, "immediate-action-done", "2027-01-05", "'action': <'Visit the sibling'>");
  g_assert_true (is_closed (record, "2027-01-05"));
}

/* Stockport moderates and signs off the plan as a whole. */
static void
test_whole_plan (void)
{
  g_autoptr (SafeguardAreaRecord) record
      = start_in (catalogue, "stockport", "2020", "no-review-decided");

  add (record, "action-agreed", "2020-12-01", A1 ", 'what': <'Audit'>, 'due': <'2021-03-01'>");
  add (record, "actions-completed", "2021-02-01", NULL);
  add (record, "action-agreed", "2021-02-02", A2 ", 'what': <'Train'>, 'due': <'2021-06-01'>");
  add (record, "action-plan-moderated", "2021-03-01", NULL);
  add (record, "action-plan-signed-off", "2021-04-01", NULL);
  assert_cell (record, "2021-04-01", 0, "status", "Signed off");
  assert_cell (record, "2021-04-01", 1, "status", "Open");
  g_assert_false (is_closed (record, "2021-04-01"));
  finish (record, A2, "2021-05-04");
  g_assert_true (is_closed (record, "2021-05-04"));
}

static void
test_every_area (void)
{
  static const char *const areas[][2] = {
      {"hull", "2026"},
      {"leeds", "2026"},
      {"stockport", "2020"},
      {"stockport", "2026"},
      {"salford", "2022"},
      {"salford", "2026"},
      {"cheshire-west-and-chester", "2020"},
      {"cheshire-west-and-chester", "2026"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_autoptr (SafeguardAreaRecord) record
          = start_in (catalogue, areas[i][0], areas[i][1], "local-review-decided");
      g_autofree char *day = g_strconcat (areas[i][1], "-12-01", NULL);

      g_test_message ("%s in %s", areas[i][0], areas[i][1]);
      add (record, "publication-planned", day, "'date': <'2027-04-09'>");
      assert_item (record, day, "report-sent-before-publication", "later 2027-03-31");
      assert_item (record, day, "reviewer-checked", "due");
      add (record, "action-agreed", day, A1 ", 'what': <'Audit'>");
      add (record, "publication-withheld", day, "'reason': <'A trial is pending'>");
      g_assert_false (is_closed (record, day));
      finish (record, A1, day);
      g_assert_false (is_closed (record, day));
      add (record, "report-sent-before-publication", day, NULL);
      g_assert_true (is_closed (record, day));
    }
}

static void
test_danger_first (void)
{
  g_autoptr (SafeguardAreaRecord) record = start ("no-review-decided");

  agree_two (record);
  add (record, "immediate-risk", "2027-02-01", NULL);
  assert_headline (record, "2027-02-01", SAFEGUARD_URGENCY_NOW, "999");
}

static void
test_bad_input (void)
{
  static const struct
  {
    const char *type, *fields;
    SafeguardError code;
  } cases[] = {
      {"action-agreed", "'action': <'a 1'>, 'what': <'Again'>", SAFEGUARD_ERROR_DUPLICATE_ID},
      {"action-agreed", "'action': <'A3'>", SAFEGUARD_ERROR_MISSING_KEY},
      {"action-agreed", "'action': <' '>, 'what': <'Audit'>", SAFEGUARD_ERROR_MISSING_KEY},
      {"action-completed", "'action': <'A3'>", SAFEGUARD_ERROR_UNKNOWN_ENTRY},
      {"action-completed", NULL, SAFEGUARD_ERROR_MISSING_KEY},
      {"action-changed", A1, SAFEGUARD_ERROR_MISSING_KEY},
      {"action-changed", A1 ", 'due': <'2027-02-30'>", SAFEGUARD_ERROR_IMPOSSIBLE_DATE},
      {"action-moderated", A1 ", 'outcome': <'maybe'>", SAFEGUARD_ERROR_WRONG_VALUE},
      {"action-moderated", A1 ", 'outcome': <'accepted'>, 'due': <'2027-02-01'>",
       SAFEGUARD_ERROR_WRONG_VALUE},
      {"action-dropped", A1, SAFEGUARD_ERROR_MISSING_KEY},
      {"publication-planned", NULL, SAFEGUARD_ERROR_MISSING_KEY},
      {"reviewer-checked", "'involved-in-case': <'perhaps'>", SAFEGUARD_ERROR_WRONG_VALUE},
  };
  g_autoptr (SafeguardAreaRecord) record = start ("local-review-decided");

  agree_two (record);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (try_add (record, cases[i].type, "2026-12-01", cases[i].fields, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)cases[i].code);
    }

  const char *third
      = add (record, "action-agreed", "2026-12-01", "'action': <'A3'>, 'what': <'Audit'>");

  add (record, "action-completed", "2026-12-02", "'action': <'A3'>");
  g_assert_true (safeguard_area_record_correct (
      record, third, "No owner", g_variant_new_parsed ("{'owner': <'police'>}"), NULL));
  assert_cell (record, "2026-12-02", 2, "owner", "the police");
  g_assert_true (safeguard_area_record_retract (record, third, "Wrong record", NULL, NULL));
  g_assert_cmpuint (count_findings (record, "2026-12-02", "event-not-counted"), ==, 1);
}

/* Loading checks no fields, so the result must report them. */
static void
test_stored_errors (void)
{
  g_autoptr (SafeguardArea) area = open_area (catalogue, "rutland");
  g_autofree char *json = g_strdelimit (
      g_strdup (
          "{'safeguard-record': 1, 'kind': 'incident', 'id': 'r', 'area': 'rutland', 'events': ["
          "{'id': 'a', 'type': 'action-agreed', 'at': '2026-11-04', 'action': 'A1'},"
          "{'id': 'b', 'type': 'action-agreed', 'at': '2026-11-04', 'action': 'a1'},"
          "{'id': 'c', 'type': 'action-changed', 'at': '2026-11-04', 'action': 'A1', 'due': 'x'},"
          "{'id': 'd', 'type': 'action-moderated', 'at': '2026-11-04', 'action': 'A1'},"
          "{'id': 'e', 'type': 'publication-planned', 'at': '2026-11-04', 'date': 'x'}]}"),
      "'", '"');
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_load (area, json, NULL, NULL);

  g_assert_cmpuint (count_findings (record, "2026-11-05", "event-not-counted"), ==, 4);
  assert_item (record, "2026-11-05", "action-completed/A1", "due");
}

/* Whatever order the events come in, the review is closed exactly when no action is unfinished and
 * at least one is signed off. */
static void
test_random_events (void)
{
  static const char *const events[][2] = {
      {"action-completed", ""},
      {"action-moderated", ", 'outcome': <'accepted'>"},
      {"action-moderated", ", 'outcome': <'returned'>"},
      {"action-signed-off", ""},
      {"action-dropped", ", 'reason': <'Not needed'>"},
  };
  enum
  {
    UNFINISHED,
    SIGNED_OFF,
    DROPPED
  } states[2] = {UNFINISHED, UNFINISHED};
  g_autoptr (GRand) random = g_rand_new_with_seed (7);
  g_autoptr (SafeguardAreaRecord) record = start ("no-review-decided");

  agree_two (record);
  add (record, "panel-answered", "2026-12-15", NULL);
  for (guint i = 0; i < 120; i++)
    {
      int action = g_rand_int_range (random, 0, 2), event = g_rand_int_range (random, 0, 5);
      g_autofree char *fields = g_strconcat (action == 0 ? A1 : A2, events[event][1], NULL);

      add (record, events[event][0], "2027-01-20", fields);
      if (event == 2)
        states[action] = UNFINISHED;
      else if (event > 2 && states[action] == UNFINISHED)
        states[action] = event == 3 ? SIGNED_OFF : DROPPED;
      g_assert_cmpint (is_closed (record, "2027-01-20"), ==,
                       states[0] != UNFINISHED && states[1] != UNFINISHED
                           && (states[0] == SIGNED_OFF || states[1] == SIGNED_OFF));
    }
}

/* Nobody ticks the immediate actions, or records sending the rapid review. */
static void
test_referral_to_publication (void)
{
  g_autoptr (SafeguardArea) area = open_area (catalogue, "rutland");
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "incident", "r-1", NULL);

  add (record, "referral-received", "2025-01-20",
       "'by': <'police'>, 'incident-date': <'2025-01-18'>");
  add (record, "facts", "2025-01-20",
       "'child-seriously-harmed': <true>, 'abuse-or-neglect-known-or-suspected': <true>, "
       "'in-area': <true>");
  assert_item (record, "2025-01-21", "notification-sent", "due 2025-01-27");
  add (record, "notification-sent", "2025-01-22", NULL);
  add (record, "rapid-review-convened", "2025-02-05", NULL);
  add (record, "local-review-decided", "2025-02-05", NULL);
  add (record, "panel-answered", "2025-03-04", "'outcome': <'agrees'>");
  add (record, "local-review-commissioned", "2025-03-10", NULL);
  add (record, "put-on-hold", "2025-04-01", "'waiting-for': <'criminal-proceedings'>");
  assert_item (record, "2025-09-01", "local-review-published", "overdue 2025-08-05");
  add (record, "hold-ended", "2025-10-01", NULL);
  add (record, "report-sent-before-publication", "2025-12-01", NULL);
  add (record, "local-review-published", "2025-12-15", NULL);
  add (record, "review-closed", "2025-12-15", NULL);
  g_assert_true (is_closed (record, "2026-06-01"));
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (SafeguardCatalogue) bundled = catalogue = safeguard_catalogue_new (NULL, NULL);

  g_test_add_func ("/timetable/planned-date", test_planned_date);
  g_test_add_func ("/timetable/report-sent", test_report_sent);
  g_test_add_func ("/timetable/referral-to-publication", test_referral_to_publication);
  g_test_add_func ("/timetable/late-plan", test_late_plan);
  g_test_add_func ("/timetable/adopted", test_adopted);
  g_test_add_func ("/reviewer/every-answer", test_every_answer);
  g_test_add_func ("/reviewer/new-reviewer", test_new_reviewer);
  g_test_add_func ("/reviewer/appointed-once", test_appointed_once);
  g_test_add_func ("/actions/after-rapid-review", test_after_rapid_review);
  g_test_add_func ("/actions/report-not-sent", test_report_not_sent);
  g_test_add_func ("/actions/due-dates", test_due_dates);
  g_test_add_func ("/actions/not-finished-early", test_not_finished_early);
  g_test_add_func ("/actions/immediate-action", test_immediate_action);
  g_test_add_func ("/actions/whole-plan", test_whole_plan);
  g_test_add_func ("/actions/every-area", test_every_area);
  g_test_add_func ("/actions/danger-first", test_danger_first);
  g_test_add_func ("/actions/bad-input", test_bad_input);
  g_test_add_func ("/actions/stored-errors", test_stored_errors);
  g_test_add_func ("/actions/random-events", test_random_events);

  return g_test_run ();
}
