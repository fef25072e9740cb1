/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adapts a checklist to a place outside England, or to a date in the past. */

/* The packs give advice for England today. This suits a checklist to another place or date, before
 * any view is drawn from it. */
#include "safeguard-area-internal.h"

#include "safeguard-layers-place-private.h"
#include "safeguard-summary-outside-england-private.h"

/* The answer keeps the urgency and the action of the items. Returns the rank of the first that
 * ended. */
static guint
end_english_items (SafeguardPlan *self)
{
  guint first = self->ranked->len;

  self->answer.urgency = self->answer.danger ? SAFEGUARD_URGENCY_NOW : SAFEGUARD_URGENCY_NEXT;
  /* In danger, the first item is the call to 999. */
  for (guint i = self->ranked->len; i > (self->answer.danger ? 1 : 0); i--)
    {
      SafeguardItemParts item = *safeguard_checklist_item_peek_parts (self->ranked->pdata[i - 1]);

      self->answer.urgency = MAX (self->answer.urgency, item.urgency);
      if (safeguard_item_parts_is_open (&item))
        self->answer.action = MAX (self->answer.action, item.action);
      if (item.anywhere)
        continue;
      first = i - 1;
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      item.urgency = item.stated_urgency = SAFEGUARD_URGENCY_UNKNOWN;
      item.ended_because = "England's rules do not apply in this place.";
      safeguard_checklist_item_set_parts (g_ptr_array_steal_index (self->ranked, first), &item);
    }

  return first;
}

static void
refer_to_local_services (SafeguardPlan *self)
{
  guint rank = end_english_items (self);

  safeguard_summary_keep_steps (&self->answer, 0);
  safeguard_summary_reword_outside_england (&self->answer, SAFEGUARD_RULING (self->result)->layers);
  self->is_statement = TRUE;

  const SafeguardSummaryStep *call = self->answer.steps->pdata[0];
  SafeguardItemParts parts = {.id = call->rule,
                              .name = call->act,
                              .state = SAFEGUARD_ITEM_STATE_DUE,
                              .act = SAFEGUARD_EVENT_STEP_DONE,
                              .urgency = self->answer.urgency,
                              .stated_urgency = call->urgency,
                              .by = call->by,
                              .contact = call->contact};
  SafeguardChecklistItem *item = safeguard_checklist_item_new (&parts);

  g_ptr_array_add (self->items, item);
  g_ptr_array_insert (self->ranked, (int)rank, item);
}

void
safeguard_plan_fit_setting (SafeguardPlan *self)
{
  SafeguardRuling *ruling = SAFEGUARD_RULING (self->result);

  if (safeguard_layers_are_outside_england (ruling->layers))
    refer_to_local_services (self);
  else if (ruling->is_past)
    safeguard_summary_word_as_past (&self->answer, ruling->assumed_day);
}
