/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Questions dates that look like typos, such as last year's. The entries still count. */
#pragma once

#include "safeguard-result-private.h"

void safeguard_doubtful_dates_add_findings (SafeguardResult *result, GPtrArray *out);
/* Only for the entries of the last four weeks, because a true date cannot be confirmed. */
void safeguard_doubtful_dates_add_notices (SafeguardResult *result, SafeguardSummaryParts *parts);
