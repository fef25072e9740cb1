/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-escalation-private.h"

/* What the result of a dispute needs from outside its own module. Call these functions before the
 * result is shared. */

/* Notes when the area's adopted rules start, if that is after the dispute was raised. */
void safeguard_dispute_ruling_find_adoption (SafeguardDisputeRuling *self,
                                             SafeguardCatalogue *catalogue);
/* Makes the result provisional, because only @texts suggest the danger. @facts are the facts that
 * they can suggest. */
void safeguard_ruling_assume_danger (SafeguardRuling *self,
                                     SafeguardVocabulary *facts,
                                     const GPtrArray *texts);
