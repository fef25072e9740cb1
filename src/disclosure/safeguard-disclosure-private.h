/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Small-number suppression. The caller lists its counts and the sums that a reader knows about.
 * safeguard_disclosure_suppress() then decides which counts to hide. */

/* The smallest count that is published, other than 0. The Department for Education uses it too. */
#define SAFEGUARD_DEFAULT_THRESHOLD 6
#define SAFEGUARD_MAX_SMALL_COUNT (SAFEGUARD_DEFAULT_THRESHOLD - 1)

typedef struct _SafeguardDisclosure SafeguardDisclosure;

/* To protect a small count, counts of a lower rank are hidden first. */
typedef enum
{
  SAFEGUARD_RANK_UNPUBLISHED, /* never shown, but a reader must not work it out if it is small */
  SAFEGUARD_RANK_PART,
  SAFEGUARD_RANK_TOTAL,
  SAFEGUARD_RANK_HEADLINE,
} SafeguardRank;

/* Counts from 1 to @threshold - 1 are small. */
SafeguardDisclosure *safeguard_disclosure_new (guint threshold);
void safeguard_disclosure_free (SafeguardDisclosure *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDisclosure, safeguard_disclosure_free)

/* Returns the id of the new count. Ids run from 1. A published 0 is never hidden, and has id 0. */
guint safeguard_disclosure_add_count (SafeguardDisclosure *self, gint64 value, SafeguardRank rank);
void safeguard_disclosure_set_rank (SafeguardDisclosure *self, guint id, SafeguardRank rank);
/* A series, numbered from 1, counts the same thing in different periods. The sum of its small
 * counts is also a number of children, so that sum is protected too. */
void safeguard_disclosure_set_series (SafeguardDisclosure *self, guint id, guint series);
/* Hides and protects a count even if it is not small. */
void safeguard_disclosure_hide (SafeguardDisclosure *self, guint id);

/* Adds a count to the current sum (@sign is 1) or subtracts it (-1). Returns the result so far. */
gint64 safeguard_disclosure_add_term (SafeguardDisclosure *self, guint id, int sign);
/* Ends a sum that a reader expects to be 0. Data errors may leave a remainder. */
void safeguard_disclosure_end_sum (SafeguardDisclosure *self);
/* Ends a sum of counts in series whose result is a number of children. The result is protected if
 * it is small. */
void safeguard_disclosure_end_difference (SafeguardDisclosure *self);
void safeguard_disclosure_cancel_sum (SafeguardDisclosure *self);

/* Adds further sums that include the count @id, but no count that it was called for before. It may
 * be called again for the same count. Returns FALSE if there are too many sums, which hides every
 * count. */
typedef gboolean (*SafeguardSumFinder) (guint id, gpointer user_data);

/* For callers that have too many possible sums to list in advance. Not for counts in series. */
void safeguard_disclosure_set_sum_finder (SafeguardDisclosure *self,
                                          SafeguardSumFinder finder,
                                          gpointer user_data);

/* Hides the small counts, and enough others that the sums do not reveal any hidden count. */
void safeguard_disclosure_suppress (SafeguardDisclosure *self);
gboolean safeguard_disclosure_is_hidden (const SafeguardDisclosure *self, guint id);
