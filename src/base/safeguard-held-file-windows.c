/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Holds a file on Windows, where a new file always gets its folder's permissions. */
#include "safeguard-held-file-private.h"

#include <windows.h>

#include "safeguard-file-private.h"
#include "safeguard-file-wait-private.h"
#include "safeguard-file-whole-private.h"
#include "safeguard-output-system-private.h"

/* A lock that is being deleted gives the same error as a folder that is read-only, but not for this
 * long. */
#define DENIED_MICROSECONDS G_USEC_PER_SEC

/* The lock is a separate file, because an open file cannot be replaced. It is deleted however the
 * program ends. */
struct _SafeguardHeldFile
{
  char *path; /* as it was named, for messages */
  GFile *file;
  char *before; /* its tag, which changes when it is written to, or NULL if there is no file yet */
  HANDLE lock;
  gboolean may_have_deleted;
};

static HANDLE
wait_for_lock (const char *path, DWORD *why)
{
  g_autofree char *whole = g_canonicalize_filename (path, NULL);
  g_autofree char *beside = safeguard_path_beside (whole, ".lock");
  g_autofree gunichar2 *name = g_utf8_to_utf16 (beside, -1, NULL, NULL, NULL);
  SafeguardFileWait wait = {.path = path};
  gint64 last_busy = g_get_monotonic_time ();
  HANDLE lock;

  *why = ERROR_INVALID_NAME;
  if (name == NULL)
    return INVALID_HANDLE_VALUE;
  do
    {
      lock = CreateFileW ((const wchar_t *)name, GENERIC_WRITE, 0, NULL, OPEN_ALWAYS,
                          FILE_ATTRIBUTE_HIDDEN | FILE_FLAG_DELETE_ON_CLOSE, NULL);
      *why = GetLastError ();
      if (*why == ERROR_SHARING_VIOLATION)
        last_busy = g_get_monotonic_time ();
    }
  while (lock == INVALID_HANDLE_VALUE
         && (*why == ERROR_SHARING_VIOLATION || *why == ERROR_ACCESS_DENIED)
         && g_get_monotonic_time () - last_busy < DENIED_MICROSECONDS
         && safeguard_file_wait (&wait, SAFEGUARD_LOCK_WAIT_SECONDS));

  return lock;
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
  if (g_file_test (path, G_FILE_TEST_IS_DIR) || path[0] == '\0')
    {
      safeguard_output_fail (path, "it is not a file", NULL, error);
      return NULL;
    }

  DWORD why;
  HANDLE lock = wait_for_lock (path, &why);

  if (lock == INVALID_HANDLE_VALUE)
    {
      g_autofree char *what = g_win32_error_message ((int)why);

      if (why == ERROR_SHARING_VIOLATION)
        safeguard_file_wait_fail (path, error);
      else
        safeguard_output_fail (path, what, NULL, error);
      return NULL;
    }

  SafeguardHeldFile *self = g_new0 (SafeguardHeldFile, 1);

  self->path = g_strdup (path);
  self->file = g_vfs_get_file_for_path (g_vfs_get_local (), path);
  self->before = tag_of (self->file);
  self->lock = lock;

  return self;
}

void
safeguard_held_file_free (SafeguardHeldFile *self)
{
  CloseHandle (self->lock);
  g_object_unref (self->file);
  g_free (self->before);
  g_free (self->path);
  g_free (self);
}

GBytes *
safeguard_held_file_read (SafeguardHeldFile *self, gsize most, GBytes **ends, GError **error)
{
  if (self->before != NULL)
    return safeguard_file_read_whole (self->path, most, ends, error);
  safeguard_file_note_input (self->path);

  return g_bytes_new_static ("", 0);
}

gboolean
safeguard_held_file_has_changed (const SafeguardHeldFile *self)
{
  g_autofree char *now = tag_of (self->file);

  return !self->may_have_deleted && g_strcmp0 (now, self->before) != 0;
}

gboolean
safeguard_held_file_replace (SafeguardHeldFile *self, GBytes *content, GError **error)
{
  const SafeguardOutput output = {.path = self->path,
                                  .content = content,
                                  .force = TRUE,
                                  .must_be_new = self->before == NULL,
                                  .is_held = TRUE,
                                  .may_have_deleted = &self->may_have_deleted};

  if (safeguard_held_file_has_changed (self))
    return safeguard_output_fail (self->path, "another program changed it at the same time",
                                  "Try again.", error);

  return safeguard_output_write (&output, error);
}
