/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-advice-review-private.h"
#include "safeguard-list-private.h"
#include "safeguard-node-private.h"
#include "safeguard-paper-private.h"

/* What the chapters of the review share. Their wording and examples are in advice-review.yaml. */

#define SAFEGUARD_REVIEW_COMMENT_HEADING "Agree, or correct"
#define SAFEGUARD_REVIEW_COMMENT "☐ Agree"

typedef struct
{
  SafeguardArea *area;
  SafeguardThresholds *thresholds;
  const SafeguardNode *wording;
  SafeguardPaper *paper;
} SafeguardAdviceReview;

/* Adds the heading and paragraphs of the section @id, and returns that section. */
const SafeguardNode *
safeguard_advice_review_begin (SafeguardAdviceReview *self, guint level, const char *id);
/* Adds the first cell of a row. */
void safeguard_advice_review_put_title (SafeguardListing *table, const char *title, const char *id);
/* The timescale, which is easier to check than a date. (transfer full) */
char *safeguard_advice_review_describe_limit (SafeguardAdviceReview *self,
                                              const SafeguardClock *clock);
/* The task, who does it, how soon and whose rule it is. (transfer full) */
char *safeguard_advice_review_describe_task (SafeguardAdviceReview *self,
                                             SafeguardChecklistItem *item);

gboolean safeguard_advice_review_add_signs (SafeguardAdviceReview *self, GError **error);
void safeguard_advice_review_add_diagram (SafeguardAdviceReview *self);
/* Adds a table with a row for each of the examples in @section. */
void safeguard_advice_review_add_examples (SafeguardAdviceReview *self,
                                           const SafeguardNode *section);
