/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* Takes the greatest number that is. */
#define SAFEGUARD_CASE_SUPPRESSED                                                                  \
  "* marks a suppressed number. It is either a number from 1 to %" G_GINT64_FORMAT                 \
  ", or another number that would reveal one."

/* As safeguard_caseload_to_workbook(), of several periods of the same files. @befores, which may be
 * NULL, has the year before of each, or NULL for it. @sheets, which may be NULL, has further
 * tables to add, as SafeguardListing. */
GBytes *safeguard_case_periods_to_workbook (const GPtrArray *periods,
                                            const GPtrArray *befores,
                                            const GPtrArray *sheets,
                                            guint threshold,
                                            GError **error);
