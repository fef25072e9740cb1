/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The public API for reading a business unit's records and getting their position on a date. */
#include "area/safeguard-area-private.h"
#include "safeguard-job-private.h"
#include "safeguard-json-large-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"
#include "safeguard-office-files-private.h"
#include "safeguard-office-stored-private.h"
#include "safeguard-year-answers-private.h"

/**
 * SafeguardYear:
 *
 * The records that a partnership's business unit keeps, such as actions, risks, meetings and
 * performance figures. Read the records once, and then query them for any date.
 *
 * ```c
 * const char *paths[] = {"office", NULL};
 * g_autoptr (GDate) on = g_date_new_dmy (31, G_DATE_DECEMBER, 2025);
 * g_autoptr (SafeguardYear) year = safeguard_year_read (paths, NULL, &error);
 * g_autofree char *page
 *     = year != NULL ? safeguard_year_to_html (year, on, NULL, NULL, NULL, &error) : NULL;
 * ```
 *
 * A year is immutable and may be shared between threads.
 *
 * Since: 1.2
 */
struct _SafeguardYear
{
  GObject parent_instance;
  SafeguardYearRecords *records;
  SafeguardCatalogue *catalogue;
  char *name;
  char *area; /* the default, or NULL */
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
  g_free (self->area);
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

/* Takes @records, which is NULL if reading failed. */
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
 * @paths: (array zero-terminated=1) (element-type filename): workbooks, CSV files, or folders that
 *   contain them
 * @catalogue: (nullable): the packs to use, or %NULL for the bundled and installed packs
 * @error: return location for an error
 *
 * Reads a business unit's records. The files are never changed.
 *
 * Sheets and files are recognised by their columns, and by the mapping file `safeguard-year.txt` if
 * there is one in the same folder. Data that cannot be read is skipped, and the rest is still used.
 * Call [method@Year.get_issues] for a list of the problems.
 *
 * Returns: (transfer full): the year, or %NULL if the files contain no records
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
                                                            catalogue, &(SafeguardMonitor){0},
                                                            error),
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

  return year_new_take (safeguard_year_records_read_inputs ((SafeguardInput *const *)inputs->pdata,
                                                            arguments->catalogue, monitor, error),
                        arguments->catalogue, error);
}

/**
 * safeguard_year_read_async:
 * @files: (array zero-terminated=1): workbooks and CSV files, or local folders
 * @catalogue: (nullable): the packs to use, or %NULL for the bundled and installed packs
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
                       &(SafeguardJobCallbacks){.cancellable = cancellable,
                                                .progress = progress,
                                                .progress_data = progress_data,
                                                .progress_destroy = progress_destroy,
                                                .callback = callback,
                                                .user_data = user_data});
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
 * @files: (array zero-terminated=1): the contents of the files
 * @names: (array zero-terminated=1) (nullable): the file names, which help to identify the
 *   contents, or %NULL to use "file 1", "file 2" and so on
 * @catalogue: (nullable): the packs to use, or %NULL for the bundled and installed packs
 * @error: return location for an error
 *
 * Reads files from memory, in the same way as [func@Year.read]. To include a mapping file, give it
 * the name `safeguard-year.txt`.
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

  return year_new_take (safeguard_year_records_read_named (files, names, catalogue, error),
                        catalogue, error);
}

/**
 * safeguard_year_get_name:
 * @self: a year
 *
 * Gets a name for the records. It consists of the partnership's name, if the files give one, and
 * the financial year that contains most of the records, such as "2025-26".
 *
 * Returns: (transfer none) (nullable): the name, or %NULL if the files give neither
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
 * Gets the table names that [method@Year.table_to_json] accepts, such as "actions" and "risks".
 *
 * Returns: (transfer full) (array zero-terminated=1): the names, including those of empty tables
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
 * Gets the data errors in the files. In each issue, the source is the file, the path is the sheet,
 * and the line and column identify the cell.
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
                              .area = area != NULL ? area : self->area,
                              .owner = owner,
                              .group = group,
                              .today = safeguard_moment_from_instant (g_get_real_time ()).day};
}

/* The results of stored records and the owners in sheets depend on the question, so they go in
 * @copy. */
static gboolean
settle (SafeguardYearAsked *asked, SafeguardYearRecords **copy, GError **error)
{
  if (asked->records->counted->len == 0 && asked->records->finance_totals->len == 0
      && asked->owner == NULL)
    return safeguard_year_asked_settle (asked, error);
  *copy = safeguard_year_records_copy (asked->records);

  return safeguard_year_ask_records (asked, *copy, error);
}

