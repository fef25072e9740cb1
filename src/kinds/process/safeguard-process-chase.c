/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a step with `chased` has waited too long. */
#include "safeguard-process-internal.h"

#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-act-keys-private.h"
#include "safeguard-action-plan-private.h"
#include "safeguard-clock-private.h"

/* The new date that @event gives @act, or 0. An event that names no step is about any step. */
static SafeguardDayNumber
read_new_date (SafeguardEvent *event, const SafeguardActRule *act)
{
  const char *step = safeguard_event_peek_particular (event, SAFEGUARD_FIELD_STEP);
  gboolean is_for_act = safeguard_event_is_of_type (event, SAFEGUARD_EVENT_REDATED)
                        && (step == NULL || g_str_equal (step, act->id));
  SafeguardDayNumber agreed = 0;

  return is_for_act && safeguard_event_read_day (event, "due", &agreed, NULL) ? agreed : 0;
}

/* A process cannot move a suggested date, but the chase waits for a pause or a new date. */
static gboolean
has_waited (const SafeguardItemParts *parts, SafeguardResult *result, const SafeguardActRule *act)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);
  SafeguardDayNumber started = parts->clock != NULL ? parts->clock->started.day : 0;
  SafeguardDayNumber suggested = parts->due, due = suggested, paused = 0;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      /* Time that was lost before the step began does not delay it. */
      SafeguardDayNumber day = MAX (safeguard_event_peek_moment (event)->day, started);
      SafeguardDayNumber agreed = read_new_date (event, act);

      /* The latest new date replaces an earlier one, even if it is sooner. */
      if (agreed != 0)
        due = MAX (suggested, agreed);
      if (paused == 0 && safeguard_event_is_of_type (event, SAFEGUARD_EVENT_PAUSED))
        paused = day;
      else if (paused != 0 && safeguard_event_is_of_type (event, SAFEGUARD_EVENT_RESUMED))
        {
          due += day - paused;
          suggested += day - paused;
          paused = 0;
        }
    }

  return paused == 0 && due < result->context.at.day;
}

gboolean
safeguard_process_item_is_chased (const SafeguardItemParts *parts,
                                  SafeguardResult *result,
                                  const SafeguardProceedingRuling *ruling,
                                  const SafeguardActRule *act)
{
  gboolean is_past_date = safeguard_item_parts_is_open (parts) && parts->due != 0
                          && parts->due < result->context.at.day;

  return is_past_date && safeguard_act_rule_is_chased (act, ruling->procedure)
         && has_waited (parts, result, act);
}
