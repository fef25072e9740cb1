/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads a record from a file, and saves it without losing another writer's work. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"
#include "safeguard-event-fields-private.h"
#include "safeguard-file-copies-private.h"
#include "safeguard-file-whole-private.h"
#include "safeguard-fund-text-private.h"
#include "safeguard-held-file-private.h"
#include "safeguard-issue-remedy-private.h"

/* A lower limit would reject records that earlier versions open in a few seconds. */
#define MAX_BYTES (832 * 1024 * 1024)

G_STATIC_ASSERT (MAX_BYTES >= SAFEGUARD_FUND_MAX_BYTES);

/* --- loading */

/* Converts a file to UTF-8, with a NUL after it. @path is for messages. (transfer full) */
static GBytes *
decode (const char *path, GBytes *bytes, GError **error)
{
  g_autofree char *name = g_filename_display_name (path);

  return safeguard_encoding_decode_bytes (name, bytes, error);
}

GBytes *
safeguard_area_file_read (const char *path, GBytes **salvaged, GError **error)
{
  g_autoptr (GBytes) bytes = safeguard_file_read_whole (path, MAX_BYTES, salvaged, error);
  GBytes *text = bytes != NULL ? decode (path, bytes, error) : NULL;

  /* A crash can leave NULs in a file, and the text around them may still report danger. */
  if (bytes != NULL && text == NULL)
    {
      char *rest
          = safeguard_encoding_salvage (g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes));

      *salvaged = g_bytes_new_take (rest, strlen (rest));
    }

  return text;
}

/* GLib gives no data for some empty bytes. */
static const char *
get_string (GBytes *text)
{
  return g_bytes_get_size (text) > 0 ? g_bytes_get_data (text, NULL) : "";
}

static void
name_file (GError **error, const char *name)
{
  SafeguardIssue *issue = error != NULL ? safeguard_error_peek_issue (*error) : NULL;

  if (issue == NULL)
    return;

  const SafeguardPlace place
      = {name, safeguard_issue_get_line (issue), safeguard_issue_get_column (issue),
         safeguard_issue_get_path (issue)};
  g_autoptr (SafeguardIssue) placed = safeguard_issue_new_at (issue, &place);

  g_clear_error (error);
  safeguard_error_set_issue (error, placed);
}

/**
 * safeguard_area_load_file:
 * @self: an area
 * @path: (type filename): a file with one record, from [method@AreaRecord.save] or the command
 * @error: return location for an error
 *
 * Loads a record from a file, as [method@Area.load] does from text. The file can be in UTF-8,
 * UTF-16 or Windows-1252. It is not kept open or locked.
 *
 * Errors: %SAFEGUARD_ERROR_FILE_UNREADABLE; %SAFEGUARD_ERROR_TOO_LARGE if the file is larger than
 * 832 MiB; and those of [method@Area.load].
 *
 * Returns: (transfer full): the record
 *
 * Since: 1.9
 */
SafeguardAreaRecord *
safeguard_area_load_file (SafeguardArea *self, const char *path, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA (self) && safeguard_area_peek_catalogue (self) != NULL,
                        NULL);
  g_return_val_if_fail (path != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (GBytes) salvaged = NULL;
  g_autoptr (GBytes) bytes = safeguard_area_file_read (path, &salvaged, error);

  if (salvaged != NULL)
    safeguard_error_add_record_danger (error, self, get_string (salvaged));
  if (bytes == NULL)
    return NULL;

  g_autofree char *name = g_filename_display_name (path);
  const char *text = get_string (bytes);
  SafeguardAreaRecord *record = safeguard_area_load_text (self, text, NULL, error);

  if (record == NULL)
    {
      name_file (error, name);
      safeguard_error_add_record_danger (error, self, text);
    }

  return record;
}

/* --- saving */

