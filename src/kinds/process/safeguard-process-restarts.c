/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks for a new record when a process is opened again for a new concern. A record follows its
 * process once, so its finished steps would hide a second allegation, or a child who cannot be
 * traced again. */
#include "safeguard-process-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "kinds/common/safeguard-acts-private.h"
#include "safeguard-act-keys-private.h"

static gboolean
has_urgent_step (const SafeguardProceedingRuling *ruling)
{
  const SafeguardProcedure *procedure = ruling->procedure;

  for (guint i = 0; i < ruling->progress->n_acts; i++)
    if (safeguard_act_rule_say (safeguard_procedure_get_act (procedure, i), procedure, "urgency")
        != NULL)
      return TRUE;

  return FALSE;
}

/* The last date on which @opening can still describe the first concern. */
static SafeguardDayNumber
find_first_concern (const SafeguardProceedingRuling *ruling,
                    const GPtrArray *events,
                    SafeguardEvent *opened,
                    const SafeguardActRule *opening)
{
  SafeguardDayNumber first_opening = G_MAXINT, first_step = G_MAXINT;

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;
      const SafeguardActRule *act
          = safeguard_acts_find (ruling->procedure, safeguard_event_get_event_type (event));

      if (act == opening && event != opened)
        first_opening = MIN (first_opening, day);
      else if (act != NULL && act != opening)
        first_step = MIN (first_step, day);
    }

  SafeguardDayNumber start = safeguard_event_peek_moment (opened)->day;

  /* A step can be dated before its record was opened, but a closure must not hide what follows. */
  if (first_opening > first_step && ruling->progress->outcome == NULL)
    return MAX (first_step, start);
  return MIN (first_step, MAX (first_opening, start));
}

void
safeguard_restarts_propose (SafeguardPlan *plan,
                            const SafeguardProceedingRuling *ruling,
                            SafeguardEvent *opened)
{
  const GPtrArray *events = safeguard_history_get_events (plan->result->context.history);
  const SafeguardActRule *opening
      = safeguard_acts_find (ruling->procedure, safeguard_event_get_event_type (opened));

  if (opening == NULL || opening->repeats || !has_urgent_step (ruling))
    return;

  SafeguardDayNumber first = find_first_concern (ruling, events, opened, opening);
  SafeguardEvent *imported = safeguard_imported_find (plan->result);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      SafeguardDayNumber day = safeguard_event_peek_moment (event)->day;

      if (day <= first || event == opened || event == imported
          || safeguard_acts_find (ruling->procedure, safeguard_event_get_event_type (event))
                 != opening)
        continue;

      g_autofree char *id
          = safeguard_item_make_id ("start-new-record", NULL, safeguard_event_get_id (event));
      g_autofree char *date = safeguard_day_number_to_text (day);
      g_autofree char *label = g_strdup_printf (
          "If the entry dated %s is a new concern, start a new record for it and follow its steps.",
          date);

      safeguard_plan_add (plan, &(SafeguardItemParts){
                                    .id = id,
                                    .started_by = safeguard_event_get_id (event),
                                    .name = "Start a new record for a new concern",
                                    .to_do_label = label,
                                    .why = "This record's steps cover only the first concern.",
                                    .who = "anyone who reads this record",
                                    .state = SAFEGUARD_ITEM_STATE_DUE,
                                    .urgency = SAFEGUARD_URGENCY_TODAY,
                                    .anywhere = TRUE,
                                });
    }
}
