/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds the duties that are due a set time before another to a review's summary. For example, the
 * report must reach the national panel before it is published. Nobody has recorded the later event
 * yet, so the summary counts back from its planned date, or otherwise from its due date. */
#include "safeguard-reviews-private.h"

#include "safeguard-clock-findings-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-list-private.h"
#include "safeguard-local-review-private.h"
#include "safeguard-reckoning-private.h"
#include "safeguard-stage-private.h"
#include "safeguard-summary-step-private.h"

typedef struct
{
  const SafeguardTimescaleRule *rule; /* the duty that comes first */
  guint stage;                        /* the first stage that lists it */
  SafeguardClock *later;              /* the duty that it is counted back from; borrowed */
  SafeguardDayNumber planned;         /* for the later duty, or 0 */
} Pair;

/* The open duty that is met by the event that @rule counts back from. */
static SafeguardClock *
find_later (SafeguardProceedingRuling *self, const SafeguardTimescaleRule *rule)
{
  if (!rule->before || rule->start.kind != SAFEGUARD_START_EVENT || rule->met_by[0] == NULL)
    return NULL;
  for (guint i = 0; i < self->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (self->clocks.clocks, i);

      if (safeguard_summary_is_owed (clock)
          && g_strv_contains ((const char *const *)clock->rule->met_by, rule->start.events[0]))
        return clock;
    }

  return NULL;
}

static gboolean
find_pair (SafeguardProceedingRuling *self, Pair *out)
{
  SafeguardReviewRuling *review = SAFEGUARD_REVIEW_RULING (self);
  SafeguardTimescales *timescales = safeguard_procedure_peek_timescales (self->procedure);

  for (guint i = 0; i < safeguard_procedure_get_n_stages (self->procedure); i++)
    {
      const GArray *ids = safeguard_procedure_get_stage (self->procedure, i)->clocks;

      for (guint j = 0; j < ids->len; j++)
        {
          const SafeguardTimescaleRule *rule
              = safeguard_timescales_find (timescales, g_array_index (ids, const char *, j), NULL);

          *out = (Pair){rule, i, rule != NULL ? find_later (self, rule) : NULL};
          if (out->later == NULL)
            continue;
          if (review->local != NULL
              && out->later == safeguard_review_ruling_find_publication (review))
            out->planned = review->local->planned;
          return TRUE;
        }
    }

  return FALSE;
}

/* "publish the local review" */
static const char *
get_act (const SafeguardTimescaleRule *rule)
{
  const char *act
      = safeguard_node_as_text (safeguard_timescale_rule_find_screen (rule, "short"), NULL);

  return act != NULL ? act : rule->name;
}

/* The first date on which the later duty may be done, if the earlier one is done on @day. 0 if the
 * calendar does not reach that far. */
static SafeguardDayNumber
find_first_allowed (SafeguardProceedingRuling *self, const Pair *pair, SafeguardDayNumber day)
{
  SafeguardCalendar *calendar
      = safeguard_timescales_peek_calendar (safeguard_procedure_peek_timescales (self->procedure));
  g_autoptr (SafeguardTimescaleRule) forwards = safeguard_timescale_rule_dup (pair->rule);
  SafeguardMoment start = safeguard_moment_from_day (day);
  SafeguardDue due;

  forwards->before = FALSE;

  return safeguard_reckon_due (forwards, calendar, &start, 0, NULL, G_MININT64, &due, NULL)
             ? due.day
             : 0;
}

/* Whether the later duty has a planned date that can still be kept. */
static gboolean
is_plan_possible (const Pair *pair, SafeguardDayNumber allowed)
{
  return pair->planned
         >= MAX (allowed, safeguard_moment_from_instant (pair->later->circumstances->at).day);
}

/* The date of the later duty's step. */
static SafeguardDayNumber
get_later_day (const Pair *pair)
{
  return MAX (pair->planned, pair->later->dates.due.day);
}

/* When to do the later duty, given that it may not be done before @allowed. (transfer full) */
static char *
say_later_by (const Pair *pair, SafeguardDayNumber allowed, const char *condition)
{
  gboolean is_planned = pair->planned != 0 && is_plan_possible (pair, allowed);

  if (!is_planned && allowed <= pair->later->dates.due.day && (pair->planned == 0 || allowed == 0))
    return safeguard_summary_say_by (pair->later);

  g_autofree char *first = safeguard_day_number_to_text (is_planned ? pair->planned : allowed);
  g_autofree char *due = safeguard_clock_name_due (pair->later);

  return g_strdup_printf (
      "on %s%s%s: the due date %s %s", first, is_planned ? ", as planned" : " at the earliest",
      is_planned ? "" : condition, safeguard_limit_is_late (pair->later) ? "was" : "is", due);
}

