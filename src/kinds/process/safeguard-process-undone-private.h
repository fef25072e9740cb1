/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"
#include "safeguard-proceeding-private.h"

/* Marks each such step as ended undone, and names it in the summary. Call it once the steps are
 * listed. */
void safeguard_process_name_undone (SafeguardPlan *plan, const SafeguardProceedingRuling *ruling);
