/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-note-private.h"
#include "safeguard-request-private.h"

/* Notes and relative dates in a request. */

/* Replaces relative dates in the request's own keys with full dates, counted from @now. */
void safeguard_request_resolve_dates (SafeguardRequest *request, const SafeguardMoment *now);
/* The same for a request that reads files, whose `on` defaults to its `today`. Returns @root, or a
 * copy of it. @copies gets the memory of that copy, or NULL. */
const SafeguardNode *safeguard_request_resolve_file_dates (const SafeguardNode *root,
                                                           SafeguardIssueLog *log,
                                                           GPtrArray **copies);

/* Each of these returns @record with the events that its note describes, or @record itself if there
 * is no note to read. The result is borrowed. It is NULL, with an error, if the note is too large
 * or the request has no date. */
const SafeguardNode *safeguard_request_read_journey_note (SafeguardRequest *request,
                                                          const SafeguardNode *record,
                                                          GError **error);
const SafeguardNode *safeguard_request_read_dispute_note (SafeguardRequest *request,
                                                          const SafeguardNode *record,
                                                          GError **error);

/* When something in a note happened if it has no date: `at`, `today` or `on`, in that order. */
SafeguardMoment safeguard_request_get_note_time (const SafeguardRequest *request);
/* Makes the answer list the events of @note and its warnings, unless it is about many records. */
void safeguard_request_report_note (SafeguardRequest *request, SafeguardNote *note);
