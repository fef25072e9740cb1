/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The SafeguardReport object, which gives the yearly report by sending the request "report". */
#include "area/safeguard-area-private.h"
#include "safeguard-case-periods-private.h"
#include "safeguard-job-private.h"
#include "safeguard-json-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-london-private.h"
#include "safeguard-office-stored-private.h"

/**
 * SafeguardReport:
 *
 * The draft of a partnership's yearly (annual) report, made from the business unit's records. It
 * gives the same answer as the `report` request of [method@Door.ask].
 *
 * ```c
 * const char *paths[] = {"office", NULL};
 * g_autoptr (SafeguardReport) report
 *     = safeguard_report_read (paths, NULL, "2025-26", NULL, NULL, NULL, NULL, NULL, NULL, &error);
 * g_autofree char *page = report != NULL ? safeguard_report_to_html (report, &error) : NULL;
 * ```
 *
 * Only the Word file, the page and the tables whose ids start with `public/` are for the public. A
 * report may be shared between threads.
 *
 * Since 1.16, a quarter or a month in place of the year, such as "2025-26 Q3", gives a board paper.
 * No part of a board paper is for the public.
 *
 * Since: 1.3
 */
struct _SafeguardReport
{
  GObject parent_instance;

  SafeguardResponse *response;
};

G_DEFINE_FINAL_TYPE (SafeguardReport, safeguard_report, G_TYPE_OBJECT)

static void
safeguard_report_finalize (GObject *object)
{
  SafeguardReport *self = SAFEGUARD_REPORT (object);

  g_clear_object (&self->response);

  G_OBJECT_CLASS (safeguard_report_parent_class)->finalize (object);
}

static void
safeguard_report_class_init (SafeguardReportClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_report_finalize;
}

static void
safeguard_report_init (SafeguardReport *self)
{
}

static char *
format_date (const GDate *on)
{
  if (on != NULL)
    return g_strdup_printf ("%04u-%02u-%02u", (guint)g_date_get_year (on),
                            (guint)g_date_get_month (on), (guint)g_date_get_day (on));

  g_autoptr (GDateTime) now = safeguard_london_clock (g_get_real_time () / G_USEC_PER_SEC);

  return g_date_time_format (now, "%F");
}

/* Other text is sent as a year, so that its error is about years. */
static gboolean
is_period (const char *text)
{
  gint year;

  return text != NULL && !safeguard_financial_year_parse (text, &year, NULL)
         && safeguard_case_periods_parse (text, &(SafeguardCaseOptions){}) == NULL;
}

/* Takes both arrays, which have inputs followed by NULL. The data of the result is the request. */
static SafeguardJobArguments
make_arguments (GPtrArray *records,
                GPtrArray *returns,
                const char *year,
                const char *area,
                const GDate *on,
                SafeguardCatalogue *catalogue)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
  g_autofree char *date = format_date (on);

  safeguard_json_begin_object (json);
  safeguard_json_add_integer (json, "safeguard-request", 1);
  safeguard_json_add_text (json, "verb", "report");
  safeguard_json_add_text (json, "on", date);
  safeguard_json_add_text (json, is_period (year) ? "period" : "year", year);
  safeguard_json_add_text (json, "policy", area);
  safeguard_json_begin_list (json, "returns");
  for (guint i = 0; returns->pdata[i] != NULL; i++)
    safeguard_json_put_text (json, safeguard_input_get_name (returns->pdata[i]));
  safeguard_json_end_array (json);
  g_ptr_array_remove_index (records, records->len - 1);
  g_ptr_array_extend_and_steal (records, returns);

  return (SafeguardJobArguments){records, catalogue, safeguard_json_to_text (json), g_free};
}

static gpointer
read_report (gpointer source,
             const SafeguardJobArguments *arguments,
             SafeguardMonitor *monitor,
             GError **error)
{
  g_autoptr (SafeguardCatalogue) catalogue = arguments->catalogue != NULL
                                                 ? g_object_ref (arguments->catalogue)
                                                 : safeguard_catalogue_new (NULL, error);

  if (catalogue == NULL)
    return NULL;

  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);
  g_autoptr (SafeguardReport) self = g_object_new (SAFEGUARD_TYPE_REPORT, NULL);

  self->response = safeguard_door_ask (
      door, arguments->data, (SafeguardInput *const *)arguments->inputs->pdata,
      monitor->cancellable, monitor->progress, monitor->progress_data, error);

  return self->response != NULL ? g_steal_pointer (&self) : NULL;
}

/**
 * safeguard_report_read:
 * @paths: (array zero-terminated=1) (element-type filename): workbooks, CSV files, or folders of
 *   them
 * @return_files: (nullable) (array zero-terminated=1) (element-type filename): the council's
 * returns
 * @year: (nullable): the year, such as "2025-26", or %NULL for the year of the records
 * @area: (nullable): the area whose arrangements add their rules
 * @on: (nullable): the date on which the report is made, or %NULL for today
 * @catalogue: (nullable): the packs to use, or %NULL for the bundled and installed packs
 * @cancellable: (nullable): cancels the work
 * @progress: (nullable) (scope call) (closure user_data): called in this thread as the files are
 *   read
 * @user_data: data for @progress
 * @error: return location for an error
 *
 * Makes the report from the records. Written sections, such as `foreword.txt`, and last year's
 * `report.json` are found with the records. No file is changed.
 *
 * Returns: (transfer full): the report, or %NULL with the errors of [func@Year.read] or
 *   %G_IO_ERROR_CANCELLED
 *
 * Since: 1.3
 */
