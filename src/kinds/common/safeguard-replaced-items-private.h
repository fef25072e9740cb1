/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"

/* An event that is entered out of order can change which stage or event an open item belonged to.
 * This lists each such item as not needed, so that nobody's task disappears without a reason. Call
 * it at the end of propose(). */
void safeguard_replaced_items_propose (SafeguardPlan *plan);
