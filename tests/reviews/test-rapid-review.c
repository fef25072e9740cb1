/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A rapid review over Christmas. The panel is notified on Monday 14 December 2026. With the bank
 * holidays on 25 and 28 December and 1 January, the working days are:
 *
 *   day    1  2  3  4  5  6  7  8  9 10 11 12 13 14 15
 *   date  15 16 17 18 21 22 23 24 29 30 31  4  5  6  7
 */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>
#include <string.h>

#define HARM                                                                                       \
  "'child-seriously-harmed': <true>, 'abuse-or-neglect-known-or-suspected': <true>, "              \
  "'in-area': <true>"
#define FOUR "'agencies': <['police', 'school', 'health', 'GP']>"
#define RETURN(key) "information-received/" key
#define ACTION(id) "immediate-action-done/" id
#define SIGN_OFF(partner) "partner-signed-off/" partner

static const char *
try_add (SafeguardAreaRecord *record,
         const char *type,
         const char *at,
         const char *fields,
         GError **error)
{
  g_autofree char *text = g_strdup_printf ("{'at': <'%s'>%s%s}", at, fields != NULL ? ", " : "",
                                           fields != NULL ? fields : "");

  return safeguard_area_record_add (record, type, g_variant_new_parsed (text), error);
}

static const char *
add (SafeguardAreaRecord *record, const char *type, const char *at, const char *fields)
{
  g_autoptr (GError) error = NULL;
  const char *id = try_add (record, type, at, fields, &error);

  g_assert_no_error (error);

  return id;
}

static SafeguardArea *
open_area (const char *name)
{
  g_autoptr (GDateTime) now = g_date_time_new_utc (2027, 2, 1, 12, 0, 0);

  return safeguard_area_open_full (name, NULL, now, NULL);
}

static SafeguardAreaRecord *
create (const char *name, const char *aware)
{
  g_autoptr (SafeguardArea) area = open_area (name);
  SafeguardAreaRecord *record = safeguard_area_create (area, "incident", "r-1", NULL);

  add (record, "authority-aware", aware, NULL);
  add (record, "facts", aware, HARM);

  return record;
}

static SafeguardAreaRecord *
create_notified (const char *name, const char *day)
{
  SafeguardAreaRecord *record = create (name, day);

  add (record, "notification-sent", day, NULL);
  add (record, "immediate-action-done", day, "'action': <'other-children'>");
  add (record, "immediate-action-done", day, "'action': <'strategy-discussion'>");

  return record;
}

static SafeguardResult *
evaluate (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *text = g_strconcat (day, "T12:00:00Z", NULL);
  g_autoptr (GDateTime) at = g_date_time_new_from_iso8601 (text, NULL);
  SafeguardResult *result = safeguard_area_record_evaluate (record, at, NULL, &error);

  g_assert_no_error (error);

  return result;
}

static SafeguardSummary *
summarise (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);

  return safeguard_ruling_get_summary (SAFEGUARD_RULING (result));
}

static SafeguardUrgency
get_urgency (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardSummary) summary = summarise (record, day);

  return safeguard_summary_get_urgency (summary);
}

static guint
count_notices (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardSummary) summary = summarise (record, day);

  return g_strv_length ((char **)safeguard_summary_get_notices (summary));
}

static guint
count_steps (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardSummary) summary = summarise (record, day);

  return g_list_model_get_n_items (safeguard_summary_get_steps (summary));
}

static void
append_date (GString *text, const char *label, GDate *date)
{
  if (date == NULL)
    return;
  g_string_append_printf (text, " %s %02u-%02u", label, g_date_get_month (date),
                          g_date_get_day (date));
  g_date_free (date);
}

/* An item as "done due 12-21 on 12-22", with "suggested" for a suggested date; or "none". */
static char *
describe_item (SafeguardAreaRecord *record, const char *day, const char *id)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  GListModel *items = safeguard_result_get_checklist (result);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < g_list_model_get_n_items (items); i++)
    {
      g_autoptr (SafeguardChecklistItem) item = g_list_model_get_item (items, i);

      if (strcmp (safeguard_checklist_item_get_id (item), id) != 0)
        continue;
      g_string_append (text,
                       safeguard_enum_get_id (SAFEGUARD_TYPE_ITEM_STATE,
                                              (int)safeguard_checklist_item_get_state (item)));
      append_date (text, safeguard_checklist_item_is_suggested (item) ? "suggested" : "due",
                   safeguard_checklist_item_dup_due (item));
      append_date (text, "on", safeguard_checklist_item_dup_done (item));
    }

  return g_string_free (text->len > 0 ? text : g_string_assign (text, "none"), FALSE);
}

#define assert_item(record, day, id, expected)                                                     \
  G_STMT_START                                                                                     \
  {                                                                                                \
    g_autofree char *item = describe_item (record, day, id);                                       \
    g_assert_cmpstr (item, ==, expected);                                                          \
  }                                                                                                \
  G_STMT_END

