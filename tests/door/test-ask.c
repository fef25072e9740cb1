/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <json-glib/json-glib.h>
#include <math.h>
#include <safeguard/safeguard.h>
#include <string.h>

/* Requests with files: inputs, responses, tables, the yearly report, progress and cancelling. */

#define REQUEST(members) "{\"safeguard-request\": 1, " members "}"
#define YEAR REQUEST ("\"verb\": \"year\", \"on\": \"2025-12-31\"")
#define CASELOAD REQUEST ("\"verb\": \"caseload\"")
#define ASSESS REQUEST ("\"verb\": \"assess\", \"policy\": \"stockport\", \"on\": \"2019-10-07\"")
#define N_CHILDREN 4000

static SafeguardDoor *door;
static const char *office, *census_path;

/* Large enough to be read in several parts. (transfer full) */
static GBytes *
make_census (void)
{
  GString *text = g_string_new ("<Message><Header><CollectionDetails><Collection>CIN</Collection>"
                                "<Year>2024</Year></CollectionDetails></Header><Children>");

  for (guint i = 0; i < N_CHILDREN; i++)
    g_string_append_printf (
        text,
        "<Child><ChildIdentifiers><LAchildID>C-%u</LAchildID></ChildIdentifiers>"
        "<CINdetails><CINreferralDate>2023-05-02</CINreferralDate></CINdetails></Child>\n",
        i);
  g_string_append (text, "</Children></Message>");

  return g_string_free_to_bytes (text);
}

/* Takes @input, which may be NULL. */
static SafeguardResponse *
try_asking (const char *request, SafeguardInput *input, GError **error)
{
  g_autoptr (SafeguardInput) taken = input;

  return safeguard_door_ask (door, request, (SafeguardInput *[]){taken, NULL}, NULL, NULL, NULL,
                             error);
}

static SafeguardResponse *
ask (const char *request, SafeguardInput *input)
{
  g_autoptr (GError) error = NULL;
  SafeguardResponse *response = try_asking (request, input, &error);

  g_assert_no_error (error);

  return response;
}

static SafeguardInput *
input_for_text (const char *text)
{
  g_autoptr (GBytes) bytes = g_bytes_new (text, strlen (text));

  return safeguard_input_new_for_bytes (bytes, NULL);
}

/* Takes @text. */
static JsonObject *
parse (char *text)
{
  g_autofree char *taken = text;
  g_autoptr (JsonNode) root = json_from_string (taken, NULL);

  g_assert_nonnull (root);

  return json_node_dup_object (root);
}

static gint64
count_children (SafeguardResponse *response)
{
  g_autoptr (JsonObject) answer = parse (safeguard_response_to_json (response, NULL));

  return json_object_get_int_member (answer, "children");
}

/* Takes @book. */
static void
assert_workbook (GBytes *book, const GError *error)
{
  g_autoptr (GBytes) taken = book;

  if (!HAVE_WORKBOOKS)
    {
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_FILE_UNWRITABLE);
      return;
    }
  g_assert_no_error (error);
  g_assert_cmpmem (g_bytes_get_data (taken, NULL), 2, "PK", 2);
}

static void
assert_written (GOutputStream *stream, gconstpointer expected, gsize size)
{
  GMemoryOutputStream *memory = G_MEMORY_OUTPUT_STREAM (stream);

  g_assert_false (g_output_stream_is_closed (stream));
  g_assert_cmpmem (g_memory_output_stream_get_data (memory),
                   g_memory_output_stream_get_data_size (memory), expected, size);
}

