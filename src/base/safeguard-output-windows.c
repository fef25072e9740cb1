/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Replaces a file on Windows in one step, without ever deleting it. */
#include "safeguard-output-system-private.h"

#include <windows.h>

#include "safeguard-file-wait-private.h"
#include "safeguard-held-file-private.h"

/* g_file_set_contents_full() cannot be used. If it fails to rename its draft, it deletes the old
 * file and tries again. */

/* How long to wait for a reader or a virus scanner to close a file. */
#define OPEN_SECONDS 2
#define MAX_WRITE_BYTES (16 * 1024 * 1024)

typedef struct
{
  char *path;
  wchar_t *name, *target;
} Draft;

/* Windows gives either error for a file that another program has open. */
static gboolean
may_be_open (DWORD why)
{
  return why == ERROR_SHARING_VIOLATION || why == ERROR_ACCESS_DENIED
         || why == ERROR_LOCK_VIOLATION;
}

/* The lock is held, so any draft has been abandoned. */
static gboolean
remove_draft (const Draft *draft)
{
  SafeguardFileWait wait = {.path = draft->path};

  /* A deleted file keeps its name until the last program closes it. */
  while (GetFileAttributesW (draft->name) != INVALID_FILE_ATTRIBUTES
         || may_be_open (GetLastError ()))
    if (!DeleteFileW (draft->name) && !safeguard_file_wait (&wait, OPEN_SECONDS))
      return FALSE;

  return TRUE;
}

/* A share may not allow this. The draft then keeps its folder's permissions. */
static void
copy_access_list (const Draft *draft)
{
  DWORD size = 0;

  GetFileSecurityW (draft->target, DACL_SECURITY_INFORMATION, NULL, 0, &size);

  g_autofree PSECURITY_DESCRIPTOR list = g_malloc (size);

  if (size > 0 && GetFileSecurityW (draft->target, DACL_SECURITY_INFORMATION, list, size, &size))
    SetFileSecurityW (draft->name, DACL_SECURITY_INFORMATION, list);
}

static DWORD
write_all (HANDLE file, GBytes *content)
{
  gsize left;
  const char *next = g_bytes_get_data (content, &left);

  for (DWORD n = 0; left > 0; next += n, left -= n)
    if (!WriteFile (file, next, (DWORD)MIN (left, MAX_WRITE_BYTES), &n, NULL))
      return GetLastError ();
    else if (n == 0)
      return ERROR_DISK_FULL;

  return FlushFileBuffers (file) ? ERROR_SUCCESS : GetLastError ();
}

static DWORD
write_draft (const Draft *draft, GBytes *content, gboolean is_new)
{
  HANDLE file = CreateFileW (draft->name, GENERIC_WRITE, FILE_SHARE_READ, NULL, CREATE_NEW,
                             FILE_ATTRIBUTE_HIDDEN, NULL);

  if (file == INVALID_HANDLE_VALUE)
    return GetLastError ();
  if (!is_new)
    copy_access_list (draft);

  DWORD why = write_all (file, content);

  return CloseHandle (file) || why != ERROR_SUCCESS ? why : GetLastError ();
}

static DWORD
move_into_place (const Draft *draft, gboolean is_new)
{
  SafeguardFileWait wait = {.path = draft->path};
  const DWORD flags = MOVEFILE_WRITE_THROUGH | (is_new ? 0 : MOVEFILE_REPLACE_EXISTING);
  DWORD why;

  /* A file keeps its attributes when it moves, so the draft has to stop being hidden first. */
  do
    why = SetFileAttributesW (draft->name, FILE_ATTRIBUTE_ARCHIVE)
                  && MoveFileExW (draft->name, draft->target, flags)
              ? ERROR_SUCCESS
              : GetLastError ();
  while (may_be_open (why) && safeguard_file_wait (&wait, OPEN_SECONDS));

  return why;
}

/* Returns the path to which the draft was moved, or NULL. (transfer full) */
static char *
keep_draft (const Draft *draft, const char *target)
{
  for (guint number = 1; number <= SAFEGUARD_MAX_UNSAVED; number++)
    {
      g_autofree char *path = safeguard_path_for_unsaved (target, number);
      g_autofree wchar_t *name = (wchar_t *)g_utf8_to_utf16 (path, -1, NULL, NULL, NULL);
      DWORD why = move_into_place (&(Draft){draft->path, draft->name, name}, TRUE);

      if (why == ERROR_SUCCESS)
        return g_steal_pointer (&path);
      if (why != ERROR_ALREADY_EXISTS && why != ERROR_FILE_EXISTS)
        break;
    }

  return NULL;
}

static gboolean
keep_last_copy (const Draft *draft, const SafeguardOutput *output, DWORD why, GError **error)
{
  g_autofree char *target = safeguard_path_follow_links (output->path);
  g_autofree char *problem = g_win32_error_message ((int)why);
  g_autofree char *kept = keep_draft (draft, target);

  return safeguard_output_fail_unsaved (output, problem, kept, draft->path, error);
}

static gboolean
replace (const Draft *draft, const SafeguardOutput *output, gboolean is_new, GError **error)
{
  if (!remove_draft (draft))
    return safeguard_output_fail_draft (output->path, draft->path, error);

  DWORD why = write_draft (draft, output->content, is_new);
  gboolean is_complete = why == ERROR_SUCCESS;

  if (is_complete)
    why = move_into_place (draft, is_new);
  if (why == ERROR_SUCCESS)
    return TRUE;

  gboolean may_have_gone = !is_new && GetFileAttributesW (draft->target) == INVALID_FILE_ATTRIBUTES;

  if (is_complete && may_have_gone)
    return keep_last_copy (draft, output, why, error);
  /* If a scanner still has the draft open, the next save removes it. */
  if (!DeleteFileW (draft->name))
    SetFileAttributesW (draft->name, FILE_ATTRIBUTE_HIDDEN);

  g_autofree char *problem = g_win32_error_message ((int)why);

  return safeguard_output_fail (
      output->path,
      may_be_open (why) ? "you do not have permission to write to the file, or it is open in "
                          "another program, such as Excel or a virus scanner"
      : why == ERROR_ALREADY_EXISTS ? SAFEGUARD_OUTPUT_CHANGED
                                    : problem,
      NULL, error);
}

gboolean
safeguard_output_replace (const SafeguardOutput *output,
                          const char *target,
                          const GStatBuf *checked,
                          GError **error)
{
  /* All writers use one name for the draft, so they take turns. */
  g_autoptr (SafeguardHeldFile) lock
      = output->is_held ? NULL : safeguard_held_file_new (output->path, FALSE, error);

  if (!output->is_held && lock == NULL)
    return FALSE;

  g_autofree char *path = safeguard_path_beside (target, SAFEGUARD_DRAFT_SUFFIX);
  g_autofree wchar_t *name = (wchar_t *)g_utf8_to_utf16 (path, -1, NULL, NULL, NULL);
  g_autofree wchar_t *wide_target = (wchar_t *)g_utf8_to_utf16 (target, -1, NULL, NULL, NULL);

  if (name == NULL || wide_target == NULL)
    return safeguard_output_fail (output->path, "the file name is not valid", NULL, error);

  return replace (&(Draft){path, name, wide_target}, output, checked == NULL, error);
}