static gboolean
offers (SafeguardAreaRecord *record, const char *day, const char *act)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  GListModel *steps = safeguard_result_get_next_steps (result);

  for (guint i = 0; i < g_list_model_get_n_items (steps); i++)
    {
      g_autoptr (SafeguardNextStep) step = g_list_model_get_item (steps, i);

      if (strcmp (safeguard_next_step_get_act (step), act) == 0)
        return TRUE;
    }

  return FALSE;
}

/* The values of one column of the table of returns, joined with "|". */
static char *
read_column (SafeguardAreaRecord *record, const char *day, const char *column)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  g_autofree char *json
      = safeguard_table_to_json (safeguard_result_find_table (result, "returns"), NULL);
  g_autoptr (JsonNode) table = json_from_string (json, NULL);
  JsonArray *rows = json_object_get_array_member (json_node_get_object (table), "rows");
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < json_array_get_length (rows); i++)
    {
      JsonNode *cell = json_object_get_member (json_array_get_object_element (rows, i), column);

      g_string_append (text, i > 0 ? "|" : "");
      if (cell != NULL && json_node_get_value_type (cell) == G_TYPE_STRING)
        g_string_append (text, json_node_get_string (cell));
      else if (cell != NULL && !json_node_is_null (cell))
        g_string_append_printf (text, "%d", (int)json_node_get_int (cell));
    }

  return g_string_free (text, FALSE);
}

#define assert_column(record, day, column, expected)                                               \
  G_STMT_START                                                                                     \
  {                                                                                                \
    g_autofree char *cells = read_column (record, day, column);                                    \
    g_assert_cmpstr (cells, ==, expected);                                                         \
  }                                                                                                \
  G_STMT_END

static void
test_missing_returns (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

  assert_item (record, "2026-12-14", "information-requested", "due suggested 12-15");
  add (record, "information-requested", "2026-12-15", FOUR);
  add (record, "information-received", "2026-12-17", "'by': <'The Police'>");
  add (record, "information-received", "2026-12-18", "'by': <'health'>, 'nil': <true>");

  g_autoptr (SafeguardSummary) summary = summarise (record, "2026-12-24");

  g_assert_true (
      g_str_has_prefix (safeguard_summary_get_row (summary, "now"),
                        "Working day 8 of 15. 2 of 4 returns are missing: the school and the GP."));
  assert_column (record, "2026-12-24", "status", "Received|Awaited|Nil return|Awaited");
  assert_item (record, "2026-12-24", RETURN ("police"), "done suggested 12-30 on 12-17");
  g_assert_true (offers (record, "2026-12-24", "reminder-sent"));

  g_autoptr (SafeguardResult) result = evaluate (record, "2026-12-24");
  g_auto (GStrv) missing
      = safeguard_review_ruling_dup_returns_missing (safeguard_result_get_review (result));

  g_assert_cmpstrv (missing, ((const char *[]){"school", "GP", NULL}));

  /* The model's date is never overdue. */
  assert_item (record, "2027-01-04", RETURN ("gp"), "due suggested 12-30");
  g_assert_cmpint (get_urgency (record, "2027-01-04"), ==, SAFEGUARD_URGENCY_BY);

  add (record, "rapid-review-sent", "2027-01-06", NULL);
  assert_item (record, "2027-01-06", RETURN ("gp"), "not-recorded suggested 12-30");
}

static void
test_own_dates (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("leeds", "2026-12-14");
  const char *asked = add (record, "information-requested", "2026-12-15",
                           "'agencies': <['school']>, 'due': <'2026-12-21'>");

  add (record, "information-requested", "2026-12-15", "'agencies': <['GP']>");
  assert_item (record, "2026-12-21", RETURN ("school"), "due due 12-21");
  assert_item (record, "2026-12-22", RETURN ("school"), "overdue due 12-21");
  assert_item (record, "2026-12-22", RETURN ("gp"), "due suggested 12-30");
  g_assert_cmpint (get_urgency (record, "2026-12-18"), ==, SAFEGUARD_URGENCY_BY);
  g_assert_cmpint (get_urgency (record, "2026-12-21"), ==, SAFEGUARD_URGENCY_TODAY);
  g_assert_cmpint (get_urgency (record, "2026-12-22"), ==, SAFEGUARD_URGENCY_TODAY);

  /* The return is still overdue after a reminder. */
  add (record, "reminder-sent", "2026-12-22", "'agencies': <['the School']>");
  g_assert_cmpint (get_urgency (record, "2026-12-22"), ==, SAFEGUARD_URGENCY_TODAY);
  g_assert_cmpint (get_urgency (record, "2026-12-23"), ==, SAFEGUARD_URGENCY_TODAY);

  g_assert_true (safeguard_area_record_correct (
      record, asked, "Wrong date", g_variant_new_parsed ("{'due': <'2026-12-23'>}"), NULL));
  assert_item (record, "2026-12-23", RETURN ("school"), "due due 12-23");
  add (record, "information-requested", "2026-12-24",
       "'agencies': <['school']>, 'due': <'2026-12-29'>");
  assert_item (record, "2026-12-24", RETURN ("school"), "due due 12-29");

  /* An agency that is asked after day 10 gets the next working day. */
  add (record, "information-requested", "2026-12-31", "'agencies': <['probation']>");
  assert_column (record, "2026-12-31", "suggested", "|2026-12-30|2027-01-04");
}

