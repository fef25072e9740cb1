/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-entry-order-private.h"
#include "safeguard-plan-private.h"

/* A milestone is an event that shows that a record has moved past its earlier steps. Those that
 * nobody ticked stay on the checklist, as not recorded. */

typedef struct
{
  SafeguardEntry entry;
  const char *because; /* the reason that an ended step gives */
  SafeguardHistory *history;
  const SafeguardEntryOrder *order;
} SafeguardMilestone;

/* Whether @event was entered after the milestone or has a later date. Filling in an earlier step
 * afterwards does not count, but a report does. */
gboolean safeguard_milestone_precedes (const SafeguardMilestone *self, SafeguardEvent *event);
/* Whether the milestone can end @item, which is one of its earlier steps. It never ends danger, an
 * agreed action, or work that began later. */
gboolean safeguard_milestone_can_end (const SafeguardMilestone *self,
                                      const SafeguardItemParts *item);
/* Marks @item as not recorded, unless it was done or another event ended it. */
void safeguard_milestone_end (const SafeguardMilestone *self, SafeguardChecklistItem *item);
/* Adds a notice that names the checklist's @items, unless there are none. */
void safeguard_milestone_name_undone (SafeguardPlan *plan, const GPtrArray *items);

/* A step that is not recorded is not a breach. This removes the overdue clocks of such steps from
 * the result's parts. Call it last in evaluate(). */
void safeguard_record_milestones_remove_clocks (SafeguardResult *result);
/* The result's clocks, including those, for its checklist. (transfer full) */
GListModel *safeguard_record_milestones_list_clocks (SafeguardResult *result);
/* Removes the findings that @match from the result's parts. Call it after the function above. */
void safeguard_record_milestones_remove_findings (SafeguardResult *result,
                                                  GEqualFunc match,
                                                  gconstpointer data);

/* For an immediate risk that @report recorded before a milestone, and nobody has ended. The advice
 * stays urgent, but asks whether the risk has ended. @item is the step to call 999. */
void safeguard_milestone_ask_about_risk (SafeguardPlan *plan,
                                         SafeguardChecklistItem *item,
                                         SafeguardEvent *report);
