/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <json-glib/json-glib.h>
#include <string.h>

#include "safeguard-year-subjects-private.h"

/* What records that are built here say of a day, by the arithmetic. */

#define ADD(list, Type, ...) g_array_append_vals (list, &(Type){__VA_ARGS__}, 1)

static const char *police[] = {"Police", NULL}, *both[] = {"Health", "Police", NULL};

static SafeguardDayNumber
day (const char *text)
{
  SafeguardDayNumber number = 0;

  g_assert_true (safeguard_day_number_parse (text, NULL, &number, NULL));

  return number;
}

static SafeguardYearRecords *
new_records (void)
{
  SafeguardYearRecords *records = safeguard_year_records_new ();

  records->year = 2025;
  ADD (records->groups, SafeguardYearGroup, .name = "Board", .limit = 15);
  ADD (records->groups, SafeguardYearGroup, .name = "Audit Group", .limit = 9,
       .passes_to = "Board");

  return records;
}

static SafeguardYearAsked
ask (const SafeguardYearRecords *records, const char *on)
{
  static SafeguardCatalogue *catalogue = NULL;

  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new (NULL, NULL);

  return (SafeguardYearAsked){.records = records, .on = day (on), .catalogue = catalogue};
}

/* @path has dots between its names; @expected has apostrophes for quotes. */
static void
assert_member (SafeguardYearAsked asked, const char *path, const char *expected)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new_line ();
  g_auto (GStrv) names = g_strsplit (path, ".", -1);

  safeguard_json_begin_object (builder);
  safeguard_year_write (&asked, builder);
  safeguard_json_end_object (builder);

  g_autofree char *text = safeguard_json_to_text (builder);
  g_autoptr (JsonNode) root = json_from_string (text, NULL);
  JsonNode *node = root;

  for (guint i = 0; names[i] != NULL; i++)
    node = json_object_get_member (json_node_get_object (node), names[i]);

  g_autofree char *found = g_strdelimit (json_to_string (node, FALSE), "\"", '\'');

  g_assert_cmpstr (found, ==, expected);
}

static char *
summarise (SafeguardYearAsked asked)
{
  g_autoptr (GPtrArray) lines = safeguard_year_summarise (&asked);

  g_ptr_array_add (lines, NULL);

  return g_strjoinv ("\n", (char **)lines->pdata);
}

static void
test_actions (void)
{
  g_autoptr (SafeguardYearRecords) records = new_records ();
  SafeguardYearAsked asked = ask (records, "2025-12-31");
  SafeguardDayNumber on = asked.on;

  ADD (records->actions, SafeguardYearAction, .ref = "two", .owners = both, .due = on - 1);
  ADD (records->actions, SafeguardYearAction, .ref = "today", .owners = police, .due = on);
  ADD (records->actions, SafeguardYearAction, .ref = "no day");
  ADD (records->actions, SafeguardYearAction, .ref = "ended", .due = on - 9, .ended = on);
  ADD (records->actions, SafeguardYearAction, .ref = "ends", .due = on - 9, .ended = on + 1);
  ADD (records->actions, SafeguardYearAction, .ref = "to come", .raised = on + 1, .due = on - 1);
  ADD (records->actions, SafeguardYearAction, .ref = "day 28", .due = on + 28);
  ADD (records->actions, SafeguardYearAction, .ref = "day 29", .due = on + 29);
  assert_member (asked, "actions.open", "6");
  assert_member (asked, "actions.late_days", "{'ends':9,'two':1}");
  assert_member (asked, "actions.late_by_owner",
                 "{'Health':['two'],'No owner':['ends'],'Police':['two']}");
  assert_member (asked, "actions.due_within_four_weeks", "['day 28','today']");
  assert_member (asked, "summary.headline",
                 "'2 actions are overdue. 2 more are due within four weeks.'");
  asked.owner = "pol";
  g_assert_true (safeguard_year_asked_settle (&asked, NULL));
  /* An action with no owner may be any agency's. */
  assert_member (asked, "actions.open_refs", "['day 28','day 29','ends','no day','today','two']");
  asked.owner = "health";
  g_assert_true (safeguard_year_asked_settle (&asked, NULL));
  assert_member (asked, "actions.open_refs", "['day 28','day 29','ends','no day','two']");
}

