/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-node-private.h"
#include "safeguard-year-rules-private.h"

/* An office's records get the answers that the same records get from their own verbs. */

#define COUNCIL "Children's Services"
#define BOARD "Integrated Care Board"
#define ADD(list, Type, ...) g_array_append_vals (records->list, &(Type){__VA_ARGS__}, 1)

typedef SafeguardListing *(*List) (const SafeguardYearAsked *asked);

static SafeguardCatalogue *catalogue;

static SafeguardDayNumber
day (const char *text)
{
  SafeguardDayNumber number = 0;

  g_assert_true (text == NULL || safeguard_day_number_parse (text, NULL, &number, NULL));

  return number;
}

static SafeguardListing *
list (List make, const SafeguardYearRecords *records, const char *area, const char *on)
{
  SafeguardListing *listing = make (&(SafeguardYearAsked){records, day (on), catalogue, area});

  if (g_test_verbose ())
    {
      g_autofree char *csv = safeguard_listing_to_csv (listing);

      g_test_message ("%s", csv);
    }

  return listing;
}

/* As JSON would have it; "" if it is empty. */
static const char *
cell (const SafeguardListing *listing, guint row, const char *id)
{
  g_assert_cmpuint (row, <, safeguard_listing_get_n_rows (listing));
  for (guint i = 0; i < listing->columns->len; i++)
    {
      const SafeguardListingColumn *column
          = &g_array_index (listing->columns, SafeguardListingColumn, i);
      const SafeguardListingCell *one = safeguard_listing_get_cell (listing, row, i);

      if (strcmp (column->id, id) != 0)
        continue;
      if (!one->has_number)
        return one->text != NULL ? one->text : "";

      g_autofree char *text = column->type == SAFEGUARD_COLUMN_DAY
                                  ? safeguard_day_number_to_iso ((SafeguardDayNumber)one->number)
                                  : g_strdup_printf ("%.0f", one->number);

      return g_intern_string (text);
    }
  g_assert_not_reached ();
}

/* What the verb answers at @path. @members has ' for ". */
static const char *
verb (const char *name, const char *area, const char *members, const char *path)
{
  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);
  g_autofree char *request = g_strdup_printf (
      "{'safeguard-request': 1, 'verb': '%s', 'policy': '%s', %s}", name, area, members);
  g_autofree char *answer = safeguard_door_answer (door, g_strdelimit (request, "'", '"'));
  g_autoptr (SafeguardDocument) read
      = safeguard_document_read ("answer", answer, strlen (answer), NULL);
  const SafeguardNode *node = safeguard_node_find_path (safeguard_document_get_root (read), path);

  if (node == NULL)
    g_error ("no %s in %.1500s", path, answer);

  return g_intern_string (node->text);
}

#define IS(a, b) g_assert_cmpstr (a, ==, b)

static SafeguardYearRecords *
office (guint year)
{
  SafeguardYearRecords *records = safeguard_year_records_new ();

  records->year = year;
  ADD (agencies, SafeguardYearAgency, .name = COUNCIL, .is_statutory = TRUE);
  ADD (agencies, SafeguardYearAgency, .name = "Police", .is_statutory = TRUE, .has_agreed = TRUE,
       .agreed = 500000);
  ADD (agencies, SafeguardYearAgency, .name = BOARD, .is_statutory = TRUE);

  return records;
}

/* @who: a letter for each agency; Y came, D sent a deputy, A apologised, - was not expected. */
static void
meet (SafeguardYearRecords *records, const char *group, const char *on, const char *who)
{
  static const char *const agencies[] = {COUNCIL, "Police", BOARD, "Probation", "Zebra House"};
  GArray *seats = g_array_new (FALSE, TRUE, sizeof (SafeguardYearSeat));

  for (guint i = 0; who[i] != '\0'; i++)
    {
      SafeguardYearSeat seat = {.agency = agencies[i],
                                .presence = who[i] == 'Y'   ? SAFEGUARD_YEAR_PRESENCE_CAME
                                            : who[i] == 'D' ? SAFEGUARD_YEAR_PRESENCE_DEPUTY
                                                            : SAFEGUARD_YEAR_PRESENCE_APOLOGIES};

      if (who[i] != '-')
        g_array_append_val (seats, seat);
    }
  ADD (meetings, SafeguardYearMeeting, .group = group, .day = day (on), .seats = seats);
}

