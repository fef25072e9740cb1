/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib/gstdio.h>
#include <safeguard/safeguard.h>
#include <string.h>

/* Files as councils have them: what is read of each, and what is said of the rest. */

#define CENSUS_OF(children)                                                                        \
  "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<Message>\n<ReferenceDate>2024-03-31"               \
  "</ReferenceDate>\n<Children>\n" children "</Children>\n</Message>\n"

typedef struct
{
  const char *test;
  const char *text;
  gssize length;     /* -1: up to the first NUL */
  const char *found; /* the children, and what was told of which line; or the error */
} File;

static const File files[] = {
    /* --- tables */
    {"clean", "Child ID,Date of referral\nA-1,2024-02-05\nA-2,2024-02-06\n", -1, "A-1 A-2"},
    {"title above the names",
     "Referrals of the year\n\nChild ID,Date of referral\nA-1,2024-02-05\n", -1, "A-1"},
    {"semicolons, capitals and empty rows",
     "CHILD ID;DATE OF REFERRAL;TEAM\r\nA-1;05/02/2024;\"one, two\"\r\n;;\r\nA-2;5 Feb 2024;\r\n",
     -1, "A-1 A-2"},
    {"tabs", "child_id\tdate_of_referral\nA-1\t2024-02-05\n", -1, "A-1"},
    {"byte order mark",
     "\xef\xbb\xbf"
     "Child ID,Date of referral\nA-1,2024-02-05\n",
     -1, "A-1"},
    {"Windows-1252", "Child ID,Date of referral,Place\nZo\xeb-1,2024-02-05,\x93the Annexe\x94\n",
     -1, "Zo\xc3\xab-1"},
    {"UTF-16",
     "\xff\xfe"
     "I\0D\0,\0D\0E\0C\0O\0M\0\n\0"
     "7\0,\0"
     "0\0"
     "5\0/\0"
     "0\0"
     "2\0/\0"
     "2\0"
     "0\0"
     "2\0"
     "4\0\n\0",
     46, "7"},
    {"a day that cannot be", "Child ID,Date of referral\nA-1,30/02/2024\nA-2,2024-02-06\n", -1,
     "A-1 A-2 impossible-date:2"},
    {"a child without an id", "Child ID,Date of referral\n,2024-02-05\nA-2,2024-02-06\n", -1,
     "A-2 malformed-row:2"},
    {"a word that is neither yes nor no", "Child ID,Date of referral,NFA\nA-1,2024-02-05,perhaps\n",
     -1, "A-1 wrong-value:2"},
    {"no column for the child", "Team,Date of referral\nNorth,2024-02-05\n", -1, "unknown-column"},
    {"days in the wrong order",
     "Child ID,Date of referral,Closure date\nA-1,2024-02-05,2024-02-01\n", -1,
     "A-1 impossible-date:2"},
    {"a letter", "Dear colleague, please find the list attached.\n", -1, "unknown-column"},
    {"empty", "", -1, "unknown-column"},
    {"PDF", "%PDF-1.7\n", -1, "not-utf8"},
    /* --- what Windows-1252 and reports of a fixed width have */
    {"blanks and dashes of Windows-1252",
     "Child ID,Team,Date of referral\nA-1,North\xa0"
     "East,2024-02-05\nA-2,0\x96"
     "5,2024-02-05\n"
     "Zo\xeb-3,South,2024-02-05\n",
     -1, "A-1 A-2 Zo\xc3\xab-3"},
    {"UTF-8 with a byte of Windows-1252",
     "Child ID,Team,Date of referral\nZo\xc3\xab-1,North\xa0"
     "East,2024-02-05\n",
     -1, "Zo\xc3\xab-1"},
    {"filled up with NUL", "Child ID,Team,Date of referral\nA-1\0\0,North\0\0\0,2024-02-05\n", 57,
     "A-1"},
    /* --- ids */
    {"ids as numbers",
     "Child ID,Date of referral\n100001.0,2024-02-05\n100001,2024-02-06\n\"100,001\",2024-02-06\n"
     "1.00001E+05,2024-02-06\n",
     -1, "100001"},
    {"ids kept as text",
     "Child ID,Date of referral\n=\"0012345\",2024-02-05\n\"=\"\"0012346\"\"\",2024-02-06\n"
     "'0012347,2024-02-06\n",
     -1, "0012345 0012346 0012347"},
    {"errors for ids",
     "Child ID,Date of "
     "referral\n#N/A,2024-02-05\n#REF!,2024-02-05\nNULL,2024-02-05\nA-1,2024-02-05\n",
     -1, "A-1 malformed-row:2 malformed-row:3 malformed-row:4"},
    {"an id that a spreadsheet has shortened",
     "Child ID,Date of referral\n1.23457E+11,2024-02-05\n", -1, "1.23457E+11 wrong-value:2"},
    {"a formula without its value",
     "Child ID,Date of referral\n=A7,2024-02-05\nA-1,=B7\nA-2,2024-02-05\n", -1,
     "=A7 A-1 A-2 wrong-value:2 wrong-value:3"},
    /* --- columns */
    {"the id of the row beside that of the child",
     "Case ID,Child ID,Date of referral\n9001,A-1,2024-02-05\n9002,A-1,2024-02-06\n", -1, "A-1"},
    {"the name of the child beside its id",
     "Child,Child ID,Date of referral\nSomebody,A-1,2024-02-05\n", -1, "A-1"},
    {"the number of a referral beside its day",
     "Child ID,Referral,Referral date\nA-1,R-77,2024-02-05\n", -1, "A-1"},
    {"headings in lines and in two rows",
     "Child,,Referral,\n\"Child\nUnique ID\",Team,\"Date of\n "
     "referral\",NFA\nA-1,North,2024-02-05,No\n",
     -1, "A-1"},
    {"what reports have between and below their rows",
     "Child ID,Team,Date of referral\nA-1,North,2024-02-05\nChild ID,Team,Date of referral\n"
     "A-2,North,2024-02-05\n---,---,---\nTotal,2,\n,Grand total: 2,\nReport of 5 February 2024,,\n",
     -1, "A-1 A-2"},
    /* --- XML */
    {"census",
     CENSUS_OF ("<Child><LAchildID>A-1</LAchildID><CINdetails><CINreferralDate>2024-02-05"
                "</CINreferralDate></CINdetails></Child>\n"),
     -1, "A-1"},
    {"census: a day that cannot be",
     CENSUS_OF ("<Child><LAchildID>A-1</LAchildID><CINdetails>\n<CINreferralDate>2024-02-30"
                "</CINreferralDate></CINdetails></Child>\n"),
     -1, "A-1 impossible-date:6"},
    {"census: an assessment before its referral",
     CENSUS_OF ("<Child><LAchildID>A-1</LAchildID><CINdetails>\n<CINreferralDate>2024-02-05"
                "</CINreferralDate><Assessments>\n<AssessmentActualStartDate>2024-02-01"
                "</AssessmentActualStartDate></Assessments></CINdetails></Child>\n"),
     -1, "A-1 impossible-date:7"},
    {"census: a day after its year",
     CENSUS_OF ("<Child><LAchildID>A-1</LAchildID><CINdetails><CINreferralDate>2024-04-02"
                "</CINreferralDate></CINdetails></Child>\n"),
     -1, "A-1 impossible-date:5"},
    {"census: a child without an id",
     CENSUS_OF ("<Child><CINdetails><CINreferralDate>2024-02-05</CINreferralDate></CINdetails>"
                "</Child>\n<Child><LAchildID>A-2</LAchildID></Child>\n"),
     -1, "A-2 missing-key:5"},
    {"census: cut short",
     "<Message><ReferenceDate>2024-03-31</ReferenceDate><Children><Child>"
     "<LAchildID>A-1</LAchildID>",
     -1, "malformed-text"},
    {"census: a document type declaration",
     "<!DOCTYPE a [<!ENTITY b \"bb\"><!ENTITY c \"&b;&b;&b;\">]>\n<Message><Child><LAchildID>&c;"
     "</LAchildID></Child></Message>\n",
     -1, "wrong-value"},
    {"XML of something else", "<rss><channel><title>News</title></channel></rss>\n", -1,
     "missing-key"},
};

