/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-summary-private.h"

/* The ids of the phrases that say what to do about danger. */
extern const char *const safeguard_danger_steps[3];

/* Empty parts, with nothing urgent in them. */
SafeguardSummaryParts safeguard_answer_summary_begin (void);
/* Uses the basis and rule of @other. */
void safeguard_answer_summary_set_source (SafeguardSummaryParts *parts, SafeguardSummary *other);
/* Takes @answer, which may be NULL if @is_danger. It is the headline unless there is danger. Then
 * "call 999" is the headline and the first steps, and @answer is the first notice. */
void safeguard_answer_summary_take_answer (SafeguardSummaryParts *parts,
                                           char *answer,
                                           gboolean is_danger);
