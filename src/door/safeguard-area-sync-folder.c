/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An area's functions that update a folder of records from an export. */
#include "safeguard-door-sync-private.h"

#include "area/safeguard-area-event-private.h"
#include "area/safeguard-area-private.h"
#include "area/safeguard-fields-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-job-private.h"
#include "safeguard-json-variant-private.h"

typedef struct
{
  SafeguardFolderSync options;
  const SafeguardNode *fields;
  GError **error;
} AreaSync;

static void
sync_and_report (gpointer data, SafeguardJson *report)
{
  const AreaSync *self = data;

  safeguard_door_sync_folder (self->options, self->fields, report, self->error);
}

/* @call is the source, the folder and any fields, as an (^ay^aymv). */
static GVariant *
sync_area (SafeguardArea *area, GVariant *call, const SafeguardMonitor *monitor, GError **error)
{
  static const char *const keys[] = {"kind", "live-from",   "dry-run",     "accept", "not-held",
                                     "held", "recorded-by", "draft-codes", NULL};
  SafeguardFolderSync options = {.progress = monitor->progress,
                                 .progress_data = monitor->progress_data,
                                 .cancellable = monitor->cancellable};
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (TRUE);
  g_autoptr (GVariant) fields = NULL;

  g_variant_get (call, "(^&ay^&aymv)", &options.file, &options.folder, &fields);

  g_autoptr (SafeguardDocument) read = safeguard_fields_read_variant (fields, error);

  if (read == NULL)
    return NULL;
  safeguard_node_check_keys (safeguard_document_get_root (read), keys, log);
  if (!safeguard_issue_log_check (log, error))
    return NULL;

  /* In this copy, as in a record, "yes" is a flag. */
  g_autoptr (SafeguardDocument) given = safeguard_document_excerpt (
      "fields", safeguard_document_get_root (read), (const char *const[]){NULL});
  /* Every record of one night has the same time. */
  g_autoptr (SafeguardArea) fixed = options.area = safeguard_area_new (
      safeguard_area_get_opened_name (area), safeguard_area_peek_catalogue (area),
      safeguard_area_get_now (area), error);

  return fixed != NULL ? safeguard_variant_write (
                             sync_and_report,
                             &(AreaSync){options, safeguard_document_get_root (given), error})
                       : NULL;
}

/* (transfer full) */
static GVariant *
pack_call (const char *source, const char *folder, GVariant *fields)
{
  return g_variant_ref_sink (g_variant_new ("(^ay^aymv)", source, folder, fields));
}

/**
 * safeguard_area_sync_folder:
 * @self: an area
 * @source: (type filename): a folder of standard tables, or a file of rows
 * @folder: (type filename): the folder of records to update
 * @fields: (nullable): `live-from`, `dry-run`, `accept`, `kind`, `not-held`, `held`,
 *   `draft-codes` and `recorded-by`, as an `a{sv}`. A floating reference is consumed
 * @cancellable: (nullable): cancels the work
 * @error: return location for an error
 *
 * Updates a folder of records from an export, as `safeguard sync` does. Always read the report's
 * `in_danger`, `held` and `problems`, because these are not errors. To release a held night, give
 * the report's `accept` in @fields.
 *
 * If it fails with %G_IO_ERROR_CANCELLED, no record has changed, and the folder's lists are out of
 * date until a sync finishes. Once it has begun to write, it ignores @cancellable and returns the
 * report.
 *
 * The report has these keys. A list keeps its type when it is empty, and a missing text is an empty
 * `mv`.
 *
 * - `as`: `in_danger` has record ids, and the place of any line that belongs to no record
 * - `as`, of record ids: `omitted`, `order_assumed`, `danger_ended`, `protection_ended`,
 *   `history_ended_protection`, `replaced`, `deleted` and `remade`
 * - `as`, of names: `unread_files` and `unread_sheets`
 * - `aa{sv}`, of texts: `held` (`why`, `problem`), `urgent` (`record`, `task`), `problems`
 *   (`record`, `row`, `outcome`, `why`, `problem`), `merged` (`record`, `into`) and `queries`
 *   (`record`, `place`, `problem`)
 * - `x`: `created`, `changed`, `unchanged` and `retracted`
 * - `s`: `accept` and `returns_end`
 * - `b`: `month_first`
 * - `s`, only if `draft-codes` is true: `draft_codes`, the text of a codes file. It may contain
 * names
 *
 * Returns: (transfer full): the command's report, as an `a{sv}`
 *
 * Since: 1.17
 */
