/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Holds a file on Windows, where a new file always gets its folder's permissions. */
#include "safeguard-held-file-private.h"

#include <string.h>
#include <windows.h>

#include "safeguard-file-private.h"

/* The lock is a separate file, because an open file cannot be replaced. It is deleted however the
 * program ends. */
#define WAIT 50       /* milliseconds */
#define MAX_WAITS 600 /* for others who hold the file */
#define FEW_WAITS                                                                                  \
  20 /* for a lock that is just going, which looks like a folder that takes none                   \
      */

struct _SafeguardHeldFile
{
  char *path; /* as it was named, for messages */
  GFile *file;
  char *before;  /* its tag, which changes when it is written to */
  gboolean made; /* and not written to */
  HANDLE lock;
};

static HANDLE
wait_for_lock (GFile *file, DWORD *why)
{
  g_autofree char *name = g_file_get_basename (file);
  g_autofree char *hidden = g_strdup_printf (".%s.lock", name);
  g_autoptr (GFile) folder = g_file_get_parent (file);
  g_autoptr (GFile) beside = folder != NULL ? g_file_get_child (folder, hidden) : NULL;

  *why = ERROR_INVALID_NAME;
  if (beside == NULL)
    return INVALID_HANDLE_VALUE;

  g_autofree gunichar2 *path = g_utf8_to_utf16 (g_file_peek_path (beside), -1, NULL, NULL, NULL);

  for (guint n = 0; n < MAX_WAITS; n++)
    {
      HANDLE lock = CreateFileW ((const wchar_t *)path, GENERIC_WRITE, 0, NULL, OPEN_ALWAYS,
                                 FILE_ATTRIBUTE_HIDDEN | FILE_FLAG_DELETE_ON_CLOSE, NULL);

      *why = GetLastError ();
      if (lock != INVALID_HANDLE_VALUE || (*why == ERROR_ACCESS_DENIED && n >= FEW_WAITS)
          || (*why != ERROR_ACCESS_DENIED && *why != ERROR_SHARING_VIOLATION))
        return lock;
      Sleep (WAIT);
    }

  return INVALID_HANDLE_VALUE;
}

/* The file's current tag, or NULL. */
static char *
tag_of (GFile *file)
{
  g_autoptr (GFileInfo) info
      = g_file_query_info (file, G_FILE_ATTRIBUTE_ETAG_VALUE, G_FILE_QUERY_INFO_NONE, NULL, NULL);

  return info != NULL ? g_strdup (g_file_info_get_etag (info)) : NULL;
}

SafeguardHeldFile *
safeguard_held_file_new (const char *path, gboolean is_private, GError **error)
{
  g_autoptr (SafeguardHeldFile) self = g_new0 (SafeguardHeldFile, 1);
  DWORD why;

  self->path = g_strdup (path);
  self->file = g_file_new_for_path (path);
  self->lock = wait_for_lock (self->file, &why);
  if (self->lock == INVALID_HANDLE_VALUE)
    {
      g_autofree char *what = g_win32_error_message ((int)why);

      safeguard_output_fail (path, what, NULL, error);
      return NULL;
    }
  if (g_file_query_file_type (self->file, G_FILE_QUERY_INFO_NONE, NULL) == G_FILE_TYPE_DIRECTORY)
    {
      safeguard_output_fail (path, "it is not a file", NULL, error);
      return NULL;
    }

  g_autoptr (GError) cause = NULL;
  g_autoptr (GFileOutputStream) made = g_file_create (self->file, G_FILE_CREATE_NONE, NULL, &cause);

  self->made = made != NULL && g_output_stream_close (G_OUTPUT_STREAM (made), NULL, &cause);
  if (!self->made && !g_error_matches (cause, G_IO_ERROR, G_IO_ERROR_EXISTS))
    {
      safeguard_output_fail (path, cause->message, NULL, error);
      return NULL;
    }
  self->before = tag_of (self->file);

  return g_steal_pointer (&self);
}

void
safeguard_held_file_free (SafeguardHeldFile *self)
{
  if (self->made)
    g_file_delete (self->file, NULL, NULL);
  if (self->lock != INVALID_HANDLE_VALUE)
    CloseHandle (self->lock);
  g_object_unref (self->file);
  g_free (self->before);
  g_free (self->path);
  g_free (self);
}

GBytes *
safeguard_held_file_read (SafeguardHeldFile *self, GError **error)
{
  return safeguard_file_read (self->path, G_MAXSIZE, error);
}

gboolean
safeguard_held_file_has_changed (const SafeguardHeldFile *self)
{
  g_autofree char *now = tag_of (self->file);

  return g_strcmp0 (now, self->before) != 0;
}

gboolean
safeguard_held_file_replace (SafeguardHeldFile *self, GBytes *content, GError **error)
{
  const SafeguardOutput output = {.path = self->path, .content = content, .force = TRUE};

  if (safeguard_held_file_has_changed (self))
    return safeguard_output_fail (self->path, "another program changed it at the same time",
                                  "Try again.", error);
  if (!safeguard_output_write (&output, error))
    return FALSE;
  self->made = FALSE;

  return TRUE;
}