static void
test_unclear_day (void)
{
  static const struct
  {
    const char *on;
    gboolean is_told;
  } cases[]
      = {{"2025-12-25", FALSE}, {"2025-12-26", TRUE}, {"2025-12-31", TRUE}, {"2026-01-01", FALSE}};
  g_autoptr (SafeguardYearRecords) records = new_records ();

  ADD (records->actions, SafeguardYearAction, .ref = "A1", .due = day ("2025-12-31"),
       .due_doubt = {.typed = "Dec 25", .other = day ("2025-12-25")});
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *screen = summarise (ask (records, cases[i].on));

      g_assert_cmpint (strstr (screen, "\"Dec 25\"") != NULL, ==, cases[i].is_told);
    }
}

static void
add_risk (
    SafeguardYearRecords *records, const char *ref, const char *group, int l, int i, int typed)
{
  ADD (records->risks, SafeguardYearRisk, .ref = ref, .group = group, .likelihood = l, .impact = i,
       .typed_score = typed);
}

static void
test_risks (void)
{
  g_autoptr (SafeguardYearRecords) records = new_records ();
  SafeguardYearAsked asked = ask (records, "2025-12-31");

  add_risk (records, "at", "Audit Group", 3, 3, 9);
  add_risk (records, "typed alone", "Audit Group", -1, -1, 10);
  add_risk (records, "mistyped", "Audit Group", 4, 3, 7);
  add_risk (records, "no limit", NULL, 5, 5, -1);
  add_risk (records, "no score", "Board", -1, 5, -1);
  assert_member (asked, "risks.above_the_limit",
                 "{'Board':[],'Audit Group':[{'ref':'mistyped','score':12,'limit':9},"
                 "{'ref':'typed alone','score':10,'limit':9}]}");
  assert_member (asked, "risks.exactly_at_the_limit", "['at']");
  assert_member (asked, "risks.typed_score_differs",
                 "[{'ref':'mistyped','typed':7,'worked_out':12}]");
  assert_member (asked, "risks.without_a_score_or_limit", "['no limit','no score']");
}

static void
add_meeting (SafeguardYearRecords *records, const char *on, gboolean is_cancelled, int presence)
{
  GArray *seats = g_array_new (FALSE, FALSE, sizeof (SafeguardYearSeat));

  ADD (seats, SafeguardYearSeat, .agency = "Police", .presence = presence);
  ADD (records->meetings, SafeguardYearMeeting, .group = "Board", .day = day (on),
       .is_cancelled = is_cancelled, .seats = seats);
}

static void
test_meetings (void)
{
  g_autoptr (SafeguardYearRecords) records = new_records ();

  add_meeting (records, "2025-03-31", FALSE, SAFEGUARD_YEAR_PRESENCE_CAME);
  add_meeting (records, "2025-04-01", FALSE, SAFEGUARD_YEAR_PRESENCE_DEPUTY);
  add_meeting (records, "2025-06-02", TRUE, SAFEGUARD_YEAR_PRESENCE_ABSENT);
  add_meeting (records, "2025-09-01", FALSE, SAFEGUARD_YEAR_PRESENCE_APOLOGIES);
  add_meeting (records, "2026-01-05", TRUE, SAFEGUARD_YEAR_PRESENCE_ABSENT);
  add_meeting (records, "2026-02-02", FALSE, SAFEGUARD_YEAR_PRESENCE_CAME);
  ADD (records->decisions, SafeguardYearDecision, .ref = "seen", .again = day ("2025-09-01"));
  ADD (records->decisions, SafeguardYearDecision, .ref = "now", .again = day ("2026-02-02"));
  ADD (records->decisions, SafeguardYearDecision, .ref = "later", .again = day ("2026-02-03"));
  assert_member (ask (records, "2025-09-01"), "attendance.Police.all",
                 "{'present':1,'expected':2,'percent':50}");
  /* In April the year that has ended is still the one that is counted. */
  assert_member (ask (records, "2026-04-14"), "attendance.all.Board",
                 "{'present':2,'expected':3,'percent':67}");
  assert_member (ask (records, "2025-09-01"), "agenda.meeting", "'2026-02-02'");
  assert_member (ask (records, "2025-09-01"), "agenda.items.decisions_to_look_at_again", "['now']");
  assert_member (ask (records, "2026-02-02"), "agenda", "null");
  g_assert_cmpint (safeguard_year_find_percent (1, 8), ==, 13);
}

