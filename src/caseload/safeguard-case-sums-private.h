/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Numbers of children, and the sums that a reader knows to hold between them, in any shape. */
typedef struct _SafeguardSums SafeguardSums;

/* What ranks higher is given up later. */
typedef enum
{
  SAFEGUARD_SUMS_UNSHOWN, /* it stands nowhere, and is not to be worked out if it is small */
  SAFEGUARD_SUMS_PART,
  SAFEGUARD_SUMS_TOTAL,
  SAFEGUARD_SUMS_MEASURE,
} SafeguardSumsRank;

/* Numbers from 1 to @threshold - 1 are small; it is 2 at least. */
SafeguardSums *safeguard_sums_new (guint threshold);
void safeguard_sums_free (SafeguardSums *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardSums, safeguard_sums_free)

/* The place of a new number; 0 is that of every 0. Those of one @series count the same on other
 * days, so that what they add up to is a number of children too. */
guint safeguard_sums_add (SafeguardSums *self, guint32 value, guint series, SafeguardSumsRank rank);

/* A sum is told number by number, each added (1) or taken off (-1); gives what it comes to so far.
 */
gint64 safeguard_sums_take (SafeguardSums *self, guint place, int sign);
/* Ends one that is known to come to 0. What faults of the files leave over is kept back. */
void safeguard_sums_end (SafeguardSums *self);
/* Ends one that comes to a number of children, which is kept back if it is small. */
void safeguard_sums_end_difference (SafeguardSums *self);
/* Forgets the one that was begun. */
void safeguard_sums_drop (SafeguardSums *self);

/* Suppresses what is small, and so much more that no adding and subtracting gives a small number,
 * or a small sum of one series. */
void safeguard_sums_suppress (SafeguardSums *self);
gboolean safeguard_sums_is_suppressed (const SafeguardSums *self, guint place);