/**
 * safeguard_year_answer:
 * @self: a year
 * @on: the date to report on; results show the position at the end of that date
 * @area: (nullable): the area whose rules apply, or %NULL for the national rules only
 * @owner: (nullable): an agency to filter by, or %NULL for all agencies
 * @group: (nullable): a board or subgroup to filter by, or %NULL for all groups
 * @error: return location for an error
 *
 * Gets the position on a date as JSON: the items that are overdue or due soon, the agenda and every
 * table. The result is the same as the output of `safeguard year --json`.
 *
 * Returns: (transfer full): the JSON, or %NULL if the area, owner or group is not found, or if the
 *   result is too large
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

  g_autoptr (SafeguardYearRecords) copy = NULL;
  SafeguardYearAsked asked = ask (self, on, area, owner, group);
  g_autoptr (SafeguardJson) builder = safeguard_json_new_limited (SAFEGUARD_JSON_MAX_BYTES);

  if (!settle (&asked, &copy, error))
    return NULL;
  safeguard_json_begin_object (builder);
  safeguard_year_write (&asked, builder);
  safeguard_json_end_object (builder);

  return safeguard_json_end_limited (builder, error);
}

/**
 * safeguard_year_table_to_json:
 * @self: a year
 * @table: a name from [method@Year.get_tables]
 * @on: the date to report on; results show the position at the end of that date
 * @area: (nullable): the area whose rules apply, or %NULL for the national rules only
 * @owner: (nullable): an agency to filter by, or %NULL for all agencies
 * @group: (nullable): a board or subgroup to filter by, or %NULL for all groups
 * @error: return location for an error
 *
 * Serialises one table as a JSON object with the members `id`, `title`, `columns` and `rows`. Each
 * column has an `id`, a `heading` and a `type`.
 *
 * Returns: (transfer full): the JSON, or %NULL if the table, area, owner or group is not found, or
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

  g_autoptr (SafeguardYearRecords) copy = NULL;
  SafeguardYearAsked asked = ask (self, on, area, owner, group);
  g_autoptr (SafeguardJson) builder = safeguard_json_new_limited (SAFEGUARD_JSON_MAX_BYTES);
  g_autoptr (SafeguardListing) listing
      = settle (&asked, &copy, error) ? safeguard_year_list (&asked, table, error) : NULL;

  if (listing == NULL)
    return NULL;
  safeguard_json_neutralise (builder);
  safeguard_listing_write (listing, builder);

  return safeguard_json_end_limited (builder, error);
}

/**
 * safeguard_year_to_html:
 * @self: a year
 * @on: the date to report on; results show the position at the end of that date
 * @area: (nullable): the area whose rules apply, or %NULL for the national rules only
 * @owner: (nullable): an agency to filter by, or %NULL for all agencies
 * @group: (nullable): a board or subgroup to filter by, or %NULL for all groups
 * @error: return location for an error
 *
 * Creates an HTML page to print or email, for one group or for the whole partnership. Text from the
 * files is escaped.
 *
 * Returns: (transfer full): the HTML, or %NULL if the area, owner or group is not found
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

  g_autoptr (SafeguardYearRecords) copy = NULL;
  SafeguardYearAsked asked = ask (self, on, area, owner, group);

  return settle (&asked, &copy, error) ? safeguard_year_write_page (&asked) : NULL;
}

/**
 * safeguard_area_year:
 * @self: an area
 * @records: (array length=n_records): records of any kind
 * @n_records: the number of records
 * @error: return location for an error
 *
 * Makes the partnership's year from records. Later changes to the records do not affect it.
 * The year uses this area's packs, and its rules by default. Concerns are left out. It fails with
 * %SAFEGUARD_ERROR_WRONG_VALUE if there are no other records.
 *
 * Returns: (transfer full): the year, or %NULL on error
 *
 * Since: 1.4
 */
SafeguardYear *
safeguard_area_year (SafeguardArea *self,
                     SafeguardAreaRecord *const *records,
                     gsize n_records,
                     GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA (self), NULL);
  g_return_val_if_fail (records != NULL || n_records == 0, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);
  for (gsize i = 0; i < n_records; i++)
    g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (records[i]), NULL);

  SafeguardCatalogue *catalogue = safeguard_area_peek_catalogue (self);
  g_autoptr (GPtrArray) inputs = safeguard_inputs_new_for_records (records, n_records);
  SafeguardYear *year = year_new_take (
      safeguard_year_records_read_inputs ((SafeguardInput *const *)inputs->pdata, catalogue,
                                          &(SafeguardMonitor){0}, error),
      catalogue, error);

  if (year != NULL)
    year->area = g_strdup (safeguard_area_get_id (self));

  return year;
}
