/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lets a request be cancelled in the middle of its work on one record. */
#pragma once

#include <gio/gio.h>

/* Until safeguard_stop_end(), @cancellable stops this thread's evaluations. It may be NULL. Some
 * code carries on after an evaluation fails, so nothing that stopped work has made can be used.
 * Returns the argument for safeguard_stop_end(). */
GCancellable *safeguard_stop_begin (GCancellable *cancellable);
void safeguard_stop_end (GCancellable *outer);
/* Returns FALSE, with SAFEGUARD_ERROR_STOPPED, if this thread's work has been cancelled. */
gboolean safeguard_stop_check (GError **error);
