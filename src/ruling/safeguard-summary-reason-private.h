/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* `why`, without any opening sentences that one of the rows also opens with. Borrowed, or NULL. */
const char *safeguard_summary_peek_reason (SafeguardSummary *self);