static void
test_late_date_has_a_warning (void)
{
  /* The panel meets by day 12, and the review is due on day 15. */
  static const struct
  {
    const char *due;
    guint n_warnings;
  } dates[] = {{"2027-01-04", 0}, {"2027-01-05", 1}, {"2027-01-07", 1}, {"2027-03-01", 1}};

  for (guint i = 0; i < G_N_ELEMENTS (dates); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");
      g_autofree char *fields = g_strdup_printf (FOUR ", 'due': <'%s'>", dates[i].due);
      guint before = count_notices (record, "2026-12-16");

      add (record, "information-requested", "2026-12-15", fields);
      g_assert_cmpuint (count_notices (record, "2026-12-16"), ==, before + dates[i].n_warnings);
    }
}

static void
test_names (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

  add (record, "information-requested", "2026-12-15",
       "'agencies': <[\"St Mary's Primary\", 'The Élan Trust', 'GP']>");

  guint before = count_notices (record, "2026-12-18");

  add (record, "information-received", "2026-12-16", "'by': <' the st. mary’s  PRIMARY '>");
  add (record, "information-received", "2026-12-16", "'by': <'élan trust'>, 'nil': <'yes'>");
  g_assert_cmpuint (count_notices (record, "2026-12-18"), ==, before);
  add (record, "information-received", "2026-12-17", "'by': <'Harbour Refuge'>");
  g_assert_cmpuint (count_notices (record, "2026-12-18"), ==, before + 1);
  assert_column (record, "2026-12-18", "status", "Received|Nil return|Awaited|Not requested");

  /* An agency can find its records after sending a nil return. */
  add (record, "information-received", "2026-12-18", "'by': <'Élan Trust'>");
  assert_column (record, "2026-12-18", "status", "Received|Received|Awaited|Not requested");
}

/* Compares the table with a direct count, for random requests, reminders and returns. */
static void
test_random_returns (void)
{
  static const char *const names[] = {"Alder", "Birch", "Cedar", "Damson"};
  g_autoptr (GRand) random = g_rand_new_with_seed (48);

  for (int round = 0; round < 20; round++)
    {
      g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");
      g_autoptr (GString) missing = g_string_new (NULL), reminders = g_string_new (NULL);
      int n_reminders[4] = {0}, is_missing[4] = {0}, n_asked = 0;

      for (int day = 15; day <= 30; day++)
        {
          g_autofree char *at = g_strdup_printf ("2026-12-%d", day);
          int kind = n_asked == 0 ? 0 : g_rand_int_range (random, n_asked == 4, 4);
          int who = kind == 0 ? n_asked++ : g_rand_int_range (random, 0, n_asked);
          g_autofree char *fields
              = g_strdup_printf ("'%s': <'%s'>", kind == 1 ? "by" : "agencies", names[who]);

          add (record,
               kind == 0   ? "information-requested"
               : kind == 1 ? "information-received"
                           : "reminder-sent",
               at, kind == 3 ? NULL : fields);
          if (kind <= 1)
            is_missing[who] = kind == 0;
          for (int i = 0; i < n_asked; i++)
            n_reminders[i] += kind == 3 ? is_missing[i] : kind == 2 && i == who;
        }
      for (int i = 0; i < n_asked; i++)
        {
          g_string_append_printf (missing, "%s%d", i > 0 ? "|" : "", is_missing[i]);
          g_string_append_printf (reminders, "%s%d", i > 0 ? "|" : "", n_reminders[i]);
        }
      assert_column (record, "2026-12-31", "missing", missing->str);
      assert_column (record, "2026-12-31", "reminders", reminders->str);
    }
}

static void
attend (SafeguardAreaRecord *record, const char *day, const char *agency)
{
  g_autofree char *fields
      = g_strdup_printf ("'person': <'p-%s'>, 'agency': <'%s'>", agency, agency);

  add (record, "attended", day, fields);
}

static SafeguardQuorate
get_quorate (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);

  return safeguard_meeting_ruling_get_quorate (safeguard_result_get_meeting (result));
}

static void
test_panel (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

  assert_item (record, "2026-12-30", "recommendation-made", "later");
  add (record, "rapid-review-convened", "2026-12-31", NULL);
  attend (record, "2026-12-31", "local-authority");
  attend (record, "2026-12-31", "health");
  g_assert_cmpint (get_quorate (record, "2026-12-31"), ==, SAFEGUARD_QUORATE_NO);
  assert_item (record, "2026-12-31", "quorate-meeting", "due");

  /* Those who came to the first meeting do not count at the second. */
  attend (record, "2027-01-04", "police");
  add (record, "rapid-review-convened", "2027-01-04", NULL);
  g_assert_cmpint (get_quorate (record, "2027-01-04"), ==, SAFEGUARD_QUORATE_NO);
  attend (record, "2027-01-04", "local-authority");
  attend (record, "2027-01-04", "health");
  g_assert_cmpint (get_quorate (record, "2027-01-04"), ==, SAFEGUARD_QUORATE_YES);
  assert_item (record, "2027-01-04", "quorate-meeting", "not-needed");
  assert_item (record, "2027-01-04", "rapid-review-convened", "done suggested 01-04 on 01-04");
  assert_item (record, "2027-01-04", "recommendation-made", "due");
}

