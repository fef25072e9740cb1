/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist's step for the multi-agency child protection team. */
#include "safeguard-partnership-internal.h"

#include "kinds/common/safeguard-acts-private.h"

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

SafeguardChecklistItem *
safeguard_team_propose (SafeguardPlan *plan, const SafeguardTimescaleRule *duty)
{
  SafeguardItemParts parts = {.id = duty->id,
                              .act = SAFEGUARD_EVENT_TEAM_ESTABLISHED,
                              .section = "Duties",
                              .done = find_first_team (&plan->result->context),
                              .citations = duty->citations};
  gboolean starts_later = duty->limit.unit == SAFEGUARD_UNIT_DAY;

  if (parts.done != 0)
    parts.state = SAFEGUARD_ITEM_STATE_DONE;
  else if (starts_later)
    {
      parts.state = SAFEGUARD_ITEM_STATE_LATER;
      parts.due = (SafeguardDayNumber)duty->limit.count;
    }
  else
    {
      parts.state = SAFEGUARD_ITEM_STATE_DUE;
      parts.stated_urgency = SAFEGUARD_URGENCY_NEXT;
    }

  return safeguard_plan_add_worded (plan, SAFEGUARD_EVENT_TEAM_ESTABLISHED, NULL, parts);
}
