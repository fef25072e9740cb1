/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-report-public-private.h"

/* A report's counts, and the sums between them that a reader could know. */

typedef struct
{
  SafeguardListingCell *cell; /* NULL if it is not in a table, but follows from counts that are */
  const SafeguardListing *listing;
  const char *label, *heading;
  guint row;
  double value;       /* 1 where it is not known */
  double quarters[4]; /* of an indicator; NAN: not given */
  GPtrArray *fellows; /* its year's activity, with indicators last; NULL for other counts */
  gboolean is_known, is_indicator, is_on_the_day, is_total, is_hidden, is_explored;
  gboolean is_yearly_total; /* it was given for the year, so its quarters need not add up to it */
  guint id;                 /* in the disclosure: its index in the counts, plus 1 */
} SafeguardReportCount;

typedef struct
{
  SafeguardDisclosure *disclosure;
  GPtrArray *counts;
  GPtrArray *lists[2];    /* the counts in lists, for last year and this year */
  GPtrArray *activity[2]; /* those that are shown with another year */
  guint n_sums, n_explored, n_steps;
} SafeguardReportSums;

/* The arguments are those of safeguard_report_suppress_counts(). */
SafeguardReportSums *safeguard_report_sums_new (const SafeguardYearlyReport *report,
                                                const GArray *tables,
                                                const GPtrArray *internal);
void safeguard_report_sums_free (SafeguardReportSums *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardReportSums, safeguard_report_sums_free)

/* Adds the sums of @count with distant rows. There are too many to find for every count. */
void safeguard_report_sums_explore (SafeguardReportSums *self, SafeguardReportCount *count);
/* Whether it has given up looking for sums of the activity. */
gboolean safeguard_report_sums_are_spent (const SafeguardReportSums *self);
