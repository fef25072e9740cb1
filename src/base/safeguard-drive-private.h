/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Allows for the ways in which a network drive differs from a local disk, on Unix. */
#pragma once

#include <glib.h>

typedef enum
{
  SAFEGUARD_DRIVE_OTHER,
  SAFEGUARD_DRIVE_NFS,
  SAFEGUARD_DRIVE_SMB,
} SafeguardDrive;

/* The kind of drive that has the folder of @path. Only Linux can say, so it is OTHER elsewhere. */
SafeguardDrive safeguard_drive_identify (const char *path);
/* NFS can remember a name for a minute after another computer has replaced its file. This makes it
 * check the names in the folder of @path again. It keeps errno. */
void safeguard_drive_refresh (const char *path);
/* Whether a save may explain why reading @path failed with the errno @cause. On a network drive,
 * a file can be missing for a moment while it is replaced, or vanish while it is open. */
gboolean safeguard_drive_may_be_saving (const char *path, int cause);
