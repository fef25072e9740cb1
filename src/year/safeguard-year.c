/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-job-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"
#include "safeguard-office-files-private.h"
#include "safeguard-year-answers-private.h"
#include "safeguard-json-large-private.h"

/**
 * SafeguardYear:
 *
 * The records that a partnership's office keeps: actions, risks, meetings, figures and the rest.
 * They are read once, and asked about any day.
 *
 * A year never changes, and any number of threads may ask it.
 *
 * Since: 1.2
 */
struct _SafeguardYear
{
  GObject parent_instance;
  SafeguardYearRecords *records;
  SafeguardCatalogue *catalogue;
  char *name;
  GListModel *issues;
};

G_DEFINE_FINAL_TYPE (SafeguardYear, safeguard_year, G_TYPE_OBJECT)

static void
safeguard_year_finalize (GObject *object)
{
  SafeguardYear *self = SAFEGUARD_YEAR (object);

  g_clear_pointer (&self->records, safeguard_year_records_free);
  g_clear_object (&self->catalogue);
  g_clear_object (&self->issues);
  g_free (self->name);
  G_OBJECT_CLASS (safeguard_year_parent_class)->finalize (object);
}

static void
safeguard_year_class_init (SafeguardYearClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_year_finalize;
}

static void
safeguard_year_init (SafeguardYear *self)
{
}

static GListModel *
list_faults (const SafeguardYearRecords *records)
{
  GPtrArray *issues = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < records->remarks->len; i++)
    {
      const SafeguardYearRemark *remark = &g_array_index (records->remarks, SafeguardYearRemark, i);
      const SafeguardPlace place = {.source = remark->at.file,
                                    .path = remark->at.sheet,
                                    .line = remark->at.row,
                                    .column = remark->at.column};

      if (remark->kind == SAFEGUARD_YEAR_REMARK_FAULT)
        g_ptr_array_add (issues, safeguard_issue_new (SAFEGUARD_ERROR_WRONG_VALUE,
                                                      SAFEGUARD_ISSUE_SEVERITY_WARNING, &place,
                                                      NULL, remark->says));
    }

  return safeguard_list_new_take (SAFEGUARD_TYPE_ISSUE, issues);
}

static char *
name_year (const SafeguardYearRecords *records)
{
  g_autofree char *year
      = records->year != 0 ? safeguard_financial_year_to_text ((gint)records->year) : NULL;

  if (year != NULL && records->partnership != NULL)
    return g_strdup_printf ("%s, %s", records->partnership, year);

  return g_strdup (year != NULL ? year : records->partnership);
}

/* Takes @records, which are NULL where they could not be read. */
static SafeguardYear *
year_new_take (SafeguardYearRecords *records, SafeguardCatalogue *catalogue, GError **error)
{
  if (records == NULL)
    return NULL;

  g_autoptr (SafeguardYear) self = g_object_new (SAFEGUARD_TYPE_YEAR, NULL);

  self->records = records;
  self->name = name_year (records);
  self->issues = list_faults (records);
  self->catalogue
      = catalogue != NULL ? g_object_ref (catalogue) : safeguard_catalogue_new (NULL, error);

  return self->catalogue != NULL ? g_steal_pointer (&self) : NULL;
}

/**
 * safeguard_year_read:
 * @paths: (array zero-terminated=1) (element-type filename): workbooks, CSV files, or folders of
 * them
 * @catalogue: (nullable): where the arrangements of areas are; %NULL for those that come with the
 * library
 * @error: return location for an error
 *
 * Reads an office's records. Sheets and files are recognised by their columns, and by the mapping
 * `safeguard-year.txt` if one stands beside them. No file is changed. What cannot be read in a file
 * stops nothing else, and is among the issues.
 *
 * Returns: (transfer full): the year, or %NULL if the files have no records at all
 *
 * Since: 1.2
 */
