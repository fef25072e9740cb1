/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-duties-private.h"
#include "safeguard-case-measures-private.h"
#include "safeguard-case-period-private.h"
#include "safeguard-case-rows-private.h"
#include "safeguard-case-scope-private.h"

/* An item that a measure counts. */
typedef struct
{
  guint32 child;
  gboolean hit;
  SafeguardDayNumber from, due, done; /* 0 if there is none */
  guint number;                       /* of placements, incidents or days, if the measure has one */
} SafeguardCaseCounted;

/* The items that each measure counts. */
typedef struct
{
  GArray *found[SAFEGUARD_MEASURE_N]; /* of SafeguardCaseCounted; NULL if not wanted */
} SafeguardCaseCounting;

/* Merges each child's rows, evaluates them and counts the measures. @duties gets SafeguardCaseDuty,
 * ordered by child. @tallies has one SafeguardTally in all, or one for each group in @group_of.
 * @counting may be NULL, and gets the items that the measures count. @unknown may be NULL, and
 * gets SafeguardUnknownWork. */
void safeguard_case_rows_judge (SafeguardCaseRows *self,
                                const SafeguardCaseRules *rules,
                                const SafeguardCaseYear *year,
                                GArray *duties,
                                GArray *tallies,
                                const guint32 *group_of,
                                SafeguardCaseCounting *counting,
                                GArray *unknown);
/* Returns the indexes of the rows, grouped by child, or NULL if they are already grouped. @starts
 * gets the position of each child's first row. Both are (transfer full). */
guint32 *safeguard_case_rows_order (const SafeguardCaseRows *self, guint32 **starts);

static inline guint32
safeguard_case_order_get (const guint32 *order, guint32 i)
{
  return order != NULL ? order[i] : i;
}

/* The date from which the files have every looked-after review, or G_MAXUINT32 if they have no such
 * date. */
SafeguardDayNumber safeguard_case_rows_find_reviews (const SafeguardCaseRows *self);
/* A latest visit or review that is after @until hides the earlier ones. This marks them as not
 * known in @reach. See safeguard_case_rows_find_reach(). */
void safeguard_case_rows_find_hidden (const SafeguardCaseRows *self,
                                      const GArray *rows,
                                      SafeguardDayNumber until,
                                      SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N]);

/* How much open work appears only in an earlier return. */
typedef enum
{
  SAFEGUARD_CASE_LOST_NOTHING,
  SAFEGUARD_CASE_LOST_PARTLY,
  SAFEGUARD_CASE_LOST_WHOLLY, /* the child is missing from the later return */
} SafeguardCaseLost;

/* Merges one child's rows, as safeguard_case_gather() does. It stops when the child died, turned 18
 * or last appears in the files. */
SafeguardCaseLost safeguard_case_rows_gather (const SafeguardCaseRows *self,
                                              guint32 child,
                                              GArray *rows,
                                              SafeguardDayNumber until);
