/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The partners' duty to have a multi-agency child protection team. */
#include "safeguard-kind-partnership-private.h"

#include "safeguard-assurance-rules-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-step-wording-private.h"
#include "safeguard-worded-item-private.h"

/* Returns NULL before the law starts. */
static const SafeguardRight *
find_duty (const SafeguardGovernance *governance)
{
  const char *id = safeguard_step_wording_peek (governance->layers, "partnership",
                                                SAFEGUARD_EVENT_TEAM_ESTABLISHED, "right");

  for (guint i = 0; i < governance->assurance->rights->len; i++)
    {
      const SafeguardRight *right = governance->assurance->rights->pdata[i];

      if (g_strcmp0 (right->id, id) == 0)
        return right;
    }

  return NULL;
}

/* Returns 0 if no team is recorded. An area can have several, and the first meets the duty. */
static SafeguardDayNumber
find_first_team (const SafeguardContext *context)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (context->history);

  for (guint i = 0; i < events->len; i++)
    if (g_str_equal (safeguard_event_get_event_type (events->pdata[i]),
                     SAFEGUARD_EVENT_TEAM_ESTABLISHED))
      return safeguard_event_peek_moment (events->pdata[i])->day;

  return 0;
}

void
safeguard_team_propose (SafeguardPlan *plan, const SafeguardGovernance *governance)
{
  const SafeguardRight *duty = find_duty (governance);

  if (duty == NULL)
    return;

  SafeguardDayNumber done = find_first_team (&plan->result->context);

  /* The team may exist without being recorded, so the step has no due date to be overdue by. */
  safeguard_plan_add_worded (
      plan, SAFEGUARD_EVENT_TEAM_ESTABLISHED, NULL,
      (SafeguardItemParts){
          .id = SAFEGUARD_EVENT_TEAM_ESTABLISHED,
          .act = SAFEGUARD_EVENT_TEAM_ESTABLISHED,
          .section = "Duties",
          .state = done != 0 ? SAFEGUARD_ITEM_STATE_DONE : SAFEGUARD_ITEM_STATE_DUE,
          .done = done,
          .stated_urgency = done != 0 ? SAFEGUARD_URGENCY_UNKNOWN : SAFEGUARD_URGENCY_NEXT,
          .citations = duty->citations});
}
