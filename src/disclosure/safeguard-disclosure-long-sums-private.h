/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds totals with four or more parts among a scorecard's rows, from their quarterly figures. */
#pragma once

#include "safeguard-disclosure-private.h"

#define SAFEGUARD_N_QUARTERS 4

typedef struct
{
  guint id;                              /* of its count for the year */
  gint64 quarters[SAFEGUARD_N_QUARTERS]; /* negative if the figure is missing */
} SafeguardQuarterlyCount;

/* Adds a sum wherever one of @counts is the total of four or more others, for the year and in every
 * quarter that they all have, which must be at least two. @counts are in the order of their table.
 * The work is limited, so in a large table a sum with many distant parts is not found. */
void safeguard_disclosure_add_long_sums (SafeguardDisclosure *self,
                                         const SafeguardQuarterlyCount *counts,
                                         guint n_counts);
