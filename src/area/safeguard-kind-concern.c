/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A concern about a child. */
#include "safeguard-kind-private.h"

#include <string.h>

#include "safeguard-concern-events-private.h"
#include "safeguard-event-types-private.h"
#include "safeguard-result-private.h"
#include "safeguard-text-danger-private.h"

static gboolean
is_judgement (const char *type)
{
  return strcmp (type, SAFEGUARD_EVENT_JUDGEMENT) == 0;
}

static SafeguardFields *
describe (const SafeguardContext *context, const char *type, GError **error)
{
  if (safeguard_is_case_event (type))
    return safeguard_case_events_describe (context, type);

  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (context->policy, error);

  if (thresholds == NULL)
    return NULL;

  return is_judgement (type) ? safeguard_judgement_event_describe (thresholds)
                             : safeguard_timescale_event_describe (thresholds, type, error);
}

static gboolean
check (const SafeguardContext *context,
       SafeguardEvent *event,
       SafeguardEvent *replaced,
       GError **error)
{
  if (event == NULL || !is_judgement (safeguard_event_get_event_type (event)))
    return safeguard_case_events_check (context, event, replaced, error);

  /* describe() has already found the thresholds. */
  g_autoptr (SafeguardConcern) trial
      = safeguard_concern_new (safeguard_policy_get_thresholds (context->policy, NULL));

  return safeguard_judgement_event_apply (event, trial, error);
}

static void
apply (SafeguardResult *result, SafeguardConcern *concern, SafeguardEvent *event)
{
  const char *type = safeguard_event_get_event_type (event);

  if (safeguard_is_case_event (type))
    return;

  g_autoptr (SafeguardEvent) plain = safeguard_event_for_rules (event);
  g_autoptr (GError) failure = NULL;

  if (is_judgement (type) ? safeguard_judgement_event_apply (event, concern, &failure)
                          : safeguard_record_append (SAFEGUARD_RECORD (concern), plain, &failure))
    return;
  safeguard_result_skip_event (result, event, &failure);
}

/* A decision ends only the signs that came before it. The rules take a sign's date from an event
 * with its name, and otherwise use the date of the evaluation. */
static gboolean
date_signs (SafeguardResult *result,
            SafeguardConcern *concern,
            SafeguardEvent **sources,
            GError **error)
{
  const SafeguardFacts *facts = SAFEGUARD_CASE (concern)->facts;

  for (guint i = 0; i < concern->judgements->len; i++)
    for (const char *const *sign = safeguard_judgement_get_signs (concern->judgements->pdata[i]);
         *sign != NULL; sign++)
      {
        guint fact = (guint)safeguard_vocabulary_find (concern->thresholds->vocabulary, *sign);
        SafeguardEvent *source = g_steal_pointer (&sources[fact]);

        if (source == NULL || safeguard_facts_get_flag (facts, fact) != SAFEGUARD_TRUTH_PRESENT
            || !safeguard_is_case_event (safeguard_event_get_event_type (source)))
          continue;

        const SafeguardMoment *since = safeguard_event_peek_moment (source);
        gboolean is_default = !since->has_time && since->day == result->context.at.day
                              && safeguard_record_get_n_events (SAFEGUARD_RECORD (concern)) == 0;

        if (!is_default
            && !safeguard_record_append_at (SAFEGUARD_RECORD (concern), *sign, since, error))
          return FALSE;
      }

  return TRUE;
}

static gboolean
evaluate (const SafeguardContext *context, SafeguardResult *result, GError **error)
{
  SafeguardThresholds *thresholds = safeguard_policy_get_thresholds (context->policy, error);

  if (thresholds == NULL)
    return FALSE;

  const GPtrArray *events = safeguard_history_get_events (context->history);
  g_autoptr (SafeguardConcern) concern = safeguard_concern_new (thresholds);
  g_autofree SafeguardEvent **sources
      = g_new0 (SafeguardEvent *, safeguard_vocabulary_get_n_facts (thresholds->vocabulary));

  safeguard_case_events_fill (result, SAFEGUARD_CASE (concern), sources);
  for (guint i = 0; i < events->len; i++)
    apply (result, concern, events->pdata[i]);
  safeguard_concern_progress_follow (result, concern, sources);
  if (!date_signs (result, concern, sources, error))
    return FALSE;
  safeguard_result_take_part (
      result, safeguard_level_ruling_new (thresholds, concern,
                                          safeguard_facts_copy (SAFEGUARD_CASE (concern)->facts),
                                          context->at));
  safeguard_concern_progress_add_clocks (result, safeguard_result_get_concern (result));

  return TRUE;
}

static void
summarise (const SafeguardContext *context, SafeguardResult *result, SafeguardSummaryParts *parts)
{
  safeguard_concern_progress_summarise (context, result, parts);
  safeguard_text_danger_summarise (context, parts);
}

static void
add_steps (const SafeguardContext *context, SafeguardResult *result, GPtrArray *out)
{
  SafeguardLevelRuling *ruling = safeguard_result_get_concern (result);

  safeguard_case_events_add_steps (result, out);
  safeguard_judgement_event_add_steps (result, ruling, out);
  safeguard_timescale_event_add_steps (result, ruling, out);
}

const SafeguardKind safeguard_kind_concern = {
    .name = "concern",
    .max_events = SAFEGUARD_CASE_MAX_EVENTS,
    .add_types = safeguard_concern_add_types,
    .describe = describe,
    .complete = safeguard_case_events_complete,
    .check = check,
    .evaluate = evaluate,
    .summarise = summarise,
    .add_findings = safeguard_concern_add_date_findings,
    .add_steps = add_steps,
    .add_checklist = safeguard_concern_add_checklist,
    .convert = safeguard_concern_convert,
};