static void
test_incidents (void)
{
  static const char review[] = "'at': '2025-12-31T23:59', 'input': {'id': 'a', 'events': ["
                               "{'type': 'authority-aware', 'at': '2025-11-03'},"
                               "{'type': 'notification-sent', 'at': '2025-11-14'}]}";
  g_autoptr (SafeguardYearRecords) records = office (2025);

  ADD (incidents, SafeguardYearIncident, .ref = "a", .known = day ("2025-11-03"),
       .notified = day ("2025-11-14"), .rapid_review = day ("2026-01-05"));
  ADD (incidents, SafeguardYearIncident, .ref = "b", .known = day ("2025-05-06"),
       .notified = day ("2025-05-12"), .rapid_review = day ("2025-05-27"), .has_local_review = TRUE,
       .review_due = day ("2025-11-28"));
  ADD (incidents, SafeguardYearIncident, .known = day ("2025-05-06"), .has_local_review = TRUE,
       .rapid_review = day ("2025-05-27"));
  ADD (incidents, SafeguardYearIncident, .ref = "d", .known = day ("2025-12-23"));
  ADD (incidents, SafeguardYearIncident, .known = day ("2026-01-01"));

  g_autoptr (SafeguardListing) all
      = list (safeguard_year_list_incidents, records, NULL, "2025-12-31");
  g_autoptr (GArray) owed
      = safeguard_year_find_owed (&(SafeguardYearAsked){records, day ("2025-12-31"), catalogue});

  g_autoptr (SafeguardListing) region
      = list (safeguard_year_list_incidents, records, "london", "2025-12-31");

  IS (cell (region, 0, "rapid_review"), "late");
  g_assert_cmpuint (safeguard_listing_get_n_rows (all), ==, 4);
  IS (cell (all, 0, "notification_due"), verb ("review", "england", review, "clocks[0].due"));
  IS (verb ("review", "england", review, "clocks[0].state"), "met-late");
  IS (cell (all, 0, "notification"), "done late");
  IS (cell (all, 0, "rapid_review_due"), verb ("review", "england", review, "clocks[1].due"));
  IS (verb ("review", "england", review, "clocks[1].state"), "overdue");
  IS (cell (all, 0, "rapid_review"), "late");
  IS (cell (all, 1, "notification"), "in time");
  IS (cell (all, 1, "rapid_review"), "in time");
  IS (cell (all, 1, "local_review"), "late");
  g_assert_nonnull (strstr (cell (all, 1, "note"), "27 Nov 2025"));
  /* It went on, so it was notified; and nobody wrote down when the review was decided. */
  IS (cell (all, 2, "notification"), "not known");
  IS (cell (all, 2, "rapid_review"), "not known");
  IS (cell (all, 2, "local_review"), "not known");
  IS (cell (all, 3, "notification"), "due");
  IS (cell (all, 3, "notification_due"), "2026-01-02");
  IS (g_array_index (owed, SafeguardYearOwed, 0).what, "Send the rapid review");
  IS (g_array_index (owed, SafeguardYearOwed, 1).ref, "b");
  IS (g_array_index (owed, SafeguardYearOwed, 2).ref, "d");
}

static void
test_disputes (void)
{
  static const char dispute[]
      = "'at': '2025-12-31T23:59', 'input': {'id': 'a', 'kind': 'between-practitioners',"
        "'parties': ['police', 'local-authority'],"
        "'events': [{'type': 'raised', 'at': '2025-10-20'}]}";
  static const int steps[] = {1, 2, SAFEGUARD_NOT_COUNTED};
  g_autoptr (SafeguardYearRecords) records = office (2025);

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    ADD (disputes, SafeguardYearDispute, .by = "Police", .with = COUNCIL, .step = steps[i],
         .raised = day ("2025-10-20"));
  ADD (disputes, SafeguardYearDispute, .by = "Zebra House", .step = 1, .raised = day ("2025-05-19"),
       .settled = day ("2025-05-27"));

  g_autoptr (SafeguardListing) all
      = list (safeguard_year_list_disputes, records, "islington", "2025-12-31");
  g_autoptr (SafeguardListing) national
      = list (safeguard_year_list_disputes, records, NULL, "2025-12-31");

  IS (cell (all, 0, "due"), verb ("dispute", "islington", dispute, "clocks[0].due"));
  IS (verb ("dispute", "islington", dispute, "clocks[0].state"), "overdue");
  IS (cell (all, 0, "timing"), "late");
  IS (cell (all, 1, "timing"), "not known");
  IS (cell (all, 2, "timing"), "not known");
  IS (cell (all, 3, "timing"), "in time");
  IS (cell (national, 3, "working_days"), "5");
  IS (cell (national, 0, "timing"), "");
  g_assert_nonnull (strstr (cell (national, 0, "note"), "escalation policy"));
}

