/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-stop-private.h"

#include "safeguard-error-private.h"

/* This is not the thread's current GCancellable, which must not affect a direct call such as
 * safeguard_result_dup_next_change(). That has no way to say that it was stopped. */
static GPrivate current;

GCancellable *
safeguard_stop_begin (GCancellable *cancellable)
{
  GCancellable *outer = g_private_get (&current);

  g_private_set (&current, cancellable);

  return outer;
}

void
safeguard_stop_end (GCancellable *outer)
{
  g_private_set (&current, outer);
}

gboolean
safeguard_stop_check (GError **error)
{
  if (!g_cancellable_is_cancelled (g_private_get (&current)))
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_STOPPED, NULL, NULL, "the request was stopped");

  return FALSE;
}
