/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"
#include "safeguard-proceeding-private.h"

/* Asks for a new record if the act that opens the process is dated after the first concern, or
 * after work on it began. Only a process with urgent steps gets this. */
void safeguard_restarts_propose (SafeguardPlan *plan,
                                 const SafeguardProceedingRuling *ruling,
                                 SafeguardEvent *opened);
