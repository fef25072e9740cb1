/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"

/* Fills the plan's `ranked`. Each item must already have its urgency. */
void safeguard_plan_rank (SafeguardPlan *self);
