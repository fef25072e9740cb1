/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"

/* Adds a task for each answer that starts its field's `follow-up`. */
void safeguard_follow_ups_propose (SafeguardPlan *plan, SafeguardProceedingRuling *ruling);