static gboolean
is_due (SafeguardAreaRecord *record, const char *day, const char *id)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  GListModel *due = safeguard_result_get_due (result);

  for (guint i = 0; i < g_list_model_get_n_items (due); i++)
    {
      g_autoptr (SafeguardClock) clock = g_list_model_get_item (due, i);

      if (strcmp (safeguard_clock_get_id (clock), id) == 0)
        return TRUE;
    }

  return FALSE;
}

static void
test_sign_offs (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

  add (record, "recommendation-made", "2027-01-04", "'recommendation': <'no-review'>");
  add (record, "partner-signed-off", "2027-01-04", "'by': <'police'>");
  assert_item (record, "2027-01-04", SIGN_OFF ("police"), "done suggested 01-06 on 01-04");

  /* The police signed off a different recommendation. */
  add (record, "recommendation-made", "2027-01-05", "'recommendation': <'local-review'>");
  add (record, "partner-signed-off", "2027-01-05", "'by': <'the council'>");
  add (record, "partner-signed-off", "2027-01-05", "'by': <'ICB'>");
  assert_item (record, "2027-01-05", SIGN_OFF ("police"), "due suggested 01-06");
  g_assert_true (is_due (record, "2027-01-05", "rapid-review-sign-off"));

  const char *last = add (record, "partner-signed-off", "2027-01-06", "'by': <'police'>");

  g_assert_false (is_due (record, "2027-01-06", "rapid-review-sign-off"));
  g_assert_false (offers (record, "2027-01-06", "partner-signed-off"));
  /* A recommendation is not a decision, so it starts no timescale. */
  g_assert_false (is_due (record, "2027-01-06", "publish-local-review"));

  g_assert_true (safeguard_area_record_retract (record, last, "Not signed", NULL, NULL));
  g_assert_true (is_due (record, "2027-01-06", "rapid-review-sign-off"));
  add (record, "rapid-review-signed-off", "2027-01-06", NULL);
  assert_item (record, "2027-01-06", SIGN_OFF ("police"), "done suggested 01-06 on 01-06");
}

static void
test_early_sign_off (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

  add (record, "partner-signed-off", "2027-01-04", "'by': <'police'>");
  add (record, "partner-signed-off", "2027-01-05", "'by': <'ICB'>");
  add (record, "recommendation-made", "2027-01-05", "'recommendation': <'no-review'>");
  assert_item (record, "2027-01-05", SIGN_OFF ("police"), "due suggested 01-06");
  assert_item (record, "2027-01-05", SIGN_OFF ("health"), "done suggested 01-06 on 01-05");
}

static void
test_votes (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-12-11");

  g_assert_true (offers (record, "2026-12-11", "vote"));
  add (record, "vote", "2026-12-12",
       "'decision': <'notify-serious-incident'>, 'local-authority': <'yes'>");
  g_assert_false (offers (record, "2026-12-12", "vote"));
  add (record, "notification-sent", "2026-12-14", NULL);
  g_assert_false (offers (record, "2026-12-14", "vote"));
  add (record, "rapid-review-convened", "2027-01-04", NULL);
  g_assert_true (offers (record, "2027-01-04", "vote"));
  add (record, "no-review-decided", "2027-01-05", NULL);
  g_assert_false (offers (record, "2027-01-05", "vote"));
}

/* Five working days from Friday 11 December, however much later the vote is. */
static void
test_vote_keeps_due_date (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-12-11");

  add (record, "vote", "2026-12-15",
       "'decision': <'notify-serious-incident'>, 'local-authority': <'yes'>");

  g_autoptr (SafeguardResult) result = evaluate (record, "2026-12-15");
  g_autoptr (SafeguardRuling) vote = g_list_model_get_item (safeguard_result_get_votes (result), 0);
  g_autoptr (SafeguardSummary) summary = safeguard_ruling_get_summary (vote);
  g_autoptr (SafeguardSummaryStep) step
      = g_list_model_get_item (safeguard_summary_get_steps (summary), 0);
  g_autoptr (GDate) due = safeguard_summary_step_get_due_day (step);

  g_assert_cmpint (g_date_get_day (due), ==, 18);
}

static void
test_immediate_actions (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-12-14");
  guint before = count_steps (record, "2026-12-15"),
        n_notices = count_notices (record, "2026-12-15");

  add (record, "immediate-action-done", "2026-12-15", "'action': <'other-children'>");
  g_assert_cmpuint (count_steps (record, "2026-12-15"), ==, before - 1);
  g_assert_cmpint (get_urgency (record, "2026-12-15"), ==, SAFEGUARD_URGENCY_TODAY);

  const char *done
      = add (record, "immediate-action-done", "2026-12-15", "'action': <'strategy-discussion'>");

  g_assert_cmpuint (count_steps (record, "2026-12-15"), ==, before - 2);
  g_assert_cmpint (get_urgency (record, "2026-12-15"), ==, SAFEGUARD_URGENCY_BY);
  g_assert_false (offers (record, "2026-12-15", "immediate-action-done"));
  /* Nobody has said that no child is in danger, so that warning stays. */
  g_assert_cmpuint (count_notices (record, "2026-12-15"), ==, n_notices);
  assert_item (record, "2026-12-14", ACTION ("other-children"), "due");
  assert_item (record, "2026-12-15", ACTION ("other-children"), "done on 12-15");

  g_assert_true (safeguard_area_record_retract (record, done, "It was postponed", NULL, NULL));
  g_assert_cmpuint (count_steps (record, "2026-12-15"), ==, before - 1);
}

