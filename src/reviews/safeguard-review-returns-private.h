/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* When each agency's return for a rapid review is due, and what the summary says about it. */
#pragma once

#include "safeguard-reviews-private.h"

#define SAFEGUARD_CLOCK_AGENCY_RETURNS "agency-returns"
#define SAFEGUARD_CLOCK_PANEL_MEETING "rapid-review-meeting"
#define SAFEGUARD_CLOCK_RAPID_REVIEW "rapid-review"

typedef struct
{
  SafeguardDayNumber day; /* 0 if there is none */
  gboolean is_suggested;  /* so the return cannot be overdue */
} SafeguardReturnDate;

/* The review's timescale with @id, or NULL if it has no date. Borrowed. */
SafeguardClock *safeguard_review_find_clock (SafeguardProceedingRuling *self, const char *id);
/* The date for a request made on @asked that gives no date of its own. */
SafeguardReturnDate safeguard_review_get_default_date (SafeguardProceedingRuling *self,
                                                       SafeguardDayNumber asked);
SafeguardReturnDate safeguard_review_get_return_date (SafeguardProceedingRuling *self,
                                                      const SafeguardAgency *agency);
/* Nobody is then told to chase the missing return from @agency. Call it before @self is shared. */
void safeguard_review_end_request (SafeguardProceedingRuling *self, const SafeguardAgency *agency);
gboolean safeguard_review_has_overdue_return (SafeguardProceedingRuling *self);
/* Appends which returns are missing, and whom to chase. At least one must be missing. */
void safeguard_review_append_missing (SafeguardProceedingRuling *self, GString *text);
/* Adds the warnings about returns, whose dates they are, and their urgency. Call it after the rule
 * is set. */
void safeguard_review_tell_returns (SafeguardProceedingRuling *self, SafeguardSummaryParts *out);
