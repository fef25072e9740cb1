/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-local-review-private.h"
#include "safeguard-result-private.h"

/* The events of an incident that are about its local review and its actions. */

gboolean safeguard_is_local_event (const char *type);
/* Whether @event is about one agreed action, and is not the act `action-completed`. Ask this
 * first, because searching the names of a procedure's acts for an unknown type is slow. */
gboolean safeguard_event_is_about_action (SafeguardEvent *event);
void safeguard_local_events_add_types (GStrvBuilder *out);
/* @type must be one of these events. (transfer full) */
SafeguardFields *safeguard_local_events_describe (const SafeguardProcedure *procedure,
                                                  const char *type);
/* Sets @is_act if the review's procedure must accept @event too. */
gboolean safeguard_local_events_check (const SafeguardContext *context,
                                       const SafeguardProcedure *procedure,
                                       SafeguardEvent *event,
                                       SafeguardEvent *replaced,
                                       gboolean *is_act,
                                       GError **error);
/* The record's events, without those that only the local review uses. @procedure may be NULL.
 * (transfer container) */
GPtrArray *safeguard_local_events_leave_out (const SafeguardContext *context,
                                             const SafeguardProcedure *procedure);
/* Gives the events to @review, before it is shared. */
void safeguard_local_events_apply (SafeguardResult *result, SafeguardReviewRuling *review);
/* Adds the steps for agreed actions. Call it before any other function adds `action-completed`. */
void safeguard_local_events_add_action_steps (SafeguardResult *result, GPtrArray *out);
void safeguard_local_events_add_steps (SafeguardResult *result, GPtrArray *out);

/* Adds the table `actions`. */
void safeguard_local_review_add_tables (SafeguardResult *result, GPtrArray *out);

/* Counts local timescales back from the planned publication. Call it once @review has its plan. */
void safeguard_local_dates_follow_plan (SafeguardReviewRuling *review);
