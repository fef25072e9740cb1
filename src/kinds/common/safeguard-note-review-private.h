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
/* A table that asks whether @facts are still true, although @note has changed. (transfer full) */
SafeguardFields *safeguard_note_review_describe_check (const SafeguardVocabulary *vocabulary,
                                                       const char *title,
                                                       const char *note,
                                                       const GPtrArray *facts);
/* The checksum that a new review of @note has. @note is NULL if it was retracted. (transfer full)
 */
char *safeguard_note_review_make_checksum (SafeguardEvent *note);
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
/* Whether the words of the note @event suggest @fact or hint at it, and do not deny it. */
gboolean
safeguard_note_suggests (const SafeguardContext *context, SafeguardEvent *event, const char *fact);
/* The id of the note that @event reviews, or NULL if it is not a review. */
const char *safeguard_note_review_get_note (SafeguardEvent *event);
/* Whether it answers nothing. */
gboolean safeguard_note_review_is_empty (SafeguardEvent *review);
/* Whether the field @value of a review gives @answer about a fact. */
gboolean safeguard_note_review_says (const SafeguardNode *value, const char *answer);
void safeguard_note_review_warn_of_missing_note (SafeguardResult *result, SafeguardEvent *review);