static void
test_inputs (void)
{
  g_autofree char *actions = g_build_filename (office, "Actions.csv", NULL);
  const char *const cases[][2]
      = {{CASELOAD, census_path},
         {YEAR, actions},
         {REQUEST ("\"verb\": \"report\", \"on\": \"2026-06-01\""), actions}};

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GFile) file = g_file_new_for_path (cases[i][1]);
      g_autoptr (GInputStream) stream = G_INPUT_STREAM (g_file_read (file, NULL, NULL));
      g_autoptr (GBytes) bytes = g_file_load_bytes (file, NULL, NULL, NULL);
      g_autofree char *name = g_file_get_basename (file), *first = NULL;
      SafeguardInput *inputs[]
          = {safeguard_input_new_for_path (cases[i][1]), safeguard_input_new_for_file (file),
             safeguard_input_new_for_stream (stream, name),
             safeguard_input_new_for_bytes (bytes, name)};

      for (guint j = 0; j < G_N_ELEMENTS (inputs); j++)
        {
          g_assert_cmpstr (safeguard_input_get_name (inputs[j]), ==, name);
          g_assert_true ((safeguard_input_get_path (inputs[j]) != NULL) == (j < 2));

          g_autoptr (SafeguardResponse) response = ask (cases[i][0], inputs[j]);
          g_autofree char *json = safeguard_response_to_json (response, NULL);

          if (first == NULL)
            first = g_strdup (json);
          g_assert_nonnull (json);
          g_assert_cmpstr (json, ==, first);
        }
      g_assert_false (g_input_stream_is_closed (stream));
    }
}

static void
test_rejected (void)
{
  static const struct
  {
    const char *request, *path;
    SafeguardError code;
  } cases[] = {
      {CASELOAD, NULL, SAFEGUARD_ERROR_WRONG_VALUE},
      {CASELOAD, "no-such-file", SAFEGUARD_ERROR_FILE_UNREADABLE},
      {YEAR, "no-such-file", SAFEGUARD_ERROR_FILE_UNREADABLE},
      {ASSESS, "no-such-file", SAFEGUARD_ERROR_FILE_UNREADABLE},
      {REQUEST ("\"verb\": \"caseload\", \"owner\": \"police\""), NULL,
       SAFEGUARD_ERROR_UNKNOWN_KEY},
      {REQUEST ("\"verb\": \"caselaod\""), NULL, SAFEGUARD_ERROR_UNKNOWN_VERB},
      {"{", NULL, SAFEGUARD_ERROR_MALFORMED_TEXT},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (try_asking (
          cases[i].request,
          cases[i].path != NULL ? safeguard_input_new_for_path (cases[i].path) : NULL, &error));
      g_assert_error (error, SAFEGUARD_ERROR, (int)cases[i].code);
    }
}

static void
test_misspelt_type_with_a_folder (void)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResponse) response
      = try_asking (REQUEST ("\"verb\": \"yeer\""), safeguard_input_new_for_path (office), &error);

  g_assert_null (response);
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_VERB);
}

static void
test_without_files (void)
{
  const char *request
      = REQUEST ("\"verb\": \"due\", \"clock\": \"rapid review\", \"from\": \"2026-01-05\"");
  g_autoptr (SafeguardResponse) response = ask (request, NULL);
  g_autofree char *json = safeguard_response_to_json (response, NULL);
  g_autofree char *expected = safeguard_door_answer (door, request);
  g_autoptr (SafeguardResponse) harm
      = ask (ASSESS, input_for_text ("{\"present\": [\"significant-harm\"]}"));
  g_autoptr (JsonObject) answer = parse (safeguard_response_to_json (harm, NULL));
  SafeguardSummary *summary = safeguard_response_get_summary (harm);

  g_assert_cmpstr (json, ==, expected);
  g_assert_null (safeguard_response_get_table_ids (response)[0]);
  g_assert_null (safeguard_response_get_document_names (response)[0]);
  g_assert_cmpint (safeguard_summary_get_action (summary), >=, SAFEGUARD_ACTION_REFER_TODAY);
  g_assert_cmpstr (safeguard_summary_get_headline (summary), ==,
                   json_object_get_string_member (json_object_get_object_member (answer, "summary"),
                                                  "headline"));
}

static void
test_danger_in_a_rejected_request (void)
{
  g_autoptr (SafeguardResponse) response
      = ask (ASSESS, input_for_text ("{\"present\": [\"immediate-danger\""));
  g_autoptr (JsonObject) answer = parse (safeguard_response_to_json (response, NULL));

  g_assert_true (json_object_has_member (answer, "error"));
  g_assert_cmpint (safeguard_summary_get_action (safeguard_response_get_summary (response)), ==,
                   SAFEGUARD_ACTION_EMERGENCY);
}

#define ON(verb, members)                                                                          \
  REQUEST ("\"verb\": \"" verb "\", \"policy\": \"england\", \"on\": \"2026-06-01\"" members)
