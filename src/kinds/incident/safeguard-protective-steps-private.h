/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-casework-private.h"
#include "safeguard-incident-reports-private.h"
#include "safeguard-rapid-review-private.h"

/* An incident's protective steps, followed by the casework engine under incident-casework.yaml. */
typedef struct _SafeguardProtectiveSteps SafeguardProtectiveSteps;

/* It borrows @reviews, and the events and types that are added. */
SafeguardProtectiveSteps *safeguard_protective_steps_new (SafeguardReviews *reviews);
void safeguard_protective_steps_free (SafeguardProtectiveSteps *self);
/* Adds a report that calls for @step. It does nothing if @time has no day. */
void safeguard_protective_steps_add_report (SafeguardProtectiveSteps *self,
                                            const char *step,
                                            SafeguardReportTime time,
                                            SafeguardReportFlags flags);
void safeguard_protective_steps_add_event (SafeguardProtectiveSteps *self,
                                           SafeguardEntry entry,
                                           const char *type);
/* Call it once, after everything has been added. */
void safeguard_protective_steps_follow (SafeguardProtectiveSteps *self, SafeguardMoment at);
gboolean safeguard_protective_steps_is_open (const SafeguardProtectiveSteps *self,
                                             const char *step);
/* The event that ended the last task for @step, or NULL. */
SafeguardEvent *safeguard_protective_steps_find_end (const SafeguardProtectiveSteps *self,
                                                     const char *step);
