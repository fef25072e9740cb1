/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The response to a caseload request. Each part is made only when someone asks for it. */
#include "safeguard-door-caseload-private.h"

#include <string.h>

#include "safeguard-case-periods-private.h"
#include "safeguard-caseload-icalendar-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-caseload-workbook-private.h"
#include "safeguard-door-place-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-summary-private.h"

#define WORKBOOK "caseload.xlsx"
#define PICTURE "measures.svg"
#define CALENDAR "due.ics"
#define CHILDREN "children.jsonl"
#define TREND_PAGE "trend.html"
#define CSV_ENDING ".csv"

#define WORKBOOK_NOTES "workbook_notes"
#define PICTURE_NOTES "picture_notes"

typedef struct
{
  SafeguardCaseloadRequest request;
  GPtrArray *periods;    /* of SafeguardCaseload */
  SafeguardTrend *trend; /* NULL unless it was asked for */

  /* Last year's figures, once they have been needed, or the reason why there are none. */
  GPtrArray *workbook_before;
  GError *workbook_gap;
  SafeguardCaseload *picture_before;
  GError *picture_gap;
} Content;

static void
content_free (gpointer data)
{
  Content *self = data;

  safeguard_caseload_request_clear (&self->request);
  g_clear_pointer (&self->trend, safeguard_trend_free);
  g_clear_pointer (&self->periods, g_ptr_array_unref);
  g_clear_pointer (&self->workbook_before, g_ptr_array_unref);
  g_clear_error (&self->workbook_gap);
  g_clear_object (&self->picture_before);
  g_clear_error (&self->picture_gap);
  g_free (self);
}

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Content, content_free)

static SafeguardSummary *
make_summary (gpointer content)
{
  const Content *self = content;

  return safeguard_caseload_make_summary (
      self->periods->pdata[safeguard_case_periods_find_latest (self->periods)],
      self->request.tables.threshold);
}

/* --- last year */

static void
look_back_for_workbook (Content *self)
{
  if (self->workbook_before == NULL && self->request.tables.threshold == 0)
    self->workbook_before = safeguard_case_periods_look_back (self->periods, &self->request.said,
                                                              &self->workbook_gap);
}

static void
look_back_for_picture (Content *self)
{
  SafeguardCaseload *caseload = self->periods->pdata[0];
  gint year = safeguard_day_number_get_financial_year (caseload->year.to) - 1;
  const SafeguardCaseOptions said
      = {.area = self->request.said.area,
         .catalogue = self->request.said.catalogue,
         .days = {safeguard_financial_year_begin (year), safeguard_financial_year_end (year)}};

  if (self->picture_before == NULL && self->picture_gap == NULL)
    self->picture_before = safeguard_caseload_count_period (caseload, &said, &self->picture_gap);
}

/* --- tables */

static SafeguardListing *
make_document_notes (const char *id, const GError *gap)
{
  SafeguardListing *notes = safeguard_caseload_begin_notes (id);

  if (gap != NULL)
    safeguard_caseload_add_note (
        notes, "last-year", g_strconcat ("The previous year is left out: ", gap->message, NULL));

  return notes;
}

static SafeguardListing *
make_table (gpointer content, const char *id, GError **error)
{
  Content *self = content;

  if (g_str_equal (id, WORKBOOK_NOTES))
    {
      look_back_for_workbook (self);
      return make_document_notes (id, self->workbook_gap);
    }
  if (g_str_equal (id, PICTURE_NOTES))
    {
      look_back_for_picture (self);
      return make_document_notes (id, self->picture_gap);
    }
  if (g_strv_contains (safeguard_trend_table_ids, id))
    return safeguard_trend_make_table (self->trend, id);
  if (!self->request.is_list)
    return safeguard_caseload_make_table (self->periods->pdata[0], id, &self->request.tables);

  const char *number = strrchr (id, '_');
  g_autofree char *name = g_strndup (id, (gsize)(number - id));
  SafeguardListing *table = safeguard_caseload_make_table (
      self->periods->pdata[g_ascii_strtoull (number + 1, NULL, 10) - 1], name,
      &self->request.tables);

  table->id = g_string_chunk_insert (table->texts, id);

  return table;
}

