/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Follows a concern's events as a journey, and works out whether the case is open. */
#include "safeguard-concern-course-private.h"

#include "safeguard-actions-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-concern-events-private.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-limit-screen-private.h"
#include "safeguard-ruling-findings-private.h"
#include "safeguard-summary-questions-private.h"
#include "safeguard-worded-item-private.h"
#include "safeguard-concern-moves-private.h"

#define COVERAGE_KEY "safeguard-concern-coverage"
#define NOTHING_DUE "Nothing is due. Record the next step, or close the case if the work has ended."

/* --- the journey */

static SafeguardThresholds *
get_thresholds (SafeguardResult *result)
{
  return safeguard_policy_get_thresholds (result->context.policy, NULL);
}

/* The thresholds deal with danger and signs of harm. */
static gboolean
is_step (const SafeguardStepEntry *entry)
{
  return entry != NULL && entry->step >= SAFEGUARD_STEP_CONTACT;
}

gboolean
safeguard_concern_case_owns_event (SafeguardThresholds *thresholds, const char *type)
{
  const SafeguardStepEntry *entry = safeguard_step_find_id (type);

  /* If older packs lack a sign of harm, it must be rejected and not ignored. */
  if (safeguard_step_is_harm (entry) && entry->step != SAFEGUARD_STEP_DANGER
      && !g_str_equal (type, "went-missing"))
    return FALSE;

  return entry != NULL && !safeguard_thresholds_is_sign (thresholds, type)
         && !safeguard_timescales_check_event (thresholds->timescales, type, NULL, NULL);
}

void
safeguard_concern_case_set_coverage (SafeguardArea *area, SafeguardJourney *journey)
{
  g_object_set_data_full (G_OBJECT (area), COVERAGE_KEY, g_object_ref (journey), g_object_unref);
}

static void
use_coverage (SafeguardArea *area, SafeguardJourney *journey)
{
  const SafeguardJourney *given = g_object_get_data (G_OBJECT (area), COVERAGE_KEY);

  if (given == NULL)
    return;
  journey->held = given->held;
  journey->since = given->since;
}

static gboolean
has_plan (const SafeguardFacts *facts)
{
  int fact
      = safeguard_vocabulary_find (safeguard_facts_get_vocabulary (facts), "child-protection-plan");

  return fact != SAFEGUARD_NO_FACT
         && safeguard_facts_get_flag (facts, (guint)fact) == SAFEGUARD_TRUTH_PRESENT;
}

void
safeguard_concern_case_follow (SafeguardResult *result, SafeguardConcern *concern)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  g_autoptr (SafeguardJourney) journey = NULL;

  for (guint i = 0; i < events->len; i++)
    {
      const char *type = safeguard_event_get_event_type (events->pdata[i]);

      if (safeguard_is_case_event (type)
          || (!is_step (safeguard_step_find_id (type))
              && !g_str_equal (type, SAFEGUARD_EVENT_TRANSFERRED)
              && !safeguard_moves_have_type (result, type)
              && !safeguard_timescales_check_event (concern->thresholds->timescales, type, NULL,
                                                    NULL)))
        continue;
      if (journey == NULL)
        {
          SafeguardJourneys *rules = safeguard_policy_get_journeys (result->context.policy, NULL);

          /* Without these rules, the duty's own timescales are all that is known. */
          if (rules == NULL)
            return;
          journey = safeguard_journey_new (rules, "concern", NULL);
          journey->is_for_checklist = TRUE;
          use_coverage (result->context.area, journey);
        }
      safeguard_record_store (SAFEGUARD_RECORD (journey), events->pdata[i]);
    }
  if (journey != NULL)
    safeguard_result_attach (
        result, SAFEGUARD_ATTACHED_JOURNEY,
        safeguard_moves_follow (result, journey, has_plan (SAFEGUARD_CASE (concern)->facts)),
        g_object_unref);
}

SafeguardJourneyRuling *
safeguard_concern_case_peek_journey (SafeguardResult *result)
{
  return result->attached[SAFEGUARD_ATTACHED_JOURNEY];
}

