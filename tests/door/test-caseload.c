/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard-plain.h>
#include <string.h>

/* Files as bytes through the plain functions: what the command answers to the same files, who is
 * overdue, and all that may be given wrongly. */

#define ASKED "{\"safeguard-request\": 1, \"verb\": \"caseload\""
#define LIST "Child ID,Date of referral\nA-1,2023-05-02\n"

static int64_t door;

static char *
read_census (gsize *length)
{
  g_autofree char *path = g_build_filename (g_getenv ("SAFEGUARD_SOURCE_ROOT"), "examples", "files",
                                            "census.xml", NULL);
  char *text = NULL;

  g_file_get_contents (path, &text, length, NULL);
  g_assert_nonnull (text);

  return text;
}

static char *
ask_census (const char *request)
{
  gsize length;
  g_autofree char *census = read_census (&length);
  const int64_t size = (int64_t)length;

  return safeguard_plain_caseload (door, request, census, &size, 1, NULL, NULL);
}

static JsonObject *
parse (char *answer)
{
  JsonNode *node = json_from_string (answer, NULL);
  JsonObject *object = json_object_ref (json_node_get_object (node));

  safeguard_plain_free (answer);
  json_node_unref (node);

  return object;
}

static void
expect_error (char *answer, const char *code, const char *part)
{
  g_autoptr (JsonObject) object = parse (answer);

  g_assert_true (json_object_has_member (object, "error"));

  JsonObject *error = json_object_get_object_member (object, "error");

  g_assert_cmpstr (json_object_get_string_member (error, "code"), ==, code);
  g_assert_nonnull (strstr (json_object_get_string_member (error, "message"), part));
}

/* --- the answer */

static void
expect_same (const char *more, const char *option, const char *value)
{
  g_autofree char *path = g_build_filename (g_getenv ("SAFEGUARD_SOURCE_ROOT"), "examples", "files",
                                            "census.xml", NULL);
  const char *const command[]
      = {g_getenv ("SAFEGUARD"), "caseload", path, "--json", option, value, NULL};
  g_autofree char *request
      = g_strconcat (ASKED ", \"files\": [\"census.xml\"], \"rows\": 0", more, "}", NULL);
  g_autofree char *said = NULL;
  char *answer = ask_census (request);
  int status = 1;

  g_spawn_sync (NULL, (char **)command, NULL, G_SPAWN_DEFAULT, NULL, NULL, &said, NULL, &status,
                NULL);
  g_assert_cmpint (status, ==, 0);
  g_assert_true (g_str_has_suffix (said, "\n}\n"));
  g_assert_cmpuint (strlen (said), >, 1000);
  g_assert_cmpstr (answer, ==, g_strchomp (said));
  safeguard_plain_free (answer);
}

static void
test_as_the_command (void)
{
  expect_same ("", NULL, NULL);
  expect_same (", \"year\": \"2022-23\"", "--year", "2022-23");
  expect_same (", \"by\": \"PrimaryNeedCode\"", "--by", "PrimaryNeedCode");
  expect_same (", \"policy\": \"stockport\"", "--policy", "stockport");
  expect_same (", \"year\": \"2023-12-15\"", "--year", "2023-12-15");
  /* The year was over by then. */
  expect_same (", \"on\": \"2026-12-15\"", NULL, NULL);
}

static void
test_who_is_overdue (void)
{
  g_autoptr (JsonObject) answer = parse (ask_census (ASKED ", \"rows\": 2}"));
  JsonObject *overdue = json_object_get_object_member (answer, "overdue");
  JsonObject *soon = json_object_get_object_member (answer, "due_soon");
  JsonArray *rows = json_object_get_array_member (overdue, "rows");
  JsonObject *longest = json_array_get_object_element (rows, 0);

  g_assert_cmpint (json_object_get_int_member (overdue, "number"), ==, 3);
  g_assert_cmpuint (json_array_get_length (rows), ==, 2);
  g_assert_cmpstr (json_object_get_string_member (longest, "child"), ==, "C-07");
  g_assert_cmpstr (json_object_get_string_member (longest, "duty"), ==, "plan-review");
  g_assert_cmpstr (json_object_get_string_member (longest, "due"), ==, "2024-02-06");
  /* 23 days of February and 31 of March. */
  g_assert_cmpint (json_object_get_int_member (longest, "days_late"), ==, 54);

  rows = json_object_get_array_member (soon, "rows");
  g_assert_cmpuint (json_array_get_length (rows), ==, 1);
  longest = json_array_get_object_element (rows, 0);
  g_assert_cmpstr (json_object_get_string_member (longest, "child"), ==, "C-04");
  g_assert_false (json_object_has_member (longest, "days_late"));
  g_assert_cmpstr (json_object_get_string_member (answer, "library_version"), ==,
                   safeguard_plain_version ());
}

