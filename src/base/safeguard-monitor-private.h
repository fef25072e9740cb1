/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-input-private.h"

/* The progress of one read, and the means to cancel it. All pointers are borrowed, and may be NULL.
 */
typedef struct
{
  GCancellable *cancellable;
  SafeguardProgressCallback progress;
  gpointer progress_data;
  guint64 done, total; /* in bytes; the total is 0 if it is not known */
} SafeguardMonitor;

/* Sets the total from @inputs, and returns copies of them that the cancellable interrupts. The
 * copies have @names, unless that is NULL. Those with no name become "file 1" and so on. Both lists
 * end in NULL, and so does the array. (transfer full) */
GPtrArray *safeguard_monitor_begin (SafeguardMonitor *self,
                                    SafeguardInput *const *inputs,
                                    const char *const *names);
/* Reports that @n_bytes more were read. Returns FALSE if the work was cancelled. This is a
 * SafeguardCaseWatch, whose data is the monitor. */
gboolean safeguard_monitor_advance (gsize n_bytes, gpointer monitor);
/* The same, with SAFEGUARD_ERROR_STOPPED. */
gboolean safeguard_monitor_add (SafeguardMonitor *self, gsize n_bytes, GError **error);
/* Returns @object, which may be NULL. If the work was cancelled, it drops @object and returns NULL,
 * with G_IO_ERROR_CANCELLED in place of any other error. */
gpointer safeguard_monitor_end (SafeguardMonitor *self, gpointer object, GError **error);