gboolean
safeguard_concern_case_is_only_steps (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);

  for (guint i = 0; i < events->len; i++)
    {
      const char *type = safeguard_event_get_event_type (events->pdata[i]);

      if (safeguard_is_case_event (type) || g_str_equal (type, SAFEGUARD_EVENT_JUDGEMENT)
          || g_str_equal (type, SAFEGUARD_EVENT_OBSERVED)
          || safeguard_step_is_harm (safeguard_step_find_id (type))
          || safeguard_thresholds_is_sign (get_thresholds (result), type))
        return FALSE;
    }

  return safeguard_concern_case_peek_journey (result) != NULL
         && safeguard_result_get_concern (result)->suggested_level == NULL;
}

const char *
safeguard_concern_get_event_id (const SafeguardPathway *way, guint place)
{
  return place != SAFEGUARD_NO_EVENT ? safeguard_event_get_id (way->kept->pdata[place]) : NULL;
}

char *
safeguard_concern_say_event (SafeguardResult *result, SafeguardEvent *event)
{
  g_autofree char *name
      = safeguard_concern_name_event (result, event == safeguard_concern_find_death (result)
                                                  ? "child-death-known"
                                                  : safeguard_event_get_event_type (event));
  g_autofree char *day = safeguard_day_number_to_text (safeguard_event_peek_moment (event)->day);

  return g_strdup_printf ("%s, %s.", name, day);
}

char *
safeguard_concern_say_ended (SafeguardResult *result, SafeguardEvent *event)
{
  g_autofree char *what = safeguard_concern_say_event (result, event);

  return g_strconcat ("Ended by: ", what, NULL);
}

gboolean
safeguard_concern_has_plan (SafeguardResult *result)
{
  return has_plan (safeguard_result_get_concern (result)->facts);
}

SafeguardFinding *
safeguard_concern_find_finding (SafeguardJourneyRuling *journey, const char *code)
{
  const GPtrArray *findings = safeguard_ruling_peek_own_findings (SAFEGUARD_RULING (journey));

  for (guint i = 0; i < findings->len; i++)
    if (g_strcmp0 (safeguard_finding_get_code (findings->pdata[i]), code) == 0)
      return findings->pdata[i];

  return NULL;
}

gboolean
safeguard_concern_has_episode (const SafeguardPathway *way, SafeguardStrandKind least)
{
  for (guint kind = least; kind < SAFEGUARD_STRAND_N; kind++)
    if (kind != SAFEGUARD_STRAND_MOVED_IN && safeguard_pathway_find_lasting (way, kind) != NULL)
      return TRUE;

  return FALSE;
}

static gboolean
is_answered (SafeguardResult *result, const SafeguardPathway *way)
{
  for (guint i = way->events->len; i-- > 0;)
    {
      const SafeguardPathwayEvent *event = &g_array_index (way->events, SafeguardPathwayEvent, i);

      if (event->closes || event->step == SAFEGUARD_STEP_REFERRAL
          || event->step == SAFEGUARD_STEP_ENQUIRY || event->step == SAFEGUARD_STEP_CONFERENCE
          || event->step == SAFEGUARD_STEP_PLAN || event->step == SAFEGUARD_STEP_NEED_PLAN
          || event->step == SAFEGUARD_STEP_CARE)
        return safeguard_episodes_are_covered (safeguard_case_events_peek_episodes (result),
                                               way->kept->pdata[i], SAFEGUARD_NO_FACT);
    }

  return FALSE;
}

static gboolean
is_judgement_overtaken (SafeguardLevelRuling *advice, const SafeguardPathway *way)
{
  if (advice->judged.judgement == NULL || !advice->is_answered)
    return FALSE;

  guint later = safeguard_pathway_find_day (
      way, safeguard_judgement_peek_when (advice->judged.judgement)->day + 1);

  return safeguard_pathway_find_step (way, later,
                                      SAFEGUARD_STEP_BIT (REFERRAL) | SAFEGUARD_STEP_BIT (ENQUIRY)
                                          | SAFEGUARD_STEP_BIT (CONFERENCE))
         != SAFEGUARD_NO_EVENT;
}

/* --- timescales */

gboolean
safeguard_concern_is_owed (SafeguardResult *result, const SafeguardJourneyDuty *owed)
{
  const SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (result);
  SafeguardClock *clock = owed->clock;

  if (safeguard_concern_timescale_ends_at_death (result, owed)
      || safeguard_concern_is_replaced_by_plan (result, owed))
    return FALSE;
  if (clock == journey->protection.clock)
    return journey->protection.ended.day == 0;
  if (owed->last_event != SAFEGUARD_NO_EVENT
      || (clock->rule->kind == SAFEGUARD_TIMESCALE_KIND_EXPIRY
          && owed->strand != SAFEGUARD_NO_STRAND
          && safeguard_pathway_get_strand (journey->way, owed->strand)->to != 0))
    return FALSE;

  return safeguard_result_is_clock_unmet (result, clock)
         || (clock->state == SAFEGUARD_CLOCK_STATE_NOT_ASKED && clock->dates.met.day == 0);
}