#define HARM "{\"present\": [\"significant-harm\"]}"
#define DANGER "{\"present\": [\"immediate-danger\"]}"
#define MISSING "no-such-file"
#define COMPARE(members)                                                                           \
  REQUEST ("\"verb\": \"policy-compare\", \"first\": \"stockport-2017\", \"second\": "             \
           "\"stockport-2019\"" members)

/* Each of @texts is the content of an input, or MISSING. */
static SafeguardResponse *
try_with_texts (const char *request, const char *const *texts, GError **error)
{
  SafeguardInput *inputs[4] = {NULL};

  for (guint i = 0; texts[i] != NULL; i++)
    inputs[i] = g_str_equal (texts[i], MISSING) ? safeguard_input_new_for_path (MISSING)
                                                : input_for_text (texts[i]);

  SafeguardResponse *response = safeguard_door_ask (door, request, inputs, NULL, NULL, NULL, error);

  for (guint i = 0; inputs[i] != NULL; i++)
    g_object_unref (inputs[i]);

  return response;
}

static void
test_unused_inputs (void)
{
  static const struct
  {
    const char *request, *texts[4];
  } cases[] = {
      {ASSESS, {HARM, HARM}},
      {ON ("assess", ", \"input\": " HARM), {HARM}},
      {ON ("assess", ", \"input-text\": \"{}\""), {HARM}},
      {ON ("who", ""), {HARM}},
      {ON ("risk", ", \"score\": 4"), {HARM}},
      {ON ("diary", ", \"inputs\": []"), {HARM}},
      {ON ("redate", ", \"holidays\": []"), {HARM}},
      {ON ("fund-import", ", \"input-text\": \"a\""), {HARM, HARM}},
      {COMPARE (""), {HARM, DANGER}},
      {COMPARE (", \"input\": " HARM), {HARM}},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;

      g_assert_null (try_with_texts (cases[i].request, cases[i].texts, &error));
      g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_WRONG_VALUE);
    }
}

static void
test_inputs_with_keys (void)
{
  static const struct
  {
    const char *request, *texts[3];
  } cases[] = {
      {ON ("diary", ""), {"[]", "[]"}},
      {COMPARE (""), {HARM}},
      {REQUEST ("\"verb\": \"policy-check\", \"scenarios-text\": \"[]\""), {"{}"}},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (SafeguardResponse) response
          = try_with_texts (cases[i].request, cases[i].texts, &error);

      g_assert_no_error (error);
      g_assert_nonnull (response);
    }
}

