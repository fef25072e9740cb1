/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warns about the steps of a concern that change nothing. They are usually mistakes. */
#include "safeguard-concern-events-private.h"

#include "safeguard-case-facts-private.h"
#include "safeguard-clock-private.h"
#include "safeguard-concern-course-private.h"
#include "safeguard-duty-step-private.h"
#include "safeguard-journey-private.h"
#include "safeguard-list-private.h"
#include "safeguard-result-private.h"
#include "safeguard-timescale-events-private.h"
#include "safeguard-unused-events-private.h"

static void
add_events (SafeguardLevelRuling *advice, const char *timescale, GPtrArray *types)
{
  const SafeguardTimescaleRule *rule
      = safeguard_timescales_find (advice->thresholds->timescales, timescale, NULL);

  if (rule != NULL)
    safeguard_timescale_rule_add_events (rule, types);
}

/* A fact, such as FGM found, calls for a step even if no event starts its timescale. */
static void
add_used_by_facts (SafeguardLevelRuling *advice, GPtrArray *types)
{
  g_autoptr (GPtrArray) beside
      = safeguard_duties_list_clocks_beside (advice->thresholds->duties, advice->in_law);
  const GPtrArray *steps = advice->duty != NULL ? safeguard_duty_peek_steps (advice->duty) : NULL;

  for (guint i = 0; steps != NULL && i < steps->len; i++)
    if (((const SafeguardDutyStep *)steps->pdata[i])->done_by != NULL)
      g_ptr_array_add (types, ((const SafeguardDutyStep *)steps->pdata[i])->done_by);
  for (guint i = 0; i < beside->len; i++)
    add_events (advice, beside->pdata[i], types);
  for (guint i = 0; i < g_list_model_get_n_items (advice->also_owed); i++)
    for (const char *const *id
         = safeguard_duty_peek_clocks (safeguard_list_peek (advice->also_owed, i));
         id != NULL && *id != NULL; id++)
      add_events (advice, *id, types);
}

/* The types of event that matter to a timescale that has started, or to the course of the case.
 * (transfer container) */
static GHashTable *
list_used (SafeguardResult *result, SafeguardJourneyRuling *journey)
{
  const GPtrArray *own
      = safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result))->clocks.clocks;
  const guint64 always_used = SAFEGUARD_STEP_BIT (CLOSED) | SAFEGUARD_STEP_BIT (NO_FURTHER_ACTION)
                              | SAFEGUARD_STEP_BIT (MOVED_OUT) | SAFEGUARD_STEP_BIT (TOLD_ELSEWHERE)
                              | SAFEGUARD_STEP_BIT (TAKEN_OVER_ELSEWHERE)
                              | SAFEGUARD_STEP_BIT (NO_PLAN)
                              | SAFEGUARD_STEP_BIT (ASSESSMENT_STARTED);
  g_autoptr (GPtrArray) types = g_ptr_array_new ();
  GHashTable *used = g_hash_table_new (g_str_hash, g_str_equal);

  add_used_by_facts (safeguard_level_ruling_peek_advice (safeguard_result_get_concern (result)),
                     types);
  for (guint i = 0; i < own->len; i++)
    if (SAFEGUARD_CLOCK (own->pdata[i])->started.day != 0)
      safeguard_timescale_rule_add_events (SAFEGUARD_CLOCK (own->pdata[i])->rule, types);
  for (guint i = 0; i < journey->owed->len; i++)
    safeguard_timescale_rule_add_events (
        g_array_index (journey->owed, SafeguardJourneyDuty, i).clock->rule, types);
  for (guint i = 0; i < journey->way->events->len; i++)
    {
      const SafeguardPathwayEvent *event
          = &g_array_index (journey->way->events, SafeguardPathwayEvent, i);

      if (event->strand != SAFEGUARD_NO_STRAND || (always_used >> event->step & 1) != 0)
        g_hash_table_add (used, (gpointer)event->said);
    }
  for (guint i = 0; i < types->len; i++)
    g_hash_table_add (used, types->pdata[i]);

  return used;
}

void
safeguard_concern_warn_of_unused (SafeguardResult *result,
                                  SafeguardConcern *concern,
                                  SafeguardJourneyRuling *journey)
{
  const GPtrArray *events = journey->way->kept;
  g_autoptr (GHashTable) used = list_used (result, journey);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < events->len; i++)
    {
      const char *type = safeguard_event_get_event_type (events->pdata[i]);

      /* These also change the advice. */
      if (safeguard_event_begins_enquiry (events->pdata[i])
          || safeguard_event_decides_signs (events->pdata[i], concern->thresholds)
          || g_str_equal (type, SAFEGUARD_EVENT_REFERRAL)
          || safeguard_vocabulary_find (concern->thresholds->vocabulary, type) != SAFEGUARD_NO_FACT)
        continue;

      g_autofree char *date
          = safeguard_moment_to_text (safeguard_event_peek_moment (events->pdata[i]));
      guint strand = g_array_index (journey->way->events, SafeguardPathwayEvent, i).strand;
      const char *reason = NULL;

      if (!g_hash_table_add (seen, g_strdup_printf ("%s %s %u", type, date, strand)))
        reason = "it is already recorded. Correct its date, or retract it";
      else if (g_array_index (journey->way->events, SafeguardPathwayEvent, i).step
               == SAFEGUARD_STEP_SIGNS_DECIDED)
        reason
            = "only children's social care can decide this. Give their role, or record a judgement";
      else if (!g_hash_table_contains (used, type))
        reason = "no timescale in this record uses it. Check whether an earlier step is missing";
      if (reason == NULL)
        continue;

      g_autofree char *name = safeguard_concern_name_event (result, type);

      safeguard_unused_events_add_type (result, name,
                                        safeguard_event_peek_moment (events->pdata[i]), reason);
    }
}
