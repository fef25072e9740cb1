/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a subject handle says about the events of a dispute or review that it cannot follow. */
#include "safeguard-handle-events-private.h"

static const SafeguardActRule *
find_act (const SafeguardProcedure *procedure, const char *type)
{
  int act = safeguard_procedure_understand_act (procedure, type, NULL);

  return act != SAFEGUARD_NO_ACT ? safeguard_procedure_get_act (procedure, (guint)act) : NULL;
}

SafeguardAnswer
safeguard_procedure_read_danger (const SafeguardProcedure *self, const char *type)
{
  const SafeguardActRule *act = type != NULL ? find_act (self, type) : NULL;

  if (act != NULL && act->role == SAFEGUARD_ACT_RISK)
    return SAFEGUARD_ANSWER_YES;
  if (act != NULL && act->role == SAFEGUARD_ACT_RISK_ENDS)
    return SAFEGUARD_ANSWER_NO;

  return SAFEGUARD_ANSWER_UNDETERMINED;
}

/* The last one up to the time of the result, or NULL. */
static SafeguardEvent *
find_agreement (SafeguardProceedingRuling *self, SafeguardProceeding *proceeding)
{
  const SafeguardMoment *at = &SAFEGUARD_RULING (self)->at;
  const GPtrArray *events = SAFEGUARD_RECORD (proceeding)->events;
  const SafeguardActRule *redated = find_act (self->procedure, "redated");
  SafeguardEvent *last = NULL;

  for (guint i = 0; redated != NULL && i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const SafeguardMoment *when = safeguard_event_peek_moment (event);

      if (find_act (self->procedure, safeguard_event_get_event_type (event)) != redated)
        continue;
      if (at->day != 0 && !safeguard_progress_has_happened (when, safeguard_moment_end (at)))
        continue;
      if (last == NULL || safeguard_moment_compare (when, safeguard_event_peek_moment (last)) >= 0)
        last = event;
    }

  return last;
}

void
safeguard_proceeding_ruling_note_agreed_date (SafeguardProceedingRuling *self,
                                              SafeguardProceeding *proceeding)
{
  gboolean is_closed = self->progress->outcome != NULL;
  SafeguardEvent *agreement = is_closed ? NULL : find_agreement (self, proceeding);

  if (agreement == NULL)
    return;

  const char *due = safeguard_event_peek_particular (agreement, "due");
  SafeguardMoment agreed;
  gboolean has_date = due != NULL && safeguard_moment_parse (due, NULL, &agreed, NULL);
  g_autofree char *date = has_date ? safeguard_day_number_to_text (agreed.day) : NULL;

  SAFEGUARD_RULING (self)->left_out = g_strdup_printf (
      "This answer leaves out the due date that was agreed%s%s. To follow it, use a record.",
      has_date ? ", which is " : "", has_date ? date : "");
}