GVariant *
safeguard_area_sync_folder (SafeguardArea *self,
                            const char *source,
                            const char *folder,
                            GVariant *fields,
                            GCancellable *cancellable,
                            GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA (self) && safeguard_area_peek_catalogue (self) != NULL,
                        NULL);
  g_return_val_if_fail (source != NULL && folder != NULL, NULL);
  g_return_val_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (GVariant) call = pack_call (source, folder, fields);

  return sync_area (self, call, &(SafeguardMonitor){.cancellable = cancellable}, error);
}

static gpointer
sync_in_thread (gpointer area,
                const SafeguardJobArguments *arguments,
                SafeguardMonitor *monitor,
                GError **error)
{
  return sync_area (area, arguments->data, monitor, error);
}

/**
 * safeguard_area_sync_folder_async:
 * @self: an area
 * @source: (type filename): a folder of standard tables, or a file of rows
 * @folder: (type filename): the folder of records to update
 * @fields: (nullable): as for [method@Area.sync_folder]
 * @cancellable: (nullable): cancels the work, unless it has begun to write
 * @progress: (nullable) (scope notified) (closure progress_data) (destroy progress_destroy): called
 *   in the thread-default main context of the caller
 * @progress_data: data for @progress
 * @progress_destroy: (nullable): frees @progress_data, in the same main context
 * @callback: (nullable) (scope async) (closure user_data): called when the work has ended
 * @user_data: data for @callback
 *
 * Runs [method@Area.sync_folder] in another thread.
 *
 * Since: 1.17
 */
void
safeguard_area_sync_folder_async (SafeguardArea *self,
                                  const char *source,
                                  const char *folder,
                                  GVariant *fields,
                                  GCancellable *cancellable,
                                  SafeguardProgressCallback progress,
                                  gpointer progress_data,
                                  GDestroyNotify progress_destroy,
                                  GAsyncReadyCallback callback,
                                  gpointer user_data)
{
  g_return_if_fail (SAFEGUARD_IS_AREA (self) && safeguard_area_peek_catalogue (self) != NULL);
  g_return_if_fail (source != NULL && folder != NULL);
  g_return_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable));

  safeguard_job_start (self, sync_in_thread,
                       &(SafeguardJobArguments){.inputs = safeguard_inputs_new (),
                                                .data = pack_call (source, folder, fields),
                                                .free_data = (GDestroyNotify)g_variant_unref,
                                                .free_report = (GDestroyNotify)g_variant_unref},
                       &(SafeguardJobCallbacks){cancellable, progress, progress_data,
                                                progress_destroy, callback, user_data});
}

/**
 * safeguard_area_sync_folder_finish:
 * @self: an area
 * @result: the result that was passed to the callback
 * @error: return location for an error
 *
 * Finishes [method@Area.sync_folder_async].
 *
 * Returns: (transfer full): the report, or %NULL with the errors of [method@Area.sync_folder]
 *
 * Since: 1.17
 */
GVariant *
safeguard_area_sync_folder_finish (SafeguardArea *self, GAsyncResult *result, GError **error)
{
  g_return_val_if_fail (safeguard_job_is_result (result, self, sync_in_thread), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  return g_task_propagate_pointer (G_TASK (result), error);
}
