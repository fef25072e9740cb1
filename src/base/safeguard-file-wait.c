/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-file-wait-private.h"

#include <errno.h>

#include "safeguard-output-private.h"

/* In microseconds. */
#define MIN_PAUSE 1000
#define MAX_PAUSE 32000

static gboolean
is_same_state (const GStatBuf *one, const GStatBuf *other)
{
  return one->st_size == other->st_size && one->st_mtime == other->st_mtime;
}

gboolean
safeguard_file_wait (SafeguardFileWait *self, int seconds)
{
  int cause = errno;
  gint64 now = g_get_monotonic_time ();
  GStatBuf state;

  if (g_stat (self->path, &state) != 0)
    state = self->seen;
  if (self->pause == 0 || !is_same_state (&state, &self->seen))
    {
      self->seen = state;
      self->seen_at = now;
    }
  self->pause = CLAMP (2 * self->pause, MIN_PAUSE, MAX_PAUSE);

  gboolean has_time = now - self->seen_at < (gint64)seconds * G_USEC_PER_SEC;

  /* The clock varies the pause, so that waiting writers do not all wake together. */
  if (has_time)
    g_usleep ((gulong)(self->pause / 2 + now % (self->pause / 2)));
  errno = cause;

  return has_time;
}

gboolean
safeguard_file_wait_fail (const char *path, GError **error)
{
  return safeguard_output_fail (path,
                                "another program has kept the file locked for " G_STRINGIFY (
                                    SAFEGUARD_LOCK_WAIT_SECONDS) " seconds",
                                "Close that program or wait for it to finish, and then try again.",
                                error);
}
