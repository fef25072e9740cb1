/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds when each step was advised, by assessing the record again after each entry. */
#include "safeguard-concern-advice-private.h"

#include "safeguard-concern-steps-private.h"
#include "safeguard-history-head-private.h"
#include "safeguard-own-steps-private.h"
#include "safeguard-concern-moves-private.h"

/* Each assessment reads all the earlier entries, so a limit keeps long records quick. The entries
 * after it count as one change. */
#define MAX_ASSESSMENTS 50

typedef struct
{
  SafeguardAdviceHistory history;
  GHashTable *latest; /* from a step's rule to its latest period */
  SafeguardAction action;
  gboolean is_possible_harm;
} Reader;

static void
free_period (gpointer period)
{
  g_object_unref (((SafeguardAdvicePeriod *)period)->step);
  g_strfreev (((SafeguardAdvicePeriod *)period)->ended_by);
  g_free (period);
}

void
safeguard_advice_history_clear (SafeguardAdviceHistory *self)
{
  g_ptr_array_unref (self->periods);
  g_array_unref (self->raises);
}

gboolean
safeguard_advice_period_is_ended_by (const SafeguardAdvicePeriod *self, const char *type)
{
  return self->ended_by != NULL && g_strv_contains ((const char *const *)self->ended_by, type);
}

gboolean
safeguard_advice_period_weighs_report (const SafeguardAdvicePeriod *self)
{
  return self->step->source.step != NULL && self->step->urgency < SAFEGUARD_URGENCY_NOW
         && safeguard_advice_period_is_ended_by (self, SAFEGUARD_EVENT_DISCUSSION);
}

int
safeguard_advice_period_find_start_fact (const SafeguardAdvicePeriod *self,
                                         SafeguardThresholds *thresholds)
{
  const SafeguardDutyStep *rule = self->step->source.step;

  return rule != NULL && rule->clock != NULL && rule->counts_from != NULL
             ? safeguard_vocabulary_find (thresholds->vocabulary, rule->counts_from)
             : SAFEGUARD_NO_FACT;
}

gboolean
safeguard_advice_has_fact (SafeguardLevelRuling *advice, int fact)
{
  return fact != SAFEGUARD_NO_FACT
         && safeguard_vocabulary_get_fact (advice->thresholds->vocabulary, (guint)fact)->type
                == SAFEGUARD_FACT_FLAG
         && safeguard_facts_get_flag (advice->facts, (guint)fact) == SAFEGUARD_TRUTH_PRESENT;
}

/* A discussion does not get anyone in to see the child, or explain an entry that was left out. */
static gboolean
is_met_by_discussion (SafeguardLevelRuling *advice)
{
  static const char *const duties[] = {SAFEGUARD_DUTY_ENQUIRIES, SAFEGUARD_DUTY_SUSPECTED_HARM,
                                       SAFEGUARD_DUTY_POSSIBLE_HARM, NULL};

  return advice->duty != NULL && g_strv_contains (duties, safeguard_duty_get_id (advice->duty))
         && !safeguard_level_ruling_is_unclear (advice)
         && !safeguard_advice_has_fact (
             advice, safeguard_vocabulary_find (advice->thresholds->vocabulary, "access-refused"));
}

/* With no duty yet, the advice is to find out more. */
static void
add_question (SafeguardSummaryParts *parts, const SafeguardLayers *layers)
{
  SafeguardSummaryStep *step = safeguard_own_step_insert (parts, layers, 0, "find-out", NULL);

  step->urgency = MAX (parts->urgency, step->urgency);
  step->event = g_strdup (SAFEGUARD_EVENT_FACTS);
}

/* No later step of the case explains an entry that was not understood. (transfer full) (nullable)
 */
static char **
list_endings (SafeguardLevelRuling *advice, SafeguardSummaryStep *step)
{
  const SafeguardDutyStep *rule = step->source.step;

  if (rule != NULL
      && (rule->ended_by != NULL || !rule->has_default_id || rule->outlasts_closure
          || rule->clock != NULL || step->event != NULL))
    return g_strdupv (rule->ended_by);

  return safeguard_level_ruling_is_unclear (advice)
             ? NULL
             : safeguard_concern_step_list (advice->thresholds->layers,
                                            rule != NULL ? "unnamed" : step->rule, "ended-by");
}