/* Whether @all has the timescale of @clock. A journey knows nothing of pauses, so it takes over a
 * clock that has seen one. */
static gboolean
match_clock (GArray *all, SafeguardClock *clock)
{
  gboolean is_found = FALSE;

  for (guint i = 0; i < all->len; i++)
    {
      SafeguardJourneyDuty *owed = &g_array_index (all, SafeguardJourneyDuty, i);

      if (!g_str_equal (owed->clock->rule->id, clock->rule->id))
        continue;
      if (!is_found && clock->dates.pauses != NULL
          && clock->rule->kind == SAFEGUARD_TIMESCALE_KIND_DUTY
          && clock->started.day == owed->clock->started.day
          && clock->dates.met.day == owed->clock->dates.met.day)
        g_set_object (&owed->clock, clock);
      is_found = TRUE;
    }

  return is_found;
}

/* Moves the first clock in @clocks for the timescale of @like to @out. */
static void
move_first (GPtrArray *clocks, const SafeguardClock *like, GPtrArray *out)
{
  for (guint i = 0; i < clocks->len; i++)
    if (g_str_equal (SAFEGUARD_CLOCK (clocks->pdata[i])->rule->id, like->rule->id))
      {
        g_ptr_array_add (out, g_ptr_array_steal_index (clocks, i));
        return;
      }
}

/* The open clocks, and then those that were met. (transfer full) */
static GPtrArray *
list_clocks (SafeguardResult *result, const GArray *all)
{
  GPtrArray *open = g_ptr_array_new (), *met = g_ptr_array_new ();

  for (guint i = 0; i < all->len; i++)
    {
      const SafeguardJourneyDuty *owed = &g_array_index (all, SafeguardJourneyDuty, i);

      if (safeguard_concern_is_owed (result, owed))
        g_ptr_array_add (open, g_object_ref (owed->clock));
      else if (owed->clock->dates.met.day != 0
               || owed->clock->state == SAFEGUARD_CLOCK_STATE_EXPIRED)
        g_ptr_array_add (met, g_object_ref (owed->clock));
    }
  g_ptr_array_extend_and_steal (open, met);

  return open;
}

/* The thresholds start each of the duty's timescales once. A journey also knows about the others,
 * about those that repeat, and about those that have ended. */
void
safeguard_concern_case_add_clocks (SafeguardResult *result, SafeguardConcern *concern)
{
  SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (result);

  safeguard_concern_note_death (result);
  if (journey == NULL)
    return;
  safeguard_concern_warn_of_unused (result, concern, journey);

  SafeguardLevelRuling *advice
      = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result));

  advice->is_answered = is_answered (result, journey->way);
  advice->is_judgement_overtaken = is_judgement_overtaken (advice, journey->way);
  advice->has_social_worker
      = safeguard_concern_has_episode (journey->way, SAFEGUARD_STRAND_REFERRAL);

  GPtrArray *clocks = advice->clocks.clocks;
  gsize n;
  g_autofree gpointer *own = g_ptr_array_steal (clocks, &n);
  g_autofree gboolean *is_replaced = g_new (gboolean, n);
  const SafeguardJourney *given = g_object_get_data (G_OBJECT (result->context.area), COVERAGE_KEY);

  /* If a record covers only part of a case, the journey decides what can be late. */
  for (guint i = 0; i < n; i++)
    is_replaced[i] = match_clock (journey->owed, own[i]) || match_clock (journey->lapsed, own[i])
                     || (given != NULL && given->held != 0)
                     || safeguard_moves_predate (result, own[i]);

  safeguard_concern_end_timescales (result, journey);

  GPtrArray *others = list_clocks (result, journey->owed);

  for (guint i = 0; i < n; i++)
    {
      g_autoptr (SafeguardClock) clock = own[i];

      if (is_replaced[i])
        move_first (others, clock, clocks);
      else
        g_ptr_array_add (clocks, g_steal_pointer (&clock));
    }
  g_ptr_array_extend_and_steal (clocks, others);
}

/* --- the plan */

