/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* From an item's id to the earliest "step-done" event that names it. (transfer container) */
GHashTable *safeguard_step_done_index (const SafeguardResult *result);
/* The notice for an @event that completes nothing. (transfer full) */
char *safeguard_step_done_say_unused (SafeguardEvent *event);
