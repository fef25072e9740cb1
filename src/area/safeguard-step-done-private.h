/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* From an item's id to the earliest "step-done" event that names it. (transfer container) */
GHashTable *safeguard_step_done_index (const SafeguardResult *result);
/* Whether the tick @event names an entry that has since been retracted. Such a tick was right when
 * it was made, so nobody needs to correct it. */
gboolean safeguard_step_done_names_retracted (const SafeguardResult *result, SafeguardEvent *event);
/* Warns that @event completes nothing, in a kind of record that applies these events itself. */
void safeguard_step_done_warn (SafeguardResult *result, SafeguardEvent *event);
/* A copy of one of the warnings of @result. If it is the one above, the copy also lists the open
 * steps, which were not known when it was made. (transfer full) */
char *safeguard_step_done_complete_warning (SafeguardResult *result, const char *warning);