void
safeguard_concern_case_fill_answer (SafeguardPlan *plan)
{
  safeguard_ruling_fill_summary (
      SAFEGUARD_RULING (safeguard_concern_case_peek_journey (plan->result)), &plan->answer);
  safeguard_summary_keep_steps (&plan->answer, 0);
}

void
safeguard_concern_case_add_items (SafeguardPlan *plan)
{
  SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (plan->result);

  if (journey != NULL)
    safeguard_concern_add_task_items (plan, journey);
  safeguard_concern_add_timescale_items (plan);
}

/* --- closure */

static guint
find_closure (const SafeguardPathway *way)
{
  for (guint i = way->events->len; i-- > 0;)
    if (g_array_index (way->events, SafeguardPathwayEvent, i).closes)
      return i;

  return SAFEGUARD_NO_EVENT;
}

SafeguardEvent *
safeguard_concern_case_find_closure (SafeguardResult *result)
{
  const SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (result);
  guint place = journey != NULL ? find_closure (journey->way) : SAFEGUARD_NO_EVENT;

  return place != SAFEGUARD_NO_EVENT ? journey->way->kept->pdata[place] : NULL;
}

static gboolean
is_closed (SafeguardResult *result, const SafeguardPathway *way)
{
  guint closure = find_closure (way);

  if (closure == SAFEGUARD_NO_EVENT)
    return FALSE;
  for (guint kind = 0; kind < SAFEGUARD_STRAND_N; kind++)
    {
      const SafeguardStrand *strand = safeguard_pathway_find_lasting (way, kind);

      /* Earlier early help does not keep a case open once someone has closed it. */
      if (strand != NULL
          && (kind != SAFEGUARD_STRAND_EARLY_HELP || strand->first_event > closure
              || g_array_index (way->events, SafeguardPathwayEvent, closure).step
                     != SAFEGUARD_STEP_CLOSED))
        return FALSE;
    }

  return safeguard_episodes_are_covered (safeguard_case_events_peek_episodes (result),
                                         way->kept->pdata[closure], SAFEGUARD_NO_FACT);
}

/* Any later step or report ends the pause. */
static gboolean
is_on_hold (SafeguardResult *result, const SafeguardPathway *way)
{
  SafeguardEvent *last = way->kept->len > 0 ? way->kept->pdata[way->kept->len - 1] : NULL;

  return last != NULL && g_str_equal (safeguard_event_get_event_type (last), SAFEGUARD_EVENT_PAUSED)
         && safeguard_episodes_are_covered (safeguard_case_events_peek_episodes (result), last,
                                            SAFEGUARD_NO_FACT);
}

/* The plan applies "step-done" only after propose(). */
static gboolean
has_open_item (const SafeguardPlan *plan)
{
  const GPtrArray *events = plan->result->steps_done;
  g_autoptr (GHashTable) done = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < events->len; i++)
    {
      const char *id = safeguard_event_peek_particular (events->pdata[i], SAFEGUARD_FIELD_STEP);

      if (id != NULL)
        g_hash_table_add (done, (gpointer)id);
    }
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      gboolean has_own_event
          = item->act != NULL && !g_str_equal (item->act, SAFEGUARD_EVENT_STEP_DONE);

      if (safeguard_item_parts_is_open (item)
          && (has_own_event || !g_hash_table_contains (done, item->id)))
        return TRUE;
    }

  return FALSE;
}

static void
end_waiting_items (SafeguardPlan *plan, SafeguardEvent *closure)
{
  g_autofree char *because = safeguard_concern_say_ended (plan->result, closure);

  for (guint i = 0; i < plan->items->len; i++)
    {
      SafeguardItemParts item = *safeguard_checklist_item_peek_parts (plan->items->pdata[i]);

      if (item.state != SAFEGUARD_ITEM_STATE_LATER)
        continue;
      item.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
      item.due = 0;
      item.ended_by = safeguard_event_get_id (closure);
      item.ended_because = because;
      safeguard_checklist_item_set_parts (plan->items->pdata[i], &item);
    }
}

/* Takes @headline. */
static void
set_headline (SafeguardPlan *plan, char *headline, const char *brief)
{
  g_free (plan->answer.headline);
  g_free (plan->answer.brief);
  plan->answer.headline = headline;
  plan->answer.brief = g_strdup (brief);
  plan->answer.conditional = FALSE;
  plan->is_verdict = TRUE;
}

