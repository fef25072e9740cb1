/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists the ranges of risk scores that are handled in the same way. */
#pragma once

#include "safeguard-assurance-rules-private.h"

typedef struct
{
  const SafeguardRiskRow *row;
  gint64 first;
  gint64 last; /* -1 if there is no upper limit */
} SafeguardRiskRange;

/* The SafeguardRiskRanges, from the lowest. A score that no row decides is in none. The rules must
 * have a table. (transfer full) */
GArray *safeguard_risk_ranges_list (const SafeguardAssuranceRules *rules);
/* Such as "12 to 19" or "20 or more". (transfer full) */
char *safeguard_risk_range_say_scores (const SafeguardRiskRange *self);
/* Such as "stays with its group". (transfer full) */
char *safeguard_risk_range_say_handling (const SafeguardRiskRange *self,
                                         const SafeguardAssuranceRules *rules);