static void
test_danger_with_rejected_inputs (void)
{
  static const struct
  {
    const char *request, *texts[3], *code;
  } cases[] = {
      {ASSESS, {HARM, DANGER}, "wrong-value"},
      {ON ("assess", ", \"input\": " DANGER), {HARM}, "wrong-value"},
      {ON ("who", ""), {DANGER}, "wrong-value"},
      {ON ("assess", ", \"input\": " DANGER), {MISSING}, "file-unreadable"},
      {ON ("diary", ""), {DANGER, MISSING}, "file-unreadable"},
      {ON ("diary", ""), {MISSING, DANGER}, "file-unreadable"},
      {"{", {MISSING, DANGER}, "malformed-text"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (SafeguardResponse) response
          = try_with_texts (cases[i].request, cases[i].texts, NULL);
      g_autoptr (JsonObject) answer = parse (safeguard_response_to_json (response, NULL));

      g_assert_cmpstr (
          json_object_get_string_member (json_object_get_object_member (answer, "error"), "code"),
          ==, cases[i].code);
      g_assert_cmpint (safeguard_summary_get_action (safeguard_response_get_summary (response)), ==,
                       SAFEGUARD_ACTION_EMERGENCY);
    }
}

static void
test_table (void)
{
  g_autoptr (SafeguardResponse) response = ask (YEAR, safeguard_input_new_for_path (office));
  g_autoptr (SafeguardTable) table = safeguard_response_make_table (response, "late", NULL);
  g_autoptr (GError) error = NULL;

  g_assert_true (g_strv_contains (safeguard_response_get_table_ids (response), "late"));
  g_assert_null (safeguard_response_make_table (response, "lte", &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_KEY);
  g_clear_error (&error);
  /* The table outlives its response. */
  g_clear_object (&response);

  guint what = (guint)safeguard_table_find_column (table, "what");
  guint due = (guint)safeguard_table_find_column (table, "due");
  guint late = (guint)safeguard_table_find_column (table, "days_late");
  g_autoptr (GDate) date = safeguard_table_dup_date (table, 0, due);
  g_autofree char *shown = safeguard_table_format_cell (table, 0, due);
  g_autofree char *csv = safeguard_table_to_csv (table), *html = safeguard_table_to_html (table);
  g_autoptr (JsonObject) json = parse (safeguard_table_to_json (table, NULL));
  GBytes *book = safeguard_table_to_workbook (table, &error);

  g_assert_cmpstr (safeguard_table_get_id (table), ==, "late");
  g_assert_cmpstr (safeguard_table_get_title (table), ==,
                   json_object_get_string_member (json, "title"));
  g_assert_cmpuint (safeguard_table_get_n_rows (table), ==, 3);
  g_assert_cmpint (safeguard_table_find_column (table, "none"), ==, -1);
  g_assert_cmpstr (safeguard_table_get_column_id (table, late), ==, "days_late");
  g_assert_cmpstr (safeguard_table_get_column_heading (table, late), ==, "Days late");
  g_assert_cmpint (safeguard_table_get_column_type (table, late), ==, SAFEGUARD_COLUMN_COUNT);
  g_assert_false (safeguard_table_is_detail_column (table, late));
  g_assert_true (
      safeguard_table_is_detail_column (table, safeguard_table_get_n_columns (table) - 1));
  g_assert_cmpint (g_date_get_month (date), ==, G_DATE_OCTOBER);
  g_assert_cmpstr (shown, ==, "31 Oct 2025");
  g_assert_null (safeguard_table_dup_date (table, 0, late));
  /* November and December. */
  g_assert_cmpfloat (safeguard_table_get_number (table, 0, late), ==, 30 + 31);
  g_assert_false (safeguard_table_has_number (table, 0, due));
  g_assert_false (safeguard_table_has_number (table, 2, late));
  g_assert_true (isnan (safeguard_table_get_number (table, 2, late)));
  g_assert_cmpstr (safeguard_table_get_text (table, 1, what), ==, "=1+1");
  g_assert_nonnull (strstr (csv, "\"'=1+1\""));
  g_assert_nonnull (strstr (html, "&lt;img"));
  assert_workbook (book, error);
}

static void
test_streams (void)
{
  g_autoptr (SafeguardResponse) response = ask (YEAR, safeguard_input_new_for_path (office));
  g_autofree char *json = safeguard_response_to_json (response, NULL);
  g_autofree char *line = g_strconcat (json, "\n", NULL);
  g_autoptr (GOutputStream) stream = g_memory_output_stream_new_resizable ();
  g_autoptr (GOutputStream) full = g_memory_output_stream_new (g_malloc (8), 8, NULL, g_free);
  g_autoptr (GCancellable) cancelled = g_cancellable_new ();
  g_autoptr (GError) error = NULL;
  const char *const *name = safeguard_response_get_document_names (response);

  g_assert_true (safeguard_response_write_json (response, stream, NULL, NULL));
  assert_written (stream, line, strlen (line));
  g_assert_false (safeguard_response_write_json (response, full, NULL, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE);
  g_clear_error (&error);
  while (!g_str_has_suffix (*name, ".html"))
    name++;

  g_autoptr (GBytes) page = safeguard_response_make_document (response, *name, NULL);
  g_autoptr (GOutputStream) second = g_memory_output_stream_new_resizable ();

  g_assert_true (safeguard_response_is_document_private (response, *name));
  g_assert_true (safeguard_response_is_document_private (response, "no-such.html"));
  g_assert_true (safeguard_response_write_document (response, *name, second, NULL, NULL));
  g_cancellable_cancel (cancelled);
  g_assert_false (safeguard_response_write_document (response, *name, second, cancelled, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  assert_written (second, g_bytes_get_data (page, NULL), g_bytes_get_size (page));
}

/* --- progress and cancelling */

typedef struct
{
  GThread *thread;      /* in which every call must come */
  GCancellable *cancel; /* at the first step; or NULL */
  guint n_steps, n_freed;
  guint64 done, total;
  GAsyncResult *result;
} Observer;

static void
observe (guint64 done, guint64 total, gpointer data)
{
  Observer *self = data;

  g_assert_true (g_thread_self () == self->thread);
  g_assert_null (self->result);
  g_assert_cmpuint (done, >=, self->done);
  self->n_steps++;
  self->done = done;
  self->total = total;
  g_cancellable_cancel (self->cancel);
}

static void
count_free (gpointer data)
{
  Observer *self = data;

  g_assert_true (g_thread_self () == self->thread);
  self->n_freed++;
}

static void
keep_result (GObject *source, GAsyncResult *result, gpointer data)
{
  ((Observer *)data)->result = g_object_ref (result);
}

/* The last six arguments of an async function. */
#define OBSERVED(cancellable, observer)                                                            \
  cancellable, observe, observer, count_free, keep_result, observer

/* (transfer full) */
static GAsyncResult *
wait_for (Observer *self)
{
  while (self->result == NULL || self->n_freed == 0)
    g_main_context_iteration (g_main_context_get_thread_default (), TRUE);
  g_assert_cmpuint (self->n_freed, ==, 1);

  return self->result;
}

static void
test_progress (void)
{
  g_autoptr (GBytes) census = make_census ();
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_bytes (census);
  g_autoptr (SafeguardInput) sized = safeguard_input_new_for_bytes (census, NULL);
  g_autoptr (SafeguardInput) unsized = safeguard_input_new_for_stream (stream, NULL);

  for (guint i = 0; i < 2; i++)
    {
      Observer observer = {g_thread_self ()};
      g_autoptr (SafeguardResponse) response = safeguard_door_ask (
          door, CASELOAD, (SafeguardInput *[]){i == 0 ? sized : unsized, NULL}, NULL, observe,
          &observer, NULL);

      g_assert_cmpint (count_children (response), ==, N_CHILDREN);
      g_assert_cmpuint (observer.n_steps, >, 2);
      g_assert_cmpuint (observer.done, ==, g_bytes_get_size (census));
      g_assert_cmpuint (observer.total, ==, i == 0 ? observer.done : 0);
    }
}

/* This also shows that a census is not read whole before the work begins. */
static void
test_stopping_one_record (void)
{
  const char *request
      = REQUEST ("\"verb\": \"record-evaluate\", \"policy\": \"leeds\", \"now\": \"2026-12-22\", "
                 "\"with-next-change\": true, \"input\": {\"safeguard-record\": 1, "
                 "\"kind\": \"concern\", \"id\": \"c-1\", \"area\": \"leeds\", \"events\": []}");
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardArea) area = safeguard_area_open ("leeds", &error);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, &error);

  g_cancellable_cancel (cancellable);
  g_cancellable_push_current (cancellable);

  g_autoptr (JsonObject) stopped = parse (safeguard_door_answer (door, request));
  /* A direct call is not a request, so it is never stopped. */
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_cancellable_pop_current (cancellable);

  g_autoptr (JsonObject) answered = parse (safeguard_door_answer (door, request));

  g_assert_cmpstr (
      json_object_get_string_member (json_object_get_object_member (stopped, "error"), "code"), ==,
      "stopped");
  g_assert_no_error (error);
  g_assert_nonnull (result);
  g_assert_true (json_object_has_member (answered, "summary"));
}

static void
cancel_and_evaluate (guint64 done, guint64 total, gpointer data)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardArea) area = safeguard_area_open ("leeds", NULL);
  g_autoptr (SafeguardAreaRecord) record = safeguard_area_create (area, "concern", NULL, NULL);

  g_cancellable_cancel (data);

  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate (record, NULL, NULL, &error);

  g_assert_no_error (error);
  g_assert_nonnull (result);
}

static void
test_callback_is_not_stopped (void)
{
  const char *request = REQUEST (
      "\"verb\": \"diary\", \"at\": \"2026-12-22\", \"inputs\": [{\"safeguard-record\": 1, "
      "\"kind\": \"concern\", \"id\": \"c-1\", \"area\": \"leeds\", \"events\": []}]");
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GError) error = NULL;

  g_assert_null (safeguard_door_ask (door, request, NULL, cancellable, cancel_and_evaluate,
                                     cancellable, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
}

static void
test_cancelling (void)
{
  g_autoptr (GBytes) census = make_census ();
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_bytes (census);
  g_autoptr (SafeguardInput) input = safeguard_input_new_for_stream (stream, NULL);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GError) error = NULL;
  Observer observer = {g_thread_self (), cancellable};

  g_assert_null (safeguard_door_ask (door, CASELOAD, (SafeguardInput *[]){input, NULL}, cancellable,
                                     observe, &observer, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
  g_assert_cmpuint (observer.n_steps, ==, 1);
  g_assert_cmpint (g_seekable_tell (G_SEEKABLE (stream)), <,
                   (goffset)g_bytes_get_size (census) / 2);
}

static void
test_async (void)
{
  g_autoptr (GMainContext) context = g_main_context_new ();
  g_autoptr (GBytes) census = make_census ();
  g_autoptr (SafeguardInput) input = safeguard_input_new_for_bytes (census, NULL);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GError) error = NULL;
  Observer first = {g_thread_self ()}, second = first;

  g_main_context_push_thread_default (context);
  safeguard_door_ask_async (door, CASELOAD, (SafeguardInput *[]){input, NULL},
                            OBSERVED (NULL, &first));
  safeguard_door_ask_async (door, CASELOAD, (SafeguardInput *[]){input, NULL},
                            OBSERVED (cancellable, &second));
  g_cancellable_cancel (cancellable);

  g_autoptr (GAsyncResult) answered = wait_for (&first), cancelled = wait_for (&second);
  g_autoptr (SafeguardResponse) response = safeguard_door_ask_finish (door, answered, NULL);

  g_main_context_pop_thread_default (context);
  g_assert_cmpint (count_children (response), ==, N_CHILDREN);
  g_assert_cmpuint (first.done, ==, g_bytes_get_size (census));
  g_assert_null (safeguard_door_ask_finish (door, cancelled, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
}

static void
test_year_and_caseload_async (void)
{
  g_autoptr (GFile) folder = g_file_new_for_path (office),
                    census = g_file_new_for_path (census_path);
  Observer first = {g_thread_self ()}, second = first;

  safeguard_year_read_async ((GFile *[]){folder, NULL}, NULL, OBSERVED (NULL, &first));
  safeguard_caseload_read_async ((GFile *[]){census, NULL}, NULL, NULL, NULL, NULL,
                                 OBSERVED (NULL, &second));

  g_autoptr (GAsyncResult) year_result = wait_for (&first), caseload_result = wait_for (&second);
  g_autoptr (SafeguardYear) year = safeguard_year_read_finish (year_result, NULL);
  g_autoptr (SafeguardCaseload) caseload = safeguard_caseload_read_finish (caseload_result, NULL);

  g_assert_cmpstr (safeguard_year_get_name (year), ==, "2025-26");
  g_assert_cmpuint (safeguard_caseload_get_n_children (caseload), ==, 10);
  g_assert_cmpuint (second.total, >, 0);
  g_assert_cmpuint (second.done, ==, second.total);
}

static void
test_report (void)
{
  g_autoptr (GDate) on = g_date_new_dmy (1, G_DATE_JUNE, 2026);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardReport) report = safeguard_report_read (
      (const char *[]){office, NULL}, NULL, "2025-26", NULL, on, NULL, NULL, NULL, NULL, &error);
  g_autoptr (SafeguardResponse) response
      = ask (REQUEST ("\"verb\": \"report\", \"on\": \"2026-06-01\", \"year\": \"2025-26\""),
             safeguard_input_new_for_path (office));

  g_assert_no_error (error);

  g_autofree char *json = safeguard_report_to_json (report, NULL);
  g_autofree char *expected = safeguard_response_to_json (response, NULL);
  g_autofree char *html = safeguard_report_to_html (report, NULL);
  const char *id = safeguard_report_get_table_ids (report)[0];
  g_autoptr (SafeguardTable) table = safeguard_report_make_table (report, id, NULL);
  g_autoptr (GBytes) draft = safeguard_report_to_docx (report, NULL);
  g_autoptr (GBytes) document = safeguard_response_make_document (response, "report.docx", NULL);
  GBytes *book = safeguard_report_to_workbook (report, &error);

  g_assert_cmpstr (json, ==, expected);
  g_assert_nonnull (
      strstr (json, safeguard_summary_get_headline (safeguard_report_get_summary (report))));
  g_assert_nonnull (strstr (html, "2025-26"));
  g_assert_cmpstr (safeguard_table_get_id (table), ==, id);
  g_assert_false (safeguard_response_is_document_private (response, "report.html"));
  g_assert_true (safeguard_response_is_document_private (response, "report.xlsx"));
  g_assert_false (safeguard_response_is_document_private (response, "report.docx"));
  g_assert_true (g_bytes_equal (draft, document));
  assert_workbook (book, error);
}

static void
test_report_async (void)
{
  g_autoptr (GFile) folder = g_file_new_for_path (office),
                    census = g_file_new_for_path (census_path);
  g_autoptr (GCancellable) cancellable = g_cancellable_new ();
  g_autoptr (GError) error = NULL;
  Observer first = {g_thread_self ()}, second = first;

  safeguard_report_read_async ((GFile *[]){folder, NULL}, (GFile *[]){census, NULL}, "2023-24",
                               NULL, NULL, NULL, OBSERVED (NULL, &first));
  safeguard_report_read_async ((GFile *[]){folder, NULL}, NULL, NULL, NULL, NULL, NULL,
                               OBSERVED (cancellable, &second));
  g_cancellable_cancel (cancellable);

  g_autoptr (GAsyncResult) made = wait_for (&first), cancelled = wait_for (&second);
  g_autoptr (SafeguardReport) report = safeguard_report_read_finish (made, &error);

  g_assert_no_error (error);
  /* This table comes from the census. */
  g_assert_true (g_strv_contains (safeguard_report_get_table_ids (report), "returns_in_full"));
  g_assert_cmpuint (first.done, >, 0);
  g_assert_null (safeguard_report_read_finish (cancelled, &error));
  g_assert_error (error, G_IO_ERROR, G_IO_ERROR_CANCELLED);
}

static gpointer
count_late (gpointer response)
{
  g_autoptr (SafeguardTable) table = safeguard_response_make_table (response, "late", NULL);

  g_assert_nonnull (safeguard_response_get_summary (response));

  return GUINT_TO_POINTER (safeguard_table_get_n_rows (table));
}

static void
test_threads (void)
{
  g_autoptr (SafeguardResponse) response = ask (YEAR, safeguard_input_new_for_path (office));
  GThread *threads[4];

  for (guint i = 0; i < G_N_ELEMENTS (threads); i++)
    threads[i] = g_thread_new (NULL, count_late, response);
  for (guint i = 0; i < G_N_ELEMENTS (threads); i++)
    g_assert_cmpuint (GPOINTER_TO_UINT (g_thread_join (threads[i])), ==, 3);
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);

  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, NULL);
  g_autoptr (SafeguardDoor) opened = safeguard_door_new (catalogue);
  g_autofree char *folder = g_test_build_filename (G_TEST_DIST, "office", NULL);
  g_autofree char *census
      = g_test_build_filename (G_TEST_DIST, "..", "..", "examples", "files", "census.xml", NULL);

  door = opened;
  office = folder;
  census_path = census;
  g_test_add_func ("/door/ask/inputs", test_inputs);
  g_test_add_func ("/door/ask/rejected", test_rejected);
  g_test_add_func ("/door/ask/misspelt-type-with-a-folder", test_misspelt_type_with_a_folder);
  g_test_add_func ("/door/ask/without-files", test_without_files);
  g_test_add_func ("/door/ask/danger-in-a-rejected-request", test_danger_in_a_rejected_request);
  g_test_add_func ("/door/ask/unused-inputs", test_unused_inputs);
  g_test_add_func ("/door/ask/inputs-with-keys", test_inputs_with_keys);
  g_test_add_func ("/door/ask/danger-with-rejected-inputs", test_danger_with_rejected_inputs);
  g_test_add_func ("/door/ask/table", test_table);
  g_test_add_func ("/door/ask/streams", test_streams);
  g_test_add_func ("/door/ask/progress", test_progress);
  g_test_add_func ("/door/ask/stopping-one-record", test_stopping_one_record);
  g_test_add_func ("/door/ask/callback-is-not-stopped", test_callback_is_not_stopped);
  g_test_add_func ("/door/ask/cancelling", test_cancelling);
  g_test_add_func ("/door/ask/async", test_async);
  g_test_add_func ("/door/ask/year-and-caseload-async", test_year_and_caseload_async);
  g_test_add_func ("/door/ask/report", test_report);
  g_test_add_func ("/door/ask/report-async", test_report_async);
  g_test_add_func ("/door/ask/threads", test_threads);

  return g_test_run ();
}
