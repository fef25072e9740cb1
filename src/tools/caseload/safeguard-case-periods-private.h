/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Several periods of the same files: an array with a SafeguardCaseload for each. */
#pragma once

#include "safeguard-caseload-private.h"

typedef struct
{
  const char *message, *remedy;
} SafeguardCaseloadProblem;

/* The longest period. */
#define SAFEGUARD_CASE_MAX_MONTHS 36

/* Sets the days, the months or "rolling" in @said, from any period listed in doc/caseload.md.
 * Returns NULL, or the reason why @period cannot be used. */
const SafeguardCaseloadProblem *safeguard_case_periods_parse (const char *period,
                                                              SafeguardCaseOptions *said);

/* Reads @inputs once. Both lists end in NULL. If @periods is NULL, the one period is that of @said.
 * (transfer full) */
GPtrArray *safeguard_case_periods_read (SafeguardInput *const *inputs,
                                        const SafeguardCaseOptions *said,
                                        const char *const *periods,
                                        SafeguardCaseWatch watch,
                                        gpointer data,
                                        GError **error);

/* The same dates a year earlier for each period, under the rules in @said. An item is NULL if the
 * files do not cover it or it cannot be evaluated. @left_out gets the first error. (transfer
 * full) */
GPtrArray *safeguard_case_periods_look_back (const GPtrArray *self,
                                             const SafeguardCaseOptions *said,
                                             GError **left_out);

/* Suppresses the periods together, so that they can all be published with this @threshold, which is
 * at least 2. Call it before sharing them between threads. Fails with TOO_LARGE. */
gboolean safeguard_case_periods_suppress (const GPtrArray *self, guint threshold, GError **error);

/* The index of the period that ends last. */
guint safeguard_case_periods_find_latest (const GPtrArray *self);
