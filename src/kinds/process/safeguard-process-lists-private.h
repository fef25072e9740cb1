/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"
#include "safeguard-proceeding-private.h"

/* Gives each act with `once-for-each` a task for every name in its list. Call this once
 * @plan has the steps of the process. */
void safeguard_process_lists_propose (SafeguardPlan *plan, SafeguardProceedingRuling *ruling);
/* The act's own item, if @item is its task for one name. Otherwise NULL. */
const SafeguardItemParts *safeguard_process_lists_find_step (SafeguardResult *result,
                                                             const SafeguardItemParts *item);