static const char *
name_error (gint code)
{
  g_autoptr (GEnumClass) names = g_type_class_ref (SAFEGUARD_TYPE_ERROR);

  return g_enum_get_value (names, code)->value_nick;
}

static char *
describe (SafeguardCaseload *caseload)
{
  g_auto (GStrv) children = safeguard_caseload_get_children (caseload);
  g_autoptr (GListModel) issues = safeguard_caseload_get_issues (caseload);
  GString *text = g_string_new (NULL);

  for (guint i = 0; children[i] != NULL; i++)
    g_string_append_printf (text, "%s%s", i > 0 ? " " : "", children[i]);
  for (guint i = 0; i < g_list_model_get_n_items (issues); i++)
    {
      g_autoptr (SafeguardIssue) issue = g_list_model_get_item (issues, i);

      g_string_append_printf (text, " %s:%u", name_error (safeguard_issue_get_code (issue)),
                              safeguard_issue_get_line (issue));
    }

  return g_string_free (text, FALSE);
}

static SafeguardCaseload *
read_period (const char *text, gssize length, const char *year, GError **error)
{
  g_autofree char *folder = g_dir_make_tmp (NULL, error);
  g_autofree char *path = g_build_filename (folder, "list", NULL);
  const char *const paths[] = {path, NULL};
  SafeguardCaseload *caseload = NULL;

  if (g_file_set_contents (path, text, length, error))
    caseload = safeguard_caseload_read (paths, year, NULL, NULL, NULL, error);
  g_remove (path);
  g_rmdir (folder);

  return caseload;
}

