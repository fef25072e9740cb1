/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Waits for another program to finish with a file, and gives up if it makes no progress. */
#pragma once

#include <glib/gstdio.h>

/* How long a writer waits for a lock while the file does not change. */
#define SAFEGUARD_LOCK_WAIT_SECONDS 10

/* Set @path, and leave the rest as zero. */
typedef struct
{
  const char *path;
  GStatBuf seen;
  gint64 seen_at;
  int pause;
} SafeguardFileWait;

/* Sleeps briefly before the caller tries again. Returns FALSE instead once the file has not changed
 * for @seconds. It keeps errno. */
gboolean safeguard_file_wait (SafeguardFileWait *self, int seconds);
/* Sets FILE_UNWRITABLE for a lock that was not released in time, and returns FALSE. */
gboolean safeguard_file_wait_fail (const char *path, GError **error);
