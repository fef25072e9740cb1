/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-step-wording-private.h"

/* The section `task-outcomes` of the packs, with its defaults. */

/* The list for a task's @step, or otherwise for its @act. @step and the result may be NULL. */
const SafeguardNode *safeguard_task_outcomes_find (const SafeguardLayers *layers,
                                                   const char *kind,
                                                   const char *step,
                                                   const char *act);
/* The event of one entry in that list. */
const char *safeguard_task_outcome_get_act (const SafeguardNode *outcome);
gboolean safeguard_task_outcome_is_default (const SafeguardNode *outcome);
void safeguard_task_outcomes_check (const SafeguardLayers *layers, SafeguardIssueLog *log);
