/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-folder-sync-private.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "feed/safeguard-feed-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-error-danger-private.h"
#include "safeguard-error-parts-private.h"
#include "safeguard-extract-private.h"
#include "safeguard-feed-log-private.h"
#include "safeguard-file-whole-private.h"
#include "safeguard-folder-private.h"
#include "safeguard-output-private.h"
#include "safeguard-row-file-private.h"

typedef struct
{
  const SafeguardFolderSync *options;
  SafeguardRowFile file;
  GHashTable *paths;  /* from the id of each of the folder's records to its file */
  GPtrArray *omitted; /* the ids of the fed records that the file does not have */
  char *live_from;    /* for a new record; or NULL */

  /* A record that would lose rows waits until the whole file has been counted. */
  GPtrArray *waiting;       /* of Waiting; NULL once they are being synced */
  guint n_found, n_missing; /* of the rows that the folder has */
  gboolean keeps_missing;

  guint n_created, n_changed, n_unchanged;
  GPtrArray *in_danger, *assumed; /* ids of records */
  SafeguardJson *report;          /* its list of problems is open */
} Run;

typedef struct
{
  const char *id;
  char *text;
} Waiting;

static void
free_waiting (gpointer data)
{
  g_free (((Waiting *)data)->text);
  g_free (data);
}

static void
clear_run (Run *self)
{
  g_clear_pointer (&self->waiting, g_ptr_array_unref);
  safeguard_row_file_clear (&self->file);
  g_hash_table_unref (self->paths);
  g_ptr_array_unref (self->omitted);
  g_free (self->live_from);
  g_ptr_array_unref (self->in_danger);
  g_ptr_array_unref (self->assumed);
  safeguard_json_free (self->report);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Run, clear_run)

/* --- finding the records */

/* An id must not lead out of the folder, or make a hidden file. (transfer full) */
static char *
make_path (const Run *self, const char *id)
{
  g_autofree char *escaped = g_uri_escape_string (id, NULL, FALSE);
  g_autofree char *name = *escaped == '.' ? g_strconcat ("%2E", escaped + 1, ".json", NULL)
                                          : g_strconcat (escaped, ".json", NULL);

  return g_build_filename (self->options->folder, name, NULL);
}

static gboolean
is_of_feed (const Run *self, SafeguardAreaRecord *record)
{
  return record != NULL && g_str_equal (record->kind->name, self->options->kind)
         && g_str_equal (safeguard_area_get_id (record->area),
                         safeguard_area_get_id (self->options->area));
}

static gboolean
is_accepted (const Run *self, const char *id)
{
  return self->options->accepted != NULL && g_strv_contains (self->options->accepted, id);
}

/* A record may have been renamed or moved to a subfolder. Any other file is not the feed's. */
static void
identify_file (Run *self, const char *path)
{
  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_load_file (self->options->area, path, NULL);

  if (!is_of_feed (self, record) || g_hash_table_contains (self->paths, record->id))
    return;
  g_hash_table_insert (self->paths, g_strdup (record->id), g_strdup (path));
  if (g_hash_table_contains (self->file.by_id, record->id)
      || !safeguard_area_record_is_fed (record))
    return;
  g_ptr_array_add (self->omitted, g_strdup (record->id));
  if (is_accepted (self, record->id))
    return;

  g_auto (SafeguardFeedLog) log = {NULL};

  safeguard_feed_log_init (&log, SAFEGUARD_RECORD (record)->events);
  for (guint i = 1; i <= log.n_rows; i++)
    self->n_missing += log.rows[i].is_current;
}

static void
find_records (Run *self)
{
  g_autoptr (GHashTable) usual = g_hash_table_new (g_str_hash, g_str_equal);

  if (!g_file_test (self->options->folder, G_FILE_TEST_IS_DIR))
    return;
  for (guint i = 0; i < self->file.records->len; i++)
    {
      const SafeguardRecordRows *rows = self->file.records->pdata[i];
      g_autofree char *path = make_path (self, rows->id);

      if (!g_file_test (path, G_FILE_TEST_EXISTS))
        continue;
      g_hash_table_add (usual, path);
      g_hash_table_insert (self->paths, g_strdup (rows->id), g_steal_pointer (&path));
    }

  g_auto (SafeguardWalkReport) found = {NULL};
  g_autoptr (GPtrArray) paths = safeguard_folder_find_records (self->options->folder, &found);

  for (guint i = 0; i < paths->len; i++)
    if (!g_hash_table_contains (usual, paths->pdata[i]))
      identify_file (self, paths->pdata[i]);
}