SafeguardYear *
safeguard_year_read (const char *const *paths, SafeguardCatalogue *catalogue, GError **error)
{
  g_return_val_if_fail (paths != NULL, NULL);
  g_return_val_if_fail (catalogue == NULL || SAFEGUARD_IS_CATALOGUE (catalogue), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (GPtrArray) inputs = safeguard_inputs_new_for_paths (paths);

  return year_new_take (safeguard_year_records_read_inputs ((SafeguardInput *const *)inputs->pdata,
                                                            &(SafeguardMonitor){0}, error),
                        catalogue, error);
}

static gpointer
read_in_thread (gpointer source,
                const SafeguardJobArguments *arguments,
                SafeguardMonitor *monitor,
                GError **error)
{
  g_autoptr (GPtrArray) inputs
      = safeguard_monitor_begin (monitor, (SafeguardInput *const *)arguments->inputs->pdata, NULL);

  return year_new_take (
      safeguard_year_records_read_inputs ((SafeguardInput *const *)inputs->pdata, monitor, error),
      arguments->catalogue, error);
}

/**
 * safeguard_year_read_async:
 * @files: (array zero-terminated=1): workbooks and CSV files, or local folders
 * @catalogue: (nullable): the packs to use, or %NULL for those that come with the library
 * @cancellable: (nullable): cancels the work
 * @progress: (nullable) (scope notified) (closure progress_data) (destroy progress_destroy): called
 *   in the thread-default main context of the caller, before @callback
 * @progress_data: data for @progress
 * @progress_destroy: (nullable): frees @progress_data, in the same main context
 * @callback: (nullable) (scope async) (closure user_data): called when the work has ended
 * @user_data: data for @callback
 *
 * Runs [func@Year.read] in another thread.
 *
 * Since: 1.3
 */
void
safeguard_year_read_async (GFile *const *files,
                           SafeguardCatalogue *catalogue,
                           GCancellable *cancellable,
                           SafeguardProgressCallback progress,
                           gpointer progress_data,
                           GDestroyNotify progress_destroy,
                           GAsyncReadyCallback callback,
                           gpointer user_data)
{
  g_return_if_fail (files != NULL);
  g_return_if_fail (catalogue == NULL || SAFEGUARD_IS_CATALOGUE (catalogue));
  g_return_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable));

  safeguard_job_start (NULL, read_in_thread,
                       &(SafeguardJobArguments){safeguard_inputs_new_for_files (files), catalogue},
                       &(SafeguardJobCallbacks){cancellable, progress, progress_data,
                                                progress_destroy, callback, user_data});
}

/**
 * safeguard_year_read_finish:
 * @result: the result that was passed to the callback
 * @error: return location for an error
 *
 * Finishes [func@Year.read_async].
 *
 * Returns: (transfer full): the year, or %NULL with the errors of [func@Year.read] or
 *   %G_IO_ERROR_CANCELLED
 *
 * Since: 1.3
 */
SafeguardYear *
safeguard_year_read_finish (GAsyncResult *result, GError **error)
{
  g_return_val_if_fail (safeguard_job_is_result (result, NULL, read_in_thread), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * safeguard_year_read_bytes:
 * @files: (array zero-terminated=1): what stands in the files
 * @names: (array zero-terminated=1) (nullable): the name of each, which may tell what it holds;
 *   %NULL for "file 1", "file 2" and so on
 * @catalogue: (nullable): where the arrangements of areas are; %NULL for those that come with the
 * library
 * @error: return location for an error
 *
 * Reads what [func@Year.read] reads, out of memory. The mapping is known by its name.
 *
 * Returns: (transfer full): the year, or %NULL with the errors of [func@Year.read], or
 *   %SAFEGUARD_ERROR_WRONG_VALUE if there is not one name for each file
 *
 * Since: 1.2
 */
SafeguardYear *
safeguard_year_read_bytes (GBytes *const *files,
                           const char *const *names,
                           SafeguardCatalogue *catalogue,
                           GError **error)
{
  g_return_val_if_fail (files != NULL, NULL);
  g_return_val_if_fail (catalogue == NULL || SAFEGUARD_IS_CATALOGUE (catalogue), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return year_new_take (safeguard_year_records_read_named (files, names, error), catalogue, error);
}

/**
 * safeguard_year_get_name:
 * @self: a year
 *
 * Gets the partnership, where the files name it, and the year from April in which most records lie:
 * "2025-26".
 *
 * Returns: (transfer none) (nullable): the name; %NULL if the files tell neither
 *
 * Since: 1.2
 */
const char *
safeguard_year_get_name (SafeguardYear *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_YEAR (self), NULL);

  return self->name;
}

/**
 * safeguard_year_get_tables:
 * @self: a year
 *
 * Gets the names that [method@Year.table_to_json] takes, such as "actions" and "risks".
 *
 * Returns: (transfer full) (array zero-terminated=1): the names, also of tables that have no rows
 *
 * Since: 1.2
 */
char **
safeguard_year_get_tables (SafeguardYear *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_YEAR (self), NULL);

  return g_strdupv ((char **)safeguard_year_get_table_names ());
}

/**
 * safeguard_year_get_issues:
 * @self: a year
 *
 * Gets the faults of the files. The source of each is the file, its path the sheet, and its line
 * and column those of the cell.
 *
 * Returns: (transfer none): a list of [class@Issue]
 *
 * Since: 1.2
 */
GListModel *
safeguard_year_get_issues (SafeguardYear *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_YEAR (self), NULL);

  return self->issues;
}