/* --- what the files tell beside it */

static JsonObject *
ask_list (const char *request, const char *list)
{
  const int64_t size = (int64_t)strlen (list);

  return parse (safeguard_plain_caseload (door, request, list, &size, 1, NULL, NULL));
}

static JsonObject *
get_row (JsonObject *answer, const char *list, guint place)
{
  JsonArray *rows
      = json_object_get_array_member (json_object_get_object_member (answer, list), "rows");

  return json_array_get_object_element (rows, place);
}

/* What was still to come on the day of today has not happened. */
static void
test_as_of_a_day (void)
{
  g_autoptr (JsonObject) answer = parse (ask_census (ASKED ", \"on\": \"2023-12-15\"}"));
  g_autoptr (JsonObject) same = parse (ask_census (ASKED ", \"year\": \"2023-12-15\"}"));

  g_assert_cmpstr (json_object_get_string_member (answer, "to"), ==, "2023-12-15");
  g_assert_true (json_node_equal (json_object_get_member (answer, "overdue"),
                                  json_object_get_member (same, "overdue")));
  g_assert_true (json_node_equal (json_object_get_member (answer, "measures"),
                                  json_object_get_member (same, "measures")));
}

/* Of several rows of a child, the one of the open case tells who works with it now. */
static void
test_who_works_with_them (void)
{
  g_autoptr (JsonObject) answer
      = ask_list (ASKED ", \"on\": \"2024-03-31\"}",
                  "Child Unique ID,Date of referral,Closure date,Assessment start date,Assessment "
                  "completed,Allocated Team,Allocated Worker\n"
                  "A-1,2023-10-02,,2023-10-02,,North,P. Lane\n"
                  "A-1,2023-04-03,2024-02-05,2023-04-03,2023-05-02,Front door,\n"
                  "A-2,2023-11-06,,2023-11-06,,,\n");
  JsonObject *first = get_row (answer, "overdue", 0), *second = get_row (answer, "overdue", 1);

  g_assert_cmpstr (json_object_get_string_member (first, "child"), ==, "A-1");
  g_assert_cmpstr (json_object_get_string_member (first, "team"), ==, "North");
  g_assert_cmpstr (json_object_get_string_member (first, "worker"), ==, "P. Lane");
  g_assert_cmpstr (json_object_get_string_member (second, "child"), ==, "A-2");
  g_assert_false (json_object_has_member (second, "team"));
  g_assert_false (json_object_has_member (second, "worker"));
}

/* A list of who works with whom has no children of its own, and is told of as it stands now. */
static void
test_a_list_of_workers (void)
{
  const char *cases = "Child ID,Referral date,Assessment start,Assessment completed,Team\n"
                      "A-1,2023-10-02,2023-10-02,,North\n";
  const char *workers = "Child ID,Social worker,Team\nA-1,P. Lane,South\nB-7,J. Reed,South\n";
  g_autofree char *both = g_strconcat (workers, cases, NULL);
  const int64_t sizes[] = {(int64_t)strlen (workers), (int64_t)strlen (cases)};
  g_autoptr (JsonObject) answer = parse (safeguard_plain_caseload (
      door, ASKED ", \"year\": \"2023-24\"}", both, sizes, 2, NULL, NULL));

  g_assert_cmpint (json_object_get_int_member (answer, "children"), ==, 1);
  g_assert_cmpstr (json_object_get_string_member (get_row (answer, "overdue", 0), "team"), ==,
                   "South");
  g_assert_cmpstr (json_object_get_string_member (get_row (answer, "overdue", 0), "worker"), ==,
                   "P. Lane");
}

/* --- faults */

#define CASES "Child ID,Notes,Referral date,Assessment start,Assessment completed\n"

