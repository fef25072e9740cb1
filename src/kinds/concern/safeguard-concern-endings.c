/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Work that ends because the child has died or has a plan, or because it was done for a later
 * referral. */
#include "safeguard-concern-course-private.h"

#include "safeguard-case-events-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-concern-steps-private.h"
#include "safeguard-imported-private.h"
#include "safeguard-level-ruling-private.h"
#include "safeguard-worded-item-private.h"

#define AFTER_DEATH "review-after-death"

/* The entry that confirmed the death. A note that only suggests one ends nothing. */
static SafeguardEvent *
find_death_in_facts (SafeguardResult *result)
{
  const SafeguardFacts *facts = safeguard_result_get_concern (result)->facts;
  int fact = safeguard_vocabulary_find (safeguard_facts_get_vocabulary (facts), "child-died");

  if (fact == SAFEGUARD_NO_FACT
      || safeguard_facts_get_flag (facts, (guint)fact) != SAFEGUARD_TRUTH_PRESENT)
    return NULL;

  g_autoptr (GPtrArray) entries
      = safeguard_episodes_list_entries (safeguard_case_events_peek_episodes (result));
  SafeguardEvent *death = NULL;

  for (guint i = entries->len; i-- > 0;)
    {
      const SafeguardFactEntry *said = entries->pdata[i];

      if (said->fact != fact)
        continue;
      if (said->says == SAFEGUARD_SAYS_NO && death != NULL)
        break;
      if (said->says >= SAFEGUARD_SAYS_YES && said->says <= SAFEGUARD_SAYS_CONFIRMED)
        death = said->entry.event;
    }

  return death;
}

void
safeguard_concern_note_death (SafeguardResult *result)
{
  const GPtrArray *events = safeguard_history_get_events (result->context.history);
  SafeguardEvent *death = find_death_in_facts (result);

  /* The first entry counts, so that a later one does not change the ids of the items. */
  for (guint i = 0; i < events->len && events->pdata[i] != death; i++)
    if (g_str_equal (safeguard_event_get_event_type (events->pdata[i]), "child-death-known"))
      {
        death = events->pdata[i];
        break;
      }
  safeguard_result_attach (result, SAFEGUARD_ATTACHED_DEATH, death, NULL);
}

SafeguardEvent *
safeguard_concern_find_death (SafeguardResult *result)
{
  return result->attached[SAFEGUARD_ATTACHED_DEATH];
}

gboolean
safeguard_concern_step_ends_at_death (SafeguardResult *result,
                                      const char *step,
                                      const SafeguardMoment *start)
{
  SafeguardEvent *death = safeguard_concern_find_death (result);

  if (death == NULL
      || (start != NULL
          && safeguard_moment_compare (start, safeguard_event_peek_moment (death)) > 0))
    return FALSE;

  g_auto (GStrv) steps
      = safeguard_concern_step_list (SAFEGUARD_RULING (result)->layers, AFTER_DEATH, "replaces");

  return g_strv_contains ((const char *const *)steps, step);
}

gboolean
safeguard_concern_timescale_ends_at_death (SafeguardResult *result,
                                           const SafeguardJourneyDuty *owed)
{
  const SafeguardJourneyRuling *journey = safeguard_concern_case_peek_journey (result);

  return safeguard_concern_step_ends_at_death (
      result, owed->clock->rule->id,
      journey != NULL && owed->first_event < journey->way->kept->len
          ? safeguard_event_peek_moment (journey->way->kept->pdata[owed->first_event])
          : &owed->clock->started);
}

/* Work with a child who has died suggests that one of the entries is in the wrong record. */
static void
warn_of_later_work (SafeguardPlan *plan)
{
  for (guint i = 0; i < plan->items->len; i++)
    {
      const SafeguardItemParts *item = safeguard_checklist_item_peek_parts (plan->items->pdata[i]);
      const char *step = item->clock != NULL ? item->clock->rule->id : item->group;

      if (step != NULL && safeguard_item_parts_is_open (item)
          && safeguard_concern_step_ends_at_death (plan->result, step, NULL))
        {
          g_ptr_array_add (plan->answer.notices,
                           safeguard_plan_word_step (plan, AFTER_DEATH, "notice", NULL));
          return;
        }
    }
}

void
safeguard_concern_add_death_item (SafeguardPlan *plan)
{
  SafeguardEvent *death = safeguard_concern_find_death (plan->result);

  warn_of_later_work (plan);
  /* The advice for the fact "child-died" already asks for this. */
  if (death == NULL || !g_str_equal (safeguard_event_get_event_type (death), "child-death-known"))
    return;

  g_autofree char *id = safeguard_item_make_id (AFTER_DEATH, NULL, safeguard_event_get_id (death));
  g_autofree char *why = safeguard_concern_say_event (plan->result, death);
  SafeguardItemParts item = {.id = id,
                             .state = SAFEGUARD_ITEM_STATE_DUE,
                             .urgency = SAFEGUARD_URGENCY_TODAY,
                             .started_by = safeguard_event_get_id (death),
                             .why = why};

  safeguard_plan_add_worded (plan, AFTER_DEATH, NULL, item);
  if (!plan->answer.danger)
    safeguard_summary_set_family (
        &plan->answer,
        safeguard_concern_step_get (SAFEGUARD_RULING (plan->result)->layers, AFTER_DEATH, "family"),
        SAFEGUARD_TELL_FAMILY_NOT_FIRST);
}

/* The fact has no end date, so it counts only until the case has an event that may have changed it.
 */
