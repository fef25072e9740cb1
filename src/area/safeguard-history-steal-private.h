/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-history-private.h"

/* A copy of @event with another date, to replace it. (transfer full) */
SafeguardEvent *safeguard_event_copy_at (SafeguardEvent *event, SafeguardMoment at);
/* Takes @event, which replaces the one at @position in a history that has not been shared. */
void safeguard_history_replace (SafeguardHistory *self, guint position, SafeguardEvent *event);
/* The same, but the events from @position move up. An id still finds the first event that has it.
 */
void safeguard_history_insert (SafeguardHistory *self, guint position, SafeguardEvent *event);
/* Removes the event at @position from such a history. Its versions stay. */
void safeguard_history_remove (SafeguardHistory *self, guint position);

/* As safeguard_history_steal_type(), for the events that @matches accepts. (transfer full) */
GPtrArray *safeguard_history_steal (SafeguardHistory *self, gboolean (*matches) (SafeguardEvent *));