/* The date that the first of the feed's records to have one stores, or NULL. (transfer full) */
static char *
find_live_from (const Run *self)
{
  for (guint i = 0; i < self->file.records->len + self->omitted->len; i++)
    {
      const char *id = i < self->file.records->len
                           ? ((const SafeguardRecordRows *)self->file.records->pdata[i])->id
                           : self->omitted->pdata[i - self->file.records->len];
      const char *path = g_hash_table_lookup (self->paths, id);
      g_autoptr (SafeguardAreaRecord) record
          = path != NULL ? safeguard_area_load_file (self->options->area, path, NULL) : NULL;
      g_auto (SafeguardFeedLog) log = {NULL};

      if (is_of_feed (self, record) && safeguard_area_record_is_fed (record))
        safeguard_feed_log_init (&log, SAFEGUARD_RECORD (record)->events);
      if (log.live_from != 0)
        return safeguard_day_number_to_iso (log.live_from);
    }

  return NULL;
}

/* --- problems */

static void
begin_problem (Run *self, const char *record, const char *row, const char *outcome)
{
  safeguard_json_begin_object (self->report);
  safeguard_json_add_text (self->report, "record", record);
  safeguard_json_add_text (self->report, "row", row);
  safeguard_json_add_text (self->report, "outcome", outcome);
}

static void
end_problem (Run *self, const char *why, const char *problem)
{
  safeguard_json_add_text (self->report, "why", why);
  safeguard_json_add_text (self->report, "problem", problem);
  safeguard_json_end_object (self->report);
}

static void
report_failure (Run *self, const char *id, const GError *error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error);
  g_autofree char *problem = g_strjoin (". ", safeguard_issue_get_message (issue),
                                        safeguard_issue_get_remedy (issue), NULL);

  begin_problem (self, id, NULL, "not-synced");
  end_problem (self, safeguard_error_lookup ((SafeguardError)error->code)->nick, problem);
  if (safeguard_error_has_danger (error))
    g_ptr_array_add (self->in_danger, g_strdup (id));
}

static void
report_strays (Run *self)
{
  for (guint i = 0; i < self->file.strays->len; i++)
    {
      const SafeguardStrayLine *stray = &g_array_index (self->file.strays, SafeguardStrayLine, i);
      g_autofree char *place = g_strdup_printf ("line %u", stray->line);

      begin_problem (self, NULL, place, "rejected");
      end_problem (self, "missing-key",
                   "the line has no readable 'record', so no row was retracted from any record");
      if (safeguard_record_text_has_danger (self->options->area, stray->text, FALSE))
        g_ptr_array_add (self->in_danger, g_steal_pointer (&place));
    }
}

static void
report_rows (Run *self, const char *id, SafeguardTable *table)
{
  gboolean is_assumed = FALSE;

  for (guint row = 0; row < safeguard_table_get_n_rows (table); row++)
    {
      const char *why = safeguard_table_get_text (table, row, SAFEGUARD_SYNC_COLUMN_WHY);
      const char *outcome = safeguard_table_get_text (table, row, SAFEGUARD_SYNC_COLUMN_OUTCOME);

      is_assumed |= g_strcmp0 (why, "order-assumed") == 0;
      if (!g_str_equal (outcome, "rejected") && !g_str_equal (outcome, "to-decide"))
        continue;
      begin_problem (self, id, safeguard_table_get_text (table, row, SAFEGUARD_SYNC_COLUMN_ROW),
                     outcome);
      end_problem (self, why, safeguard_table_get_text (table, row, SAFEGUARD_SYNC_COLUMN_PROBLEM));
    }
  if (is_assumed)
    g_ptr_array_add (self->assumed, g_strdup (id));
}

/* Even an unchanged record is checked, because the run that saved it may have been killed. */
static void
report_danger (Run *self, SafeguardAreaRecord *record)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResult) result = safeguard_area_record_evaluate_now (
      record, safeguard_area_get_now (record->area), G_MAXINT64, &error);

  if (result == NULL)
    report_failure (self, record->id, error);
  else if (safeguard_summary_is_danger (safeguard_result_get_summary (result)))
    g_ptr_array_add (self->in_danger, g_strdup (record->id));
}

/* --- one record */

typedef struct
{
  const char *live_from, *recorded_by;
} Options;

static void
write_options (gpointer options, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  safeguard_json_add_optional_text (json, "live-from", ((Options *)options)->live_from);
  safeguard_json_add_optional_text (json, "recorded-by", ((Options *)options)->recorded_by);
  safeguard_json_end_object (json);
}

