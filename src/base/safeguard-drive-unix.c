/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks the system about the drive that a file is on. */

/* For O_DIRECTORY and O_CLOEXEC. */
#define _GNU_SOURCE
#include "safeguard-drive-private.h"

#include <errno.h>
#include <fcntl.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/vfs.h>
#endif

#include "safeguard-output-system-private.h"

/* Older kernel headers do not name all of these. */
#define TYPE_NFS 0x6969
#define TYPE_SMB_1 0xff534d42
#define TYPE_SMB_2 0xfe534d42

/* (transfer full) */
static char *
find_folder (const char *path)
{
  g_autofree char *target = safeguard_path_follow_links (path);

  return g_path_get_dirname (target);
}

SafeguardDrive
safeguard_drive_identify (const char *path)
{
#ifdef __linux__
  g_autofree char *folder = find_folder (path);
  struct statfs about;
  guint32 type = statfs (folder, &about) == 0 ? (guint32)about.f_type : 0;

  if (type == TYPE_NFS)
    return SAFEGUARD_DRIVE_NFS;
  if (type == TYPE_SMB_1 || type == TYPE_SMB_2)
    return SAFEGUARD_DRIVE_SMB;
#endif

  return SAFEGUARD_DRIVE_OTHER;
}

/* Opening a folder makes NFS ask the server whether it has changed. Opening the file does not. */
void
safeguard_drive_refresh (const char *path)
{
  int cause = errno;
  g_autofree char *folder = find_folder (path);
  int opened = open (folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

  if (opened >= 0)
    close (opened);
  errno = cause;
}

/* Linux moves an open file aside before it renames a draft over it. */
gboolean
safeguard_drive_may_be_saving (const char *path, int cause)
{
  if (cause == ESTALE)
    return TRUE;
  if (cause != ENOENT || safeguard_drive_identify (path) == SAFEGUARD_DRIVE_OTHER)
    return FALSE;

  g_autofree char *target = safeguard_path_follow_links (path);
  g_autofree char *draft = safeguard_path_beside (target, SAFEGUARD_DRAFT_SUFFIX);

  safeguard_drive_refresh (path);

  return g_file_test (draft, G_FILE_TEST_EXISTS) || g_file_test (target, G_FILE_TEST_EXISTS);
}