static const SafeguardYearIndicator *
add_indicator (SafeguardYearRecords *records, double from, double to)
{
  GArray *figures = g_array_new (FALSE, FALSE, sizeof (SafeguardYearFigure));

  ADD (figures, SafeguardYearFigure, .quarter = {2024, 4}, .state = SAFEGUARD_FIGURE_GIVEN,
       .value = from);
  ADD (figures, SafeguardYearFigure, .quarter = {2025, 1}, .state = SAFEGUARD_FIGURE_GIVEN,
       .value = to);
  ADD (records->indicators, SafeguardYearIndicator, .ref = "F1", .agency = "Police", .better = -1,
       .figures = figures);

  return &g_array_index (records->indicators, SafeguardYearIndicator, records->indicators->len - 1);
}

static void
test_changes (void)
{
  static const struct
  {
    double from, to, change, percent;
    const char *judged;
  } cases[] = {{0.1, 0.35, 0.3, 250, "worse"},
               {0.35, 0.1, -0.3, -71.4, "better"},
               {400, 399, -1, -0.3, "better"},
               {10, 10.04, 0, 0.4, NULL},
               {0, 3, 3, 0, "worse"}};
  g_autoptr (SafeguardYearRecords) records = new_records ();

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      const SafeguardYearIndicator *indicator = add_indicator (records, cases[i].from, cases[i].to);
      SafeguardQuarter quarter = {2025, 1};
      SafeguardYearChange change;

      g_assert_false (safeguard_year_indicator_find_change (indicator, quarter, 4, &change));
      g_assert_true (safeguard_year_indicator_find_change (indicator, quarter, 1, &change));
      g_assert_cmpfloat_with_epsilon (change.change, cases[i].change, 1e-9);
      g_assert_cmpfloat_with_epsilon (change.percent, cases[i].percent, 1e-9);
      g_assert_cmpint (change.has_percent, ==, cases[i].from != 0);
      g_assert_cmpstr (change.judged, ==, cases[i].judged);
    }
}

static void
test_quarters (void)
{
  g_autoptr (SafeguardYearRecords) records = new_records ();

  add_indicator (records, 1, 2);
  assert_member (ask (records, "2025-03-30"), "figures.quarter", "null");
  assert_member (ask (records, "2025-03-31"), "figures.quarter", "'2024-25 Q4'");
  assert_member (ask (records, "2025-09-29"), "figures.missing_from", "{}");
  assert_member (ask (records, "2025-09-30"), "figures.missing_from", "{'Police':['F1']}");
  assert_member (ask (records, "2025-12-31"), "figures.quarter", "'2025-26 Q3'");
  assert_member (ask (records, "2030-01-01"), "figures.quarter", "'2025-26 Q4'");
}

static void
test_many_owners (void)
{
  g_autoptr (SafeguardYearRecords) records = new_records ();

  for (guint i = 0; i < 200; i++)
    {
      const char **owners = g_new0 (const char *, 2);
      g_autofree char *name = g_strdup_printf ("Agency %u", i);

      g_ptr_array_add (records->owned, owners);
      owners[0] = g_string_chunk_insert (records->texts, name);
      ADD (records->actions, SafeguardYearAction, .ref = "A", .owners = owners,
           .due = day ("2025-05-01"));
    }
  add_risk (records, "R1", "Board", 5, 5, 25);

  g_autofree char *screen = summarise (ask (records, "2025-12-31"));
  g_auto (GStrv) lines = g_strsplit (screen, "\n", -1);

  g_assert_cmpuint (g_strv_length (lines), <=, 22);
  g_assert_nonnull (strstr (screen, "more owners"));
  g_assert_nonnull (strstr (screen, "R1 (25, limit 15)"));
}

