/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The date that people have agreed for a dispute's current stage. */
#include "safeguard-dispute-internal.h"
#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"

/* @id is that of the stage's outcome. */
static SafeguardMovableStep
make_step (const SafeguardDisputeStage *stage, const char *id)
{
  return (SafeguardMovableStep){.id = id,
                                .alias = "",
                                .began_by = stage->began_by,
                                .began = stage->began,
                                .ended = stage->ended};
}

SafeguardNewDate *
safeguard_dispute_find_new_date (const SafeguardDisputeLog *log)
{
  const SafeguardDisputeStage *stage = safeguard_dispute_log_get_last (log);

  if (stage == NULL || stage->ending != NULL
      || !safeguard_history_has_type (log->result->context.history, SAFEGUARD_EVENT_REDATED))
    return NULL;

  g_autofree char *id = safeguard_dispute_make_id ("outcome", stage);
  SafeguardMovableStep step = make_step (stage, id);
  SafeguardItemParts outcome
      = {id, safeguard_dispute_say (log, "outcome", "name"), .act = "resolved"};

  if (stage->clock != NULL)
    safeguard_item_parts_use_clock (&outcome, stage->clock);

  SafeguardNewDate *date = safeguard_new_date_find (log->result, &step, &outcome,
                                                    safeguard_dispute_has_open_risk (log));

  if (date != NULL && (log->is_paused || (log->is_urgent_subject && log->goes_to == NULL)))
    {
      date->obstacle = log->is_paused
                           ? "the disagreement is on hold"
                           : "an allegation, or a decision on notifying an incident, cannot wait";
      g_clear_object (&date->clock);
    }

  return date;
}

void
safeguard_dispute_summarise_new_date (const SafeguardDisputeLog *log,
                                      const SafeguardNewDate *date,
                                      SafeguardPlan *plan)
{
  if (!safeguard_history_has_type (log->result->context.history, SAFEGUARD_EVENT_REDATED))
    return;

  g_autoptr (GPtrArray) ids = g_ptr_array_new_with_free_func (g_free);
  g_autofree SafeguardMovableStep *steps = g_new (SafeguardMovableStep, log->stages->len);

  for (guint i = 0; i < log->stages->len; i++)
    {
      const SafeguardDisputeStage *stage = &g_array_index (log->stages, SafeguardDisputeStage, i);

      g_ptr_array_add (ids, safeguard_dispute_make_id ("outcome", stage));
      steps[i] = make_step (stage, ids->pdata[i]);
    }
  safeguard_new_date_summarise (date, plan, safeguard_dispute_find_outcome (log, plan));
  safeguard_new_dates_warn (plan, steps, log->stages->len);
}