/* A value that cannot be costs its row, or itself, and is named; all else is judged. */
static void
test_one_wrong_value (void)
{
  static const struct
  {
    const char *row, *column, *left_out, *part;
    gint64 overdue;
  } wrong[] = {
      {"A-3,,2031-05-02,,", "Referral date", "value", "in the future", 2},
      {"A-3,,2023-10-02,2041-10-02,", "Assessment start", "value", "in the future", 3},
      {"A-3,,2023-10-02,2023-10-02,2204-01-08", "Assessment completed", "value", "", 3},
      {"A-3,,31/02/2024,,", "Referral date", "value", "not a valid date", 2},
      {"A-3,,soon,,", "Referral date", "value", "not a valid date", 2},
      /* What some systems write for no day: the work has not ended. */
      {"A-3,,2023-10-02,2023-10-02,1900-01-01", "Assessment completed", "value", "before 1980", 3},
      {",,2023-10-02,2023-10-02,", "Child ID", "row", "no child ID", 2},
      {"A-3,\"open,2023-10-02,2023-10-02,", NULL, "row", "quotation mark", 2},
  };

  for (guint i = 0; i < G_N_ELEMENTS (wrong); i++)
    {
      /* The second row goes over two lines. */
      g_autofree char *list = g_strconcat (CASES "A-1,,2023-10-02,2023-10-02,\n"
                                                 "A-2,\"two\nlines\",2023-10-02,2023-10-02,\n",
                                           wrong[i].row, "\n", NULL);
      g_autoptr (JsonObject) answer
          = ask_list (ASKED ", \"files\": [\"cases.csv\"], \"on\": \"2024-03-31\", "
                            "\"year\": \"2023-24\"}",
                      list);

      g_test_message ("%s", wrong[i].row);
      g_assert_false (json_object_has_member (answer, "error"));
      g_assert_cmpint (
          json_object_get_int_member (json_object_get_object_member (answer, "overdue"), "number"),
          ==, wrong[i].overdue);
      g_assert_cmpint (json_object_get_int_member (answer, "faults"), ==, 1);
      g_assert_cmpint (json_object_get_int_member (answer, "rows_left_out"), ==,
                       g_str_equal (wrong[i].left_out, "row") ? 1 : 0);

      JsonObject *fault
          = json_array_get_object_element (json_object_get_array_member (answer, "fault_list"), 0);

      g_assert_cmpstr (json_object_get_string_member (fault, "file"), ==, "cases.csv");
      g_assert_cmpint (json_object_get_int_member (fault, "row"), ==, 4);
      g_assert_cmpstr (json_object_get_string_member_with_default (fault, "column", NULL), ==,
                       wrong[i].column);
      g_assert_cmpstr (json_object_get_string_member (fault, "left_out"), ==, wrong[i].left_out);
      g_assert_nonnull (strstr (json_object_get_string_member (fault, "message"), wrong[i].part));
    }
}

/* Without the day of today one mistyped year does not decide which year is looked at. */
static void
test_a_year_that_stands_alone (void)
{
  GString *list = g_string_new (CASES "B-1,,2062-10-02,2062-10-02,\n");

  for (guint i = 0; i < 8; i++)
    g_string_append_printf (list, "A-%u,,2023-10-02,2023-10-02,\n", i);

  g_autoptr (JsonObject) answer = ask_list (ASKED "}", list->str);

  g_assert_cmpstr (json_object_get_string_member (answer, "to"), ==, "2024-03-31");
  g_string_free (list, TRUE);
}

/* In XML it is the line, and a return of a year to come is taken for one without a year. */
static void
test_faults_of_a_census (void)
{
  g_autoptr (JsonObject) answer = ask_list (
      ASKED ", \"on\": \"2024-03-31\"}",
      "<Message><Header><ReferenceDate>2204-03-31</ReferenceDate></Header>\n"
      "<Children><Child><LAchildID>C-1</LAchildID>\n"
      "<CINdetails><CINreferralDate>2023-10-02</CINreferralDate></CINdetails></Child>\n"
      "<Child><CINdetails><CINreferralDate>2023-10-02</CINreferralDate></CINdetails></Child>\n"
      "</Children></Message>");
  JsonArray *faults = json_object_get_array_member (answer, "fault_list");
  JsonObject *year = json_array_get_object_element (faults, 0);
  JsonObject *child = json_array_get_object_element (faults, 1);

  g_assert_cmpstr (json_object_get_string_member (answer, "to"), ==, "2024-03-31");
  g_assert_cmpint (json_object_get_int_member (answer, "children"), ==, 1);
  g_assert_cmpint (json_object_get_int_member (year, "line"), ==, 1);
  g_assert_cmpstr (json_object_get_string_member (year, "column"), ==, "ReferenceDate");
  g_assert_cmpint (json_object_get_int_member (child, "line"), ==, 4);
  g_assert_cmpstr (json_object_get_string_member (child, "left_out"), ==, "row");
}