static void
test_listing (void)
{
  static const SafeguardListingColumn columns[] = {{"t", "Text"},
                                                   {"d", "Day", SAFEGUARD_COLUMN_DAY},
                                                   {"p", "Paid", SAFEGUARD_COLUMN_PENCE},
                                                   {NULL}};
  g_autoptr (SafeguardListing) listing = safeguard_listing_new ("l", "<i>", columns);
  g_autoptr (GString) html = g_string_new (NULL);

  safeguard_listing_put_text (listing, " =1+<b>\033");
  safeguard_listing_put_day (listing, day ("2025-12-31"));
  safeguard_listing_put_number (listing, TRUE, -123456780);
  safeguard_listing_append_html (listing, html);

  g_autofree char *csv = safeguard_listing_to_csv (listing);

  g_assert_cmpstr (csv, ==, "\"Text\",\"Day\",\"Paid\"\n\"'=1+<b>?\",2025-12-31,-1234567.80\n");
  g_assert_nonnull (strstr (html->str, "<caption>&lt;i&gt;</caption>"));
  g_assert_nonnull (strstr (html->str, "=1+&lt;b&gt;?</th>"));
  g_assert_nonnull (strstr (html->str, ">31 Dec 2025<"));
  g_assert_nonnull (strstr (html->str, ">-£1,234,567.80<"));
}

#define AT(name, row) {name, NULL, row}

/* Adds a column to a table that has its headings in row 1 and ends at row 99. */
static void
add_column (SafeguardYearRecords *records,
            const char *file,
            const char *kind,
            const char *field,
            SafeguardYearCertainty certainty)
{
  static const char *samples[] = {"one", "two", NULL};

  ADD (records->columns, SafeguardYearColumn, .at = {file, NULL, 1, records->columns->len + 1},
       .last_row = 99, .kind = kind, .heading = field, .field = field, .meaning = field,
       .certainty = certainty, .samples = samples, .is_deciding = strcmp (field, "owner") != 0);
}

/* @expected has the cells of one column, with commas between them. */
static void
assert_column (SafeguardYearAsked asked, const char *table, const char *id, const char *expected)
{
  g_autoptr (SafeguardListing) listing = safeguard_year_list (&asked, table, NULL);
  g_autoptr (GString) found = g_string_new (NULL);

  for (guint i = 0; i < listing->columns->len; i++)
    for (guint row = 0; row < safeguard_listing_get_n_rows (listing); row++)
      if (g_str_equal (g_array_index (listing->columns, SafeguardListingColumn, i).id, id))
        {
          g_autofree char *cell = safeguard_listing_say_cell (listing, row, i);

          g_string_append_printf (found, "%s%s", row > 0 ? "," : "", cell);
        }
  g_assert_cmpstr (found->str, ==, expected);
}

