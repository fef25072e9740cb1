/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* Takes the greatest number that is. */
#define SAFEGUARD_CASE_SUPPRESSED                                                                  \
  "* stands for a number that is suppressed: one from 1 to %" G_GINT64_FORMAT                      \
  ", or one from which such a number could be worked out."

/* The `year` with which the files of @self, read as @said, give the same days a year before; NULL
 * if they have too little of those. (transfer full) */
char *safeguard_caseload_name_year_before (const SafeguardCaseload *self,
                                           const SafeguardCaseSaid *said);

/* As safeguard_caseload_to_workbook(), of several periods of the same files. @befores has the year
 * before of each, or NULL for it. */
GBytes *safeguard_case_periods_to_workbook (const GPtrArray *periods,
                                            const GPtrArray *befores,
                                            guint threshold,
                                            GError **error);