/* @remedy is NULL for the usual one. Returns FALSE. */
static gboolean
report_conflict (const char *path, const char *problem, const char *remedy, GError **error)
{
  g_autofree char *name = g_filename_display_name (path);

  safeguard_error_set (error, SAFEGUARD_ERROR_SAVE_CONFLICT, &(SafeguardPlace){name}, NULL,
                       "the record was not saved, because %s", problem);
  safeguard_error_set_remedy (error, remedy);

  return FALSE;
}

static gboolean
are_same_extras (const SafeguardDocument *one, const SafeguardDocument *other)
{
  const SafeguardNode *first = one != NULL ? safeguard_document_get_root (one) : NULL;
  const SafeguardNode *second = other != NULL ? safeguard_document_get_root (other) : NULL;

  return ((first == NULL || first->n_children == 0) && (second == NULL || second->n_children == 0))
         || safeguard_stored_values_are_equal (first, second);
}

static gboolean
keeps_extras (const SafeguardAreaRecord *self, const SafeguardAreaRecord *old)
{
  for (char **id = old->overlays; id != NULL && *id != NULL; id++)
    if (self->overlays == NULL || !g_strv_contains ((const char *const *)self->overlays, *id))
      return FALSE;

  return are_same_extras (old->extras, self->earlier.extras)
         || (!self->earlier.is_known && are_same_extras (old->extras, self->extras));
}

/* Fails unless @self can replace the file at @path, which is locked. Sets @n_saved to the number
 * of entries in the file, unless it is empty. */
static gboolean
check_file (SafeguardAreaRecord *self,
            SafeguardHeldFile *file,
            const char *path,
            guint *n_saved,
            GError **error)
{
  static const char elsewhere[]
      = "Save it under another name. If the file should have this record, restore the file and "
        "load the record again.";
  g_autoptr (GBytes) bytes = safeguard_held_file_read (file, MAX_BYTES, NULL, error);

  if (bytes == NULL)
    return FALSE;

  g_autoptr (GBytes) decoded = decode (path, bytes, NULL);
  const char *text = decoded != NULL ? get_string (decoded) : NULL;

  g_clear_pointer (&bytes, g_bytes_unref);
  if (text != NULL && text[strspn (text, " \t\r\n")] == '\0')
    return TRUE;

  g_autoptr (SafeguardAreaRecord) old
      = text != NULL ? safeguard_area_load_text (self->area, text, NULL, NULL) : NULL;

  if (old == NULL)
    return report_conflict (path, "the file is not one readable record of this area", elsewhere,
                            error);
  if (old->kind != self->kind || !g_str_equal (old->id, self->id)
      || !g_str_equal (safeguard_area_get_id (old->area), safeguard_area_get_id (self->area)))
    return report_conflict (path, "the file has a different record", elsewhere, error);
  if (!safeguard_area_record_continues (self, old, self->earlier.revision))
    return report_conflict (path, "the file has entries that this copy does not have", NULL, error);
  *n_saved = SAFEGUARD_RECORD (old)->events->len;

  return keeps_extras (self, old)
         || report_conflict (path, "an 'x-' member has changed in the file", NULL, error);
}

static gboolean
has_erasure_after (SafeguardAreaRecord *self, guint n_saved)
{
  const GPtrArray *events = SAFEGUARD_RECORD (self)->events;

  for (guint i = n_saved; i < events->len; i++)
    if (safeguard_event_is_erasure (events->pdata[i]))
      return TRUE;

  return FALSE;
}

/* Fails if other files may have the text of the file at @path, whose state was @before. */
static gboolean
check_copies (const char *path, const GStatBuf *before, GError **error)
{
  g_auto (GStrv) copies = safeguard_file_list_copies (path, before);

  if (copies[0] == NULL)
    return TRUE;

  g_autofree char *name = g_filename_display_name (path);
  g_autofree char *list = g_strjoinv ("; ", copies);

  safeguard_error_set (error, SAFEGUARD_ERROR_COPIES_REMAIN, &(SafeguardPlace){name}, NULL,
                       "the record was saved, but these copies may still have the erased text: %s",
                       list);

  return FALSE;
}