static void
test_guessed_actions (void)
{
  g_autoptr (SafeguardYearRecords) records = new_records ();
  SafeguardYearAsked asked = ask (records, "2025-12-31");
  SafeguardDayNumber on = asked.on;

  add_column (records, "owner.csv", "actions", "owner", SAFEGUARD_YEAR_GUESSED);
  add_column (records, "due.csv", "actions", "due", SAFEGUARD_YEAR_GUESSED);
  add_column (records, "end.csv", "actions", "finished", SAFEGUARD_YEAR_GUESSED);
  add_column (records, "confirmed.csv", "actions", "due", SAFEGUARD_YEAR_CONFIRMED);
  ADD (records->actions, SafeguardYearAction, AT ("confirmed.csv", 2), "A", .due = on - 9);
  ADD (records->actions, SafeguardYearAction, AT ("due.csv", 2), "B", .due = on - 8);
  ADD (records->actions, SafeguardYearAction, AT ("due.csv", 100), "C", .due = on - 7);
  ADD (records->actions, SafeguardYearAction, AT ("end.csv", 2), "D", .due = on - 6, .ended = on,
       .has_end_date = TRUE);
  ADD (records->actions, SafeguardYearAction, AT ("end.csv", 3), "E", .due = on - 5, .ended = on,
       .has_end_date = TRUE, .has_end_status = TRUE);
  ADD (records->actions, SafeguardYearAction, AT ("end.csv", 4), "F", .due = on - 4);
  ADD (records->actions, SafeguardYearAction, AT ("owner.csv", 2), "G", .due = on - 3);
  assert_member (asked, "summary.provisional", "true");
  assert_member (asked, "summary.headline", "'4 actions are overdue, and 2 more may be.'");
  assert_member (asked, "actions.certainly_late_refs", "['A','C','F','G']");
  assert_member (asked, "actions.may_be_late_refs", "['B','D']");
  assert_member (asked, "actions.may_be_open_refs", "['D']");
  assert_column (asked, "late", "ref", "A,B,C,D,F,G");
  assert_column (asked, "late", "days_late", "9,,7,,4,3");
  assert_member (asked, "overview.headline", "'4 actions are overdue, and 2 more may be'");
  assert_column (asked, "actions", "provisional", ",may be overdue,,may be overdue,,not confirmed");
  assert_column (asked, "check", "certainty", "guessed,guessed,guessed,confirmed");
}

static void
test_guess_hides_nothing (void)
{
  g_autoptr (SafeguardYearRecords) records = new_records ();
  SafeguardYearAsked asked = ask (records, "2025-12-31");

  add_column (records, "reviews.csv", "incidents", "rapid", SAFEGUARD_YEAR_GUESSED);
  add_column (records, "policies.csv", "policies", "reviewed", SAFEGUARD_YEAR_GUESSED);
  add_column (records, "fund.csv", "fund", "amount", SAFEGUARD_YEAR_GUESSED);
  ADD (records->incidents, SafeguardYearIncident, AT ("reviews.csv", 2), "SI1",
       .known = day ("2025-09-01"), .notified = day ("2025-09-03"),
       .rapid_review = day ("2025-09-10"));
  ADD (records->policies, SafeguardYearPolicy, AT ("policies.csv", 2), "Neglect",
       .due = day ("2025-10-01"), .reviewed = day ("2025-10-01"));
  ADD (records->entries, SafeguardYearEntry, AT ("fund.csv", 2), SAFEGUARD_ENTRY_SPENDING,
       .pence = 100);
  assert_member (asked, "provisional_tables", "['late','agenda','incidents','fund','statement']");
  assert_column (asked, "incidents", "rapid_review", "may have been in time");
  assert_column (asked, "late", "what",
                 "Incident: Send the rapid review,Review of policy: Neglect");
  assert_column (asked, "late", "provisional", "may be overdue,may be overdue");
  assert_column (asked, "fund", "provisional",
                 "not confirmed,not confirmed,not confirmed,not confirmed,not confirmed");

  g_autofree char *summary = summarise (asked);

  g_assert_true (g_str_has_prefix (
      summary,
      "Serious incident: send the rapid review for SI1 (may be overdue since 24 Sep 2025)."));
}

static void
test_guess_excuses_no_review (void)
{
  for (guint is_guessed = 0; is_guessed < 2; is_guessed++)
    {
      g_autoptr (SafeguardYearRecords) records = new_records ();

      add_column (records, "reviews.csv", "incidents", "rapid",
                  is_guessed ? SAFEGUARD_YEAR_GUESSED : SAFEGUARD_YEAR_CERTAIN);
      ADD (records->incidents, SafeguardYearIncident, AT ("reviews.csv", 2), "SI1",
           .known = day ("2025-09-01"), .notified = day ("2025-09-03"),
           .states[SAFEGUARD_INCIDENT_RAPID_REVIEW] = SAFEGUARD_STEP_NOT_REQUIRED);
      assert_column (ask (records, "2025-12-31"), "late", "provisional",
                     is_guessed ? "may be overdue" : "");
      assert_column (ask (records, "2025-12-31"), "late", "ref", is_guessed ? "SI1" : "");
    }
}

