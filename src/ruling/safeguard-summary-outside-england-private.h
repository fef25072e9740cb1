/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* Words an answer for a place outside England. It keeps the urgency, the advice about danger and
 * any warning about the family, and leaves out England's duties and dates. */
void safeguard_summary_reword_outside_england (SafeguardSummaryParts *self,
                                               const SafeguardLayers *layers);
