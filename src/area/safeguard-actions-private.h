/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-action-plan-private.h"
#include "safeguard-plan-private.h"

/* The actions that any record can have. A kind does not see their events in an evaluation, unless
 * it sets has_own_actions. Its check() must skip them in the history. */

/* --- events */

/* The title of @type, or NULL if it is not a type of event about an action. */
const char *safeguard_actions_get_title (const char *type);
/* Whether @event has such a type and names an action. A pack's act with the same id names none. */
gboolean safeguard_event_names_action (SafeguardEvent *event);
void safeguard_actions_add_types (GStrvBuilder *out);
/* Adds the fields for the type of @fields. */
void safeguard_actions_add_fields (SafeguardFields *fields);
/* (transfer full) */
SafeguardFields *safeguard_actions_describe (const SafeguardKind *kind, const char *type);
/* @is_agreed is whether another event agrees the action that @event names. */
gboolean safeguard_actions_check (SafeguardEvent *event, gboolean is_agreed, GError **error);
/* Takes the events out of the history of a new @result, and sets its actions. */
void safeguard_actions_read (SafeguardResult *result);

/* --- views. @actions may be NULL */

/* Users' text on one line, cut short if it is long. The table has all of it. (transfer full) */
char *safeguard_actions_make_line (const char *text);
void safeguard_actions_add_steps (SafeguardResult *result,
                                  const SafeguardActionPlan *actions,
                                  GPtrArray *out);
/* Offers `action-agreed` as a next step. */
void safeguard_actions_offer_new (SafeguardResult *result, GPtrArray *out);
void safeguard_actions_propose (SafeguardPlan *plan,
                                const SafeguardActionPlan *actions,
                                const GPtrArray *events);
void safeguard_actions_add_row (SafeguardPlan *plan, const SafeguardActionPlan *actions);
void safeguard_actions_add_table (SafeguardResult *result,
                                  const SafeguardActionPlan *actions,
                                  GPtrArray *out);