/* --- behind a measure */

static JsonObject *
find_measure (JsonObject *answer, const char *id)
{
  JsonArray *measures = json_object_get_array_member (answer, "measures");

  for (guint i = 0; i < json_array_get_length (measures); i++)
    if (g_str_equal (
            json_object_get_string_member (json_array_get_object_element (measures, i), "id"), id))
      return json_array_get_object_element (measures, i);

  return NULL;
}

/* Each measure has as many rows as it counts, and as many of them in its numerator. */
static void
test_children_of_each_measure (void)
{
  g_autoptr (JsonObject) answer = parse (ask_census (ASKED "}"));
  JsonArray *measures = json_object_get_array_member (answer, "measures");

  g_assert_false (json_object_has_member (answer, "counted"));
  g_assert_cmpuint (json_array_get_length (measures), >=, 6);
  for (guint i = 0; i < json_array_get_length (measures); i++)
    {
      JsonObject *measure = json_array_get_object_element (measures, i);
      const char *id = json_object_get_string_member (measure, "id");
      g_autofree char *request = g_strdup_printf (ASKED ", \"measure\": \"%s\"}", id);
      g_autoptr (JsonObject) with = parse (ask_census (request));
      JsonObject *counted = json_object_get_object_member (with, "counted");
      JsonArray *rows = json_object_get_array_member (counted, "rows");
      guint hits = 0;

      for (guint j = 0; j < json_array_get_length (rows); j++)
        hits += json_object_get_boolean_member (json_array_get_object_element (rows, j),
                                                "in_numerator");
      g_test_message ("%s", id);
      g_assert_cmpstr (json_object_get_string_member (counted, "measure"), ==, id);
      g_assert_cmpint (json_object_get_int_member (measure, "denominator"), ==,
                       json_array_get_length (rows));
      g_assert_cmpint (json_object_get_int_member (measure, "numerator"), ==, hits);
    }
}

/* 45 working days from 2 October 2023 end on 4 December, and from 4 December on 8 February 2024:
 * three holidays lie between. */
static void
test_late_assessments (void)
{
  g_autoptr (JsonObject) answer
      = ask_list (ASKED ", \"year\": \"2023-24\", \"measure\": \"assessments-in-45-days\", "
                        "\"rows\": 2}",
                  CASES "A-1,,2023-10-02,2023-10-02,2023-12-04\n"
                        "A-2,,2023-10-02,2023-10-02,2023-12-14\n"
                        "A-3,,2023-12-04,2023-12-04,\n"
                        "A-4,,2023-12-04,,\n"
                        "A-5,,2023-10-02,2023-10-02,2023-11-01\n");
  JsonObject *late = get_row (answer, "counted", 0);
  JsonObject *left_out
      = json_object_get_object_member (find_measure (answer, "assessments-in-45-days"), "left_out");

  g_assert_cmpint (
      json_object_get_int_member (json_object_get_object_member (answer, "counted"), "number"), ==,
      3);
  g_assert_cmpstr (json_object_get_string_member (late, "child"), ==, "A-2");
  g_assert_false (json_object_get_boolean_member (late, "in_numerator"));
  g_assert_cmpstr (json_object_get_string_member (late, "due"), ==, "2023-12-04");
  g_assert_cmpstr (json_object_get_string_member (late, "done"), ==, "2023-12-14");
  g_assert_cmpint (json_object_get_int_member (late, "days_late"), ==, 10);
  /* One that was begun, and one that was not. */
  g_assert_cmpint (json_object_get_int_member (left_out, "number"), ==, 2);
  g_assert_cmpstr (json_object_get_string_member (left_out, "reason"), ==, "overdue");
}