/* --- documents */

/* (transfer full) */
static char *
make_csv (const Content *self, const char *id, const SafeguardCaseFilter *filter)
{
  if (!g_strv_contains (safeguard_trend_table_ids, id))
    return safeguard_case_periods_to_csv (self->periods, id, &self->request.tables, filter,
                                          self->request.is_list);

  g_autoptr (SafeguardListing) table = safeguard_trend_make_table (self->trend, id);

  return safeguard_case_table_to_csv (table);
}

static GBytes *
make_document (gpointer content, const char *name, GError **error)
{
  Content *self = content;

  if (g_str_equal (name, WORKBOOK))
    {
      g_autoptr (GPtrArray) sheets
          = self->trend != NULL ? safeguard_trend_make_sheets (self->trend) : NULL;

      look_back_for_workbook (self);
      return safeguard_case_periods_to_workbook (self->periods, self->workbook_before, sheets,
                                                 self->request.tables.threshold, error);
    }
  if (g_str_equal (name, TREND_PAGE))
    return safeguard_response_take_text (safeguard_trend_to_html (self->trend));
  if (g_str_equal (name, PICTURE))
    {
      look_back_for_picture (self);
      return safeguard_response_take_text (
          safeguard_caseload_to_svg (self->periods->pdata[0], self->picture_before));
    }

  g_autofree char *id = g_strndup (name, strlen (name) - strlen (CSV_ENDING));

  return safeguard_response_take_text (make_csv (self, id, &(SafeguardCaseFilter){}));
}

static gboolean
write_children (SafeguardCaseload *caseload,
                GOutputStream *stream,
                GCancellable *cancellable,
                GError **error)
{
  for (guint i = 0; i < caseload->rows->ids->len; i++)
    {
      g_autofree char *json
          = safeguard_caseload_child_to_json (caseload, caseload->rows->ids->pdata[i], error);
      g_autofree char *line = g_strconcat (json, "\n", NULL);

      if (line == NULL
          || !g_output_stream_write_all (stream, line, strlen (line), NULL, cancellable, error))
        return FALSE;
    }

  return TRUE;
}

/* The library reads no clock, so without "at" the calendar is stamped with a date that it knows. */
static gint64
find_stamp (const Content *self)
{
  const SafeguardCaseload *caseload = self->periods->pdata[0];
  SafeguardDayNumber today = self->request.said.today;
  SafeguardMoment at = self->request.has_at
                           ? self->request.at
                           : safeguard_moment_from_day (today != 0 ? today : caseload->year.to);

  return at.has_time ? at.instant : safeguard_moment_end (&at);
}

static gboolean
write_document (gpointer content,
                const char *name,
                GOutputStream *stream,
                GCancellable *cancellable,
                GError **error)
{
  const Content *self = content;
  SafeguardCaseload *caseload = self->periods->pdata[0];

  return g_str_equal (name, CHILDREN)
             ? write_children (caseload, stream, cancellable, error)
             : safeguard_caseload_write_icalendar (caseload, find_stamp (self), stream, cancellable,
                                                   error);
}

/* With a list of periods, each has its own tables, but they share each CSV file. */
static void
list_table (const Content *self, const char *id, SafeguardResponse *response)
{
  if (!self->request.is_list)
    safeguard_response_add_table (response, id);
  for (guint i = 0; self->request.is_list && i < self->periods->len; i++)
    {
      g_autofree char *numbered = g_strdup_printf ("%s_%u", id, i + 1);

      safeguard_response_add_table (response, numbered);
    }
}

