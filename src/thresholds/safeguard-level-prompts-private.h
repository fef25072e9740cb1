/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-level-ruling-private.h"
#include "safeguard-sign-prompt-private.h"

/* See safeguard_sign_advice_find_prompt(). */
const SafeguardSignPrompt *safeguard_duties_find_prompt (const SafeguardDuties *self,
                                                         const SafeguardFacts *facts,
                                                         gboolean has_step);

/* Fits the general question's headline to what was reported. */
void safeguard_level_ruling_fit_headline (SafeguardLevelRuling *self, SafeguardSummaryParts *out);
/* Does the same for the step that asks that question. */
void safeguard_level_ruling_fit_question (SafeguardLevelRuling *self, SafeguardSummaryStep *step);
/* If that question can wait, so can general steps such as telling the safeguarding lead. */
void safeguard_level_ruling_fit_general_steps (SafeguardLevelRuling *self,
                                               SafeguardSummaryParts *out);
/* If a sign's own step is more urgent than the response, puts it first, with its headline. */
void safeguard_level_ruling_lead_with_sign (SafeguardLevelRuling *self, SafeguardSummaryParts *out);