static SafeguardYearAsked
ask (SafeguardYear *self, const GDate *on, const char *area, const char *owner, const char *group)
{
  return (SafeguardYearAsked){.records = self->records,
                              .on = safeguard_day_number_from_date (on),
                              .catalogue = self->catalogue,
                              .area = area,
                              .owner = owner,
                              .group = group};
}

/**
 * safeguard_year_answer:
 * @self: a year
 * @on: the day at whose end things are looked at
 * @area: (nullable): the area whose arrangements add their rules; %NULL for the national ones alone
 * @owner: (nullable): only what is this agency's; %NULL for everybody's
 * @group: (nullable): only what is this group's; %NULL for that of all
 * @error: return location for an error
 *
 * Answers what `safeguard year --json` answers: what is late and due, the agenda, and every table.
 *
 * Returns: (transfer full): the JSON, or %NULL if there is no such area, owner or group, or if the
 *   answer is too large
 *
 * Since: 1.2
 */
char *
safeguard_year_answer (SafeguardYear *self,
                       const GDate *on,
                       const char *area,
                       const char *owner,
                       const char *group,
                       GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_YEAR (self), NULL);
  g_return_val_if_fail (on != NULL && g_date_valid (on), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardYearAsked asked = ask (self, on, area, owner, group);
  g_autoptr (SafeguardJson) builder = safeguard_json_new_limited (SAFEGUARD_JSON_MAX_BYTES);

  if (!safeguard_year_asked_settle (&asked, error))
    return NULL;
  safeguard_json_begin_object (builder);
  safeguard_year_write (&asked, builder);
  safeguard_json_end_object (builder);

  return safeguard_json_end_limited (builder, error);
}

/**
 * safeguard_year_table_to_json:
 * @self: a year
 * @table: one of [method@Year.get_tables]
 * @on: the day at whose end things are looked at
 * @area: (nullable): the area whose arrangements add their rules; %NULL for the national ones alone
 * @owner: (nullable): only what is this agency's; %NULL for everybody's
 * @group: (nullable): only what is this group's; %NULL for that of all
 * @error: return location for an error
 *
 * Writes one table: its `id`, `title`, `columns`, each with `id`, `heading` and `type`, and `rows`.
 *
 * Returns: (transfer full): the JSON, or %NULL if there is no such table, area, owner or group, or
 *   if the table is too large
 *
 * Since: 1.2
 */
char *
safeguard_year_table_to_json (SafeguardYear *self,
                              const char *table,
                              const GDate *on,
                              const char *area,
                              const char *owner,
                              const char *group,
                              GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_YEAR (self), NULL);
  g_return_val_if_fail (table != NULL, NULL);
  g_return_val_if_fail (on != NULL && g_date_valid (on), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardYearAsked asked = ask (self, on, area, owner, group);
  g_autoptr (SafeguardJson) builder = safeguard_json_new_limited (SAFEGUARD_JSON_MAX_BYTES);
  g_autoptr (SafeguardListing) listing = safeguard_year_asked_settle (&asked, error)
                                             ? safeguard_year_list (&asked, table, error)
                                             : NULL;

  if (listing == NULL)
    return NULL;
  safeguard_json_neutralise (builder);
  safeguard_listing_write (listing, builder);

  return safeguard_json_end_limited (builder, error);
}

/**
 * safeguard_year_to_html:
 * @self: a year
 * @on: the day at whose end things are looked at
 * @area: (nullable): the area whose arrangements add their rules; %NULL for the national ones alone
 * @owner: (nullable): only what is this agency's; %NULL for everybody's
 * @group: (nullable): only what is this group's; %NULL for that of all
 * @error: return location for an error
 *
 * Writes the page of a group, or of all, to print or mail. What was typed into a cell stays text.
 *
 * Returns: (transfer full): the HTML, or %NULL if there is no such area, owner or group
 *
 * Since: 1.2
 */
char *
safeguard_year_to_html (SafeguardYear *self,
                        const GDate *on,
                        const char *area,
                        const char *owner,
                        const char *group,
                        GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_YEAR (self), NULL);
  g_return_val_if_fail (on != NULL && g_date_valid (on), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  SafeguardYearAsked asked = ask (self, on, area, owner, group);

  return safeguard_year_asked_settle (&asked, error) ? safeguard_year_write_page (&asked) : NULL;
}
