/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

gboolean safeguard_day_is_placeholder (SafeguardDayNumber number);
/* Fails if @day, the value of @field in a new event, is a placeholder. */
gboolean safeguard_placeholder_check (const char *field, SafeguardDayNumber day, GError **error);
/* Whether the event's own date is a placeholder. */
gboolean safeguard_event_is_undated (SafeguardEvent *event);
/* Removes such events from a history that has not been shared, and removes placeholders from the
 * fields of the others. Adds a warning to @warnings for each field. */
void safeguard_placeholders_remove (SafeguardHistory *history, GPtrArray *warnings);
