/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-report-public-private.h"

/* The counts of a report, and the sums that a reader may know to hold among them. */

typedef struct
{
  SafeguardListingCell *cell; /* NULL: it stands in no table, and follows from others that do */
  const SafeguardListing *listing;
  const char *label, *heading;
  guint row;
  double value;       /* 1 where it is not known */
  double quarters[4]; /* of an indicator; NAN: not given */
  GPtrArray *fellows; /* the activity of its year, indicators last; NULL: it is no activity */
  gboolean is_known, is_indicator, is_on_the_day, is_total, is_hidden, is_explored;
  guint id; /* in the disclosure: its index in the counts, plus 1 */
} SafeguardReportCount;

typedef struct
{
  SafeguardDisclosure *disclosure;
  GPtrArray *counts;
  GPtrArray *lists[2];    /* the counts of last year and of this one that stand in lists */
  GPtrArray *activity[2]; /* those of them that stand beside another year */
  guint n_sums, n_explored;
} SafeguardReportSums;

/* The arguments are those of safeguard_report_suppress_counts(). */
SafeguardReportSums *safeguard_report_sums_new (const SafeguardYearlyReport *report,
                                                const GArray *tables,
                                                const GPtrArray *internal);
void safeguard_report_sums_free (SafeguardReportSums *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardReportSums, safeguard_report_sums_free)

/* Adds the sums of @count with rows that lie apart, which are too many to be found for all. */
void safeguard_report_sums_explore (SafeguardReportSums *self, SafeguardReportCount *count);
/* Whether it has given up looking for sums of the activity. */
gboolean safeguard_report_sums_are_spent (const SafeguardReportSums *self);
