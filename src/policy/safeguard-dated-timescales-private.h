/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Dates a partnership's timescales once, for all the dates on which the same ones apply. */
#pragma once

#include "safeguard-policy-private.h"
#include "safeguard-timescales-private.h"

/* The policy that owns the compiled rules of @self, which may be itself. Borrowed. */
SafeguardPolicy *safeguard_policy_peek_whole (SafeguardPolicy *self);

/* As safeguard_timescales_of_partnership(), with the planner of the policy's own packs. @current
 * are the policy's timescales as they are on its date. (transfer full) */
SafeguardTimescales *safeguard_policy_date_timescales (SafeguardPolicy *self,
                                                       SafeguardTimescales *current,
                                                       gboolean is_assumed,
                                                       const char *const *ended);
