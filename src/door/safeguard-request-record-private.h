/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-record-kinds-private.h"

/* A request such as "assess" turns its input into a record, and evaluates that. */

/* An empty record with the input's id, under the subject's policy. (transfer full) */
SafeguardAreaRecord *safeguard_subject_new_record (const SafeguardSubject *subject,
                                                   const char *kind);
/* The date of the input's facts. It is never after the subject's time, so that they always count.
 */
SafeguardDayNumber safeguard_subject_find_facts_day (const SafeguardSubject *subject);
/* Evaluates @record at the subject's time, if it has one. In JSON, the member "result" describes
 * the last part of the type @shown. (transfer full): a SafeguardResult */
SafeguardRuling *safeguard_subject_evaluate (const SafeguardSubject *subject,
                                             SafeguardAreaRecord *record,
                                             GType shown,
                                             GError **error);
/* That part, or @ruling itself if it has none. @ruling may be NULL. Borrowed. */
SafeguardRuling *safeguard_ruling_peek_shown (SafeguardRuling *ruling);
/* Evaluates @record at @at, which may be the current time. (transfer full) */
SafeguardResult *safeguard_request_evaluate (const SafeguardRequest *request,
                                             SafeguardAreaRecord *record,
                                             SafeguardMoment at,
                                             GError **error);
/* An area that has only the subject's policy. (transfer full) */
SafeguardArea *safeguard_subject_new_area (const SafeguardSubject *subject);
/* The usual request type for the kind of a stored record, or NULL. */
const char *safeguard_stored_input_find_request_type (const SafeguardNode *stored);
/* Answers the request @type about a stored record of any area. (transfer full) */
SafeguardRuling *safeguard_subject_evaluate_stored (const SafeguardSubject *subject,
                                                    const char *type,
                                                    GError **error);
/* Reads the vote in @node, as it was known. An error has its position. (transfer full) */
SafeguardVote *safeguard_subject_read_vote (const SafeguardSubject *subject,
                                            const SafeguardNode *node,
                                            GError **error);
/* Whether @at is the current time, and not one that somebody chose. */
gboolean safeguard_request_is_now (const SafeguardRequest *request, const SafeguardMoment *at);
