/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-events-private.h"

/* What the level in a `judgement` event meant when it was chosen. */

/* Writes the derived fields. */
void safeguard_judgement_event_complete (SafeguardThresholds *thresholds,
                                         const SafeguardNode *given,
                                         SafeguardJson *json);
/* The highest response that @event chooses, and the judgement that chooses it (transfer full).
 * Returns NONE if @event is not a professional's decision on the response. */
SafeguardGrade safeguard_judgement_event_find_grade (SafeguardEvent *event,
                                                     SafeguardThresholds *thresholds,
                                                     SafeguardResult *result,
                                                     SafeguardJudgement **out);