SafeguardReport *
safeguard_report_read (const char *const *paths,
                       const char *const *return_files,
                       const char *year,
                       const char *area,
                       const GDate *on,
                       SafeguardCatalogue *catalogue,
                       GCancellable *cancellable,
                       SafeguardProgressCallback progress,
                       gpointer user_data,
                       GError **error)
{
  g_return_val_if_fail (paths != NULL, NULL);
  g_return_val_if_fail (on == NULL || g_date_valid (on), NULL);
  g_return_val_if_fail (catalogue == NULL || SAFEGUARD_IS_CATALOGUE (catalogue), NULL);
  g_return_val_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  const SafeguardJobArguments arguments
      = make_arguments (safeguard_inputs_new_for_paths (paths),
                        safeguard_inputs_new_for_paths (return_files), year, area, on, catalogue);
  G_GNUC_UNUSED g_autoptr (GPtrArray) inputs = arguments.inputs;
  G_GNUC_UNUSED g_autofree char *request = arguments.data;

  return read_report (NULL, &arguments, &(SafeguardMonitor){cancellable, progress, user_data},
                      error);
}

/**
 * safeguard_report_read_async:
 * @files: (array zero-terminated=1): workbooks and CSV files, or local folders
 * @return_files: (nullable) (array zero-terminated=1): the council's returns
 * @year: (nullable): the year, such as "2025-26", or %NULL for the year of the records
 * @area: (nullable): the area whose arrangements add their rules
 * @on: (nullable): the date on which the report is made, or %NULL for today
 * @catalogue: (nullable): the packs to use, or %NULL for the bundled and installed packs
 * @cancellable: (nullable): cancels the work
 * @progress: (nullable) (scope notified) (closure progress_data) (destroy progress_destroy): called
 *   in the thread-default main context of the caller, before @callback
 * @progress_data: data for @progress
 * @progress_destroy: (nullable): frees @progress_data, in the same main context
 * @callback: (nullable) (scope async) (closure user_data): called when the work has ended
 * @user_data: data for @callback
 *
 * Runs [func@Report.read] in another thread.
 *
 * Since: 1.3
 */
void
safeguard_report_read_async (GFile *const *files,
                             GFile *const *return_files,
                             const char *year,
                             const char *area,
                             const GDate *on,
                             SafeguardCatalogue *catalogue,
                             GCancellable *cancellable,
                             SafeguardProgressCallback progress,
                             gpointer progress_data,
                             GDestroyNotify progress_destroy,
                             GAsyncReadyCallback callback,
                             gpointer user_data)
{
  g_return_if_fail (files != NULL);
  g_return_if_fail (on == NULL || g_date_valid (on));
  g_return_if_fail (catalogue == NULL || SAFEGUARD_IS_CATALOGUE (catalogue));
  g_return_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable));

  const SafeguardJobArguments arguments
      = make_arguments (safeguard_inputs_new_for_files (files),
                        safeguard_inputs_new_for_files (return_files), year, area, on, catalogue);

  safeguard_job_start (NULL, read_report, &arguments,
                       &(SafeguardJobCallbacks){.cancellable = cancellable,
                                                .progress = progress,
                                                .progress_data = progress_data,
                                                .progress_destroy = progress_destroy,
                                                .callback = callback,
                                                .user_data = user_data});
}

/**
 * safeguard_report_read_finish:
 * @result: the result that was passed to the callback
 * @error: return location for an error
 *
 * Finishes [func@Report.read_async].
 *
 * Returns: (transfer full): the report, or %NULL with the errors of [func@Report.read]
 *
 * Since: 1.3
 */