static void
test_meetings (void)
{
  static const char meeting[] = "'input': {'body': 'partnership', 'at': '2025-06-02', 'present': ["
                                "{'person': 'a', 'agency': 'local-authority'},"
                                "{'person': 'b', 'agency': 'police'}]}";
  g_autoptr (SafeguardYearRecords) records = office (2025);

  meet (records, "Partnership", "2025-06-02", "YYA");
  meet (records, "Partnership", "2025-06-03", "YAAYY");
  meet (records, "Partnership", "2025-06-04", "YYYYY");
  meet (records, "Partnership", "2025-06-05", "");
  meet (records, "Practice Review Group", "2025-06-06", "YYY");

  g_autoptr (SafeguardListing) all
      = list (safeguard_year_list_meetings, records, "mereshire", "2025-12-31");
  g_autoptr (SafeguardListing) national
      = list (safeguard_year_list_meetings, records, NULL, "2025-12-31");

  IS (verb ("meeting", "mereshire", meeting, "result.quorate"), "chair-decides");
  IS (cell (all, 0, "quorate"), "the chair decides");
  IS (cell (all, 1, "quorate"), "no");
  /* The fifth agency is one that the rules do not know by this name. */
  IS (cell (all, 2, "quorate"), "not known");
  IS (cell (all, 3, "quorate"), "not known");
  IS (cell (all, 4, "quorate"), "");
  IS (cell (national, 0, "partners_away"), BOARD);
  g_assert_nonnull (strstr (cell (national, 0, "note"), "no area was given"));
}

static void
test_decisions (void)
{
  static const char vote[]
      = "'input': {'at': '2020-01-06', 'decision': 'notify-serious-incident',"
        "'votes': {'local-authority': 'no', 'health': 'yes', 'police': 'yes'}}";
  static const char area[] = "cheshire-west-and-chester";
  static const char notify[] = "Whether a serious incident is notified";
  const char *council[] = {COUNCIL, NULL}, *others[] = {BOARD, "Police", NULL};
  g_autoptr (SafeguardYearRecords) records = office (2019);

  ADD (decisions, SafeguardYearDecision, .title = notify, .day = day ("2020-01-06"),
       .in_favour = others, .against = council);
  ADD (decisions, SafeguardYearDecision, .title = notify, .day = day ("2020-01-06"));
  ADD (decisions, SafeguardYearDecision, .title = "Approve the budget", .group = "Executive",
       .day = day ("2023-01-09"));
  ADD (decisions, SafeguardYearDecision, .title = "Meet four times a year", .group = "Executive",
       .day = day ("2023-01-09"), .agreed_by = "All three partners");

  g_autoptr (SafeguardListing) all
      = list (safeguard_year_list_decisions, records, area, "2023-03-31");
  g_autoptr (SafeguardListing) salford
      = list (safeguard_year_list_decisions, records, "salford", "2023-03-31");

  IS (cell (all, 0, "vote"), verb ("vote", area, vote, "result.outcome"));
  IS (cell (all, 1, "vote"), "not known");
  IS (cell (all, 3, "vote"), "");
  IS (cell (salford, 2, "may"), "yes");
  IS (cell (salford, 2, "note"),
      verb ("may", "salford",
            "'on': '2023-01-09', 'body': 'executive', 'act': 'approve', 'matter': 'budget'",
            "summary.headline"));
  IS (cell (salford, 3, "may"), "");
}

