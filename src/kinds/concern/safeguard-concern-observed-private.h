/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-facts-private.h"
#include "safeguard-plan-private.h"
#include "safeguard-topics-private.h"

/* One dated indicator, or one pattern that the record shows. Every member is borrowed. */
typedef struct
{
  SafeguardEntry entry; /* for a pattern, the entry that completed it */
  const char *id, *says;
  SafeguardGrade grade; /* NONE for a pattern that only asks for a review */
  GListModel *citations;
  const SafeguardTopicRow *row; /* NULL for a pattern */
  gboolean needs_review;
} SafeguardObservation;

/* --- safeguard-concern-observed.c */

/* (transfer full) */
SafeguardFields *safeguard_observed_describe (SafeguardThresholds *thresholds);
gboolean
safeguard_observed_check (SafeguardEvent *event, SafeguardThresholds *thresholds, GError **error);
/* The indicators in the order of entry, then the patterns. @result owns it. Never NULL.
 * (element-type SafeguardObservation) */
GArray *safeguard_observed_peek (SafeguardResult *result);
/* The level that the observations in @sorted suggest. It sorts them. (transfer full) (nullable) */
SafeguardLevel *safeguard_observed_suggest (SafeguardResult *result,
                                            SafeguardThresholds *thresholds,
                                            GArray *sorted,
                                            gboolean nothing_fits);
/* Whether the event has a concern that no description fitted. */
gboolean safeguard_observed_is_unmatched (SafeguardEvent *event);
/* The latest event for which no description fitted, or NULL. */
SafeguardEvent *safeguard_observed_find_unmatched (SafeguardResult *result);
/* Adds the facts that an indicator implies. */
void safeguard_observation_imply (const SafeguardObservation *seen,
                                  SafeguardThresholds *thresholds,
                                  SafeguardFacts *facts);

/* --- safeguard-concern-questions.c */

/* Writes the member "questions". */
void safeguard_concern_write_questions (SafeguardResult *result,
                                        gboolean is_described,
                                        SafeguardJson *json);

/* --- safeguard-concern-referral.c */

/* (transfer full) */
SafeguardFields *safeguard_referral_details_describe (void);
/* The ids in @field. A loaded record can have any value there, and one that is not text becomes "".
 * (transfer container) */
GPtrArray *safeguard_observed_list_ids (SafeguardEvent *event, const char *field);