static void
test_actions_understood (void)
{
  static const char *choices[] = {"Yes", NULL};

  for (guint i = 0; i < 7; i++)
    {
      g_autoptr (SafeguardYearRecords) records = new_records ();
      SafeguardYearAsked asked = ask (records, "2025-12-31");

      add_column (records, "a.csv", "actions", "due",
                  i == 3 ? SAFEGUARD_YEAR_GUESSED : SAFEGUARD_YEAR_CERTAIN);
      add_column (records, "r.csv", "risks", "score", SAFEGUARD_YEAR_CERTAIN);
      ADD (records->actions, SafeguardYearAction, AT ("a.csv", 2), "A", .due = asked.on + 99);
      if (i == 1 || i == 4)
        ADD (records->omissions, SafeguardYearOmission, AT ("b.csv", 0), "unread", i == 4);
      if (i == 2 || i == 5)
        ADD (records->remarks, SafeguardYearRemark, AT (i == 2 ? "r.csv" : "a.csv", 2),
             .says = "wrong", .may_hide = TRUE);
      if (i == 6)
        ADD (records->questions, SafeguardYearQuestion, AT ("a.csv", 2), "Green?", choices, choices,
             "actions");
      assert_member (asked, "actions.all_understood", i < 3 ? "true" : "false");
      assert_member (asked, "summary.headline",
                     i < 3 ? "'No actions are overdue. None are due within four weeks.'"
                           : "'It is not known whether any actions are overdue.'");
    }
}

static void
test_many_questions_and_omissions (void)
{
  static const char *choices[] = {"Yes", NULL};
  static const guint sizes[] = {1, 12, 400};

  for (guint size = 0; size < G_N_ELEMENTS (sizes); size++)
    {
      g_autoptr (SafeguardYearRecords) records = new_records ();
      SafeguardYearAsked asked = ask (records, "2025-12-31");
      guint n = sizes[size], rows = 0, n_asked = 0;

      for (guint i = 0; i < n; i++)
        {
          g_autofree char *made = g_strdup_printf ("file-%u.csv", i);
          const char *name = g_string_chunk_insert (records->texts, made);

          ADD (records->omissions, SafeguardYearOmission, AT (name, 0), name, TRUE);
          ADD (records->questions, SafeguardYearQuestion, AT ("a.csv", 1), "Is it?", choices,
               choices);
        }

      g_autoptr (GPtrArray) lines = safeguard_year_summarise (&asked);
      g_autofree char *summary = summarise (asked);

      for (guint i = 0; i < lines->len; i++)
        {
          rows += safeguard_year_count_rows (lines->pdata[i]);
          n_asked += g_str_has_suffix (lines->pdata[i], "Is it?");
        }
      g_assert_cmpuint (rows, <=, 22);
      g_assert_cmpuint (n_asked, ==, MIN (n, 5));
      g_assert_nonnull (strstr (summary, n == 1    ? "file-0.csv"
                                         : n == 12 ? "file-11.csv"
                                                   : "400 files"));
      g_assert_nonnull (strstr (summary, n == 1 ? "1 question:" : n == 12 ? "7 more" : "395 more"));
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/year/answers/actions", test_actions);
  g_test_add_func ("/year/answers/unclear-day", test_unclear_day);
  g_test_add_func ("/year/answers/risks", test_risks);
  g_test_add_func ("/year/answers/meetings", test_meetings);
  g_test_add_func ("/year/answers/changes", test_changes);
  g_test_add_func ("/year/answers/quarters", test_quarters);
  g_test_add_func ("/year/answers/many-owners", test_many_owners);
  g_test_add_func ("/year/answers/listing", test_listing);
  g_test_add_func ("/year/answers/guessed-actions", test_guessed_actions);
  g_test_add_func ("/year/answers/guess-hides-nothing", test_guess_hides_nothing);
  g_test_add_func ("/year/answers/guess-excuses-no-review", test_guess_excuses_no_review);
  g_test_add_func ("/year/answers/actions-understood", test_actions_understood);
  g_test_add_func ("/year/answers/many-questions-and-omissions", test_many_questions_and_omissions);

  return g_test_run ();
}
