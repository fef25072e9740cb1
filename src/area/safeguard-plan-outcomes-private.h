/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-plan-private.h"

/* Links each of the next @steps that has no task to the most urgent task that it is an outcome of.
 */
void safeguard_plan_link_outcomes (const SafeguardPlan *plan, GPtrArray *steps);
/* Writes the member "outcomes", with the choices for each open task that has more than one. */
void safeguard_result_write_outcomes (SafeguardResult *result, SafeguardJson *json);
/* Gives each open item its outcomes, unless that has been done. */
void safeguard_result_add_outcomes (SafeguardResult *result);
/* The first of the @steps that is listed under @item, or NULL. */
SafeguardNextStep *safeguard_steps_find_for_item (const GPtrArray *steps,
                                                  const SafeguardItemParts *item);