SafeguardReport *
safeguard_report_read_finish (GAsyncResult *result, GError **error)
{
  g_return_val_if_fail (safeguard_job_is_result (result, NULL, read_report), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return g_task_propagate_pointer (G_TASK (result), error);
}

static gboolean
is_report (SafeguardReport *self)
{
  return SAFEGUARD_IS_REPORT (self) && self->response != NULL;
}

/**
 * safeguard_report_get_summary:
 * @self: a report
 *
 * Gets the summary. Its headline says how much of the report is complete, and its notices say when
 * it is due and what is missing.
 *
 * Returns: (transfer none): the summary
 *
 * Since: 1.3
 */
SafeguardSummary *
safeguard_report_get_summary (SafeguardReport *self)
{
  g_return_val_if_fail (is_report (self), NULL);

  return safeguard_response_get_summary (self->response);
}

/**
 * safeguard_report_get_table_ids:
 * @self: a report
 *
 * Gets the ids of the tables that [method@Report.make_table] can make.
 *
 * Returns: (transfer none) (array zero-terminated=1): the ids
 *
 * Since: 1.3
 */
const char *const *
safeguard_report_get_table_ids (SafeguardReport *self)
{
  g_return_val_if_fail (is_report (self), NULL);

  return safeguard_response_get_table_ids (self->response);
}

/**
 * safeguard_report_make_table:
 * @self: a report
 * @id: one of the ids from [method@Report.get_table_ids]
 * @error: return location for an error
 *
 * Makes a table. If @id starts with `public/`, small numbers are suppressed. Every other table is
 * for the business unit, so do not publish it.
 *
 * Returns: (transfer full): the table, or %NULL with %SAFEGUARD_ERROR_UNKNOWN_KEY
 *
 * Since: 1.3
 */
SafeguardTable *
safeguard_report_make_table (SafeguardReport *self, const char *id, GError **error)
{
  g_return_val_if_fail (is_report (self), NULL);

  return safeguard_response_make_table (self->response, id, error);
}

/**
 * safeguard_report_to_html:
 * @self: a report
 * @error: return location for an error
 *
 * Generates the public HTML page, with small numbers suppressed.
 *
 * Returns: (transfer full): one HTML file, or %NULL with an error
 *
 * Since: 1.3
 */
char *
safeguard_report_to_html (SafeguardReport *self, GError **error)
{
  g_return_val_if_fail (is_report (self), NULL);

  g_autoptr (GBytes) page = safeguard_response_make_document (self->response, "report.html", error);

  return page != NULL ? g_strndup (g_bytes_get_data (page, NULL), g_bytes_get_size (page)) : NULL;
}

/**
 * safeguard_report_to_docx:
 * @self: a report
 * @error: return location for an error
 *
 * Makes the draft as a Word file (.docx). It has the same content as [method@Report.to_html], and
 * also highlighted prompts where people must write.
 *
 * Returns: (transfer full): the Word file, or %NULL with an error
 *
 * Since: 1.3
 */
GBytes *
safeguard_report_to_docx (SafeguardReport *self, GError **error)
{
  g_return_val_if_fail (is_report (self), NULL);

  return safeguard_response_make_document (self->response, "report.docx", error);
}

/**
 * safeguard_report_to_workbook:
 * @self: a report
 * @error: return location for an error
 *
 * Makes the workbook (.xlsx) for the business unit, with a sheet for each table. Do not publish it.
 *
 * Returns: (transfer full): the workbook, or %NULL with %SAFEGUARD_ERROR_TOO_LARGE or
 *   %SAFEGUARD_ERROR_FILE_UNWRITABLE
 *
 * Since: 1.3
 */
GBytes *
safeguard_report_to_workbook (SafeguardReport *self, GError **error)
{
  g_return_val_if_fail (is_report (self), NULL);

  return safeguard_response_make_document (self->response, "report.xlsx", error);
}

/**
 * safeguard_report_to_json:
 * @self: a report
 * @error: return location for an error
 *
 * Gets the report as JSON. Keep it as `report.json`, and next year's report can compare with it. Do
 * not publish it.
 *
 * Returns: (transfer full): the JSON, or %NULL with %SAFEGUARD_ERROR_TOO_LARGE
 *
 * Since: 1.3
 */
char *
safeguard_report_to_json (SafeguardReport *self, GError **error)
{
  g_return_val_if_fail (is_report (self), NULL);

  return safeguard_response_to_json (self->response, error);
}

/**
 * safeguard_area_report:
 * @self: an area
 * @records: (array length=n_records): records of any kind
 * @n_records: the number of records
 * @year: (nullable): the financial year, such as "2025-26"
 * @on: (nullable): the date, or %NULL for the area's current date
 * @error: return location for an error
 *
 * Makes the yearly report from records. Later changes to the records do not affect it.
 *
 * Returns: (transfer full): the report, or %NULL on error
 *
 * Since: 1.4
 */
SafeguardReport *
safeguard_area_report (SafeguardArea *self,
                       SafeguardAreaRecord *const *records,
                       gsize n_records,
                       const char *year,
                       const GDate *on,
                       GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA (self), NULL);
  g_return_val_if_fail (records != NULL || n_records == 0, NULL);
  g_return_val_if_fail (on == NULL || g_date_valid (on), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);
  for (gsize i = 0; i < n_records; i++)
    g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (records[i]), NULL);

  g_autoptr (GDate) today = safeguard_day_number_to_date (safeguard_area_get_now (self).day);
  const SafeguardJobArguments arguments
      = make_arguments (safeguard_inputs_new_for_records (records, n_records),
                        safeguard_inputs_new_for_paths (NULL), year, safeguard_area_get_id (self),
                        on != NULL ? on : today, safeguard_area_peek_catalogue (self));
  G_GNUC_UNUSED g_autoptr (GPtrArray) inputs = arguments.inputs;
  G_GNUC_UNUSED g_autofree char *request = arguments.data;

  return read_report (NULL, &arguments, &(SafeguardMonitor){0}, error);
}
