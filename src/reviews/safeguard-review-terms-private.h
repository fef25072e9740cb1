/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads src/packs/defaults/review-terms.yaml. Each name must be in that file. */
#pragma once

#include "safeguard-reviews-private.h"

/* The ids in the group @name. Borrowed. */
const char *const *safeguard_review_group (const char *name);
gboolean safeguard_review_group_has (const char *name, const char *id);
gboolean safeguard_review_ruling_has_state (SafeguardReviewRuling *self, const char *name);
/* What has been decided, such as "local review decided", or NULL if nothing has. Borrowed. */
const char *safeguard_review_ruling_name_decision (SafeguardReviewRuling *self);

/* What an incident's record shows about its rapid review, apart from the review's own acts. */
typedef enum
{
  SAFEGUARD_RAPID_REVIEW_NOT_KNOWN,
  SAFEGUARD_RAPID_REVIEW_POSSIBLE,
  SAFEGUARD_RAPID_REVIEW_RULED_OUT,
  SAFEGUARD_RAPID_REVIEW_BEFORE_IMPORT,
  SAFEGUARD_RAPID_REVIEW_FINISHED_BEFORE_IMPORT, /* and so was any further review */
} SafeguardRapidReviewNeed;

/* Call this before @review is evaluated. The conditions under `waits-while` use it. */
void safeguard_review_set_need (SafeguardReview *review, SafeguardRapidReviewNeed need);
/* The national panel has answered that it will hold a national review. */
void safeguard_review_set_taken_over (SafeguardReview *review);
/* The conditions under `states` use it too. */
void safeguard_review_ruling_copy_need (SafeguardReviewRuling *self, SafeguardReview *review);
/* Whether an event of @type ends no step yet, because it withholds a report that is unwritten. */
gboolean safeguard_review_ruling_puts_off (SafeguardReviewRuling *self, const char *type);
/* Whether @act is under `waits-while`, and its condition is met. */
gboolean safeguard_review_act_waits (SafeguardRecord *review,
                                     const SafeguardProcedure *procedure,
                                     const SafeguardActRule *act,
                                     const guint *counts);
/* These two complete a review's SafeguardActWaits. */
const char *const *safeguard_review_list_outdated (const SafeguardProcedure *procedure,
                                                   const SafeguardActRule *act,
                                                   const guint *counts);
gboolean safeguard_review_act_is_left_over (const SafeguardProcedure *procedure,
                                            const SafeguardActRule *act,
                                            const guint *counts);
gboolean safeguard_incident_facts_have_state (const SafeguardFacts *facts, const char *name);
/* The name and wording of the timescale for a report that is withheld before it is written. */
const SafeguardNode *safeguard_review_peek_withheld_wording (void);
/* How long to wait for the national panel's response. */
guint safeguard_review_get_months_before_chasing (void);
