/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Notes in a record: how they are read, reviewed and withdrawn. */
#pragma once

#include "area/safeguard-kind-private.h"
#include "safeguard-notes-private.h"
#include "safeguard-words-news-private.h"

/* --- safeguard-stored-note.c */

/* A note is read once, when it is added. Its event stores everything that the reader found, so that
 * a later reader cannot change an old result. */

#define SAFEGUARD_FIELD_NOTE_TEXT "text"
#define SAFEGUARD_FIELD_FROM_CHILD "from-child"
#define SAFEGUARD_FIELD_SUGGESTED "suggested"
#define SAFEGUARD_FIELD_READING "reading"
#define SAFEGUARD_FIELD_NOTE_SOURCE "suggested-by"
#define SAFEGUARD_FIELD_NEW_CONCERN "new-concern"

/* As safeguard_stored_note_load(), but it reads no text if @policy has switched that off. */
SafeguardNotes *safeguard_stored_note_load_under (SafeguardPolicy *policy,
                                                  const SafeguardVocabulary *vocabulary,
                                                  const SafeguardNode *fields);
/* What the fields of a note's event suggest. If another program wrote the event without `reading`,
 * its text is read now. (transfer full) */
SafeguardNotes *safeguard_stored_note_load (const SafeguardVocabulary *vocabulary,
                                            const SafeguardNode *fields);
/* Whether the note, or an item that it lists, is too short to be sure that it means no harm. */
gboolean safeguard_stored_note_is_unclear (const SafeguardVocabulary *vocabulary,
                                           const SafeguardNode *fields);
/* What the note adds to an open case. This is unknown if it was stored before version 1.5, or
 * without `reading`. */
SafeguardNoteNews safeguard_stored_note_get_news (const SafeguardNode *fields);
/* Makes @note, which was loaded from @fields, as serious as its news. Call this for a note on an
 * open case. Danger that it does not state becomes a question. */
void safeguard_stored_note_apply_news (SafeguardNotes *note,
                                       const SafeguardVocabulary *vocabulary,
                                       const SafeguardNode *fields);
gboolean safeguard_note_is_from_child (SafeguardEvent *note);
/* The highest response that anything in @note leads to. */
SafeguardLeadsTo safeguard_stored_note_find_highest (const SafeguardNotes *note);

/* --- safeguard-note-review.c */

#define SAFEGUARD_REVIEW_CONFIRMED "confirmed"
#define SAFEGUARD_REVIEW_REJECTED "rejected"
#define SAFEGUARD_REVIEW_UNSURE "unsure"

/* A table for @note, with a field for each id in @facts. (transfer full) */
SafeguardFields *safeguard_note_review_describe_step (const SafeguardVocabulary *vocabulary,
                                                      SafeguardEvent *note,
                                                      const GPtrArray *facts);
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
/* Whether the field @value of a review gives @answer about a fact. */
gboolean safeguard_note_review_says (const SafeguardNode *value, const char *answer);
void safeguard_note_review_warn_of_missing_note (SafeguardResult *result, SafeguardEvent *review);

/* --- safeguard-combined-notes.c */

/* These take settled notes, and the @facts that are confirmed. */

/* The facts in @note that a person still has to confirm or reject. (transfer container) */
GPtrArray *safeguard_note_list_open (const SafeguardNotes *note, const SafeguardFacts *facts);
/* Several @notes as one. A rejection applies only to its own note. (transfer full) */
SafeguardNotes *safeguard_notes_combine (const GPtrArray *notes, const SafeguardFacts *facts);

/* --- safeguard-confirmations.c */

/* Applies the answers to the history of a new @result. Call it before the facts are read. */
void safeguard_confirmations_read (SafeguardResult *result);
/* Adds a task for each such note. Call it once the plan has its status and its answer. */
void safeguard_confirmations_propose (SafeguardPlan *plan);
/* The names of the facts that still need an answer because their note was retracted, or otherwise
 * because it was corrected. Returns NULL if there are none. (transfer full) */
char *safeguard_confirmations_dup_open_facts (SafeguardResult *result, gboolean is_retracted);
/* Adds the form for each note that still needs an answer. */
void safeguard_confirmations_add_steps (SafeguardResult *result, GPtrArray *out);

/* --- safeguard-withdrawn-fields.c */

/* From the id of each entry that has any to their names, which end in NULL. (transfer full) */
GHashTable *safeguard_withdrawn_fields_index (SafeguardResult *result);
/* Writes them as the member "withdrawn_fields", if there are any. */
void safeguard_withdrawn_fields_write (SafeguardResult *result, SafeguardJson *json);

/* --- safeguard-text-danger.c */

/* Whether the free text of any event may describe immediate danger. */
gboolean safeguard_text_danger_is_described (const SafeguardContext *context);
/* Whether an event may describe danger, and nobody has since recorded that
 * there is none. */
gboolean safeguard_text_danger_is_unchecked (const SafeguardContext *context);
/* The text of each agency's return that plainly describes present danger and has no answer.
 * (transfer container) */
GPtrArray *safeguard_text_danger_list_returns (const SafeguardContext *context);
/* The set of events that no answer about danger covers. (transfer full) */
GHashTable *safeguard_text_danger_find_unanswered (const SafeguardContext *context);
/* Adds a notice about such text, and an item for each entry that has it. An unchecked entry comes
 * first and keeps the record open. @act is the event that rules out danger. Call it last. */
void safeguard_text_danger_propose (const SafeguardContext *context,
                                    SafeguardPlan *plan,
                                    const char *act);
/* Whether @event describes danger, but all of it is past and may be the incident under review. It
 * still gets a check unless it has a date, or is a decision about the incident. */
gboolean safeguard_text_danger_is_account (const SafeguardContext *context, SafeguardEvent *event);
/* Gives @note a check for danger, because it may describe an emergency. */
void safeguard_text_danger_doubt_note (SafeguardResult *result, SafeguardEvent *note);
/* Whether the set of @events is not empty, and each has an open check for danger. */
gboolean safeguard_text_danger_checks_all (const SafeguardContext *context, GHashTable *events);
