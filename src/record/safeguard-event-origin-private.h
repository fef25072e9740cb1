/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How an event was made, where the rules need to know. None of this is saved. */
#pragma once

#include "safeguard-event-private.h"

/* Call the setters only before the event is shared. */

/* Whether it came from a simple file or a subject handle. */
gboolean safeguard_event_is_converted (SafeguardEvent *self);
void safeguard_event_set_converted (SafeguardEvent *self);
/* For an evaluation's copy of an entry, the names of the fields whose text was stored with no
 * reading. It is NULL for any other event. */
const GPtrArray *safeguard_event_peek_unread_fields (SafeguardEvent *self);
void safeguard_event_take_unread_fields (SafeguardEvent *self, GPtrArray *names);