static void
test_fund (void)
{
  static const char fund[]
      = "'year': '2017-18', 'input': {'entries': ["
        "{'type': 'received', 'at': '2017-05-12', 'from': 'police', 'pence': 400000},"
        "{'type': 'spent', 'at': '2017-06-12', 'heading': 'sundries', 'pence': 9000},"
        "{'type': 'spent', 'at': '2017-07-01', 'heading': 'Website', 'pence': 500}]}";
  const struct
  {
    SafeguardYearEntryKind kind;
    const char *party, *purpose, *on;
    gint64 pence;
  } entries[] = {
      {SAFEGUARD_ENTRY_BROUGHT_FORWARD, NULL, NULL, "2016-04-01", 30000},
      {SAFEGUARD_ENTRY_SPENDING, NULL, "Sundries", "2016-06-01", 10000},
      {SAFEGUARD_ENTRY_CONTRIBUTION, "Police", NULL, "2017-05-12", 400000},
      {SAFEGUARD_ENTRY_SPENDING, NULL, "Sundries", "2017-06-12", 10000},
      {SAFEGUARD_ENTRY_SPENDING, NULL, "Sundries", "2017-06-20", -1000},
      {SAFEGUARD_ENTRY_SPENDING, NULL, "Website", "2017-07-01", 500},
      {SAFEGUARD_ENTRY_SPENDING, NULL, "Website", "2018-01-01", 700},
  };
  g_autoptr (SafeguardYearRecords) records = office (2017);
  gint64 income = 0, spent = 0;

  for (guint i = 0; i < G_N_ELEMENTS (entries); i++)
    ADD (entries, SafeguardYearEntry, .kind = entries[i].kind, .party = entries[i].party,
         .purpose = entries[i].purpose, .day = day (entries[i].on), .pence = entries[i].pence);

  g_autoptr (SafeguardListing) all = list (safeguard_year_list_fund, records, NULL, "2017-12-31");
  g_autoptr (SafeguardListing) statement
      = list (safeguard_year_list_statement, records, "stockport", "2017-12-31");

  IS (cell (all, 0, "pence"), "20000");
  IS (cell (all, 1, "unpaid"), "100000");
  IS (cell (all, 2, "pence"), "9000");
  IS (cell (all, 6, "part"), "Balance");
  IS (cell (all, 6, "pence"), "410500");
  for (guint i = 0; i < safeguard_listing_get_n_rows (statement); i++)
    *(strcmp (cell (statement, i, "part"), "Income") == 0 ? &income : &spent)
        += g_ascii_strtoll (cell (statement, i, "pence"), NULL, 10);
  g_assert_cmpint (spent, ==, 9500);
  g_assert_cmpint (
      income, ==,
      g_ascii_strtoll (verb ("fund-statement", "stockport", fund, "result.income_total"), NULL,
                       10));
  g_assert_cmpint (
      spent, ==,
      g_ascii_strtoll (verb ("fund-statement", "stockport", fund, "result.expenditure_total"), NULL,
                       10));
}

static void
test_limits (void)
{
  g_autoptr (SafeguardYearRecords) records = office (2020);

  ADD (groups, SafeguardYearGroup, .name = "Executive", .limit = SAFEGUARD_NOT_COUNTED);
  ADD (groups, SafeguardYearGroup, .name = "Quality Group", .limit = 9);
  ADD (groups, SafeguardYearGroup, .name = "Training Group", .limit = SAFEGUARD_NOT_COUNTED);

  g_autoptr (SafeguardListing) all
      = list (safeguard_year_list_limits, records, "stockport", "2020-12-31");

  g_assert_cmpuint (safeguard_listing_get_n_rows (all), ==, 2);
  IS (cell (all, 0, "limit"), "9");
  g_assert_nonnull (strstr (cell (all, 0, "note"), "a different limit"));
  IS (cell (all, 1, "limit"), "12");
  IS (verb ("risk", "stockport", "'on': '2020-12-31', 'score': 13", "result.handling"),
      "escalated");
}

