/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the steps of a dispute whose dates may be typos. The rules sort events by date, so a
 * response with too early a date would count for the wrong stage. */
#include "safeguard-dispute-internal.h"

#include "area/safeguard-area-record-private.h"
#include "area/safeguard-result-private.h"
#include "safeguard-finding-private.h"
#include "safeguard-summary-notices-private.h"

static gboolean
is_about_risk (const SafeguardActRule *act)
{
  return act->role == SAFEGUARD_ACT_RISK || act->role == SAFEGUARD_ACT_RISK_ENDS
         || g_str_equal (act->id, SAFEGUARD_EVENT_AT_RISK)
         || g_str_equal (act->id, SAFEGUARD_EVENT_AT_RISK_ENDED);
}

static void
add_finding (const SafeguardActRule *act,
             const SafeguardMoment *at,
             const SafeguardMoment *began,
             GPtrArray *out)
{
  g_autofree char *when = safeguard_moment_to_text (at);
  g_autofree char *since = safeguard_moment_to_text (began);

  g_ptr_array_add (out, safeguard_finding_new ("event-before-stage", NULL, NULL, "act", act->name,
                                               "when", when, "since", since, (char *)NULL));
}

void
safeguard_dispute_add_date_findings (const SafeguardContext *context,
                                     SafeguardResult *result,
                                     GPtrArray *out)
{
  SafeguardProceedingRuling *ruling
      = safeguard_result_find_part (result, SAFEGUARD_TYPE_DISPUTE_RULING);
  const GPtrArray *events = safeguard_history_get_events (context->history);
  /* The start of the stage that was current when an event was entered. */
  SafeguardMoment began = {0};

  for (guint i = 0; ruling != NULL && i < events->len; i++)
    {
      const char *type = safeguard_event_get_event_type (events->pdata[i]);
      const SafeguardActRule *act = safeguard_acts_find (ruling->procedure, type);
      const SafeguardMoment *at = safeguard_event_peek_moment (events->pdata[i]);

      /* A risk can be older than the disagreement. */
      if (act == NULL || is_about_risk (act))
        continue;
      if (safeguard_moment_compare (at, &began) >= 0)
        {
          if (act->role == SAFEGUARD_ACT_BEGINS || act->role == SAFEGUARD_ACT_REOPENS
              || act->role == SAFEGUARD_ACT_ESCALATES)
            began = *at;
        }
      else if (act->role == SAFEGUARD_ACT_PLAIN || act->role == SAFEGUARD_ACT_ESCALATES)
        add_finding (act, at, &began, out);
    }
}

/* The rules already say that an early response has no effect. */
static gboolean
is_noticed (const SafeguardProceedingRuling *ruling)
{
  for (guint i = 0; i < ruling->progress->remarks->len; i++)
    if (g_array_index (ruling->progress->remarks, SafeguardRemark, i).kind
        == SAFEGUARD_REMARK_BEFORE_START)
      return TRUE;

  return FALSE;
}

static void
keep_earlier (SafeguardDayNumber *day, SafeguardEvent *event)
{
  if (*day == 0 || safeguard_event_peek_moment (event)->day < *day)
    *day = safeguard_event_peek_moment (event)->day;
}

void
safeguard_dispute_warn_of_early_entry (const SafeguardDisputeLog *log, SafeguardPlan *plan)
{
  const SafeguardProceedingRuling *ruling
      = safeguard_result_find_part (log->result, SAFEGUARD_TYPE_DISPUTE_RULING);
  const SafeguardContext *context = &log->result->context;
  const GPtrArray *events = safeguard_history_get_events (context->history);
  const GPtrArray *others[] = {context->notes, context->action_events};
  SafeguardDayNumber raised = 0, first = 0;

  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardActRule *act = safeguard_acts_find (
          ruling->procedure, safeguard_event_get_event_type (events->pdata[i]));

      if (act != NULL && !is_about_risk (act))
        keep_earlier (act->role == SAFEGUARD_ACT_BEGINS ? &raised : &first, events->pdata[i]);
    }
  for (guint i = 0; i < G_N_ELEMENTS (others); i++)
    for (guint j = 0; others[i] != NULL && j < others[i]->len; j++)
      keep_earlier (&first, others[i]->pdata[j]);
  if (first == 0 || first >= raised || is_noticed (ruling))
    return;

  g_autofree char *early = safeguard_day_number_to_text (first);
  g_autofree char *start = safeguard_day_number_to_text (raised);
  g_autofree char *notice = g_strdup_printf (
      "An entry is dated %s, but the disagreement was not raised until %s. Check the dates.", early,
      start);

  safeguard_summary_add_entry_notice (&plan->answer, notice);
}
