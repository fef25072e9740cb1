/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Limits the entries that switch an answer from "no" to "unknown". Each switch can end and start a
 * task for every open report, so no evaluation can keep its time in proportion to their number. */
#pragma once

#include "safeguard-kind-private.h"

/* Fails with TOO_LARGE if @event would be one switch too many. It accepts any emergency, and any
 * imported row, because nobody is there to enter that again. */
gboolean safeguard_concern_check_switches (const SafeguardContext *context,
                                           SafeguardEvent *event,
                                           GError **error);
void safeguard_concern_free_switches (gpointer state);