static void
list_parts (gpointer content, SafeguardResponse *response)
{
  const Content *self = content;
  const SafeguardCaseloadRequest *request = &self->request;
  g_autofree const char **ids = safeguard_caseload_list_table_ids (&request->tables);
  SafeguardDocumentFlags audience
      = request->tables.threshold > 0 ? SAFEGUARD_DOCUMENT_PUBLIC : SAFEGUARD_DOCUMENT_PRIVATE;

  for (guint i = 0; ids[i] != NULL; i++)
    {
      g_autofree char *name = g_strconcat (ids[i], CSV_ENDING, NULL);

      list_table (self, ids[i], response);
      safeguard_response_add_document (response, name, audience);
    }
  for (guint i = 0; request->trend && safeguard_trend_table_ids[i] != NULL; i++)
    {
      g_autofree char *name = g_strconcat (safeguard_trend_table_ids[i], CSV_ENDING, (char *)NULL);

      safeguard_response_add_table (response, safeguard_trend_table_ids[i]);
      safeguard_response_add_document (response, name, audience);
    }
  if (request->trend)
    safeguard_response_add_document (response, TREND_PAGE, audience);
  safeguard_response_add_table (response, WORKBOOK_NOTES);
  safeguard_response_add_document (response, WORKBOOK, audience);
  if (safeguard_caseload_request_check_picture (request) == NULL)
    {
      safeguard_response_add_table (response, PICTURE_NOTES);
      /* It shows small numbers. */
      safeguard_response_add_document (response, PICTURE, SAFEGUARD_DOCUMENT_PRIVATE);
    }
  if (safeguard_caseload_request_check_list (request) == NULL)
    {
      safeguard_response_add_document (response, CALENDAR, SAFEGUARD_DOCUMENT_STREAMED);
      safeguard_response_add_document (response, CHILDREN, SAFEGUARD_DOCUMENT_STREAMED);
    }
}

/* --- JSON */

static void
write_period (SafeguardCaseload *caseload,
              const SafeguardCaseloadRequest *request,
              SafeguardJson *json)
{
  const SafeguardCaseTableOptions *options = &request->tables;

  if (options->threshold > 0)
    {
      safeguard_caseload_write_published (caseload, options->threshold, json);
      return;
    }
  safeguard_json_begin_object (json);
  safeguard_caseload_write_totals (caseload, json);
  safeguard_caseload_write_children (caseload, "overdue", options, (guint)request->max_rows, json);
  safeguard_caseload_write_children (caseload, "due_soon", options, (guint)request->max_rows, json);
  if (options->measure != SAFEGUARD_MEASURE_N)
    safeguard_caseload_write_children (caseload, "counted", options, (guint)request->max_rows,
                                       json);
  if (request->deadlines)
    safeguard_door_write_all_deadlines (caseload, json);
  safeguard_json_end_object (json);
}

static gboolean
add_streamed (Content *self, const char *key, const char *name, SafeguardJson *json, GError **error)
{
  g_autoptr (GOutputStream) text = g_memory_output_stream_new_resizable ();

  if (!write_document (self, name, text, NULL, error)
      || !g_output_stream_write_all (text, "", 1, NULL, NULL, error))
    return FALSE;
  safeguard_json_add_text (json, key,
                           g_memory_output_stream_get_data (G_MEMORY_OUTPUT_STREAM (text)));

  return TRUE;
}

static gboolean
add_documents (Content *self, SafeguardJson *json, GError **error)
{
  const SafeguardCaseloadRequest *request = &self->request;
  const GError *gap = NULL;

  if (request->csv != NULL)
    {
      g_autofree char *csv = make_csv (self, request->csv, &request->csv_filter);

      safeguard_json_add_text (json, "csv", csv);
    }
  if (request->html)
    {
      g_autofree char *html = safeguard_trend_to_html (self->trend);

      safeguard_json_add_text (json, "html", html);
    }
  if (request->svg)
    {
      look_back_for_picture (self);

      g_autofree char *svg
          = safeguard_caseload_to_svg (self->periods->pdata[0], self->picture_before);

      safeguard_json_add_text (json, "svg", svg);
      gap = self->picture_gap;
    }
  if (request->workbook
      && !safeguard_door_add_file ("workbook", make_document (self, WORKBOOK, error), json))
    return FALSE;
  if (request->workbook && self->workbook_gap != NULL)
    gap = self->workbook_gap;
  if (gap != NULL)
    safeguard_json_add_text (json, "last_year_left_out", gap->message);

  return (!request->ics || add_streamed (self, "ics", CALENDAR, json, error))
         && (!request->jsonl || add_streamed (self, "jsonl", CHILDREN, json, error));
}

