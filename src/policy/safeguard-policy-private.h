/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-escalation-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-funding-private.h"
#include "safeguard-journey-private.h"
#include "safeguard-layers-private.h"
#include "safeguard-particulars-private.h"
#include "safeguard-reviews-private.h"
#include "safeguard-thresholds-private.h"
#include "safeguard-timescales-private.h"

/* Compiles every room's section. Takes @layers. NULL, with complaints in @log, if one is wrong; a
 * section that the documents do not have is no complaint. */
SafeguardPolicy *safeguard_policy_compile (SafeguardLayers *layers, SafeguardIssueLog *log);
/* The policy on the day of @layers, which are of the same packs and decisions, and with their
 * notice; (transfer full). */
SafeguardPolicy *safeguard_policy_on (SafeguardPolicy *self, const SafeguardLayers *layers);
/* The same for one who asks for the policy and not for complaints: the first of them is the error.
 */
SafeguardPolicy *safeguard_policy_compile_or_fail (SafeguardLayers *layers, GError **error);
/* Complains of all that compiling @layers finds wrong, and of what the rooms find beyond that.
 * Takes
 * @layers. FALSE if what the rooms stand on is wrong, so that none of them was looked at. */
gboolean safeguard_policy_check (SafeguardLayers *layers, SafeguardIssueLog *log);
/* The same of the timescales alone, and whether one is looser than below. Takes @layers. */
void safeguard_policy_check_limits (SafeguardLayers *layers, SafeguardIssueLog *log);
SafeguardTimescales *safeguard_policy_peek_timescales (SafeguardPolicy *self);
/* The same, where how often a body meets was said for a time that has passed: that has no limit.
 * (transfer full) */
SafeguardTimescales *safeguard_policy_find_timescales_of_day (SafeguardPolicy *self);
/* What is left open of such a timescale since; NULL of any other. Borrowed. */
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
