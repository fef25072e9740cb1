/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-action-plan-private.h"

/* What a partnership records after the rapid review, beyond the steps in its packs: a planned date
 * for publication, the reviewer's independence, and the actions. */

#define SAFEGUARD_EVENT_PUBLICATION_PLANNED "publication-planned"
#define SAFEGUARD_EVENT_REVIEWER_APPOINTED "reviewer-appointed"
#define SAFEGUARD_EVENT_REVIEWER_CHECKED "reviewer-checked"

/* The reviewer is independent only if the answer to each of these is "no". */
typedef struct
{
  const char *field;
  const char *ask;
  const char *says; /* follows "the reviewer" */
} SafeguardReviewerQuestion;

#define SAFEGUARD_N_REVIEWER_QUESTIONS 3
extern const SafeguardReviewerQuestion safeguard_reviewer_questions[SAFEGUARD_N_REVIEWER_QUESTIONS];

/* A date is 0 if it is not recorded. */
struct _SafeguardLocalReview
{
  SafeguardDayNumber planned;    /* for publication */
  SafeguardDayNumber planned_on; /* when that plan was made */
  SafeguardDayNumber appointed;  /* the current reviewer */
  SafeguardDayNumber checked;    /* when the last of the answers changed */
  SafeguardDayNumber began;      /* the further review, whether local or of another type */
  SafeguardDayNumber reported;   /* when that review had its findings */
  SafeguardAnswer answers[SAFEGUARD_N_REVIEWER_QUESTIONS];
  SafeguardActionPlan *plan;
  gboolean has_immediate_action;   /* one that was agreed to keep a child safe is not done */
  gboolean is_reopened;            /* since the last action was signed off */
  SafeguardDayNumber closed_early; /* when the review was closed, if actions keep it open */
};

SafeguardLocalReview *safeguard_local_review_new (SafeguardProcedure *procedure);
void safeguard_local_review_free (SafeguardLocalReview *self);
/* As safeguard_action_plan_apply(), for all the events above too. */
gboolean
safeguard_local_review_apply (SafeguardLocalReview *self, SafeguardEvent *event, GError **error);
/* Takes @local, once it has every event. Call this before @self is shared. */
void safeguard_review_ruling_take_local (SafeguardReviewRuling *self, SafeguardLocalReview *local);

/* YES, NO or UNDETERMINED. @self may be NULL. */
SafeguardAnswer safeguard_local_review_is_independent (const SafeguardLocalReview *self);
/* Whether a local review has been decided on, and is neither published nor withheld. */
gboolean safeguard_review_ruling_awaits_publication (SafeguardReviewRuling *self);
/* The same, or another type of learning review is still to be completed. */
gboolean safeguard_review_ruling_is_under_way (SafeguardReviewRuling *self);
/* Whether the record shows that nothing is left to do except the actions. */
gboolean safeguard_review_ruling_has_only_actions_left (SafeguardReviewRuling *self);
/* Whether the last sign-off would have closed the review, but no action came from its findings. */
gboolean safeguard_review_ruling_has_only_early_actions (SafeguardReviewRuling *self);
/* The timescale for publishing the local review, or NULL. Borrowed. */
SafeguardClock *safeguard_review_ruling_find_publication (SafeguardReviewRuling *self);
/* If the report is withheld before it is written, the timescale for publishing it becomes one for
 * finishing it. Call this before @self is shared. */
void safeguard_review_ruling_time_withheld_report (SafeguardReviewRuling *self);
/* The timescale for sending the report before it is published, counted back from the planned date
 * if @uses_plan, or otherwise the due date. NULL unless both steps are still to do. (transfer full)
 */
SafeguardClock *safeguard_review_ruling_count_back (SafeguardReviewRuling *self,
                                                    gboolean uses_plan);

/* These do nothing if @self has no SafeguardLocalReview. */
void safeguard_review_ruling_add_local_findings (SafeguardProceedingRuling *ruling, GPtrArray *out);
void safeguard_review_ruling_add_local_notices (SafeguardReviewRuling *self,
                                                SafeguardSummaryParts *parts);

/* Whether the review is under way with a reviewer who is not known to be independent. */
gboolean safeguard_review_ruling_doubts_reviewer (SafeguardReviewRuling *self);
/* The area's own rule that the reviewer must be independent, or NULL. (transfer full) */
GListModel *safeguard_review_ruling_cite_independence (SafeguardReviewRuling *self);
