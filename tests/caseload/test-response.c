/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>
#include <string.h>

/* The summary, tables and documents of a caseload, through safeguard_door_ask(). */

/* 45 working days from 11 September 2023 end on 13 November, and from 5 February 2024 on 10 April.
 * So A-1 was 7 days late, A-2 is 139 days overdue on 31 March, and A-3 is due soon. */
#define HEADINGS "Child ID,Date of referral,Assessment start date,Assessment completed,Team\n"
#define CASES                                                                                      \
  HEADINGS "A-1,2023-09-11,2023-09-11,2023-11-20,North\n"                                          \
           "A-2,2023-09-11,2023-09-11,,South\n"                                                    \
           "A-3,2024-02-05,2024-02-05,,\n"
#define YEAR "\"year\": \"2023-24\""

static SafeguardDoor *door;

static char *
make_request (const char *keys)
{
  return g_strdup_printf ("{\"safeguard-request\": 1, \"verb\": \"caseload\", %s}", keys);
}

static SafeguardResponse *
try_to_ask (const char *keys, GError **error)
{
  g_autofree char *request = make_request (keys);
  g_autoptr (GBytes) bytes = g_bytes_new_static (CASES, strlen (CASES));
  g_autoptr (SafeguardInput) input = safeguard_input_new_for_bytes (bytes, "cases.csv");

  return safeguard_door_ask (door, request, (SafeguardInput *[]){input, NULL}, NULL, NULL, NULL,
                             error);
}

static SafeguardResponse *
ask (const char *keys)
{
  g_autoptr (GError) error = NULL;
  SafeguardResponse *response = try_to_ask (keys, &error);

  g_assert_no_error (error);

  return response;
}

static JsonObject *
ask_json (const char *keys)
{
  g_autoptr (SafeguardResponse) response = ask (keys);
  g_autofree char *text = safeguard_response_to_json (response, NULL);
  g_autoptr (JsonNode) node = json_from_string (text, NULL);

  return json_node_dup_object (node);
}

/* The table is read after its response has been freed. */
static void
assert_cell (const char *keys, const char *id, guint row, const char *column, const char *expected)
{
  SafeguardResponse *response = ask (keys);
  g_autoptr (SafeguardTable) table = safeguard_response_make_table (response, id, NULL);

  g_object_unref (response);
  g_assert_cmpstr (safeguard_table_get_id (table), ==, id);

  g_autofree char *cell = safeguard_table_format_cell (
      table, row, (guint)safeguard_table_find_column (table, column));

  g_assert_cmpstr (cell, ==, expected);
}

static void
test_tables (void)
{
  assert_cell (YEAR, "overdue", 0, "child", "A-2");
  assert_cell (YEAR, "overdue", 0, "team", "South");
  assert_cell (YEAR, "overdue", 0, "due", "13 Nov 2023");
  assert_cell (YEAR, "overdue", 0, "days_late", "139");
  assert_cell (YEAR, "due_soon", 0, "due", "10 Apr 2024");
  assert_cell (YEAR, "due_soon", 0, "days_late", "");
  assert_cell (YEAR, "due", 1, "state", "running");
  assert_cell (YEAR, "duties", 0, "late", "1");
  assert_cell (YEAR, "measures", 0, "percent", "0%");
  assert_cell (YEAR, "measures", 0, "left_out", "1");
  assert_cell (YEAR ", \"measure\": \"Assessments\"", "counted", 0, "days_late", "7");
  assert_cell (YEAR ", \"rows\": 0", "overdue", 0, "child", "A-2");
  assert_cell (YEAR ", \"publish\": true", "measures", 0, "denominator", "*");
  assert_cell ("\"period\": [\"2023-24\", \"2023-12-31\"]", "overdue_2", 0, "days_late", "48");
}

static void
test_summary (void)
{
  g_autoptr (JsonObject) answer = ask_json (YEAR);
  JsonObject *summary = json_object_get_object_member (answer, "summary");

  g_assert_cmpstr (json_object_get_string_member (summary, "short"), ==, "1 overdue, 1 due soon");
  g_assert_cmpstr (json_object_get_string_member (summary, "urgency"), ==, "by");
  g_assert_cmpuint (json_array_get_length (json_object_get_array_member (summary, "steps")), ==, 2);
}

static char *
read_document (SafeguardResponse *response, const char *name)
{
  g_autoptr (GBytes) bytes = safeguard_response_make_document (response, name, NULL);

  g_assert_nonnull (bytes);

  return g_strndup (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));
}

static void
test_every_part_can_be_made (void)
{
  static const char *const requests[]
      = {YEAR ", \"measure\": \"assessments\"", YEAR ", \"publish\": true, \"by\": \"Team\"",
         "\"period\": [\"2023-24 Q3\", \"2023-24\"]"};

  for (guint i = 0; i < G_N_ELEMENTS (requests); i++)
    {
      g_autoptr (SafeguardResponse) response = ask (requests[i]);
      gboolean is_published = strstr (requests[i], "publish") != NULL;

      for (const char *const *id = safeguard_response_get_table_ids (response); *id != NULL; id++)
        {
          g_autoptr (SafeguardTable) table = safeguard_response_make_table (response, *id, NULL);
          g_autofree char *csv = safeguard_table_to_csv (table);

          g_assert_false (is_published && strstr (csv, "A-2") != NULL);
        }
      for (const char *const *name = safeguard_response_get_document_names (response);
           *name != NULL; name++)
        {
          /* The library may have been built without a workbook writer. */
          g_autofree char *text
              = g_str_has_suffix (*name, ".xlsx") ? NULL : read_document (response, *name);
          gboolean is_private = safeguard_response_is_document_private (response, *name);

          g_assert_cmpint (is_private, ==, !is_published);
          g_assert_true (is_private || text == NULL || strstr (text, "A-2") == NULL);
        }
    }
}