static SafeguardCaseload *
read_text (const char *text, gssize length, GError **error)
{
  return read_period (text, length, NULL, error);
}

static void
test_file (gconstpointer data)
{
  const File *file = data;
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCaseload) caseload = read_text (file->text, file->length, &error);
  g_autofree char *found
      = caseload != NULL ? describe (caseload) : g_strdup (name_error (error->code));

  g_assert_cmpstr (found, ==, file->found);
  /* Nothing of a person is in what is said. */
  g_assert_true (error == NULL || strstr (error->message, "A-1") == NULL);
}

/* Each list alone, and what may be said from it. */
static void
test_not_known (void)
{
  static const char *const lists[] = {
      "Child ID,Date of referral\nA-1,2023-05-02\n",
      "Child ID,Assessment start date\nA-1,2023-05-02\n",
      "Child ID,Section 47 start date\nA-1,2023-05-02\n",
      "Child ID,CP plan start\nA-1,2023-05-02\n",
      "CHILD,DECOM,RNE,DEC,REC\n1,02/05/2023,S,,\n",
  };

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_autoptr (SafeguardCaseload) caseload = read_period (lists[i], -1, "2024-03-31", NULL);
      g_autoptr (GListModel) overdue = safeguard_caseload_get_overdue (caseload);
      g_autofree char *json = safeguard_caseload_to_json (caseload);

      g_assert_cmpuint (g_list_model_get_n_items (overdue), ==, 0);
      g_assert_null (strstr (json, "\"unknown\" : []"));
    }

  g_autoptr (SafeguardCaseload) whole = read_period (
      "Child ID,Date of referral,Assessment start date\nA-1,2023-05-02,\n", -1, "2024-03-31", NULL);
  g_autoptr (GListModel) overdue = safeguard_caseload_get_overdue (whole);
  g_assert_cmpuint (g_list_model_get_n_items (overdue), ==, 1);
}

/* One day of a year to come says nothing of the year that the others are of. */
static void
test_year (void)
{
  g_autoptr (GString) text = g_string_new ("Child ID,Date of referral\nA-0,2091-02-03\n");

  for (guint i = 1; i < 300; i++)
    g_string_append_printf (text, "A-%u,2024-02-05\n", i);

  g_autoptr (SafeguardCaseload) caseload = read_text (text->str, -1, NULL);
  g_autoptr (GDate) last = safeguard_caseload_get_last_day (caseload);
  g_assert_cmpuint (g_date_get_year (last), ==, 2024);
}

/* A referral of 11 September 2023, in all the ways in which programs write it. */
static void
test_days (void)
{
  static const char *const days[] = {
      "2023-09-11",
      "2023-09-11 00:00:00",
      "2023-09-11 00:00:00.000",
      "2023-09-11 00:00:00.0000000 +00:00",
      "2023-09-11T00:00:00",
      "2023-09-11T14:30:00",
      "2023-09-10T23:00:00Z",
      "2023-09-10T23:00:00.000Z",
      "2023-09-11T00:00:00+01:00",
      "2023-09-11T00:00:00+0100",
      "2023-09-11Z",
      "2023-09-11+01:00",
      "20230911",
      "11/09/2023",
      "11/9/2023",
      "11/09/23",
      "11/09/2023 00:00",
      "11/09/2023 0:00",
      "11/09/2023 9:30",
      "11/09/2023 12:00:00 AM",
      "11.09.2023",
      "11-09-2023",
      "11-Sep-23",
      "11-SEP-2023",
      "11-SEP-23 12.00.00.000000 AM",
      "Sep 11 2023 12:00AM",
      "Mon 11 September 2023",
      "45180",
      "45180.0",
      "45179.9999999999",
      "\xc2\xa0"
      "11/09/2023\xc2\xa0",
      "=\"11/09/2023\"",
  };

  for (guint i = 0; i < G_N_ELEMENTS (days); i++)
    {
      g_autofree char *text
          = g_strdup_printf ("Child ID,Date of referral,Assessment start date\nA-1,%s,\n", days[i]);
      g_autoptr (SafeguardCaseload) caseload = read_period (text, -1, "2024-03-31", NULL);
      g_autoptr (GListModel) overdue = safeguard_caseload_get_overdue (caseload);
      g_autoptr (SafeguardDeadline) first = g_list_model_get_item (overdue, 0);
      g_autoptr (GDate) due = first != NULL ? safeguard_deadline_get_due_day (first) : NULL;

      if (due == NULL || g_date_get_day (due) != 13 || g_date_get_month (due) != 11)
        g_error ("%s is read as another day", days[i]);
    }
}

