/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* When an event was recorded. Few callers want a GDateTime, so an event makes one on demand. */
#pragma once

#include "safeguard-event-private.h"

/* Makes a timestamp for the field "recorded". (transfer full) */
GDateTime *safeguard_recorded_new (gint64 instant);
/* These two are for a new event that has no such time, before it is shared. G_MININT64 means that
 * the time is not known. */
void safeguard_event_set_recorded (SafeguardEvent *self, gint64 instant);
void safeguard_event_copy_recorded (SafeguardEvent *self, SafeguardEvent *from);