static void
test_attendance (void)
{
  g_autoptr (SafeguardYearRecords) records = office (2017);

  ADD (groups, SafeguardYearGroup, .name = "Safeguarding Children Board");
  meet (records, "Safeguarding Children Board", "2017-05-02", "YA-");
  meet (records, "Safeguarding Children Board", "2017-07-04", "DYY");

  g_autoptr (SafeguardListing) all
      = list (safeguard_year_list_expected_attendance, records, "stockport", "2017-12-31");

  IS (cell (all, 0, "state"), "met");
  IS (cell (all, 1, "agency"), "Police");
  IS (cell (all, 1, "state"), "below");
  IS (cell (all, 1, "minimum"),
      verb ("attendance", "stockport",
            "'input': {'body': 'partnership', 'from': '2017-04-01', 'to': '2018-03-31',"
            "'meetings': [{'at': '2017-05-02', 'present': ['police']}]}",
            "result.seats[2].minimum"));
  IS (cell (all, 2, "expected"), "1");
}

static void
test_duties (void)
{
  g_autoptr (SafeguardYearRecords) records = office (2025);
  g_autoptr (SafeguardListing) local
      = list (safeguard_year_list_duties, records, "stockport", "2025-09-10");
  g_autoptr (SafeguardListing) all = list (safeguard_year_list_duties, records, NULL, "2025-09-10");
  g_autoptr (GArray) owed
      = safeguard_year_find_owed (&(SafeguardYearAsked){records, day ("2025-09-10"), catalogue});
  guint n_reports = 0;

  g_assert_cmpuint (safeguard_listing_get_n_rows (local), >, safeguard_listing_get_n_rows (all));
  for (guint i = 0; i < owed->len; i++)
    {
      g_assert_cmpuint (g_array_index (owed, SafeguardYearOwed, i).due, >=, day ("2025-09-10"));
      n_reports += g_array_index (owed, SafeguardYearOwed, i).due == day ("2025-09-30");
    }
  g_assert_cmpuint (n_reports, ==, 1);
}

static void
test_first_screen (void)
{
  g_autoptr (SafeguardYearRecords) records = office (2017);
  SafeguardYearAsked asked = {records, day ("2020-09-10"), catalogue, "stockport"};
  const char *to;

  ADD (groups, SafeguardYearGroup, .name = "Executive", .limit = SAFEGUARD_NOT_COUNTED);
  ADD (groups, SafeguardYearGroup, .name = "Quality Group", .limit = 15);
  ADD (incidents, SafeguardYearIncident, .ref = "SI1", .known = day ("2020-09-01"));

  g_autoptr (GPtrArray) lines = safeguard_year_summarise (&asked);
  g_autoptr (SafeguardListing) late = safeguard_year_list (&asked, "late", NULL);

  IS (lines->pdata[0],
      "Serious incident: notify the national panel for SI1 (overdue, was due 8 Sep "
      "2020). The files contain no actions.");
  g_assert_true (g_ptr_array_find_with_equal_func (
      lines, "Risk limits higher than the area's rules allow: Quality Group (15 instead of 12).",
      g_str_equal, NULL));
  IS (cell (late, 0, "ref"), "SI1");
  IS (cell (late, 0, "days_late"), "2");
  g_assert_cmpint (safeguard_year_find_limit (&asked, "Quality Group", &to), ==, 15);
  g_assert_cmpint (safeguard_year_find_limit (&asked, "Training Group", &to), ==, 12);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  catalogue = safeguard_catalogue_new (
      (const char *[]){g_getenv ("SAFEGUARD_TEST_PACK"), g_getenv ("SAFEGUARD_TEST_OVERLAY"), NULL},
      NULL);
  g_assert_nonnull (catalogue);
  g_test_add_func ("/year/rules/incidents", test_incidents);
  g_test_add_func ("/year/rules/disputes", test_disputes);
  g_test_add_func ("/year/rules/meetings", test_meetings);
  g_test_add_func ("/year/rules/decisions", test_decisions);
  g_test_add_func ("/year/rules/fund", test_fund);
  g_test_add_func ("/year/rules/limits", test_limits);
  g_test_add_func ("/year/rules/attendance", test_attendance);
  g_test_add_func ("/year/rules/duties", test_duties);
  g_test_add_func ("/year/rules/first-screen", test_first_screen);

  int status = g_test_run ();

  g_object_unref (catalogue);

  return status;
}