/* The lists of one child in two files, one after the other. */
static void
test_several_files (void)
{
  const char *first = LIST, *second = "Child ID;Assessment start date\nA-1;2023-05-02\nA-2;\n";
  g_autofree char *both = g_strconcat (first, second, NULL);
  const int64_t sizes[] = {(int64_t)strlen (first), (int64_t)strlen (second)};
  g_autoptr (JsonObject) answer
      = parse (safeguard_plain_caseload (door, ASKED "}", both, sizes, 2, NULL, NULL));
  JsonArray *files = json_object_get_array_member (answer, "files");

  g_assert_cmpint (json_object_get_int_member (answer, "children"), ==, 2);
  g_assert_cmpstr (json_object_get_string_member (json_array_get_object_element (files, 1), "name"),
                   ==, "file 2");
}

/* --- what is given wrongly */

static void
test_wrong_requests (void)
{
  static const struct
  {
    const char *request, *code, *part;
  } wrong[] = {
      {"{", "malformed-text", ""},
      {"{}", "missing-key", "safeguard-request"},
      {"{\"safeguard-request\": 1}", "missing-key", "verb"},
      {"{\"safeguard-request\": 2, \"verb\": \"caseload\"}", "newer-format", "format 2"},
      {"{\"safeguard-request\": 1, \"verb\": \"assess\"}", "unknown-verb", "caseload"},
      {ASKED ", \"file\": []}", "unknown-key", "file"},
      {ASKED ", \"files\": []}", "wrong-value", "names (0)"},
      {ASKED ", \"files\": [\"a\", \"b\"]}", "wrong-value", "names (2)"},
      {ASKED ", \"files\": [[]]}", "wrong-type", ""},
      {ASKED ", \"rows\": -1}", "out-of-range", ""},
      {ASKED ", \"year\": \"soon\"}", "impossible-date", ""},
      {ASKED ", \"policy\": \"atlantis\"}", "unknown-area", ""},
      {ASKED ", \"measure\": \"happiness\"}", "wrong-value", "no measure"},
      {ASKED ", \"measure\": \"from-referral\"}", "wrong-value", "no measure"},
      {ASKED ", \"year\": \"2023-24\", \"on\": \"2022-12-15\"}", "wrong-value", "1 Apr 2023"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (wrong); i++)
    {
      g_test_message ("%s", wrong[i].request);
      expect_error (ask_census (wrong[i].request), wrong[i].code, wrong[i].part);
    }
  g_assert_null (ask_census (NULL));
  g_assert_nonnull (strstr (safeguard_plain_last_error (), "the request is NULL"));
}

static char *
ask_bytes (const char *bytes, int64_t size)
{
  return safeguard_plain_caseload (door, ASKED ", \"files\": [\"a file\"]}", bytes, &size, 1, NULL,
                                   NULL);
}

static void
test_wrong_files (void)
{
  static const char password[64] = "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"
                                   "E\0n\0c\0r\0y\0p\0t\0e\0d\0P\0a\0c\0k\0a\0g\0e";
  static const char garbage[] = "\x00\x01\xfe\xff\x80 nothing that anybody wrote";
  const int64_t too_much[] = {INT64_MAX, INT64_MAX};

  expect_error (safeguard_plain_caseload (door, ASKED "}", LIST, too_much, 0, NULL, NULL),
                "wrong-value", "no file");
  expect_error (safeguard_plain_caseload (door, ASKED "}", LIST, too_much, -1, NULL, NULL),
                "wrong-value", "negative");
  expect_error (safeguard_plain_caseload (door, ASKED "}", LIST, NULL, 1, NULL, NULL),
                "wrong-value", "no file");
  expect_error (safeguard_plain_caseload (door, ASKED "}", LIST, too_much, 2, NULL, NULL),
                "wrong-value", "size is out of range");
  expect_error (ask_bytes (LIST, -1), "wrong-value", "size is out of range");
  expect_error (ask_bytes (NULL, 10), "wrong-value", "data is NULL");
  expect_error (ask_bytes (NULL, 0), "unknown-column", "");
  expect_error (ask_bytes (password, sizeof password), "not-utf8", "password");
  expect_error (ask_bytes (garbage, sizeof garbage), "unknown-column", "");
  expect_error (ask_bytes ("PK\3\4 and no more", 16), "malformed-text", "damaged");
  expect_error (ask_bytes ("<Children>", 10), "malformed-text", "");

  const int64_t size = strlen (LIST);

  expect_error (safeguard_plain_caseload (door, ASKED ", \"on\": \"2020-01-01\"}", LIST, &size, 1,
                                          NULL, NULL),
                "wrong-value", "later than today, Wed 1 Jan 2020");
}

static void
test_closed (void)
{
  const int64_t size = strlen (LIST);

  g_assert_null (safeguard_plain_caseload (0, ASKED "}", LIST, &size, 1, NULL, NULL));
  g_assert_nonnull (strstr (safeguard_plain_last_error (), "no door"));
}

/* --- watched */

typedef struct
{
  int64_t read, all, until; /* stopped once so much was read */
} Watch;

static int
watch (int64_t read, int64_t all, void *user)
{
  Watch *self = user;

  g_assert_cmpint (read, >=, self->read);
  g_assert_cmpint (read, <=, all);
  self->read = read;
  self->all = all;

  return read >= self->until;
}

static GString *
make_list (void)
{
  GString *list = g_string_new (LIST);

  for (guint i = 0; i < 50000; i++)
    g_string_append_printf (list, "B-%u,2023-05-02\n", i);

  return list;
}

/* Many times the children of the census. */
static GString *
make_census (void)
{
  gsize length;
  g_autofree char *census = read_census (&length);
  const char *from = strstr (census, "<Children>") + strlen ("<Children>");
  const char *to = strstr (census, "</Children>");
  GString *all = g_string_new_len (census, from - census);

  for (guint i = 0; i < 200; i++)
    g_string_append_len (all, from, to - from);
  g_string_append (all, to);

  return all;
}

static void
expect_watched (GString *file)
{
  const int64_t size = (int64_t)file->len;
  Watch whole = {.until = INT64_MAX}, half = {.until = size / 2};
  char *answer = safeguard_plain_caseload (door, ASKED "}", file->str, &size, 1, watch, &whole);

  g_assert_null (strstr (answer, "\"error\""));
  safeguard_plain_free (answer);
  g_assert_cmpint (whole.read, ==, size);
  g_assert_cmpint (whole.all, ==, size);

  expect_error (safeguard_plain_caseload (door, ASKED "}", file->str, &size, 1, watch, &half),
                "stopped", "cancelled");
  g_assert_cmpint (half.read, <, size);
  g_string_free (file, TRUE);
}

static void
test_watched (void)
{
  expect_watched (make_list ());
  expect_watched (make_census ());
}

/* --- many threads */

static gpointer
ask_again (gpointer expected)
{
  for (guint i = 0; i < 20; i++)
    {
      char *answer = ask_census (ASKED "}");

      g_assert_cmpstr (answer, ==, expected);
      safeguard_plain_free (answer);
    }

  return NULL;
}

static void
test_threads (void)
{
  char *expected = ask_census (ASKED "}");
  GThread *threads[8];

  for (guint i = 0; i < G_N_ELEMENTS (threads); i++)
    threads[i] = g_thread_new ("asks", ask_again, expected);
  for (guint i = 0; i < G_N_ELEMENTS (threads); i++)
    g_thread_join (threads[i]);
  safeguard_plain_free (expected);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  door = safeguard_plain_open (NULL);
  g_test_add_func ("/door/caseload/as-the-command", test_as_the_command);
  g_test_add_func ("/door/caseload/who-is-overdue", test_who_is_overdue);
  g_test_add_func ("/door/caseload/as-of-a-day", test_as_of_a_day);
  g_test_add_func ("/door/caseload/who-works-with-them", test_who_works_with_them);
  g_test_add_func ("/door/caseload/a-list-of-workers", test_a_list_of_workers);
  g_test_add_func ("/door/caseload/one-wrong-value", test_one_wrong_value);
  g_test_add_func ("/door/caseload/a-year-that-stands-alone", test_a_year_that_stands_alone);
  g_test_add_func ("/door/caseload/faults-of-a-census", test_faults_of_a_census);
  g_test_add_func ("/door/caseload/children-of-each-measure", test_children_of_each_measure);
  g_test_add_func ("/door/caseload/late-assessments", test_late_assessments);
  g_test_add_func ("/door/caseload/several-files", test_several_files);
  g_test_add_func ("/door/caseload/wrong-requests", test_wrong_requests);
  g_test_add_func ("/door/caseload/wrong-files", test_wrong_files);
  g_test_add_func ("/door/caseload/closed", test_closed);
  g_test_add_func ("/door/caseload/watched", test_watched);
  g_test_add_func ("/door/caseload/threads", test_threads);

  int status = g_test_run ();

  safeguard_plain_close (door);

  return status;
}