static SafeguardTable *
sync_rows (const Run *self, SafeguardAreaRecord *record, const char *text, GError **error)
{
  Options options = {safeguard_area_record_get_revision (record) == 0 ? self->live_from
                                                                      : self->options->live_from,
                     self->options->recorded_by};
  g_autoptr (SafeguardDocument) fields
      = safeguard_document_write ("fields", write_options, &options, error);
  g_autoptr (SafeguardDocument) rows
      = fields != NULL ? safeguard_document_read_record ("rows", text, strlen (text), error) : NULL;

  return rows != NULL
             ? safeguard_area_record_sync_node (
                   record, safeguard_document_get_root (rows), safeguard_document_get_root (fields),
                   is_accepted (self, record->id) ? SAFEGUARD_MISSING_RETRACTED
                   : self->keeps_missing          ? SAFEGUARD_MISSING_KEPT
                                                  : SAFEGUARD_MISSING_USUAL,
                   NULL, error)
             : NULL;
}

static SafeguardAreaRecord *
open_record (const Run *self, const char *id, const char *path, GError **error)
{
  if (path == NULL)
    return safeguard_area_create (self->options->area, self->options->kind, id, error);

  g_autoptr (SafeguardAreaRecord) record
      = safeguard_area_load_file (self->options->area, path, error);

  if (record == NULL || (is_of_feed (self, record) && g_str_equal (record->id, id)))
    return g_steal_pointer (&record);
  safeguard_field_error_with_remedy (error, SAFEGUARD_ERROR_DUPLICATE_ID, NULL,
                                     "Give each area and kind of record its own folder.",
                                     "a different record has the file with this name");

  return NULL;
}

/* Returns whether any row was retracted. */
static gboolean
count_rows (Run *self, SafeguardTable *table)
{
  gboolean has_retracted = FALSE;

  for (guint row = 0; row < safeguard_table_get_n_rows (table); row++)
    {
      const char *outcome = safeguard_table_get_text (table, row, SAFEGUARD_SYNC_COLUMN_OUTCOME);
      gboolean is_retracted = g_str_equal (outcome, "retracted");

      has_retracted |= is_retracted;
      if (is_retracted || g_str_equal (outcome, "to-decide"))
        self->n_missing++;
      else if (!g_str_equal (outcome, "added") && !g_str_equal (outcome, "restored"))
        self->n_found++;
    }

  return has_retracted;
}

static gboolean
update_record (Run *self, const char *id, const char *text, GError **error)
{
  const char *found = g_hash_table_lookup (self->paths, id);
  g_autofree char *path = found != NULL ? g_strdup (found) : make_path (self, id);
  g_autoptr (SafeguardAreaRecord) record = open_record (self, id, found, error);
  guint revision = record != NULL ? safeguard_area_record_get_revision (record) : 0;
  g_autoptr (SafeguardTable) table = record != NULL ? sync_rows (self, record, text, error) : NULL;

  if (table == NULL)
    return FALSE;
  if (self->waiting != NULL && !is_accepted (self, id) && count_rows (self, table))
    {
      g_ptr_array_add (self->waiting,
                       g_memdup2 (&(Waiting){id, g_strdup (text)}, sizeof (Waiting)));
      return TRUE;
    }

  gboolean is_changed = safeguard_area_record_get_revision (record) > revision;

  if (is_changed && !safeguard_area_record_save (record, path, error))
    return FALSE;
  ++*(found == NULL ? &self->n_created : is_changed ? &self->n_changed : &self->n_unchanged);
  report_rows (self, id, table);
  report_danger (self, record);

  return TRUE;
}

/* (transfer full) */
static char *
take_rows (SafeguardRecordRows *record)
{
  GString *rows = g_steal_pointer (&record->rows);

  return g_string_free (g_string_append (rows, "]"), FALSE);
}

static void
sync_record (Run *self, const char *id, const char *text, gboolean is_cut)
{
  g_autoptr (GError) error = NULL;

  if (is_cut)
    safeguard_field_error_with_remedy (&error, SAFEGUARD_ERROR_MALFORMED_TEXT, NULL,
                                       "Export the file again.",
                                       "the file ends in the middle of one of this record's rows");
  else if (update_record (self, id, text, &error))
    return;
  safeguard_error_add_record_danger (&error, self->options->area, text);
  report_failure (self, id, error);
}

/* --- the folder */

static gboolean
read_file (Run *self, GError **error)
{
  g_autofree char *name = g_filename_display_name (self->options->file);
  g_autoptr (GBytes) bytes
      = safeguard_file_read_whole (self->options->file, SAFEGUARD_EXTRACT_MAX_BYTES, NULL, error);

  return bytes != NULL && safeguard_row_file_read (&self->file, name, bytes, error);
}

