/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "area/safeguard-area-private.h"

/* A record has stalled if it is open, nothing has been entered for a long time, nothing is pressing
 * and no date is ahead. Returns the words of its row in a list, or NULL if it has not stalled.
 * (transfer full) */
char *safeguard_stall_describe (SafeguardResult *result);