/* Replaces the advice too. Takes @headline. */
static void
answer_with (SafeguardPlan *plan, char *headline, const char *brief)
{
  SafeguardSummaryParts *answer = &plan->answer;

  set_headline (plan, headline, brief);
  g_clear_pointer (&answer->why, g_free);
  g_clear_pointer (&answer->family, g_free);
  g_clear_pointer (&answer->rule, g_free);
  safeguard_summary_remove_rows (answer);
  answer->action = SAFEGUARD_ACTION_NONE;
}

/* Help that goes on without a timescale, or NULL. */
static const char *
say_what_continues (SafeguardResult *result, const SafeguardPathway *way)
{
  if (safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_CARE) != NULL)
    return "The child's care plan continues";
  if (safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_PLAN) != NULL
      || safeguard_concern_is_on_plan (result, way))
    return "The child protection plan continues";
  if (safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_NEED_PLAN) != NULL)
    return "The child in need plan continues";

  return safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_EARLY_HELP) != NULL
             ? "Early help continues"
             : NULL;
}

/* Explains why a closure has not closed the case. */
static void
warn_of_open_work (SafeguardPlan *plan, const SafeguardPathway *way)
{
  for (guint kind = SAFEGUARD_STRAND_ENQUIRY; kind <= SAFEGUARD_STRAND_CARE; kind++)
    {
      const SafeguardStrand *strand = safeguard_pathway_find_lasting (way, kind);

      if (strand != NULL
          && safeguard_pathway_find_step (way, strand->first_event, SAFEGUARD_STEP_BIT (CLOSED))
                 != SAFEGUARD_NO_EVENT)
        g_ptr_array_add (
            plan->answer.notices,
            g_strdup_printf (
                "The case is recorded as closed, but this is still open: %s. Record how it ended.",
                safeguard_strand_kind_get_name (kind)));
    }
}

static void
warn_of_early_handover (SafeguardPlan *plan, const SafeguardPathway *way)
{
  if (way->away != 0 && safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_PLAN) != NULL
      && safeguard_pathway_find_step (way, safeguard_pathway_find_day (way, way->away),
                                      SAFEGUARD_STEP_BIT (TAKEN_OVER_ELSEWHERE))
             != SAFEGUARD_NO_EVENT)
    g_ptr_array_add (plan->answer.notices,
                     safeguard_plan_word_step (plan, "early-handover", "notice", NULL));
}

/* A conference that makes no new plan does not end the plan that the child already has. */
static void
warn_of_earlier_plan (SafeguardPlan *plan, const SafeguardPathway *way)
{
  const SafeguardStrand *strand = safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_PLAN);
  gboolean makes_plan = TRUE;

  for (guint i = strand != NULL ? strand->first_event : way->kept->len; i < way->kept->len; i++)
    if (g_array_index (way->events, SafeguardPathwayEvent, i).step == SAFEGUARD_STEP_CONFERENCE)
      safeguard_node_as_boolean (
          safeguard_node_get (safeguard_event_peek_payload (way->kept->pdata[i], NULL), "plan"),
          NULL, &makes_plan);
  if (!makes_plan)
    safeguard_summary_add_notice (&plan->answer,
                                  "A conference made no plan, but the earlier child protection "
                                  "plan is still open. If it has ended, record that.");
}

/* A timescale belongs to the council, but the summary names the worker who takes the step. */
static void
name_workers (SafeguardPlan *plan)
{
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      const SafeguardNode *act
          = item->clock != NULL ? safeguard_limit_find_act (item->clock->rule) : NULL;

      if (act == NULL || item->advice_place != 0 || !safeguard_item_parts_is_open (item))
        continue;

      SafeguardSummaryStep *step = safeguard_summary_step_new (
          safeguard_node_say (act, "do"), safeguard_node_say (act, "who"), NULL, 0, NULL);

      step->checklist_id = g_strdup (item->id);
      g_ptr_array_add (plan->answer.steps, step);
    }
}

