/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Tells history that was loaded afterwards from work that was recorded as it happened. */
#pragma once

#include "safeguard-entry-order-private.h"

/* Whether @event, an entry of @result, was first recorded over three months after its date, or is a
 * row from before its record's `live-from`. A rule that questions an ending leaves such an entry
 * alone, so that loading years of closed cases does not reopen them. */
gboolean safeguard_result_is_late_entry (SafeguardResult *result, SafeguardEvent *event);
/* The same, but also true if @event does not say when it was recorded. */
gboolean safeguard_result_is_old_entry (SafeguardResult *result, SafeguardEvent *event);
/* The same for an event's @first version. */
gboolean safeguard_entry_is_old (SafeguardEntry first);
