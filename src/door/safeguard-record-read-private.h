/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-private.h"

/* Reads a simple file: {"id", "kind", "parties": [...], "events": [{"type", "at", "by", "id",
 * "recorded", ...}]}. */

/* Reads a required date. Reports an issue and returns NULL if there is none. (transfer full) */
GDate *
safeguard_record_require_day (SafeguardRequest *request, const SafeguardNode *map, const char *key);
/* The record's date, which is that of its first event, or 0. */
SafeguardDayNumber safeguard_record_find_day (SafeguardRequest *request,
                                              const SafeguardNode *matter);
/* For an incident: when someone became aware of it, or its given date. If the request accepts
 * expired rules, the requested date replaces an earlier given date. */
SafeguardDayNumber safeguard_incident_find_day (SafeguardRequest *request,
                                                const SafeguardNode *record);
/* For a journey: the requested date, or that of the last event. */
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
/* Reads a meeting's attendees from its simple file. */
SafeguardMeeting *safeguard_record_read_meeting (SafeguardRequest *request,
                                                 const SafeguardNode *node,
                                                 SafeguardGovernance *governance,
                                                 GError **error);
/* Evaluates the vote in @node under @policy. (transfer full) */
SafeguardRuling *safeguard_record_assess_vote (SafeguardRequest *request,
                                               const SafeguardNode *node,
                                               SafeguardPolicy *policy,
                                               GError **error);
/* Takes @record, and adds the known events of @matter. Returns NULL on error, with its position. */
gpointer safeguard_record_finish (SafeguardRequest *request,
                                  const SafeguardNode *matter,
                                  gpointer record,
                                  GError **error);
/* Reads one event, without adding it to a record. Returns NULL on error, with its position.
 * (transfer full) */
SafeguardEvent *
safeguard_record_read_event (SafeguardRequest *request, const SafeguardNode *node, GError **error);
/* Gives the error its position in the event @node. */
void safeguard_record_place_error (const SafeguardNode *node, GError *failure, GError **error);
/* Writes an event as in a simple file. */
void safeguard_record_write_event (gpointer event, SafeguardJson *builder);
/* Makes a fund from the list @entries. */
SafeguardFund *safeguard_record_read_fund (SafeguardRequest *request,
                                           const SafeguardNode *entries,
                                           SafeguardFunding *funding,
                                           GError **error);
