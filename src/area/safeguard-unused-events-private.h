/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* These add a notice to @result for what was accepted, but cannot affect it. */

/* @reason follows "because". */
void
safeguard_unused_events_add (SafeguardResult *result, SafeguardEvent *event, const char *reason);
void safeguard_unused_events_add_type (SafeguardResult *result,
                                       const char *type,
                                       const SafeguardMoment *at,
                                       const char *reason);
/* Text that is too long to read. */
void safeguard_unused_events_check_text (SafeguardResult *result);
/* For an answer to `happened-again` that is about no report. */
void safeguard_unused_events_add_again (SafeguardResult *result, SafeguardDayNumber day);