gboolean
safeguard_concern_is_on_plan (SafeguardResult *result, const SafeguardPathway *way)
{
  const SafeguardStrand *plan = safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_PLAN);
  const guint64 changes = SAFEGUARD_STEP_BIT (CONFERENCE) | SAFEGUARD_STEP_BIT (PLAN_ENDED)
                          | SAFEGUARD_STEP_BIT (NO_PLAN) | SAFEGUARD_STEP_BIT (CLOSED)
                          | SAFEGUARD_STEP_BIT (MOVED_IN) | SAFEGUARD_STEP_BIT (MOVED_OUT);

  if (plan != NULL)
    return !plan->elsewhere;

  return safeguard_concern_has_plan (result)
         && safeguard_pathway_find_step (way, 0, changes) == SAFEGUARD_NO_EVENT;
}

gboolean
safeguard_concern_is_replaced_by_plan (SafeguardResult *result, const SafeguardJourneyDuty *owed)
{
  return owed->strand != SAFEGUARD_NO_STRAND
         && g_str_equal (owed->clock->rule->id,
                         safeguard_case_limit_get_timescale (SAFEGUARD_CASE_LIMIT_CONFERENCE))
         && safeguard_concern_is_on_plan (result,
                                          safeguard_concern_case_peek_journey (result)->way);
}

void
safeguard_concern_warn_of_enquiry_on_plan (SafeguardPlan *plan, const SafeguardPathway *way)
{
  const SafeguardStrand *enquiry = safeguard_pathway_find_lasting (way, SAFEGUARD_STRAND_ENQUIRY);

  if (enquiry != NULL && safeguard_concern_is_on_plan (plan->result, way)
      && safeguard_concern_find_death (plan->result) == NULL
      && safeguard_pathway_find_step (way, enquiry->first_event,
                                      SAFEGUARD_STEP_BIT (PLAN) | SAFEGUARD_STEP_BIT (PLAN_REVIEW))
             == SAFEGUARD_NO_EVENT)
    g_ptr_array_add (plan->answer.notices,
                     safeguard_plan_word_step (plan, "enquiry-on-plan", "notice", NULL));
}

/* No further action, and an event that names its referral, apply to that referral only. */
static gboolean
covers_earlier (const SafeguardPathway *way, const SafeguardJourneyDuty *owed)
{
  if (owed->last_event == SAFEGUARD_NO_EVENT || owed->first_event == SAFEGUARD_NO_EVENT
      || (!owed->implied && owed->clock->dates.met.day == 0))
    return FALSE;

  SafeguardEvent *event = way->kept->pdata[owed->last_event];

  return g_array_index (way->events, SafeguardPathwayEvent, owed->last_event).step
             != SAFEGUARD_STEP_NO_FURTHER_ACTION
         && safeguard_event_peek_particular (event, "strand") == NULL
         && safeguard_event_peek_particular (event, "under") == NULL;
}

static void
end_earlier_runs (SafeguardResult *result, SafeguardJourneyRuling *journey, const char *timescale)
{
  const GArray *lists[] = {journey->owed, journey->lapsed};
  guint n = journey->way->events->len;
  /* For each event, the first that completed a run which started then or later. */
  g_autofree guint *ends = g_new (guint, n + 1);

  for (guint i = 0; i <= n; i++)
    ends[i] = SAFEGUARD_NO_EVENT;
  for (guint list = 0; list < G_N_ELEMENTS (lists); list++)
    for (guint i = 0; i < lists[list]->len; i++)
      {
        const SafeguardJourneyDuty *owed = &g_array_index (lists[list], SafeguardJourneyDuty, i);

        if (g_str_equal (owed->clock->rule->id, timescale) && covers_earlier (journey->way, owed))
          ends[owed->first_event] = owed->last_event;
      }
  for (guint i = n; i-- > 0;)
    ends[i] = MIN (ends[i], ends[i + 1]);
  for (guint i = 0; i < journey->owed->len; i++)
    {
      SafeguardJourneyDuty *owed = &g_array_index (journey->owed, SafeguardJourneyDuty, i);

      if (g_str_equal (owed->clock->rule->id, timescale) && owed->first_event < n
          && safeguard_concern_is_owed (result, owed))
        owed->last_event = ends[owed->first_event + 1];
    }
}

/* An assessment can outlast the start of a plan, so one that was not yet due at the import goes on.
 */
static void
end_imported_runs (SafeguardResult *result, SafeguardJourneyRuling *journey)
{
  for (guint i = 0, place; i < journey->owed->len; i++)
    {
      SafeguardJourneyDuty *owed = &g_array_index (journey->owed, SafeguardJourneyDuty, i);
      SafeguardEvent *start = safeguard_imported_find (result, owed->clock->rule->id);

      if (start == NULL || owed->last_event != SAFEGUARD_NO_EVENT || owed->clock->dates.met.day != 0
          || !g_ptr_array_find (journey->way->kept, start, &place) || owed->first_event > place
          || (g_str_equal (owed->clock->rule->id, "assessment")
              && safeguard_day_number_to_instant (owed->clock->dates.due.day + 1)
                     > safeguard_event_peek_recorded (start)))
        continue;
      owed->last_event = place;
      owed->implied = TRUE;
    }
}

void
safeguard_concern_end_timescales (SafeguardResult *result, SafeguardJourneyRuling *journey)
{
  end_earlier_runs (result, journey, "referral-decision");
  end_earlier_runs (result, journey, "assessment");
  end_imported_runs (result, journey);
}
