/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* The argument is the largest number that counts as small. */
#define SAFEGUARD_CASE_SUPPRESSED                                                                  \
  "* marks a suppressed number. It is either a number from 1 to %" G_GINT64_FORMAT                 \
  ", or another number that would reveal one."

/* Like safeguard_caseload_to_workbook(), for several periods. @befores has each period's previous
 * year, or NULL for it. @sheets has further tables, as SafeguardListing. Either array may be
 * NULL. */
GBytes *safeguard_case_periods_to_workbook (const GPtrArray *periods,
                                            const GPtrArray *befores,
                                            const GPtrArray *sheets,
                                            guint threshold,
                                            GError **error);
