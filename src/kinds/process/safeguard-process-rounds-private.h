/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Steps that come round again, such as a review, and the dates that people agree for them. */
#pragma once

#include "safeguard-checklist-item-private.h"
#include "safeguard-proceeding-private.h"

/* Whether @act is needed again and again until the process closes. */
gboolean safeguard_process_act_recurs (const SafeguardProceedingRuling *ruling,
                                       const SafeguardActRule *act);
/* Whether the process is open, and at a stage that has @act. */
gboolean safeguard_process_act_is_current (const SafeguardProceedingRuling *ruling,
                                           const SafeguardActRule *act);
/* Changes the item for @act, which has been done, into the item for the next time. */
void safeguard_process_item_repeat (SafeguardItemParts *parts, gboolean is_current);
/* Gives the item for @act any due date that has been agreed since the act was last done. If
 * there is none, `x-sooner` may bring a suggested date forward. */
void safeguard_process_item_use_agreed_date (SafeguardItemParts *parts,
                                             SafeguardResult *result,
                                             const SafeguardProceedingRuling *ruling,
                                             const SafeguardActRule *act);
