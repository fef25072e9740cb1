/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* The meetings that other records have shown as held, in a partnership's record. (transfer full) */
GHashTable *safeguard_held_meetings_new (const SafeguardContext *context);
/* The date of the meeting in @self that @event records, or otherwise the event's own date. */
SafeguardDayNumber safeguard_held_meetings_find_day (GHashTable *self, SafeguardEvent *event);
/* The set of days on which a date was agreed for @duty. Sets @last to the latest of them, or 0.
 * (transfer full) */
GHashTable *safeguard_held_meetings_list_agreements (const SafeguardContext *context,
                                                     const char *duty,
                                                     SafeguardDayNumber *last);
