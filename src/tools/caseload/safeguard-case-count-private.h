/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-duties-private.h"
#include "safeguard-case-measures-private.h"
#include "safeguard-case-period-private.h"
#include "safeguard-case-rows-private.h"
#include "safeguard-case-scope-private.h"

/* One that a measure counts. */
typedef struct
{
  guint32 child;
  gboolean hit;
  SafeguardDayNumber from, due, done; /* 0: there is none */
  guint number;                       /* of placements, incidents or days, if the measure has one */
} SafeguardCaseCounted;

/* Those that each measure counts. */
typedef struct
{
  GArray *found[SAFEGUARD_MEASURE_N]; /* of SafeguardCaseCounted; NULL: they are not asked for */
} SafeguardCaseCounting;

/* Puts the rows of each child together, judges it, and counts. @duties gets SafeguardCaseDuty, in
 * the order of the children; @tallies has one SafeguardTally for all, or one for each group, which
 * @group_of says. @counting, if it is not NULL, gets those behind measures. */
void safeguard_case_rows_judge (SafeguardCaseRows *self,
                                const SafeguardCaseRules *rules,
                                const SafeguardCaseYear *year,
                                GArray *duties,
                                GArray *tallies,
                                const guint32 *group_of,
                                SafeguardCaseCounting *counting);
/* The places of the rows, those of each child together; NULL where they stand so, as in one return.
 * @starts: where each child's begin in that order. Both (transfer full). */
guint32 *safeguard_case_rows_order (const SafeguardCaseRows *self, guint32 **starts);

static inline guint32
safeguard_case_order_get (const guint32 *order, guint32 i)
{
  return order != NULL ? order[i] : i;
}

/* From which on the files have every review of a looked-after child. */
SafeguardDayNumber safeguard_case_rows_find_reviews (const SafeguardCaseRows *self);
/* The latest visit or review of a child, if it came after @until, hides those before it: @reach, as
 * of safeguard_case_rows_find_reach(), then says that none is known. */
void safeguard_case_rows_find_hidden (const SafeguardCaseRows *self,
                                      const GArray *rows,
                                      SafeguardDayNumber until,
                                      SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N]);

/* What was open, and is in an earlier return alone. */
typedef enum
{
  SAFEGUARD_CASE_LOST_NOTHING,
  SAFEGUARD_CASE_LOST_PARTLY,
  SAFEGUARD_CASE_LOST_WHOLLY, /* the child is */
} SafeguardCaseLost;

/* Makes of the rows of one child what happened to it, as safeguard_case_gather() does, up to the
 * day on which it died, turned 18, or was last told of. */
SafeguardCaseLost safeguard_case_rows_gather (const SafeguardCaseRows *self,
                                              guint32 child,
                                              GArray *rows,
                                              SafeguardDayNumber until);
