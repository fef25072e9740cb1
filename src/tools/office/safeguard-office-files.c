/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads a business unit's files, and passes their tables to the importer. */
#include "safeguard-office-files-private.h"

#include "safeguard-file-private.h"
#include "safeguard-office-formats-private.h"
#include "safeguard-office-report-files-private.h"
#include "safeguard-out-of-date-private.h"
#include "safeguard-workbook-private.h"

#define START_BYTES 1024

static void
file_free (gpointer data)
{
  SafeguardOfficeFile *self = data;

  g_clear_pointer (&self->bytes, g_bytes_unref);
  g_free (self->path);
  g_free (self->name);
  g_free (self->folder);
  g_free (self);
}

GPtrArray *
safeguard_office_files_new (void)
{
  return g_ptr_array_new_with_free_func (file_free);
}

SafeguardOfficeFile *
safeguard_office_files_add (GPtrArray *files,
                            SafeguardOfficeFileRole role,
                            const char *path,
                            GBytes *bytes,
                            const char *name,
                            const char *folder)
{
  SafeguardOfficeFile *file = g_new (SafeguardOfficeFile, 1);

  *file = (SafeguardOfficeFile){.role = role,
                                .path = g_strdup (path),
                                .bytes = bytes != NULL ? g_bytes_ref (bytes) : NULL,
                                .name = g_strdup (name),
                                .folder = g_strdup (folder),
                                .position = -1};
  g_ptr_array_add (files, file);

  return file;
}

void
safeguard_office_files_add_others (GPtrArray *files, guint n_others)
{
  if (n_others > 0)
    safeguard_office_files_add (files, SAFEGUARD_OFFICE_FILE_OTHERS, NULL, NULL, "", "")->n_others
        = n_others;
}

GPtrArray *
safeguard_office_files_new_for_inputs (SafeguardInput *const *inputs, GError **error)
{
  g_autoptr (GPtrArray) without_path = g_ptr_array_new ();

  for (guint i = 0; inputs[i] != NULL; i++)
    if (safeguard_input_get_path (inputs[i]) == NULL)
      g_ptr_array_add (without_path, inputs[i]);
  g_ptr_array_add (without_path, NULL);

  g_autoptr (GPtrArray) loaded = safeguard_inputs_load (
      (SafeguardInput *const *)without_path->pdata, SAFEGUARD_OFFICE_MAX_BYTES, error);

  if (loaded == NULL)
    return NULL;

  GPtrArray *files = safeguard_office_files_new ();

  for (guint i = 0, n = 0; inputs[i] != NULL; i++)
    {
      const char *path = safeguard_input_get_path (inputs[i]);

      safeguard_office_files_add (files, SAFEGUARD_OFFICE_FILE_RECORDS, path,
                                  path == NULL ? loaded->pdata[n++] : NULL,
                                  safeguard_input_get_name (inputs[i]), "");
    }

  return files;
}

/* Most files beside the records are never looked into, so they do not count towards the total size.
 * One that cannot be opened is empty. Only Word's own format is read, so the start of any other
 * document is enough. */
static GBytes *
read_beside (const char *path)
{
  g_autoptr (GBytes) start = path != NULL ? safeguard_file_peek (path, START_BYTES) : NULL;

  if (start == NULL)
    return g_bytes_new (NULL, 0);
  safeguard_file_note_input (path);
  if (safeguard_office_is_document (path) && !safeguard_workbook_may_be (start))
    return g_steal_pointer (&start);

  GBytes *bytes = safeguard_file_peek (path, SAFEGUARD_OFFICE_MAX_BYTES + 1);

  return bytes != NULL ? bytes : g_bytes_new (NULL, 0);
}

/* @n_bytes counts what has been read from disk so far. */
static gboolean
read_file (SafeguardOfficeFile *file, gsize *n_bytes, GError **error)
{
  gboolean is_named = file->folder[0] == '\0';

  file->bytes = safeguard_file_read (file->path, SAFEGUARD_OFFICE_MAX_BYTES + 1 - *n_bytes,
                                     is_named ? error : NULL);
  if (file->bytes == NULL)
    {
      file->role = SAFEGUARD_OFFICE_FILE_UNREAD;
      return !is_named;
    }
  *n_bytes += g_bytes_get_size (file->bytes);
  if (*n_bytes <= SAFEGUARD_OFFICE_MAX_BYTES)
    return TRUE;

  g_autofree char *name = g_utf8_make_valid (file->name, -1);

  safeguard_office_set_too_large (name, "bytes", SAFEGUARD_OFFICE_MAX_BYTES, error);

  return FALSE;
}

gboolean
safeguard_office_files_load (GPtrArray *files, SafeguardMonitor *monitor, GError **error)
{
  gsize n_bytes = 0;

  for (guint i = 0; i < files->len; i++)
    {
      SafeguardOfficeFile *file = files->pdata[i];

      if (file->bytes == NULL
          && (file->role == SAFEGUARD_OFFICE_FILE_BESIDE
              || file->role == SAFEGUARD_OFFICE_FILE_MISNAMED))
        file->bytes = read_beside (file->path);
      else if (file->bytes == NULL && file->role == SAFEGUARD_OFFICE_FILE_RECORDS
               && !read_file (file, &n_bytes, error))
        return FALSE;
      if (file->bytes != NULL
          && !safeguard_monitor_add (monitor, g_bytes_get_size (file->bytes), error))
        return FALSE;
    }

  return TRUE;
}

void
safeguard_office_files_find_nights (const GPtrArray *files, SafeguardWalkReport *found)
{
  for (guint i = 0; i < files->len; i++)
    {
      const SafeguardOfficeFile *file = files->pdata[i];

      if (file->path != NULL && safeguard_office_is_json (file->path))
        safeguard_walk_report_add_nights (found, file->path);
    }
}

void
safeguard_year_records_mark_unsynced (SafeguardYearRecords *records,
                                      const GArray *nights,
                                      SafeguardDayNumber day)
{
  g_auto (SafeguardUnsynced) unsynced = safeguard_unsynced_find (nights, day);
  g_autofree char *sentences = safeguard_unsynced_describe (&unsynced);

  if (sentences == NULL)
    return;

  g_autofree char *text = g_strconcat (
      sentences,
      unsynced.n_in_danger > 0
          ? " Those rows report immediate danger. Call 999 if a child is in danger now."
          : NULL,
      NULL);

  records->unsynced = g_string_chunk_insert (records->texts, text);
}

SafeguardYearRecords *
safeguard_year_records_read_inputs (SafeguardInput *const *inputs,
                                    SafeguardCatalogue *catalogue,
                                    SafeguardMonitor *monitor,
                                    GError **error)
{
  g_autoptr (GPtrArray) given = safeguard_office_files_new_for_inputs (inputs, error);
  g_autoptr (GPtrArray) files = given != NULL ? safeguard_office_files_find (given, FALSE) : NULL;
  SafeguardYearRecords *records
      = files != NULL && safeguard_office_files_load (files, monitor, error)
            ? safeguard_office_files_read_records (files, FALSE, catalogue, error)
            : NULL;
  g_auto (SafeguardWalkReport) found = {};

  if (records == NULL)
    return NULL;
  safeguard_office_files_find_nights (files, &found);
  safeguard_year_records_mark_unsynced (records, found.nights,
                                        safeguard_moment_from_instant (g_get_real_time ()).day);

  return records;
}