static void
test_danger_after_actions (void)
{
  static const char *const events[][2] = {{"immediate-risk", NULL},
                                          {"facts", "'immediate-danger': <true>"},
                                          {"facts", "'child-died': <true>"}};

  for (guint i = 0; i < G_N_ELEMENTS (events); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

      add (record, events[i][0], "2026-12-15", events[i][1]);
      g_assert_cmpint (get_urgency (record, "2026-12-15"), ==, SAFEGUARD_URGENCY_NOW);
    }

  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

  add (record, "facts", "2026-12-15", HARM ", 'looked-after': <true>");
  assert_item (record, "2026-12-15", ACTION ("other-children"), "done on 12-14");

  const char *note
      = add (record, "note", "2026-12-15", "'text': <'his baby sister has an unexplained bruise'>");

  assert_item (record, "2026-12-15", ACTION ("other-children"), "done on 12-14");
  g_assert_cmpint (get_urgency (record, "2026-12-15"), >=, SAFEGUARD_URGENCY_TODAY);
  g_assert_true (safeguard_area_record_retract (record, note, "Wrong record", NULL, NULL));
  assert_item (record, "2026-12-15", ACTION ("other-children"), "done on 12-14");
  add (record, "facts", "2026-12-16", "'sexual-abuse': <true>");
  assert_item (record, "2026-12-16", ACTION ("strategy-discussion"), "due");
  add (record, "immediate-action-done", "2026-12-17", "'action': <'strategy-discussion'>");
  assert_item (record, "2026-12-17", ACTION ("strategy-discussion"), "done on 12-17");
}

static void
test_agreed_actions (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");
  guint before = count_steps (record, "2026-12-16");
  const char *id
      = add (record, "immediate-action-determined", "2026-12-16",
             "'action': <'Visit the cousins'>, 'owner': <'police'>, 'due': <'2026-12-18'>");
  g_autofree char *item_id = g_strconcat (ACTION (""), id, NULL);

  g_assert_cmpuint (count_steps (record, "2026-12-16"), ==, before + 1);
  g_assert_cmpint (get_urgency (record, "2026-12-17"), ==, SAFEGUARD_URGENCY_BY);
  g_assert_cmpint (get_urgency (record, "2026-12-18"), ==, SAFEGUARD_URGENCY_TODAY);
  assert_item (record, "2026-12-21", item_id, "overdue due 12-18");
  add (record, "immediate-action-done", "2026-12-22", "'action': <'visit the cousins.'>");
  assert_item (record, "2026-12-22", item_id, "done due 12-18 on 12-22");
  g_assert_cmpuint (count_steps (record, "2026-12-22"), ==, before);

  /* The same action, agreed again, is not done. */
  add (record, "immediate-action-determined", "2026-12-23", "'action': <'Visit the cousins'>");
  g_assert_cmpuint (count_steps (record, "2026-12-23"), ==, before + 1);
}

static void
test_not_needed (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-12-14");

  assert_item (record, "2026-12-14", SIGN_OFF ("health"), "later");
  add (record, "facts", "2026-12-15", "'child-seriously-harmed': <false>, 'child-died': <false>");
  assert_item (record, "2026-12-15", SIGN_OFF ("health"), "not-needed");
  assert_item (record, "2026-12-15", "facts-gathered", "not-needed");
}

/* These years come before the model. Each notification is on a Monday with no bank holiday in the
 * next 3 weeks, so day 10 is 2 weeks later. */
