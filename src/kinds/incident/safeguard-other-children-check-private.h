/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks for the check on other children after a milestone has ended its step. A review says nothing
 * about them. The step itself stays ended, so that a new report can make it urgent again. */
#pragma once

#include "safeguard-incident-plan-private.h"

/* Call it once the plan has its answer. */
void safeguard_other_children_check_propose (const SafeguardIncidentPlan *self);
