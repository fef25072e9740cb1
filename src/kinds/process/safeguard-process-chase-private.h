/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a step with `chased` has waited too long. */
#pragma once

#include "safeguard-checklist-item-private.h"
#include "safeguard-proceeding-private.h"

/* Whether @parts, the item for @act, is for today because its date has passed. @act may be NULL. */
gboolean safeguard_process_item_is_chased (const SafeguardItemParts *parts,
                                           SafeguardResult *result,
                                           const SafeguardProceedingRuling *ruling,
                                           const SafeguardActRule *act);
