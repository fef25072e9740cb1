/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How a summary says that work is overdue, or has been waiting. */
#pragma once

#include "safeguard-plan-deadlines-private.h"

/* For an item that is late: "overdue since Mon 2 Nov 2026", for its step, and "today (overdue
 * since Mon 2 Nov 2026)", to go in a sentence. (transfer full) */
char *safeguard_item_say_overdue (const SafeguardItemParts *item);
char *safeguard_item_say_overdue_in_sentence (const SafeguardItemParts *item);
/* Gives @step its age if @item is old. *@said is the date that an earlier step gave, or 0. */
void safeguard_plan_date_old_task (const SafeguardPlan *plan,
                                   const SafeguardItemParts *item,
                                   SafeguardSummaryStep *step,
                                   SafeguardDayNumber *said);
/* Ends the headline with overdue work. The headline already asks for @first and @also, which may
 * be NULL. @says_overdue is whether it calls either of them overdue. */
void safeguard_plan_add_overdue_work (const SafeguardPlan *plan,
                                      const SafeguardItemParts *first,
                                      const SafeguardItemParts *also,
                                      gboolean says_overdue,
                                      SafeguardSummaryParts *summary);