/* The record is locked after the file, so that other threads can use it while this one waits. */
static gboolean
save_to_held (SafeguardAreaRecord *self, SafeguardHeldFile *file, const char *path, GError **error)
{
  SAFEGUARD_HOLD_RECORD (self);

  guint n_saved = 0;
  GStatBuf before = {0};

  if (!check_file (self, file, path, &n_saved, error))
    return FALSE;

  gboolean has_new_erasure = has_erasure_after (self, n_saved);

  /* A file that is missing has no hard links. */
  if (has_new_erasure && g_stat (path, &before) != 0)
    before = (GStatBuf){0};

  char *line = safeguard_area_record_to_json (self);
  gsize length = strlen (line);

  line[length] = '\n';

  g_autoptr (GBytes) content = g_bytes_new_take (line, length + 1);

  if (length >= MAX_BYTES)
    {
      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_TOO_LARGE, &(SafeguardPlace){path},
          "Store less in the record, or start a new one.",
          "the record was not saved, because it is larger than the limit of %d MiB",
          MAX_BYTES >> 20);
      return FALSE;
    }
  if (safeguard_held_file_replace (file, content, error))
    {
      safeguard_area_record_set_earlier (self, SAFEGUARD_RECORD (self)->events->len, self->extras);
      return !has_new_erasure || check_copies (path, &before, error);
    }
  if (!safeguard_held_file_has_changed (file))
    return FALSE;
  g_clear_error (error);

  return report_conflict (path, "another program changed the file at the same time", NULL, error);
}

/**
 * safeguard_area_record_save:
 * @self: a record
 * @path: (type filename): the record's file, or the name of a new one
 * @error: return location for an error
 *
 * Saves the record to a file, completely or not at all. It waits for any other program that is
 * saving to the file, including the command. It gives up after ten seconds in which the file has
 * not changed. Only you can read a new file. An existing file keeps its permissions, and a
 * symbolic link is followed.
 *
 * On a local disk, it never loses another writer's entry, and never restores erased text. So it
 * replaces a file only if that is empty, or if all of these are true:
 *
 * - The file has one readable record, with the same area, kind and id.
 * - This record has all of the file's entries, apart from what it has erased.
 * - The file's `x-` members have not changed since this record was loaded or saved.
 *
 * Otherwise it changes nothing, and fails with %SAFEGUARD_ERROR_SAVE_CONFLICT. Load the record
 * again with [method@Area.load_file], repeat your change, and save that.
 *
 * On Linux, replacing a file on an SMB share could lose entries, so that always gives
 * %SAFEGUARD_ERROR_FILE_UNWRITABLE. So does a drive that may have deleted the old file. The record
 * is then kept beside it as `NAME.unsaved`, which the error names.
 *
 * A new erasure cannot reach such a file, or another hard link to the old file. If there are any,
 * the record is saved, and %SAFEGUARD_ERROR_COPIES_REMAIN names them. None is deleted.
 *
 * The other errors are %SAFEGUARD_ERROR_FILE_UNWRITABLE, which includes giving up on a lock,
 * %SAFEGUARD_ERROR_FILE_UNREADABLE and %SAFEGUARD_ERROR_TOO_LARGE. If the unsaved record reports
 * immediate danger, so does the error: see [func@Error.dup_danger].
 *
 * Returns: %TRUE if there is no error
 *
 * Since: 1.9
 */
gboolean
safeguard_area_record_save (SafeguardAreaRecord *self, const char *path, GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_AREA_RECORD (self) && self->kind != NULL, FALSE);
  g_return_val_if_fail (path != NULL, FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  g_autoptr (SafeguardHeldFile) file = safeguard_held_file_new (path, TRUE, error);

  if (file != NULL && save_to_held (self, file, path, error))
    return TRUE;
  g_clear_pointer (&file, safeguard_held_file_free);
  safeguard_error_add_unsaved_danger (error, self);

  return FALSE;
}