/* Names whoever is responsible at the stage of the two duties. */
static void
add_step (SafeguardProceedingRuling *self,
          const Pair *pair,
          SafeguardClock *clock,
          const char *act,
          const char *by,
          SafeguardDayNumber due,
          SafeguardSummaryParts *out)
{
  g_autofree char *who = safeguard_stage_rule_name_holders (
      safeguard_procedure_get_stage (self->procedure, pair->stage),
      safeguard_procedure_peek_actors (self->procedure),
      safeguard_proceeding_ruling_get_day (self));

  safeguard_screen_add_rule (out, act, *who != '\0' ? who : NULL, by, due, NULL);
  safeguard_summary_identify_step (out, clock->rule->id, NULL, SAFEGUARD_URGENCY_UNKNOWN);
  g_set_object (&SAFEGUARD_SUMMARY_STEP (out->steps->pdata[out->steps->len - 1])->clock, clock);
}

/* Many records leave out the draft, so only a hold shows that a late report is not yet written. */
static gboolean
waits_for_draft (SafeguardProceedingRuling *self, const Pair *pair, SafeguardClock *earlier)
{
  return (guint)self->progress->stage < pair->stage && self->progress->holds.all->len > 0
         && earlier->dates.due.day <= SAFEGUARD_RULING (self)->at.day;
}

static void
add_earlier_step (SafeguardProceedingRuling *self,
                  const Pair *pair,
                  SafeguardClock *earlier,
                  SafeguardSummaryParts *out)
{
  const char *act = safeguard_node_say (safeguard_limit_find_act (pair->rule), "do");
  g_autofree char *by = waits_for_draft (self, pair, earlier)
                            ? g_strdup ("as soon as it is written and signed off")
                            : safeguard_summary_say_by (earlier);

  add_step (self, pair, earlier, act != NULL ? act : pair->rule->name, by, earlier->dates.due.day,
            out);
}

/* The work of the current stage, unless that is the two duties themselves. */
static void
add_stage_step (SafeguardProceedingRuling *self, const Pair *pair, SafeguardSummaryParts *out)
{
  const SafeguardStageRule *stage
      = safeguard_procedure_get_stage (self->procedure, (guint)self->progress->stage);
  const char *act = safeguard_node_say (stage->node, "do");
  g_autofree char *who = safeguard_proceeding_ruling_get_holder_name (self);

  if ((guint)self->progress->stage != pair->stage)
    safeguard_screen_add_rule (out, act != NULL ? act : stage->name, *who != '\0' ? who : NULL,
                               NULL, 0, NULL);
}

static void
tell_why (const Pair *pair, SafeguardSummaryParts *out)
{
  GListModel *citations = pair->rule->citations;
  gboolean is_verified = g_list_model_get_n_items (citations) > 0
                         && safeguard_citation_is_verified (safeguard_list_peek (citations, 0));
  g_autofree char *limit = safeguard_limit_to_text (&pair->rule->limit);
  g_autofree char *why = g_strdup_printf (
      "You must %s at least %s before you %s%s", get_act (pair->rule), limit,
      get_act (pair->later->rule), is_verified ? "" : ". This period has not been confirmed");

  safeguard_summary_set_why (out, why, citations);
}

static void
lead_with_earlier (SafeguardProceedingRuling *self,
                   const Pair *pair,
                   SafeguardClock *earlier,
                   SafeguardSummaryParts *out)
{
  SafeguardDayNumber today = SAFEGUARD_RULING (self)->at.day;
  gboolean is_late = safeguard_limit_is_late (earlier);
  gboolean is_written = (guint)self->progress->stage >= pair->stage;
  g_autofree char *by = safeguard_summary_say_by (earlier);
  g_autofree char *later_by
      = say_later_by (pair, is_late ? find_first_allowed (self, pair, today) : 0,
                      waits_for_draft (self, pair, earlier) ? "" : " if the above is done today");

  safeguard_summary_keep_steps (out, 0);
  if (!is_written)
    add_stage_step (self, pair, out);
  add_earlier_step (self, pair, earlier, out);
  add_step (self, pair, pair->later, get_act (pair->later->rule), later_by, get_later_day (pair),
            out);
  if (is_written)
    add_stage_step (self, pair, out);
  safeguard_limit_tell_headline (out, earlier->rule, earlier, by);
  tell_why (pair, out);
  out->urgency
      = is_late || earlier->dates.due.day == today ? SAFEGUARD_URGENCY_TODAY : SAFEGUARD_URGENCY_BY;
  if (waits_for_draft (self, pair, earlier))
    {
      g_free (out->headline);
      g_free (out->brief);
      out->headline = g_strdup ("Finish the report, and then send it to the national panel.");
      out->brief = g_strdup ("Finish the report");
    }
  gboolean leads_with_delay
      = (!is_late || waits_for_draft (self, pair, earlier)) && pair->planned < today;

  /* Until a newly planned date, the work is to keep to that plan. */
  if (leads_with_delay && safeguard_limit_is_late (pair->later))
    {
      g_autofree char *headline = g_steal_pointer (&out->headline);

      out->headline = g_strconcat ("Publication is overdue. ", headline, NULL);
      out->urgency = SAFEGUARD_URGENCY_TODAY;
    }
}