/* The event that completes a step whose pack names none, or NULL. */
static const char *
find_default_event (SafeguardResult *result, const SafeguardSummaryParts *parts, guint place)
{
  const SafeguardStepSource *source = &SAFEGUARD_SUMMARY_STEP (parts->steps->pdata[place])->source;
  SafeguardLevelRuling *ruling = safeguard_result_get_concern (result);

  if (source->step != NULL && source->step->clock != NULL)
    {
      const SafeguardTimescaleRule *rule
          = safeguard_timescales_find (ruling->thresholds->timescales, source->step->clock, NULL);

      return rule != NULL && rule->kind == SAFEGUARD_TIMESCALE_KIND_DUTY ? rule->met_by[0] : NULL;
    }

  gboolean refers
      = (place == 0 || parts->danger) && (source->step == NULL || source->step->has_default_id)
        && source->calls_social_care && parts->action >= SAFEGUARD_ACTION_CHILD_IN_NEED
        && (parts->danger
            || (!ruling->judged.is_with_social_care && !safeguard_concern_is_referred (result)));

  return refers ? SAFEGUARD_EVENT_REFERRAL : NULL;
}

static SafeguardAdvicePeriod *
continue_period (Reader *self, SafeguardSummaryStep *step, SafeguardEntry entry)
{
  SafeguardAdvicePeriod *period = g_hash_table_lookup (self->latest, step->rule);

  if (period == NULL || period->end.event != NULL)
    {
      SafeguardAdvicePeriod new
          = {.start = entry, .previous_end = period != NULL ? period->end.number : 0};

      period = g_memdup2 (&new, sizeof new);
      g_ptr_array_add (self->history.periods, period);
      g_hash_table_insert (self->latest, g_strdup (step->rule), period);
    }
  g_set_object (&period->step, step);

  return period;
}

/* An emergency only puts other work aside. A decision about the child does not end a timescale that
 * a fact started. */
static gboolean
still_applies (const SafeguardAdvicePeriod *period,
               SafeguardLevelRuling *advice,
               gboolean is_danger)
{
  return (is_danger && g_strcmp0 (period->step->event, SAFEGUARD_EVENT_FACTS) != 0)
         || safeguard_advice_has_fact (
             advice, safeguard_advice_period_find_start_fact (period, advice->thresholds));
}

/* Possible harm and suspected harm can have the same action. */
static gboolean
is_raised (const Reader *self, SafeguardAction action, const char *duty)
{
  return action > MAX (self->action, SAFEGUARD_ACTION_EARLY_HELP)
         || (self->is_possible_harm && g_strcmp0 (duty, SAFEGUARD_DUTY_SUSPECTED_HARM) == 0);
}

/* @parts is the advice of @result, which @entry brought about. */
static void
read_advice (Reader *self,
             SafeguardResult *result,
             SafeguardSummaryParts *parts,
             SafeguardEntry entry)
{
  SafeguardLevelRuling *advice
      = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result));
  GPtrArray *periods = self->history.periods;
  gboolean is_referred = safeguard_concern_is_referred (result);
  const char *duty = advice->duty != NULL ? safeguard_duty_get_id (advice->duty) : NULL;

  if (advice->duty == NULL && !parts->danger
      && (advice->assumed == NULL || advice->action != SAFEGUARD_ACTION_RECORD))
    add_question (parts, advice->thresholds->layers);
  for (guint i = 0; i < periods->len; i++)
    ((SafeguardAdvicePeriod *)periods->pdata[i])->place = 0;
  for (guint i = 0; i < parts->steps->len; i++)
    {
      SafeguardSummaryStep *step = parts->steps->pdata[i];

      /* It only names a timescale, which has its own item. */
      if (step->rule == NULL)
        continue;

      SafeguardAdvicePeriod *period = continue_period (self, step, entry);

      period->place = i + 1;
      period->is_emergency = parts->danger && i == 0;
      period->leads_to_discussion = is_met_by_discussion (advice) && step->source.facts == NULL;
      period->protects = i == 0 && !parts->danger && period->leads_to_discussion
                         && step->event == NULL && step->urgency == SAFEGUARD_URGENCY_NOW
                         && safeguard_concern_is_referred (result);
      period->kept_from = 0;
      period->was_referred = is_referred;
      if (period->is_emergency)
        g_clear_pointer (&step->event, g_free);
      if (step->event == NULL)
        step->event = g_strdup (period->is_emergency ? SAFEGUARD_EVENT_FACTS
                                                     : find_default_event (result, parts, i));
      period->is_about_signs = is_met_by_discussion (advice)
                               && g_strcmp0 (duty, SAFEGUARD_DUTY_ENQUIRIES) != 0
                               && (period->leads_to_discussion
                                   || g_strcmp0 (step->event, SAFEGUARD_EVENT_DISCUSSION) == 0);
      g_strfreev (period->ended_by);
      period->ended_by = list_endings (advice, step);
    }
  for (guint i = 0; i < periods->len; i++)
    {
      SafeguardAdvicePeriod *period = periods->pdata[i];

      if (period->place != 0 || period->end.event != NULL
          || still_applies (period, advice, parts->danger))
        continue;
      /* A new report needs its own referral, but the child must still be made safe. */
      if (!period->protects || parts->action < SAFEGUARD_ACTION_REFER_TODAY
          || safeguard_concern_is_referred (result))
        period->end = entry;
      else if (period->kept_from == 0)
        period->kept_from = entry.number;
    }
  if (is_raised (self, parts->action, duty) && entry.event != NULL
      && (safeguard_is_case_event (safeguard_event_get_event_type (entry.event))
          || g_str_equal (safeguard_event_get_event_type (entry.event), SAFEGUARD_EVENT_OBSERVED)))
    g_array_append_val (self->history.raises, entry);
  self->action = parts->action;
  self->is_possible_harm = g_strcmp0 (duty, SAFEGUARD_DUTY_POSSIBLE_HARM) == 0;
  self->history.needed_review |= safeguard_case_events_need_review (result);
}

