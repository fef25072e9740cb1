/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"

#include <safeguard/safeguard.h>

/* Statistics in days. Each is -1 if there are no values. */
typedef struct
{
  int shortest;
  double median; /* for an even count, the mean of the middle two */
  int longest;
} SafeguardSpread;

/* @days holds ints in any order, and is sorted. */
SafeguardSpread safeguard_spread_of (GArray *days);
/* Writes null for -1, and an integer unless there is half a day. */
void safeguard_statistics_write_days (SafeguardJson *builder, const char *name, double days);

/* @days holds an int for each stay that is over, in any order; it is sorted. */
SafeguardStageStatistic *
safeguard_stage_statistic_new (const char *stage, const char *name, guint n_reached, GArray *days);
void safeguard_stage_statistic_write (gpointer statistic, SafeguardJson *builder);

typedef struct
{
  guint in_time;
  guint late;
  guint overdue;
  guint running;
} SafeguardTimeliness;

/* @holder may be NULL. @days_late holds an int for each duty that was done late or is overdue, in
 * any order; it is sorted. */
SafeguardHolderStatistic *safeguard_holder_statistic_new (const char *holder,
                                                          const SafeguardTimeliness *counts,
                                                          GArray *days_late);
void safeguard_holder_statistic_write (gpointer statistic, SafeguardJson *builder);
/* One JSON object. */
void safeguard_statistics_write (SafeguardStatistics *self, SafeguardJson *builder);