static void
test_documents_in_json (void)
{
  static const char *const documents[][2] = {
      {"csv", "due.csv"}, {"ics", "due.ics"}, {"jsonl", "children.jsonl"}, {"svg", "measures.svg"}};
  const char *keys = YEAR ", \"csv\": \"due\", \"ics\": true, \"jsonl\": true, \"svg\": true, "
                          "\"at\": \"2024-04-02T09:00:00Z\"";
  g_autoptr (SafeguardResponse) response = ask (keys);
  g_autoptr (JsonObject) answer = ask_json (keys);
  g_autoptr (JsonObject) checked = ask_json (YEAR ", \"svg\": \"document\"");

  for (guint i = 0; i < G_N_ELEMENTS (documents); i++)
    {
      g_autofree char *text = read_document (response, documents[i][1]);

      g_assert_cmpstr (json_object_get_string_member (answer, documents[i][0]), ==, text);
    }

  g_auto (GStrv) parts = g_strsplit (json_object_get_string_member (answer, "csv"), "\r\n", 3);

  g_assert_cmpuint (g_strv_length (parts), ==, 3);
  g_assert_cmpstr (parts[0], ==,
                   "\"child\",\"what\",\"state\",\"from\",\"due\",\"team\",\"worker\"");
  /* This row says what was not checked. */
  g_assert_nonnull (strstr (parts[1], ",\"incomplete\","));
  g_assert_cmpstr (
      parts[2], ==,
      "\"A-2\",\"Assessment\",\"overdue\",\"2023-09-11\",\"2023-11-13\",\"South\",\"\"\r\n"
      "\"A-3\",\"Assessment\",\"running\",\"2024-02-05\",\"2024-04-10\",\"\",\"\"\r\n");
  g_assert_nonnull (
      strstr (json_object_get_string_member (answer, "ics"), "DTSTAMP:20240402T090000Z"));
  g_assert_false (json_object_has_member (checked, "svg"));
}

static void
test_one_child (void)
{
  g_autoptr (SafeguardResponse) response = ask (YEAR ", \"child\": \"A-2\"");
  g_autoptr (JsonObject) answer = ask_json (YEAR ", \"child\": \"A-2\"");

  g_assert_nonnull (safeguard_response_get_summary (response));
  g_assert_cmpstr (
      json_object_get_string_member (json_object_get_object_member (answer, "result"), "id"), ==,
      "A-2");
}

static void
test_rejected (void)
{
  static const char *const requests[] = {
      "\"publish\": true, \"ics\": true",
      "\"publish\": true, \"jsonl\": true",
      "\"publish\": true, \"svg\": \"document\"",
      "\"publish\": true, \"csv\": \"overdue\"",
      "\"publish\": true, \"child\": \"A-2\"",
      "\"period\": [\"2023-24\", \"2022-23\"], \"ics\": true",
      "\"rolling\": true, \"svg\": true",
      "\"csv\": \"counted\"",
      "\"measure\": \"plans\"",
      "\"child\": \"A-2\", \"workbook\": true",
      "\"year\": \"2024-25\", \"on\": \"2024-03-31\"",
  };
  g_autoptr (SafeguardResponse) future
      = ask ("\"year\": \"2024-25\", \"on\": \"2024-03-31\", \"future\": true");

  g_assert_nonnull (future);
  for (guint i = 0; i < G_N_ELEMENTS (requests); i++)
    {
      g_autoptr (GError) error = NULL;

      g_test_message ("%s", requests[i]);
      g_assert_null (try_to_ask (requests[i], &error));
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE);
    }
}

typedef struct
{
  GCancellable *cancellable;
  guint64 done;
} Progress;

static void
cancel_at_once (guint64 done, guint64 total, gpointer data)
{
  Progress *self = data;

  self->done = done;
  if (done > 0)
    g_cancellable_cancel (self->cancellable);
}

static void
test_cancelling (void)
{
  GString *list = g_string_new (HEADINGS);

  for (guint i = 0; i < 50000; i++)
    g_string_append_printf (list, "B-%u,2023-09-11,,,\n", i);

  g_autoptr (GBytes) bytes = g_string_free_to_bytes (list);
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_bytes (bytes);
  g_autoptr (SafeguardInput) input = safeguard_input_new_for_stream (stream, "long.csv");
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autofree char *request = make_request (YEAR);
  g_autoptr (GError) error = NULL;
  Progress progress = {cancellable};

  g_assert_null (safeguard_door_ask (door, request, (SafeguardInput *[]){input, NULL}, cancellable,
                                     cancel_at_once, &progress, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  g_assert_cmpuint (progress.done, >, 0);
  g_assert_cmpuint (progress.done, <, g_bytes_get_size (bytes) / 2);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);

  door = safeguard_door_new (catalogue);
  g_test_add_func ("/caseload/response/tables", test_tables);
  g_test_add_func ("/caseload/response/summary", test_summary);
  g_test_add_func ("/caseload/response/every-part", test_every_part_can_be_made);
  g_test_add_func ("/caseload/response/documents-in-json", test_documents_in_json);
  g_test_add_func ("/caseload/response/one-child", test_one_child);
  g_test_add_func ("/caseload/response/rejected", test_rejected);
  g_test_add_func ("/caseload/response/cancelling", test_cancelling);

  int status = g_test_run ();

  g_object_unref (door);

  return status;
}