static void
test_earlier_years (void)
{
  static const char *const cases[][5] = {
      {"stockport", "2019-10-07", "2019-10-09", "due suggested 10-21",
       "done suggested 10-21 on 10-09"},
      {"cheshire-west-and-chester", "2019-11-04", "2019-11-06", "due suggested 11-18",
       "done suggested 11-18 on 11-06"},
      {"salford", "2023-02-06", "2023-02-08", "due suggested 02-20",
       "done suggested 02-20 on 02-08"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create_notified (cases[i][0], cases[i][1]);
      const char *day = cases[i][2];
      guint n_notices = count_notices (record, day);

      add (record, "information-requested", cases[i][1], FOUR);
      add (record, "information-received", day, "'by': <'GP'>");
      add (record, "reminder-sent", day, NULL);
      add (record, "rapid-review-convened", day, NULL);
      attend (record, day, "police");
      add (record, "recommendation-made", day, "'recommendation': <'national-review'>");
      add (record, "partner-signed-off", day, "'by': <'health'>");
      assert_item (record, day, RETURN ("school"), cases[i][3]);
      assert_item (record, day, RETURN ("gp"), cases[i][4]);
      assert_item (record, day, SIGN_OFF ("police"), "due");
      assert_column (record, day, "reminders", "1|1|1|0");
      /* None of the three documents gives a quorum. */
      g_assert_cmpint (get_quorate (record, day), ==, SAFEGUARD_QUORATE_UNDECIDED);
      g_assert_cmpuint (count_notices (record, day), ==, n_notices);
    }
}

static void
test_bad_input (void)
{
  static const struct
  {
    const char *type, *fields;
    SafeguardError code;
  } cases[] = {
      {"information-requested", FOUR ", 'due': <'2026-12-14'>", SAFEGUARD_ERROR_WRONG_VALUE},
      {"information-requested", FOUR ", 'due': <'2027-02-30'>", SAFEGUARD_ERROR_IMPOSSIBLE_DATE},
      {"information-received", "'by': <'GP'>, 'nil': <'perhaps'>", SAFEGUARD_ERROR_WRONG_VALUE},
      {"reminder-sent", "'agencies': <[['GP']]>", SAFEGUARD_ERROR_WRONG_TYPE},
      {"attended", "'agency': <'police'>", SAFEGUARD_ERROR_MISSING_KEY},
      {"attended", "'person': <'p1'>, 'agency': <'polcie'>", SAFEGUARD_ERROR_UNKNOWN_ACTOR},
      {"recommendation-made", "'recommendation': <'wait'>", SAFEGUARD_ERROR_WRONG_VALUE},
      {"partner-signed-off", "'by': <'school'>", SAFEGUARD_ERROR_UNKNOWN_ACTOR},
      {"partner-signed-off", NULL, SAFEGUARD_ERROR_MISSING_KEY},
      {"immediate-action-done", "'action': <'e1'>", SAFEGUARD_ERROR_UNKNOWN_ENTRY},
  };
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");
  guint revision = safeguard_area_record_get_revision (record);

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (try_add (record, cases[i].type, "2026-12-15", cases[i].fields, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)cases[i].code);
    }
  g_assert_cmpuint (safeguard_area_record_get_revision (record), ==, revision);
}

/* Loading checks only the structure, so each of these must become a warning. */
static void
test_bad_stored_events (void)
{
  static const char *const events[] = {
      "\"type\": \"learning-shared\"",
      "\"type\": \"information-requested\", \"agencies\": [\"GP\"], \"due\": \"soon\"",
      "\"type\": \"reminder-sent\", \"agencies\": [[1]]",
      "\"type\": \"reminder-sent\", \"agencies\": [\"GP\"]",
      "\"type\": \"attended\"",
      "\"type\": \"recommendation-made\"",
      "\"type\": \"partner-signed-off\", \"by\": \"school\"",
  };
  g_autoptr (SafeguardArea) area = open_area ("rutland");
  guint n_usual = 0;

  for (guint i = 0; i < G_N_ELEMENTS (events); i++)
    {
      g_autofree char *json = g_strdup_printf (
          "{\"safeguard-record\": 1, \"kind\": \"incident\", \"id\": \"r\", \"area\": \"rutland\", "
          "\"events\": [{\"id\": \"e1\", \"type\": \"notification-sent\", \"at\": \"2026-12-14\"}, "
          "{\"id\": \"e2\", \"at\": \"2026-12-15\", %s}]}",
          events[i]);
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardAreaRecord) record = safeguard_area_load (area, json, NULL, &error);

      g_assert_no_error (error);
      if (i == 0)
        n_usual = count_notices (record, "2026-12-16");
      else
        g_assert_cmpuint (count_notices (record, "2026-12-16"), ==, n_usual + 1);
      assert_item (record, "2026-12-16", "rapid-review-sent", "due due 01-07");
    }
}

/* --- dates that people set */

static void
assert_due (SafeguardAreaRecord *record, const char *day, const char *id, const char *expected)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  g_autoptr (GString) text = g_string_new (NULL);
  GListModel *due = safeguard_result_get_due (result);

  for (guint i = 0; i < g_list_model_get_n_items (due); i++)
    {
      g_autoptr (SafeguardClock) clock = g_list_model_get_item (due, i);

      if (strcmp (safeguard_clock_get_id (clock), id) == 0)
        g_string_append_printf (text, "%s %s%s;", safeguard_clock_get_name (clock),
                                safeguard_clock_get_due_text (clock),
                                safeguard_clock_is_overdue (clock) ? " overdue" : "");
    }
  g_assert_cmpstr (text->str, ==, expected);
  assert_item (record, day, id, "none");
}

/* The calendar file, with its lines unfolded. */
static char *
write_calendar (SafeguardAreaRecord *record, const char *day)
{
  g_autoptr (SafeguardResult) result = evaluate (record, day);
  g_autoptr (SafeguardDiary) diary = safeguard_diary_new ();
  g_autoptr (GDateTime) stamp = g_date_time_new_utc (2027, 2, 1, 12, 0, 0);

  g_assert_true (safeguard_diary_put (diary, "r-1", SAFEGUARD_RULING (result), NULL));

  g_autofree char *text = safeguard_diary_to_icalendar (diary, NULL, NULL, stamp, NULL);
  g_auto (GStrv) parts = g_strsplit (text, "\r\n ", -1);

  return g_strjoinv ("", parts);
}

