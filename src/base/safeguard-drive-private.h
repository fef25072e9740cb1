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