/* Reads the advice for the first @n events of @result. */
static void
read_earlier (Reader *self, SafeguardResult *result, guint n, SafeguardEntry entry)
{
  const SafeguardContext *context = &result->context;
  g_autoptr (SafeguardResult) earlier
      = safeguard_result_new (result->kind, context->area, context->id, context->policy,
                              context->at, safeguard_history_head (context->history, n));
  g_auto (SafeguardSummaryParts) parts = {0};

  safeguard_summary_parts_init (&parts);
  parts.is_past = SAFEGUARD_RULING (result)->is_past;
  safeguard_moves_share (result, earlier);
  safeguard_entry_order_share (result, earlier);
  safeguard_concern_assess (earlier, safeguard_result_get_concern (result)->thresholds);
  safeguard_level_ruling_summarise (SAFEGUARD_RULING (safeguard_result_get_concern (earlier)),
                                    &parts);
  read_advice (self, earlier, &parts, entry);
}

/* A referral changes who the advice is for, once there is some advice. */
static gboolean
may_change_advice (SafeguardThresholds *thresholds, SafeguardEvent *event, gboolean has_advice)
{
  const char *type = safeguard_event_get_event_type (event);

  return safeguard_is_case_event (type) || g_str_equal (type, SAFEGUARD_EVENT_JUDGEMENT)
         || g_str_equal (type, SAFEGUARD_EVENT_OBSERVED)
         || (has_advice
             && (g_str_equal (type, SAFEGUARD_EVENT_REFERRAL)
                 || g_str_equal (type, "assessment-completed")))
         || g_str_equal (type, "immediate-danger-ended") || g_str_equal (type, "went-missing")
         || safeguard_vocabulary_find (thresholds->vocabulary, type) != SAFEGUARD_NO_FACT;
}

SafeguardAdviceHistory
safeguard_advice_history_read (SafeguardResult *result, SafeguardSummaryParts *current)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  SafeguardThresholds *thresholds = safeguard_result_get_concern (result)->thresholds;
  g_autoptr (GHashTable) latest = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Reader self = {.history = {.periods = g_ptr_array_new_with_free_func (free_period),
                             .raises = g_array_new (FALSE, FALSE, sizeof (SafeguardEntry))},
                 .latest = latest};
  SafeguardEntry change = {0};

  for (guint i = 0, n = 0; i < events->len && n < MAX_ASSESSMENTS; i++)
    {
      if (!may_change_advice (thresholds, events->pdata[i], n > 0))
        continue;
      if (n++ > 0)
        read_earlier (&self, result, i, change);
      change = safeguard_episodes_find_entry (safeguard_case_events_peek_episodes (result),
                                              events->pdata[i]);
    }
  read_advice (&self, result, current, change);

  return self.history;
}
