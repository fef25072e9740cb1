/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The recommendations of a review, audit, scrutiny or inspection. The kind does not see their
 * events in an evaluation, because they are kept with those about actions. */
#pragma once

#include "safeguard-action-plan-private.h"
#include "safeguard-plan-private.h"

#define SAFEGUARD_EVENT_RECOMMENDATION_ANSWERED "recommendation-answered"
#define SAFEGUARD_TABLE_RECOMMENDATIONS "recommendation-progress"
#define SAFEGUARD_FIELD_FOR_RECOMMENDATION "for-recommendation"
/* An update sets this in a response that stands for an action in another record. */
#define SAFEGUARD_FIELD_LINKED_ACTION "linked-action"

/* Whether @type is such an event in this kind of record. */
gboolean safeguard_recommendations_include (const SafeguardKind *kind,
                                            const SafeguardContext *context,
                                            const char *type);
void safeguard_recommendations_add_types (const SafeguardKind *kind, GStrvBuilder *out);
/* (transfer full) */
SafeguardFields *safeguard_recommendations_describe (const char *type);
/* Lets a new action name a recommendation. It does not change other forms. */
void safeguard_recommendations_add_link (const SafeguardKind *kind, SafeguardFields *fields);
gboolean safeguard_recommendations_check (const SafeguardContext *context,
                                          SafeguardEvent *event,
                                          SafeguardEvent *replaced,
                                          GError **error);
/* Call this on a new @result, after its actions are read. */
void safeguard_recommendations_read (SafeguardResult *result);
void safeguard_recommendations_propose (SafeguardPlan *plan);
/* Offers a response, if any recommendation is waiting for one. */
void safeguard_recommendations_add_steps (SafeguardResult *result, GPtrArray *out);
void safeguard_recommendations_add_table (SafeguardResult *result, GPtrArray *out);

/* Whether any of its recommendations has an action in another record. */
gboolean safeguard_recommendations_have_links (SafeguardResult *result);
/* The action that the event @agreed started, or NULL if it is not counted. */
const SafeguardPlanAction *safeguard_result_find_action (SafeguardResult *result,
                                                         SafeguardEvent *agreed);
/* When the work on an action that was not dropped ended, or 0 if it is open. */
SafeguardDayNumber safeguard_plan_action_get_end (const SafeguardPlanAction *action);

/* An action can name a recommendation in another record, as "X1/R1". Index every result, and then
 * link every result, before reading any of their checklists or tables. */
GHashTable *safeguard_recommendations_index_new (void);
void safeguard_recommendations_index_add (GHashTable *index, SafeguardResult *result);
/* Adds the actions of @result to the recommendations that they name, without their words if
 * @is_private. @unknown gets a new string with the reference of each action that finds none. */
void safeguard_recommendations_link (GHashTable *index,
                                     SafeguardResult *result,
                                     gboolean is_private,
                                     GPtrArray *unknown);
