/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* When a step of a review opens and ends, from its keys `after`, `waits-for` and `until`. */
#pragma once

#include "safeguard-incident-plan-private.h"
#include "safeguard-review-checklist-private.h"

typedef struct
{
  gboolean has_started; /* an event under `after` has happened */
  gboolean is_waiting;  /* none under `waits-for` has */
  gboolean has_ended;   /* one under `until` has */
  /* The first such events. Each is NULL if there is none, or if another event only implies it. */
  SafeguardEvent *start, *end;
} SafeguardStepSpan;

SafeguardStepSpan safeguard_step_span_find (const SafeguardIncidentPlan *self,
                                            const SafeguardReviewStep *step);
/* Opens the step of an act during its span, whatever the review's stage is.
 * Returns FALSE if the span has not started, or if a timescale decides instead. */
gboolean safeguard_step_span_apply (const SafeguardIncidentPlan *self, SafeguardItemParts *parts);
/* Adds the acts whose span has started, unless they are listed already. */
void safeguard_incident_propose_started_acts (const SafeguardIncidentPlan *self);
