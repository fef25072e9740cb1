/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-table-private.h"
#include "safeguard-terms-private.h"

/* Analyses a table without a case, for `policy check` and `policy diff`. The results are exact, not
 * sampled. Here, a case has every fact known. */

/* For a difference that is described by a row's condition: which table has that condition. */
typedef enum
{
  SAFEGUARD_COUNTS_ALIKE, /* it is described by the two outcomes */
  SAFEGUARD_COUNTS_IN_FIRST,
  SAFEGUARD_COUNTS_IN_SECOND,
} SafeguardCountsIn;

/* A set of cases: those where each named fact is as the text says. */
typedef struct
{
  guint n_facts;
  char *text; /* "complex-needs present, score under 12"; "always" without facts */
  /* The table's outcome in the region and, for a difference, the other table's. */
  SafeguardOutcome outcome;
  gint32 rank; /* of the winner, 0 without */
  SafeguardOutcome other_outcome;
  gint32 other_rank;
  /* For a difference: the winning row in each table, or SAFEGUARD_NO_ROW. */
  int row;
  int other_row;
  /* Of a difference: the facts, each with its text. */
  char **facts;
  char **conditions;
  SafeguardCondition *condition; /* the same region, independent of the cells */
  SafeguardTerm *term;           /* over the cells of both tables together */
  /* The tables differ throughout the region, but not always in the same way. The outcomes are for
   * one example. */
  gboolean varies;
  /* Used if an exact region would need too many facts. The tables differ in only some of its cases,
   * because its facts count in one table but not the other. */
  SafeguardCountsIn counts_in;
} SafeguardRegion;

typedef struct
{
  GPtrArray *regions; /* (element-type SafeguardRegion): the fewest facts first */
  gboolean complete; /* if FALSE, there are more regions or, with none listed, the search gave up */
} SafeguardRegions;

#define SAFEGUARD_MAX_REGIONS 16
/* More than a reader of two documents side by side can take in. */
#define SAFEGUARD_MAX_DIFFERENCES 256

void safeguard_region_free (SafeguardRegion *self);
void safeguard_regions_free (SafeguardRegions *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardRegions, safeguard_regions_free)

/* The cases for which no row can fire. Empty and complete: the table is never silent. */
SafeguardRegions *safeguard_table_find_silent (const SafeguardDecisionTable *self);
/* Positions of rows whose condition no case meets. (transfer full): GArray of guint. */
GArray *safeguard_table_find_impossible (const SafeguardDecisionTable *self);

/* The total work for checking one table. Once @budget is no longer above 0, further checks find
 * nothing. */
#define SAFEGUARD_CHECK_BUDGET 200000000

/* Positions of rows that never prevail, since rows that outrank them fire whenever they do. */
GArray *safeguard_table_find_shadowed (const SafeguardDecisionTable *self, gint64 *budget);

typedef struct
{
  guint first; /* positions */
  guint second;
  char *text; /* a region in which both fire */
} SafeguardOverlap;

/* Where only one row may fire: the pairs that can fire together. (element-type SafeguardOverlap) */
GPtrArray *safeguard_table_find_overlaps (const SafeguardDecisionTable *self, gint64 *budget);
void safeguard_overlap_free (SafeguardOverlap *self);

/* The cases that two tables over the same vocabulary decide differently: another outcome or another
 * rank. NULL with an error if a condition is too large in the cells of both. */
SafeguardRegions *safeguard_table_find_difference (const SafeguardDecisionTable *a,
                                                   const SafeguardDecisionTable *b,
                                                   GError **error);

/* Whether some of the rows at @among, a flag a row, fire wherever the row may. */
gboolean safeguard_table_is_covered (const SafeguardDecisionTable *self,
                                     guint row,
                                     const gboolean *among,
                                     gint64 *budget);
/* The same for the cases, if any, in which both @row and @other may fire. */
gboolean safeguard_table_are_both_covered (const SafeguardDecisionTable *self,
                                           guint row,
                                           guint other,
                                           const gboolean *among,
                                           gint64 *budget);

/* A table's position in the packs. */
typedef struct
{
  SafeguardLayers *layers;
  const char *section;      /* has the table under `rows` */
  const char *const *where; /* its paths for gaps, ending in NULL */
  const char *silent;       /* the message if no row applies, or NULL if that is allowed */
  gboolean every;           /* every row that is met counts, not the first alone */
} SafeguardTableCheck;

/* Reports rows that are impossible, contradictory or redundant, and cases that no row or gap
 * covers. Each row's index is that of its rule in the section. */
void safeguard_table_check (const SafeguardDecisionTable *self,
                            const SafeguardTableCheck *about,
                            SafeguardIssueLog *log);
