/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-escalation-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-funding-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-particulars-private.h"
#include "safeguard-reviews-private.h"
#include "safeguard-thresholds-private.h"
#include "safeguard-timescales-private.h"

/* Compiles every module's section, and takes @layers. Returns NULL, with issues in @log, if one is
 * invalid. A missing section is not an error. */
SafeguardPolicy *safeguard_policy_compile (SafeguardLayers *layers, SafeguardIssueLog *log);
/* The policy with the date and notice of @layers, which must have the same packs and decisions.
 * (transfer full) */
SafeguardPolicy *safeguard_policy_on (SafeguardPolicy *self, const SafeguardLayers *layers);
/* Compiles the policy, and returns the first issue as the error. */
SafeguardPolicy *safeguard_policy_compile_or_fail (SafeguardLayers *layers, GError **error);
/* Reports the errors in compiling @layers, and the results of each module's further checks. Takes
 * @layers. Returns FALSE if the shared rules are invalid, so that no module was checked. */
gboolean safeguard_policy_check (SafeguardLayers *layers, SafeguardIssueLog *log);
/* Checks only the timescales, including whether one is looser than a lower layer's. Takes
 * @layers. */
void safeguard_policy_check_limits (SafeguardLayers *layers, SafeguardIssueLog *log);
SafeguardTimescales *safeguard_policy_peek_timescales (SafeguardPolicy *self);
const SafeguardActors *safeguard_policy_peek_actors (SafeguardPolicy *self);
/* The same, except that a meeting has no limit if its frequency was set only for a period that has
 * passed. (transfer full) */
SafeguardTimescales *safeguard_policy_find_timescales_of_day (SafeguardPolicy *self);
/* Describes the gap that such a timescale now has. NULL for any other. Borrowed. */
const char *safeguard_policy_say_open_rhythm (SafeguardPolicy *self, const char *id);
/* As safeguard_policy_assess_duties(), by the calendar that the record states; NULL: that of the
 * layers. */
SafeguardDutiesRuling *safeguard_policy_assess_duties_planned (SafeguardPolicy *self,
                                                               SafeguardRecord *record,
                                                               const SafeguardPlanner *planner,
                                                               GDateTime *at);
const SafeguardParticulars *safeguard_policy_peek_particulars (SafeguardPolicy *self);
SafeguardVocabulary *safeguard_policy_peek_vocabulary (SafeguardPolicy *self);
SafeguardLayers *safeguard_policy_peek_layers (SafeguardPolicy *self);
