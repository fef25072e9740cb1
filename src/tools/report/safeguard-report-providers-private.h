/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-report-private.h"

/* For a table of indicators, the agency to name in each row, or NULL where none is needed. It is
 * empty for any other table. (transfer container) */
GPtrArray *safeguard_report_list_providers (const SafeguardYearlyReport *self,
                                            const SafeguardListing *listing);
/* Adds those that may be published to the labels of a public table that still has every row. */
void safeguard_report_name_providers (const SafeguardYearlyReport *self, SafeguardListing *listing);
