/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The event `note-reviewed`. */
#pragma once

#include "safeguard-case-events-private.h"
#include "safeguard-note-checksum-private.h"

#define SAFEGUARD_REVIEW_CONFIRMED "confirmed"
#define SAFEGUARD_REVIEW_REJECTED "rejected"
#define SAFEGUARD_REVIEW_UNSURE "unsure"

/* A table for any note of the record. (transfer full) */
SafeguardFields *safeguard_note_review_describe (const SafeguardContext *context);
/* A table for @note, with a field for each id in @facts. (transfer full) */
SafeguardFields *safeguard_note_review_describe_step (const SafeguardVocabulary *vocabulary,
                                                      SafeguardEvent *note,
                                                      const GPtrArray *facts);
gboolean safeguard_note_review_complete (const SafeguardContext *context,
                                         const SafeguardNode *given,
                                         SafeguardJson *json,
                                         GError **error);
gboolean safeguard_note_review_check (const SafeguardContext *context,
                                      SafeguardEvent *event,
                                      GError **error);
/* Fails if @event names a note that the record does not have. A correction can keep the note that
 * @replaced named. */
gboolean safeguard_note_check_link (const SafeguardContext *context,
                                    SafeguardEvent *event,
                                    SafeguardEvent *replaced,
                                    GError **error);
/* The fields of a note. Only a concern asks whose words they are. (transfer full) */
SafeguardFields *safeguard_note_event_describe (gboolean in_concern);
/* The fact that confirms or rejects a hint of this severity, or NULL. */
const char *safeguard_hint_get_fact (SafeguardLeadsTo hint);
/* Whether a review of @note can confirm or reject @fact. */
gboolean safeguard_note_can_review (const SafeguardNotes *note, const char *fact);
/* Whether the field @value of a review gives @answer about a fact. */
gboolean safeguard_note_review_says (const SafeguardNode *value, const char *answer);
void safeguard_note_review_warn_of_missing_note (SafeguardResult *result, SafeguardEvent *review);
