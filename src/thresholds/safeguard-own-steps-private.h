/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* Adds the step @id from `record-steps` to a pack's advice. @place may be past the end, and
 * @contact may be NULL. The step is borrowed from @out. */
SafeguardSummaryStep *safeguard_own_step_insert (SafeguardSummaryParts *out,
                                                 const SafeguardLayers *layers,
                                                 guint place,
                                                 const char *id,
                                                 const char *contact);
/* Makes telling the safeguarding lead the first step, and adds writing the concern down. */
void safeguard_summary_start_with_lead (SafeguardSummaryParts *out, const SafeguardLayers *layers);
