/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks the system about the drive that a file is on. */

/* For O_DIRECTORY and O_CLOEXEC. */
#define _GNU_SOURCE
#include "safeguard-drive-private.h"

#ifdef __linux__
#include <sys/vfs.h>
#endif

#include "safeguard-output-private.h"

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