/* Of each table the day on which the assessment of A-1 was due, 45 working days after it was
 * referred. */
static void
test_month_first (void)
{
  static const struct
  {
    const char *text;
    guint month, day;
  } tables[] = {
      /* 9 January 2024, as the other row shows; ... */
      {"A-1,1/9/2024,,\nA-2,1/18/2024,,\n", 3, 12},
      /* ... as another column does; ... */
      {"A-1,1/9/2024,,9/28/2009\n", 3, 12},
      /* ... and 1 September 2023, where nothing does, or a column has the day first. */
      {"A-1,1/9/2023,,\n", 11, 3},
      {"A-1,1/9/2023,,9/28/2009\nA-2,18/9/2023,,1/2/2010\n", 11, 3},
  };

  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    {
      g_autofree char *text = g_strconcat ("Child ID,Date of referral,Assessment start date,Born\n",
                                           tables[i].text, NULL);
      g_autoptr (SafeguardCaseload) caseload = read_period (text, -1, "2024-03-31", NULL);
      g_autoptr (GListModel) overdue = safeguard_caseload_get_overdue (caseload);
      g_autoptr (SafeguardDeadline) first = g_list_model_get_item (overdue, 0);
      g_autoptr (GDate) due = safeguard_deadline_get_due_day (first);

      g_assert_cmpstr (safeguard_deadline_get_child (first), ==, "A-1");
      g_assert_cmpuint (g_date_get_month (due), ==, tables[i].month);
      g_assert_cmpuint (g_date_get_day (due), ==, tables[i].day);
    }
}

/* The notes of a case go over many lines; a mark that is never closed swallows no child. */
static void
test_notes (void)
{
  g_autoptr (GString) notes = g_string_new ("Child ID,Notes,Date of referral\nA-1,\"");
  g_autoptr (GString) open
      = g_string_new ("Child ID,Notes,Date of referral\nA-0,\"rang,2024-02-05\n");

  for (guint i = 0; i < 5000; i++)
    {
      g_string_append_printf (notes, "%u: rang, and came\n", i);
      g_string_append_printf (open, "B-%u,rang,2024-02-05\n", i);
    }
  g_string_append (notes, "\",2024-02-05\nA-2,,2024-02-05\n");
  g_string_append (open, "B-5000,12\",2024-02-05\n");

  g_autoptr (SafeguardCaseload) whole = read_text (notes->str, -1, NULL);
  g_autofree char *found = describe (whole);
  g_autoptr (SafeguardCaseload) others = read_text (open->str, -1, NULL);
  g_auto (GStrv) children = safeguard_caseload_get_children (others);

  g_assert_cmpstr (found, ==, "A-1 A-2");
  g_assert_cmpuint (g_strv_length (children), ==, 5001);
}

static void
test_no_such_file (void)
{
  g_autoptr (GError) error = NULL;
  static const char *const paths[] = {"/nowhere/at/all.xml", NULL};

  g_assert_null (safeguard_caseload_read (paths, NULL, NULL, NULL, NULL, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_FILE_UNREADABLE);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  for (guint i = 0; i < G_N_ELEMENTS (files); i++)
    {
      g_autofree char *name = g_strdup_printf ("/caseload/readers/%s", files[i].test);

      g_test_add_data_func (name, &files[i], test_file);
    }
  g_test_add_func ("/caseload/not-known", test_not_known);
  g_test_add_func ("/caseload/year", test_year);
  g_test_add_func ("/caseload/days", test_days);
  g_test_add_func ("/caseload/month-first", test_month_first);
  g_test_add_func ("/caseload/notes", test_notes);
  g_test_add_func ("/caseload/no-such-file", test_no_such_file);

  return g_test_run ();
}
