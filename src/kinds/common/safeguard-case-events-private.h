/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that concerns and incidents share. They fill in any SafeguardCase. */
#pragma once

#include "safeguard-case-private.h"
#include "safeguard-fact-answers-private.h"
#include "safeguard-kind-private.h"

/* Whether @type is one of those three. */
gboolean safeguard_is_case_event (const char *type);
void safeguard_case_events_add_types (GStrvBuilder *out);
/* The fields of @type, which must be one of them. (transfer full) */
SafeguardFields *safeguard_case_events_describe (const SafeguardContext *context, const char *type);
/* A kind's complete() and check(). They do nothing for other types, or for a retraction. */
gboolean safeguard_case_events_complete (const SafeguardContext *context,
                                         const SafeguardFields *fields,
                                         const SafeguardNode *given,
                                         SafeguardJson *json,
                                         GError **error);
gboolean safeguard_case_events_check (const SafeguardContext *context,
                                      SafeguardEvent *event,
                                      SafeguardEvent *replaced,
                                      GError **error);
/* Puts the facts and notes of the result's history into @record, which is new. What the policy does
 * not know becomes a warning. */
void safeguard_case_events_fill (SafeguardResult *result, SafeguardCase *record);
/* What that found, or NULL if the result has no facts. Borrowed. */
const SafeguardStatements *safeguard_case_events_peek_statements (SafeguardResult *result);
/* Says which signs were reported again, or returns NULL if there is nothing to ask.
 * (transfer full) */
char *safeguard_case_events_describe_repeats (SafeguardResult *result);
/* Warns that @event has no answers. */
void safeguard_case_events_warn_of_empty (SafeguardResult *result, SafeguardEvent *event);
/* Whether a note of the result needs a review. */
gboolean safeguard_case_events_need_review (SafeguardResult *result);
/* Adds `note-reviewed` for each such note, `facts` with the result's questions, and `note`. */
void safeguard_case_events_add_steps (SafeguardResult *result, GPtrArray *out);
/* Imports `present`, `absent`, `facts`, `reporter` and `rejected` from @file, one of the command's
 * older files, as events at @at. */
gboolean safeguard_case_events_convert (SafeguardAreaRecord *record,
                                        const SafeguardNode *file,
                                        SafeguardMoment at,
                                        GError **error);
