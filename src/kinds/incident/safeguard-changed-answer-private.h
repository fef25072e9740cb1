/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Explains a notification that is overdue because a "no" became a "yes" on a later day. */
#pragma once

#include "safeguard-incident-plan-private.h"

/* The date on which the changed answer met the criteria, if @plan has such a notification.
 * Otherwise 0. */
SafeguardDayNumber safeguard_changed_answer_find (const SafeguardPlan *plan);
void safeguard_changed_answer_describe (const SafeguardIncidentPlan *self);