static gboolean
write_json (gpointer content, SafeguardJson *json, GError **error)
{
  Content *self = content;
  const SafeguardCaseloadRequest *request = &self->request;
  g_autoptr (SafeguardSummary) summary = make_summary (self);

  if (request->is_list)
    {
      safeguard_json_begin_object (json);
      safeguard_json_begin_list (json, "periods");
      for (guint i = 0; i < self->periods->len; i++)
        write_period (self->periods->pdata[i], request, json);
      safeguard_json_end_array (json);
      safeguard_json_end_object (json);
    }
  else
    write_period (self->periods->pdata[0], request, json);
  if (self->trend != NULL)
    safeguard_trend_write (self->trend, json);
  safeguard_json_set_name (json, "summary");
  safeguard_summary_write (summary, json);
  if (!add_documents (self, json, error))
    return FALSE;
  safeguard_door_add_place (request->said.catalogue, request->said.area, json);
  safeguard_door_add_version (request->said.catalogue, json);

  return TRUE;
}

/* --- reading */

/* A period that has not started is judged at its end, which is rarely what someone meant. */
static gboolean
check_started (const SafeguardCaseload *caseload,
               SafeguardDayNumber today,
               const SafeguardNode *root,
               GError **error)
{
  g_autofree char *from = safeguard_day_number_to_text (caseload->year.from);

  if (today == 0 || today >= caseload->year.from)
    return TRUE;
  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL,
                                   "Give that date or a later one, or choose an earlier year.",
                                   "the date is before the year being reported, which starts on %s",
                                   from);
  safeguard_request_place_at (safeguard_node_get (root, "on"), error);

  return FALSE;
}

static gboolean
read_files (Content *self, const SafeguardFileRequest *files, GError **error)
{
  const SafeguardCaseloadRequest *request = &self->request;

  self->periods = safeguard_case_periods_read (files->inputs, &request->said,
                                               (const char *const *)request->periods,
                                               safeguard_monitor_advance, files->monitor, error);
  if (self->periods == NULL)
    return FALSE;
  for (guint i = 0; !request->future && i < self->periods->len; i++)
    if (!check_started (self->periods->pdata[i], request->said.today, files->root, error))
      return FALSE;
  if (request->trend)
    {
      gboolean is_chosen
          = request->periods != NULL || request->said.year != NULL || request->said.rolling;

      self->trend = safeguard_trend_new (self->periods->pdata[0], &request->said, is_chosen,
                                         request->tables.threshold, error);
      return self->trend != NULL;
    }

  return request->tables.threshold == 0
         || safeguard_case_periods_suppress (self->periods, request->tables.threshold, error);
}

SafeguardResponse *
safeguard_door_answer_caseload (const SafeguardFileRequest *request, GError **error)
{
  static const SafeguardResponseFuncs funcs = {.write_json = write_json,
                                               .make_summary = make_summary,
                                               .list_parts = list_parts,
                                               .make_table = make_table,
                                               .make_document = make_document,
                                               .write_document = write_document,
                                               .free = content_free};
  g_autoptr (Content) self = g_new0 (Content, 1);

  self->request.said.catalogue = request->catalogue;
  if (!safeguard_file_request_require_input (request, error)
      || !safeguard_caseload_request_read (&self->request, request->root, error)
      || !read_files (self, request, error))
    return NULL;
  if (self->request.child != NULL)
    return safeguard_door_answer_child (&self->request, self->periods->pdata[0], error);

  return safeguard_response_new (&funcs, g_steal_pointer (&self));
}
