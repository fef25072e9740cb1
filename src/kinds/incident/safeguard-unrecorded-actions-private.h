/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks about an action to make children safe after a milestone has ended its step. A review does
 * not show that it was done. The step itself stays ended, so that a new report can make it urgent
 * again. */
#pragma once

#include "safeguard-incident-plan-private.h"

/* Call it once the plan has its answer. */
void safeguard_unrecorded_actions_propose (const SafeguardIncidentPlan *self);