/* The earlier duty was done on @done. Nobody may be told to do the later one too soon after it. */
static void
tell_wait (SafeguardProceedingRuling *self,
           const Pair *pair,
           SafeguardDayNumber done,
           SafeguardSummaryParts *out)
{
  SafeguardDayNumber allowed = find_first_allowed (self, pair, done);
  gboolean must_wait = allowed > safeguard_proceeding_ruling_get_day (self);
  g_autofree char *by = say_later_by (pair, must_wait ? allowed : 0, "");

  safeguard_summary_keep_steps (out, 0);
  add_step (self, pair, pair->later, get_act (pair->later->rule), by, get_later_day (pair), out);
  add_stage_step (self, pair, out);
  if (pair->planned > safeguard_proceeding_ruling_get_day (self)
      && safeguard_limit_is_late (pair->later))
    out->urgency = SAFEGUARD_URGENCY_BY;
  if (pair->planned != 0 && is_plan_possible (pair, allowed))
    {
      safeguard_limit_tell_headline (out, pair->later->rule, NULL, by);
      g_clear_pointer (&out->brief, g_free);
      if (pair->planned == safeguard_proceeding_ruling_get_day (self))
        out->urgency = SAFEGUARD_URGENCY_TODAY;
    }
  if (!must_wait)
    return;

  g_autofree char *day = safeguard_day_number_to_text (allowed);

  tell_why (pair, out);
  if (allowed <= pair->later->dates.due.day)
    {
      g_ptr_array_add (out->notices,
                       g_strdup_printf ("Do not %s before %s.", get_act (pair->later->rule), day));
      return;
    }
  safeguard_limit_tell_headline (out, pair->later->rule, NULL, by);
  g_clear_pointer (&out->brief, g_free);
}

/* If a planned date is recorded, the duty may already have an earlier due date of its own. */
static SafeguardClock *
start_earlier (SafeguardProceedingRuling *self, const Pair *pair)
{
  SafeguardMoment last
      = safeguard_moment_from_day (pair->planned != 0 ? pair->planned : pair->later->dates.due.day);
  g_autoptr (SafeguardClock) earlier = safeguard_timescales_start_from (
      safeguard_procedure_peek_timescales (self->procedure), pair->rule->id, &last, NULL,
      pair->later->circumstances->at, NULL);

  if (earlier == NULL || !safeguard_summary_is_owed (earlier))
    return NULL;
  for (guint i = 0; i < self->clocks.clocks->len; i++)
    {
      SafeguardClock *clock = g_ptr_array_index (self->clocks.clocks, i);

      if (g_str_equal (clock->rule->id, pair->rule->id) && safeguard_summary_is_owed (clock)
          && clock->dates.due.day < earlier->dates.due.day)
        return g_object_ref (clock);
    }

  return g_steal_pointer (&earlier);
}

SafeguardClock *
safeguard_review_ruling_count_back (SafeguardReviewRuling *self, gboolean uses_plan)
{
  SafeguardMoment none = SAFEGUARD_MOMENT_NONE, done, last;
  Pair pair;

  if (!find_pair (SAFEGUARD_PROCEEDING_RULING (self), &pair)
      || safeguard_circumstances_find_met (pair.later->circumstances, pair.rule, &none, &done,
                                           &last)
             > 0)
    return NULL;
  if (!uses_plan)
    pair.planned = 0;

  return start_earlier (SAFEGUARD_PROCEEDING_RULING (self), &pair);
}

SafeguardClock *
safeguard_review_tell_counted_back (SafeguardProceedingRuling *self, SafeguardSummaryParts *out)
{
  SafeguardClock *soonest = safeguard_proceeding_ruling_find_soonest (self);
  SafeguardMoment none = SAFEGUARD_MOMENT_NONE, done, last;
  Pair pair;

  if (soonest == NULL || !find_pair (self, &pair))
    return NULL;
  if (safeguard_circumstances_find_met (pair.later->circumstances, pair.rule, &none, &done, &last)
      > 0)
    {
      if (soonest == pair.later)
        tell_wait (self, &pair, done.day, out);
      return NULL;
    }

  g_autoptr (SafeguardClock) earlier = start_earlier (self, &pair);

  if (earlier == NULL)
    return NULL;
  if (soonest != pair.later && !g_str_equal (soonest->rule->id, pair.rule->id))
    {
      /* Another duty is due first, and keeps the headline. */
      add_earlier_step (self, &pair, earlier, out);
      safeguard_summary_sort_steps (out);
      return NULL;
    }
  lead_with_earlier (self, &pair, earlier, out);

  return g_steal_pointer (&earlier);
}
