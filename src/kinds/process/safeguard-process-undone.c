/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Follows the urgent steps that nobody did before a process closed. */
#include "safeguard-process-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "kinds/common/safeguard-entry-order-private.h"
#include "safeguard-clock-private.h"

#define AFTER_CLOSURE "step-after-closure"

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

/* The first event that closes the process, or NULL. */
static SafeguardEvent *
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
        return event;
    }

  return NULL;
}

static void
keep_open (SafeguardPlan *plan, SafeguardChecklistItem *item)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);
  g_autofree char *why = safeguard_plan_word_step (plan, AFTER_CLOSURE, "why", NULL);
  g_autofree char *tick = safeguard_plan_word_step (plan, AFTER_CLOSURE, "done-ticked", NULL);

  parts.state = SAFEGUARD_ITEM_STATE_DUE;
  parts.rule = AFTER_CLOSURE;
  parts.why = why;
  parts.tick_label = tick;
  parts.ended_because = NULL;
  /* Its timescale stopped with the process. */
  parts.clock = NULL;
  parts.due = 0;
  parts.suggested = FALSE;
  safeguard_checklist_item_set_parts (item, &parts);
}

static void
end_undone (SafeguardChecklistItem *item, SafeguardEvent *closure)
{
  SafeguardItemParts parts = *safeguard_checklist_item_peek_parts (item);

  parts.state = SAFEGUARD_ITEM_STATE_NOT_RECORDED;
  parts.is_ended_undone = TRUE;
  parts.ended_by = closure != NULL ? safeguard_event_get_id (closure) : NULL;
  safeguard_checklist_item_set_parts (item, &parts);
}

void
safeguard_process_keep_urgent_steps (SafeguardPlan *plan, const SafeguardProceedingRuling *ruling)
{
  if (ruling->progress->outcome == NULL)
    return;

  g_autoptr (GPtrArray) undone = g_ptr_array_new ();
  g_autoptr (GHashTable) ticks = safeguard_step_done_index (plan->result);
  SafeguardEvent *closure = find_closure (plan->result, ruling);
  gboolean is_history = closure == NULL || safeguard_result_is_old_entry (plan->result, closure);

  for (guint i = 0; i < plan->items->len; i++)
    {
      SafeguardChecklistItem *item = plan->items->pdata[i];

      if (!is_undone (plan, ruling, safeguard_checklist_item_peek_parts (item)))
        continue;
      if (is_history || g_hash_table_contains (ticks, safeguard_checklist_item_get_id (item)))
        {
          end_undone (item, closure);
          g_ptr_array_add (undone, item);
        }
      else
        keep_open (plan, item);
    }
  safeguard_milestone_name_undone (plan, undone);
}
