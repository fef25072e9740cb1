/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Names the urgent steps that nobody did before a process closed. */
#include "safeguard-process-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "kinds/common/safeguard-entry-order-private.h"
#include "safeguard-clock-private.h"

/* An act also counts if a later one implies it. */
static gboolean
has_happened (const SafeguardProceedingRuling *ruling, const char *id)
{
  int act = safeguard_procedure_find_act (ruling->procedure, id, NULL);

  return act != SAFEGUARD_NO_ACT && ruling->progress->counts[act] > 0;
}

/* That a later step `expects` this one is not enough. A risk can be assessed without anyone telling
 * children's social care. */
static gboolean
is_shown_done (const SafeguardPlan *plan, const SafeguardProceedingRuling *ruling, const char *id)
{
  g_autofree char *words = safeguard_plan_word_step (plan, id, "shown-by", NULL);
  g_auto (GStrv) later = g_strsplit (words != NULL ? words : "", " ", -1);

  for (char **act = later; *act != NULL; act++)
    if (has_happened (ruling, *act))
      return TRUE;

  return has_happened (ruling, id);
}

/* An import says that the earlier stages happened in another system. */
static gboolean
came_before_import (SafeguardResult *result,
                    const SafeguardProcedure *procedure,
                    const SafeguardActRule *act)
{
  for (guint i = 0; i < act->stages->len; i++)
    {
      guint stage = g_array_index (act->stages, guint, i);

      if (!safeguard_imported_is_after (result, procedure,
                                        safeguard_procedure_get_stage (procedure, stage)->id))
        return FALSE;
    }

  return act->stages->len > 0;
}

static gboolean
is_undone (const SafeguardPlan *plan,
           const SafeguardProceedingRuling *ruling,
           const SafeguardItemParts *item)
{
  const SafeguardActRule *act = safeguard_acts_find (ruling->procedure, item->id);
  gboolean has_ended = item->state == SAFEGUARD_ITEM_STATE_NOT_NEEDED
                       || item->state == SAFEGUARD_ITEM_STATE_NOT_RECORDED;

  if (act == NULL || !has_ended || item->urgency < SAFEGUARD_URGENCY_TODAY)
    return FALSE;

  gboolean was_ruled_out = item->clock != NULL && safeguard_clock_find_fallen (item->clock) != NULL;

  return !was_ruled_out && !is_shown_done (plan, ruling, act->id)
         && !came_before_import (plan->result, ruling->procedure, act);
}

/* The id of the first event that closes the process, or NULL. */
static const char *
find_closure (SafeguardResult *result, const SafeguardProceedingRuling *ruling)
{
  g_autoptr (GPtrArray) events = safeguard_history_sort_events (result->context.history);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const SafeguardActRule *act
          = safeguard_acts_find (ruling->procedure, safeguard_event_get_event_type (event));

      if (act != NULL && act->closes != NULL
          && safeguard_event_get_day_number (event) == ruling->progress->closed.day)
        return safeguard_event_get_id (event);
    }

  return NULL;
}

void
safeguard_process_name_undone (SafeguardPlan *plan, const SafeguardProceedingRuling *ruling)
{
  g_autoptr (GPtrArray) undone = g_ptr_array_new ();

  for (guint i = 0; ruling->progress->outcome != NULL && i < plan->items->len; i++)
    {
      SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (!is_undone (plan, ruling, &parts))
        continue;
      parts.state = SAFEGUARD_ITEM_STATE_NOT_RECORDED;
      parts.is_ended_undone = TRUE;
      parts.ended_by = find_closure (plan->result, ruling);
      safeguard_checklist_item_set_parts (plan->items->pdata[i], &parts);
      g_ptr_array_add (undone, plan->items->pdata[i]);
    }
  safeguard_milestone_name_undone (plan, undone);
}
