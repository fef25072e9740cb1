/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-incident-history-private.h"
#include "safeguard-plan-private.h"

/* An incident's checklist while it is being made. Everything is borrowed. */
typedef struct
{
  SafeguardPlan *plan;
  SafeguardResult *result;
  const SafeguardLayers *layers;
  SafeguardIncidentRuling *incident;
  SafeguardReviewRuling *review;      /* NULL if the policy has no review process */
  SafeguardProceedingRuling *process; /* the same object */
  SafeguardRapidReview *rapid;
  SafeguardItemState phase; /* of the rapid review */
  gboolean is_closed;
  gboolean is_past_first_steps; /* the rapid review was sent, or the review has moved on */
} SafeguardIncidentPlan;

#define SAFEGUARD_SECTION_IMMEDIATE "Immediate actions"

/* Fills in the items, the answer and the status. */
void safeguard_incident_fill_plan (SafeguardPlan *plan);

/* An item with the wording that the packs give the step @rule. (transfer full) */
SafeguardChecklistItem *safeguard_incident_item_new (const SafeguardIncidentPlan *self,
                                                     const char *rule,
                                                     SafeguardItemParts parts);
/* Marks @parts as done by @event, unless that is NULL. */
void safeguard_incident_item_complete (SafeguardItemParts *parts, SafeguardEvent *event);
/* The item @id, or NULL. */
SafeguardChecklistItem *safeguard_incident_find_item (const SafeguardIncidentPlan *self,
                                                      const char *id);
/* Ends the item @id as not needed, if it is listed and has not ended. */
void safeguard_incident_end_item (const SafeguardIncidentPlan *self,
                                  const char *id,
                                  const char *because);
/* Whether it is open, or waits for an earlier step. */
gboolean safeguard_incident_item_is_pending (const SafeguardItemParts *parts);

/* --- the subjects, in the order in which they are called */

void safeguard_incident_propose_follow_up (const SafeguardIncidentPlan *self);
void safeguard_incident_propose_immediate_actions (const SafeguardIncidentPlan *self);
/* @steps are the items of the review's procedure. */
void safeguard_incident_propose_rapid_review (const SafeguardIncidentPlan *self,
                                              const GPtrArray *steps);
void safeguard_incident_propose_local_review (const SafeguardIncidentPlan *self);
void safeguard_incident_propose_actions (const SafeguardIncidentPlan *self);
/* Sets the plan's answer, and gives its wording to the items. */
void safeguard_incident_propose_advice (const SafeguardIncidentPlan *self);

/* --- rows and notices for the answer */

void safeguard_incident_describe_decisions (const SafeguardIncidentPlan *self);
void safeguard_incident_describe_rapid_review (const SafeguardIncidentPlan *self);
void safeguard_incident_describe_actions (const SafeguardIncidentPlan *self);
