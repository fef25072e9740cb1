/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-concern-case-private.h"
#include "safeguard-journey-private.h"

/* Shared by the files that follow the course of a concern's case. */

/* The id of the event at @place in @way, or NULL for SAFEGUARD_NO_EVENT. */
const char *safeguard_concern_get_event_id (const SafeguardPathway *way, guint place);
/* Whether an episode of the kind @least, or of a more serious kind, is open. */
gboolean safeguard_concern_has_episode (const SafeguardPathway *way, SafeguardStrandKind least);
/* Whether the facts say that the child has a child protection plan. */
gboolean safeguard_concern_has_plan (SafeguardResult *result);
/* "Case closed, Tue 8 Sep 2026." (transfer full) */
char *safeguard_concern_say_event (SafeguardResult *result, SafeguardEvent *event);
/* "Ended by: Case closed, Tue 8 Sep 2026." (transfer full) */
char *safeguard_concern_say_ended (SafeguardResult *result, SafeguardEvent *event);
/* "Referral received". (transfer full) */
char *safeguard_concern_name_event (SafeguardResult *result, const char *type);
/* The journey's finding with @code, or NULL. */
SafeguardFinding *safeguard_concern_find_finding (SafeguardJourneyRuling *journey,
                                                  const char *code);
/* Whether someone still has to act on one of the journey's timescales. */
gboolean safeguard_concern_is_owed (SafeguardResult *result, const SafeguardJourneyDuty *owed);

void safeguard_concern_add_timescale_items (SafeguardPlan *plan);
void safeguard_concern_add_task_items (SafeguardPlan *plan, SafeguardJourneyRuling *journey);
/* Ends each open item whose `covered-by` names another item on the checklist. */
void safeguard_concern_end_duplicate_items (SafeguardPlan *plan);

/* Call it once the facts are assessed, and before the functions below. */
void safeguard_concern_note_death (SafeguardResult *result);
/* The event that records the child's death, or NULL. */
SafeguardEvent *safeguard_concern_find_death (SafeguardResult *result);
/* Whether the child has died and that ends @step, which is the id of a step or a timescale. A death
 * does not end work whose @start is later. @start may be NULL. */
gboolean safeguard_concern_step_ends_at_death (SafeguardResult *result,
                                               const char *step,
                                               const SafeguardMoment *start);
gboolean safeguard_concern_timescale_ends_at_death (SafeguardResult *result,
                                                    const SafeguardJourneyDuty *owed);
void safeguard_concern_add_death_item (SafeguardPlan *plan);
/* Whether the events, or otherwise the facts, show that the child has this council's plan now. */
gboolean safeguard_concern_is_on_plan (SafeguardResult *result, const SafeguardPathway *way);
/* Whether @owed is an initial conference for a child who already has this council's plan. */
gboolean safeguard_concern_is_replaced_by_plan (SafeguardResult *result,
                                                const SafeguardJourneyDuty *owed);
void safeguard_concern_warn_of_enquiry_on_plan (SafeguardPlan *plan, const SafeguardPathway *way);
/* Ends the timescales that the work on a later referral has made unnecessary. */
void safeguard_concern_end_timescales (SafeguardResult *result, SafeguardJourneyRuling *journey);

/* A reader may not notice that a date is today's. */
gboolean safeguard_concern_is_due_today (const SafeguardPlan *plan, const SafeguardClock *clock);
