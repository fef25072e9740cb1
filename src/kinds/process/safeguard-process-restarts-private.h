/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"
#include "safeguard-proceeding-private.h"

/* Asks for a new record each time that the act which opens the process is recorded on a later date
 * than @opened. Only a process with urgent steps gets this. */
void safeguard_restarts_propose (SafeguardPlan *plan,
                                 const SafeguardProceedingRuling *ruling,
                                 SafeguardEvent *opened);