static void
test_returns_are_due (void)
{
  static const char *const areas[] = {"rutland", "leeds", "salford", "stockport"};

  for (guint i = 0; i < G_N_ELEMENTS (areas); i++)
    {
      g_autoptr (SafeguardAreaRecord) record = create_notified (areas[i], "2026-12-14");

      add (record, "information-requested", "2026-12-15",
           "'agencies': <['police', 'Elm Academy']>, 'due': <'2026-12-21'>");
      add (record, "information-requested", "2026-12-15", "'agencies': <['GP']>");
      add (record, "information-received", "2026-12-22", "'by': <'police'>");
      add (record, "rapid-review-sent", "2027-01-05", NULL);
      assert_due (record, "2026-12-21", "agency-return",
                  "Return from the police 2026-12-21;Return from Elm Academy 2026-12-21;");
      assert_due (record, "2026-12-22", "agency-return",
                  "Return from Elm Academy 2026-12-21 overdue;");
      assert_due (record, "2027-01-05", "agency-return", "");

      g_autofree char *calendar = write_calendar (record, "2026-12-22");

      /* A school can be named after the child. */
      g_assert_nonnull (strstr (calendar, "20261222\r\nSUMMARY:Send information"));
      g_assert_null (strstr (calendar, "Elm Academy"));
      g_assert_nonnull (strstr (calendar, "SUMMARY:Done: Send"));
    }
}

static void
test_agreed_actions_are_due (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

  add (record, "immediate-action-determined", "2026-12-15", "'action': <'Call the aunt'>");
  add (record, "immediate-action-determined", "2026-12-15",
       "'action': <'Visit the cousins'>, 'owner': <'social care'>, 'due': <'2026-12-17'>");
  add (record, "rapid-review-sent", "2026-12-18", NULL);
  add (record, "immediate-action-done", "2026-12-21", "'action': <'Visit the cousins'>");
  assert_due (record, "2026-12-17", "immediate-action", "Agreed immediate action 2 2026-12-17;");
  assert_due (record, "2026-12-18", "immediate-action",
              "Agreed immediate action 2 2026-12-17 overdue;");
  assert_due (record, "2026-12-21", "immediate-action", "");

  g_autofree char *calendar = write_calendar (record, "2026-12-16");

  g_assert_nonnull (strstr (calendar, "SUMMARY:Carry out an agreed action"));
  g_assert_null (strstr (calendar, "cousins"));

  add (record, "immediate-action-determined", "2026-12-15",
       "'action': <'Stay'>, 'owner': <'The aunt'>, 'due': <'2026-12-17'>");
  add (record, "immediate-action-determined", "2026-12-15",
       "'action': <'Check'>, 'owner': <'police'>, 'due': <'2026-12-17'>");

  g_autofree char *with_owners = write_calendar (record, "2026-12-16");

  g_assert_nonnull (strstr (with_owners, "SUMMARY:Carry out an agreed action"));
  g_assert_null (strstr (with_owners, "aunt"));
  g_assert_nonnull (strstr (with_owners, "CATEGORIES:the police"));
}

static void
test_calendar_has_names (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-12-14");
  g_autofree char *first = write_calendar (record, "2026-12-14");

  g_assert_nonnull (strstr (first, "Responsible: the local authority\\n"));
  add (record, "notification-sent", "2026-12-14", NULL);
  add (record, "local-review-decided", "2026-12-15", NULL);

  g_autofree char *later = write_calendar (record, "2026-12-15");

  g_assert_nonnull (strstr (later, "Responsible: "));
  g_assert_false (g_regex_match_simple ("Responsible: [^\\\\]*[a-z]-[a-z]", later, 0, 0));
}

static void
test_impossible_dates (void)
{
  static const char *const types[] = {"notification-sent", "rapid-review-sent"};

  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    for (guint is_early = 0; is_early <= 1; is_early++)
      {
        g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-12-14");
        guint n_warnings = 0;

        if (i == 1)
          add (record, types[0], "2026-12-14", NULL);
        add (record, types[i], is_early ? "2026-12-11" : "2026-12-14", NULL);

        g_autoptr (SafeguardSummary) summary = summarise (record, "2026-12-15");

        for (const char *const *text = safeguard_summary_get_notices (summary); *text != NULL;
             text++)
          n_warnings += g_str_has_suffix (*text, "Check both dates.");
        g_assert_cmpuint (n_warnings, ==, is_early);
      }
}

/* The headline must name an action that the checklist has. */
static void
test_no_child_in_danger (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-12-14");

  add (record, "facts", "2026-12-14", "'immediate-danger': <false>");
  assert_item (record, "2026-12-14", ACTION ("other-children"), "due");
  add (record, "immediate-action-done", "2026-12-14", "'action': <'other-children'>");

  g_autoptr (SafeguardSummary) summary = summarise (record, "2026-12-14");

  g_assert_nonnull (strstr (safeguard_summary_get_headline (summary), "strategy discussion"));
  g_assert_cmpint (safeguard_summary_get_urgency (summary), ==, SAFEGUARD_URGENCY_TODAY);
}

