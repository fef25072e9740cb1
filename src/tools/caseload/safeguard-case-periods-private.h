/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* Several periods of the same files: an array with a SafeguardCaseload for each. */

typedef struct
{
  const char *message, *remedy;
} SafeguardCaseloadProblem;

/* The longest period. */
#define SAFEGUARD_CASE_MAX_MONTHS 36

/* Sets the days, the months or "rolling" in @said, from any period listed in doc/caseload.md.
 * Returns NULL, or the reason why @period cannot be used. */
const SafeguardCaseloadProblem *safeguard_case_periods_parse (const char *period,
                                                              SafeguardCaseSaid *said);

/* Reads @inputs once. Both lists end in NULL. If @periods is NULL, the one period is that of @said.
 * (transfer full) */
GPtrArray *safeguard_case_periods_read (SafeguardInput *const *inputs,
                                        const SafeguardCaseSaid *said,
                                        const char *const *periods,
                                        SafeguardCaseWatch watch,
                                        gpointer data,
                                        GError **error);

/* For each period the same days a year before, by the rules of @said; NULL where the files have too
 * little of them, or where they cannot be judged, of which @left_out has the first cause. (transfer
 * full) */
GPtrArray *safeguard_case_periods_look_back (const GPtrArray *self,
                                             const SafeguardCaseSaid *said,
                                             GError **left_out);

/* From now on, whatever is published of any of them with this @threshold, from 2, is suppressed so
 * that they can stand beside each other. Before they are shared between threads. FALSE with
 * TOO_LARGE. */
gboolean safeguard_case_periods_suppress (const GPtrArray *self, guint threshold, GError **error);

/* The index of the period that ends last. */
guint safeguard_case_periods_find_latest (const GPtrArray *self);