/* A wrong option would otherwise be reported once for each record. */
static gboolean
check_options (Run *self, GError **error)
{
  const SafeguardFolderSync *options = self->options;
  g_autoptr (SafeguardAreaRecord) trial
      = safeguard_area_create (options->area, options->kind, "trial", error);
  gboolean creates = FALSE;

  for (guint i = 0; !creates && i < self->file.records->len; i++)
    creates = !g_hash_table_contains (self->paths,
                                      ((SafeguardRecordRows *)self->file.records->pdata[i])->id);
  self->live_from = options->live_from != NULL ? g_strdup (options->live_from)
                    : creates                  ? find_live_from (self)
                                               : NULL;

  g_autoptr (SafeguardTable) table = trial != NULL ? sync_rows (self, trial, "[]", error) : NULL;

  if (table == NULL)
    return FALSE;
  if (creates && self->live_from == NULL)
    return safeguard_field_error_with_remedy (
        error, SAFEGUARD_ERROR_MISSING_KEY, "live-from",
        "Give the date when you began to use libsafeguard. Earlier rows do not reopen closed "
        "cases.",
        "the first records in a folder need the date 'live-from'");

  return !creates || g_mkdir_with_parents (options->folder, 0700) == 0
         || safeguard_output_fail (options->folder, g_strerror (errno), NULL, error);
}

static void
add_danger_in_rows (Run *self, GError **error)
{
  for (guint i = 0; i < self->file.records->len && !safeguard_error_has_danger (*error); i++)
    {
      g_autofree char *text = take_rows (self->file.records->pdata[i]);

      safeguard_error_add_record_danger (error, self->options->area, text);
    }
}

/* A file that was cut short can still have most of the rows of some records. */
static void
sync_waiting (Run *self)
{
  g_autoptr (GPtrArray) waiting = g_steal_pointer (&self->waiting);

  if (waiting->len > 0 && self->n_missing > MAX (self->n_found, 1))
    {
      self->keeps_missing = TRUE;
      begin_problem (self, NULL, NULL, "to-decide");
      end_problem (self, "missing",
                   "the file lacks over half of the folder's rows, so none was retracted. Export "
                   "it again, or move the records that it no longer covers to another folder.");
    }
  for (guint i = 0; i < waiting->len; i++)
    {
      const Waiting *record = waiting->pdata[i];

      sync_record (self, record->id, record->text, FALSE);
    }
}

static void
sync_all (Run *self)
{
  const GPtrArray *records = self->file.records;

  /* A line with no record may be any record's row. */
  self->keeps_missing = self->file.strays->len > 0;
  report_strays (self);
  for (guint i = 0; i < records->len; i++)
    {
      SafeguardRecordRows *record = records->pdata[i];
      g_autofree char *text = take_rows (record);

      sync_record (self, record->id, text, record->is_cut);
      if (self->options->progress != NULL)
        self->options->progress (i + 1, records->len, NULL);
    }
  sync_waiting (self);
  for (guint i = self->omitted->len; i-- > 0;)
    if (is_accepted (self, self->omitted->pdata[i]))
      {
        sync_record (self, self->omitted->pdata[i], "[]", FALSE);
        g_ptr_array_remove_index (self->omitted, i);
      }
  if (records->len == 0 && self->omitted->len > 0 && self->options->accepted == NULL)
    {
      begin_problem (self, NULL, NULL, "to-decide");
      end_problem (self, "missing", "the file has no rows, so no record was changed");
    }
}

static void
write_text (gpointer text, SafeguardJson *json)
{
  safeguard_json_put_text (json, text);
}

char *
safeguard_folder_sync (const SafeguardFolderSync *options, GError **error)
{
  g_auto (Run) self = {.options = options,
                       .paths = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free),
                       .omitted = g_ptr_array_new_with_free_func (g_free),
                       .waiting = g_ptr_array_new_with_free_func (free_waiting),
                       .in_danger = g_ptr_array_new_with_free_func (g_free),
                       .assumed = g_ptr_array_new_with_free_func (g_free),
                       .report = safeguard_json_new_line ()};

  if (!read_file (&self, error))
    return NULL;
  find_records (&self);
  if (!check_options (&self, error))
    {
      if (error != NULL)
        add_danger_in_rows (&self, error);
      return NULL;
    }
  safeguard_json_begin_object (self.report);
  safeguard_json_begin_list (self.report, "problems");
  sync_all (&self);
  safeguard_json_end_array (self.report);
  safeguard_json_add_items (self.report, "in_danger", self.in_danger, write_text);
  safeguard_json_add_integer (self.report, "created", self.n_created);
  safeguard_json_add_integer (self.report, "changed", self.n_changed);
  safeguard_json_add_integer (self.report, "unchanged", self.n_unchanged);
  safeguard_json_add_items (self.report, "omitted", self.omitted, write_text);
  safeguard_json_add_items (self.report, "order_assumed", self.assumed, write_text);
  safeguard_json_add_items (self.report, "unread_sheets", self.file.unread_sheets, write_text);
  safeguard_json_end_object (self.report);

  return safeguard_json_to_text (self.report);
}