/* A social worker does not call their own front door. Anyone else may still need its number. */
static void
remove_own_contacts (SafeguardPlan *plan)
{
  const SafeguardLayers *layers = SAFEGUARD_RULING (plan->result)->layers;
  g_autofree char *notice = NULL;
  gboolean has_contact = FALSE;

  for (guint i = 0; i < plan->items->len; i++)
    {
      SafeguardItemParts item = *safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      const char *step = item.clock != NULL ? item.clock->rule->id : item.group;

      if (item.contact == NULL || step == NULL || !safeguard_item_parts_is_open (&item))
        continue;
      if (g_strcmp0 (safeguard_concern_step_get (layers, step, "contact"), "none") != 0)
        {
          has_contact = TRUE;
          continue;
        }
      if (notice == NULL)
        notice = safeguard_plan_word_step (plan, step, "notice",
                                           (const char *const[]){"{contact}", item.contact, NULL});
      item.contact = NULL;
      safeguard_checklist_item_set_parts (plan->items->pdata[i], &item);
    }
  if (notice != NULL && !has_contact
      && safeguard_level_ruling_get_audience (safeguard_result_get_concern (plan->result))
             != SAFEGUARD_AUDIENCE_SOCIAL_WORKER)
    g_ptr_array_add (plan->answer.notices, g_steal_pointer (&notice));
}

void
safeguard_concern_case_set_status (SafeguardPlan *plan)
{
  SafeguardResult *result = plan->result;
  SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (result);

  safeguard_concern_add_death_item (plan);
  safeguard_concern_end_duplicate_items (plan);
  remove_own_contacts (plan);
  name_workers (plan);
  if (journey == NULL || plan->answer.danger)
    return;
  warn_of_open_work (plan, journey->way);
  warn_of_early_handover (plan, journey->way);
  warn_of_earlier_plan (plan, journey->way);
  safeguard_concern_warn_of_enquiry_on_plan (plan, journey->way);
  if (is_on_hold (result, journey->way))
    plan->status = SAFEGUARD_RECORD_STATUS_ON_HOLD;
  if (has_open_item (plan))
    return;

  const char *help = safeguard_concern_find_death (result) == NULL
                         ? say_what_continues (result, journey->way)
                         : NULL;

  gboolean has_action = result->actions != NULL
                        && safeguard_action_plan_count (result->actions, SAFEGUARD_PLAN_OPEN) > 0;
  const SafeguardNotes *notes = SAFEGUARD_RULING (safeguard_result_get_concern (result))->notes;
  gboolean needs_opinion
      = notes != NULL && notes->is_set_aside && plan->answer.action < SAFEGUARD_ACTION_REFER_TODAY;

  if (is_closed (result, journey->way))
    {
      SafeguardEvent *closure = safeguard_concern_case_find_closure (result);
      g_autofree char *day
          = safeguard_day_number_to_text (safeguard_event_peek_moment (closure)->day);

      plan->status = SAFEGUARD_RECORD_STATUS_CLOSED;
      safeguard_ruling_omit_first_questions (SAFEGUARD_RULING (result));
      end_waiting_items (plan, closure);
      answer_with (plan,
                   g_strdup_printf ("The case was closed on %s. %s.", day,
                                    help != NULL ? help
                                    : safeguard_level_ruling_lacks_decider (
                                          safeguard_result_get_concern (result))
                                        ? "Check who ruled out harm"
                                    : needs_opinion ? "Check that someone else has read the note"
                                    : has_action    ? "Complete or drop each open action"
                                                    : "Nothing more is due"),
                   "The case is closed");
      return;
    }
  if (help == NULL && safeguard_concern_find_death (result) == NULL && journey->way->away == 0
      && safeguard_pathway_find_step (
             journey->way, 0, SAFEGUARD_STEP_BIT (CONFERENCE) | SAFEGUARD_STEP_BIT (PLAN_ENDED))
             != SAFEGUARD_NO_EVENT)
    g_ptr_array_add (plan->answer.notices,
                     safeguard_plan_word_step (plan, "without-plan", "notice", NULL));
  /* After a step down, the level and the reason belong to the episode that has ended. */
  if (safeguard_concern_case_is_only_steps (result)
      || (find_closure (journey->way) != SAFEGUARD_NO_EVENT && is_answered (result, journey->way)
          && !safeguard_concern_has_episode (journey->way, SAFEGUARD_STRAND_REFERRAL)))
    answer_with (plan, g_strdup (NOTHING_DUE), "Nothing is due");
  else
    set_headline (plan, g_strdup (NOTHING_DUE), "Nothing is due");
  if (help != NULL)
    set_headline (
        plan, g_strdup_printf ("%s. Review it with the family, and record any new concern.", help),
        help);
  else if (has_action)
    g_clear_pointer (&plan->answer.headline, g_free);
}
