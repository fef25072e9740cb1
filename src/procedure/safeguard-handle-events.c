/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a subject handle says about the events of a dispute or review that it cannot follow. */
#include "safeguard-handle-events-private.h"

SafeguardAnswer
safeguard_procedure_read_danger (const SafeguardProcedure *self, const char *type)
{
  const SafeguardActRule *act
      = type != NULL ? safeguard_procedure_peek_meant_act (self, type) : NULL;

  if (act != NULL && act->role == SAFEGUARD_ACT_RISK)
    return SAFEGUARD_ANSWER_YES;
  if (act != NULL && act->role == SAFEGUARD_ACT_RISK_ENDS)
    return SAFEGUARD_ANSWER_NO;

  return SAFEGUARD_ANSWER_UNDETERMINED;
}

static gboolean
has_happened (SafeguardProceedingRuling *self, SafeguardEvent *event)
{
  const SafeguardMoment *at = &SAFEGUARD_RULING (self)->at;

  return at->day == 0
         || safeguard_progress_has_happened (safeguard_event_peek_moment (event),
                                             safeguard_moment_end (at));
}

/* The last one up to the time of the result, or NULL. */
static SafeguardEvent *
find_agreement (SafeguardProceedingRuling *self, const GPtrArray *events)
{
  const SafeguardActRule *redated = safeguard_procedure_peek_meant_act (self->procedure, "redated");
  SafeguardEvent *last = NULL;

  for (guint i = 0; redated != NULL && i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const SafeguardMoment *when = safeguard_event_peek_moment (event);

      if (safeguard_procedure_peek_meant_act (self->procedure,
                                              safeguard_event_get_event_type (event))
          != redated)
        continue;
      if (!has_happened (self, event))
        continue;
      if (last == NULL || safeguard_moment_compare (when, safeguard_event_peek_moment (last)) >= 0)
        last = event;
    }

  return last;
}

/* (transfer full) */
static char *
describe_agreement (SafeguardEvent *agreement)
{
  const char *due = safeguard_event_peek_particular (agreement, "due");
  SafeguardMoment agreed;
  gboolean has_date = due != NULL && safeguard_moment_parse (due, NULL, &agreed, NULL);
  g_autofree char *date = has_date ? safeguard_day_number_to_text (agreed.day) : NULL;

  return g_strdup_printf ("This answer leaves out the due date that was agreed%s%s. ",
                          has_date ? ", which is " : "", has_date ? date : "");
}

/* Whether different people escalated on one day. If they are the two sides, a record counts that
 * once. */
static gboolean
may_have_joint_escalation (SafeguardProceedingRuling *self, const GPtrArray *events)
{
  g_autoptr (GHashTable) author_by_day = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < events->len; i++)
    {
      SafeguardEvent *event = events->pdata[i];
      const char *by = safeguard_event_get_by (event);

      if (by == NULL || !has_happened (self, event))
        continue;

      const SafeguardActRule *act = safeguard_procedure_peek_meant_act (
          self->procedure, safeguard_event_get_event_type (event));
      gpointer day = GUINT_TO_POINTER (safeguard_event_peek_moment (event)->day);
      const char *other = g_hash_table_lookup (author_by_day, day);

      if (act == NULL || act->role != SAFEGUARD_ACT_ESCALATES)
        continue;
      if (other != NULL && !g_str_equal (other, by))
        return TRUE;
      g_hash_table_insert (author_by_day, day, (gpointer)by);
    }

  return FALSE;
}

void
safeguard_proceeding_ruling_note_left_out (SafeguardProceedingRuling *self,
                                           SafeguardProceeding *proceeding)
{
  const GPtrArray *events = SAFEGUARD_RECORD (proceeding)->events;
  gboolean is_closed = self->progress->outcome != NULL;

  if (is_closed)
    return;

  SafeguardEvent *agreement = find_agreement (self, events);
  gboolean may_be_joint = may_have_joint_escalation (self, events);

  if (agreement == NULL && !may_be_joint)
    return;

  g_autofree char *agreed = agreement != NULL ? describe_agreement (agreement) : g_strdup ("");
  const char *joint = "Two escalations on one day are counted as two stages. If both sides "
                      "recorded the same one, "
                      "the stage and its due date are wrong. ";

  SAFEGUARD_RULING (self)->left_out = g_strconcat (
      agreed, may_be_joint ? joint : "", "To follow the dates, use a record.", (char *)NULL);
}