static void
test_decision_follows_recommendation (void)
{
  g_autoptr (SafeguardAreaRecord) record = create_notified ("rutland", "2026-12-14");

  add (record, "recommendation-made", "2026-12-22", "'recommendation': <'local-review'>");
  add (record, "rapid-review-sent", "2026-12-23", NULL);
  add (record, "learning-review-decided", "2026-12-29", NULL);
  assert_item (record, "2026-12-21", "partners-decision", "none");
  assert_item (record, "2026-12-22", "partners-decision", "due");
  assert_item (record, "2026-12-24", "partners-decision", "due");
  assert_item (record, "2026-12-29", "partners-decision", "done on 12-29");
}

/* Adding an item's act with only its `fields` must complete that item. */
static void
test_fields_complete_items (void)
{
  g_autoptr (SafeguardAreaRecord) record = create ("rutland", "2026-12-14");
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);
  guint n_completed = 0;

  add (record, "notification-sent", "2026-12-14", NULL);
  add (record, "information-requested", "2026-12-15", FOUR);
  add (record, "recommendation-made", "2026-12-15", "'recommendation': <'local-review'>");
  add (record, "action-agreed", "2026-12-15",
       "'action': <'A1'>, 'what': <'Brief staff'>, 'owner': <'health'>, 'due': <'2027-01-29'>");

  g_autofree char *stored = safeguard_area_record_to_json (record);
  g_autofree char *request = g_strdup_printf (
      "{\"safeguard-request\": 1, \"verb\": \"record-evaluate\", \"policy\": \"rutland\", "
      "\"now\": \"2026-12-16T12:00\", \"with-checklist\": true, \"input\": %s}",
      stored);
  g_autofree char *text = safeguard_door_answer (door, request);
  g_autoptr (JsonNode) answer = json_from_string (text, NULL);
  JsonArray *items = json_object_get_array_member (json_node_get_object (answer), "checklist");

  for (guint i = 0; i < json_array_get_length (items); i++)
    {
      JsonObject *item = json_array_get_object_element (items, i);
      JsonObject *fields = json_object_get_object_member (item, "fields");
      g_autoptr (GList) names = json_object_get_members (fields);

      g_assert_cmpuint (g_list_length (names), ==, !json_object_get_null_member (item, "subject"));
      if (names == NULL || strcmp (json_object_get_string_member (item, "state"), "due") != 0)
        continue;

      g_autofree char *given
          = g_strdup_printf ("'%s': <'%s'>", (const char *)names->data,
                             json_object_get_string_member (fields, names->data));

      add (record, json_object_get_string_member (item, "act"), "2026-12-16", given);

      g_autofree char *state
          = describe_item (record, "2026-12-16", json_object_get_string_member (item, "id"));

      g_assert_true (g_str_has_prefix (state, "done"));
      n_completed++;
    }
  /* 2 immediate actions, 4 returns, 3 sign-offs and the action. */
  g_assert_cmpuint (n_completed, ==, 10);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/rapid-review/missing-returns", test_missing_returns);
  g_test_add_func ("/rapid-review/own-dates", test_own_dates);
  g_test_add_func ("/rapid-review/late-date-has-a-warning", test_late_date_has_a_warning);
  g_test_add_func ("/rapid-review/names", test_names);
  g_test_add_func ("/rapid-review/random-returns", test_random_returns);
  g_test_add_func ("/rapid-review/panel", test_panel);
  g_test_add_func ("/rapid-review/sign-offs", test_sign_offs);
  g_test_add_func ("/rapid-review/early-sign-off", test_early_sign_off);
  g_test_add_func ("/rapid-review/votes", test_votes);
  g_test_add_func ("/rapid-review/vote-keeps-due-date", test_vote_keeps_due_date);
  g_test_add_func ("/rapid-review/immediate-actions", test_immediate_actions);
  g_test_add_func ("/rapid-review/danger-after-actions", test_danger_after_actions);
  g_test_add_func ("/rapid-review/agreed-actions", test_agreed_actions);
  g_test_add_func ("/rapid-review/not-needed", test_not_needed);
  g_test_add_func ("/rapid-review/earlier-years", test_earlier_years);
  g_test_add_func ("/rapid-review/bad-input", test_bad_input);
  g_test_add_func ("/rapid-review/bad-stored-events", test_bad_stored_events);
  g_test_add_func ("/rapid-review/returns-are-due", test_returns_are_due);
  g_test_add_func ("/rapid-review/agreed-actions-are-due", test_agreed_actions_are_due);
  g_test_add_func ("/rapid-review/calendar-has-names", test_calendar_has_names);
  g_test_add_func ("/rapid-review/impossible-dates", test_impossible_dates);
  g_test_add_func ("/rapid-review/fields-complete-items", test_fields_complete_items);
  g_test_add_func ("/rapid-review/decision", test_decision_follows_recommendation);
  g_test_add_func ("/rapid-review/no-child-in-danger", test_no_child_in_danger);

  return g_test_run ();
}
