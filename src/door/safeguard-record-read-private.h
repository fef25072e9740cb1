/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-import-private.h"
#include "safeguard-request-private.h"

/* What stands in a FILE of one matter: {"id", "kind", "parties": [...], "events": [{"type", "at",
 * "by", "id", "recorded", ...}]}. */

/* A day that has to be there; NULL, with a complaint, without one. (transfer full) */
GDate *
safeguard_record_require_day (SafeguardRequest *request, const SafeguardNode *map, const char *key);
/* The day of the first thing that happened, which is the day of what is judged; 0 without one. */
SafeguardDayNumber safeguard_record_find_day (SafeguardRequest *request,
                                              const SafeguardNode *matter);
/* The same of an incident: when who was aware of it, or the date that is given. */
SafeguardDayNumber safeguard_incident_find_day (SafeguardRequest *request,
                                                const SafeguardNode *record);
/* The same of a child's journey: what is asked for, or the last thing that happened. */
SafeguardDayNumber safeguard_journey_find_day (SafeguardRequest *request,
                                               const SafeguardNode *record);
/* Checks @matter against the rules. An error has its position. @skipped receives the nodes of the
 * events that were not yet known, or that a comparison leaves out. (transfer full) */
SafeguardReview *safeguard_record_read_review (SafeguardRequest *request,
                                               const SafeguardNode *matter,
                                               SafeguardReviews *reviews,
                                               GHashTable *skipped,
                                               GError **error);
SafeguardDispute *safeguard_record_read_dispute (SafeguardRequest *request,
                                                 const SafeguardNode *matter,
                                                 SafeguardEscalation *escalation,
                                                 GHashTable *skipped,
                                                 GError **error);
SafeguardChronology *safeguard_record_read_chronology (SafeguardRequest *request,
                                                       const SafeguardNode *matter,
                                                       GError **error);
/* Reads "events", which may be missing, into @record. */
gboolean safeguard_record_read_events (SafeguardRequest *request,
                                       const SafeguardNode *matter,
                                       SafeguardRecord *record,
                                       GError **error);
/* The record as it was known, where the request asks for that. Takes @record. */
gpointer safeguard_record_view_as_known (SafeguardRequest *request, gpointer record);
/* Who was at a meeting, as the FILE of one has it. */
SafeguardMeeting *safeguard_record_read_meeting (SafeguardRequest *request,
                                                 const SafeguardNode *node,
                                                 SafeguardGovernance *governance,
                                                 GError **error);
/* What the vote in @node comes to by the rules of @policy. (transfer full) */
SafeguardRuling *safeguard_record_assess_vote (SafeguardRequest *request,
                                               const SafeguardNode *node,
                                               SafeguardPolicy *policy,
                                               GError **error);
/* As the readers of records use them: fills @record, which it takes, with the events of @matter, as
 * known; NULL with the error at its place. */
gpointer safeguard_record_finish (SafeguardRequest *request,
                                  const SafeguardNode *matter,
                                  gpointer record,
                                  GError **error);
/* One event of a FILE as an event that belongs to no record yet; NULL with the error at its place.
 * (transfer full) */
SafeguardEvent *
safeguard_record_read_event (SafeguardRequest *request, const SafeguardNode *node, GError **error);
/* The error at its place in the event @node. */
void safeguard_record_place_error (const SafeguardNode *node, GError *failure, GError **error);
/* Writes an event as a FILE holds it. */
void safeguard_record_write_event (gpointer event, SafeguardJson *builder);
/* A fund to which the events of the list @entries happened. */
SafeguardFund *safeguard_record_read_fund (SafeguardRequest *request,
                                           const SafeguardNode *entries,
                                           SafeguardFunding *funding,
                                           GError **error);
