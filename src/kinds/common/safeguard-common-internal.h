/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What the files of this folder share. No other module includes it. */
#pragma once

#include "area/safeguard-kind-private.h"
#include "safeguard-case-events-private.h"
#include "safeguard-case-words-private.h"
#include "safeguard-words-news-private.h"

/* --- safeguard-record-milestones.c */

/* Marks @item as not recorded, unless it was done or another event ended it. */
void safeguard_milestone_end (const SafeguardMilestone *self, SafeguardChecklistItem *item);

/* The result's clocks, including those, for its checklist. (transfer full) */
GListModel *safeguard_record_milestones_list_clocks (SafeguardResult *result);
/* Removes the findings that @match from the result's parts. Call it after the function above. */
void safeguard_record_milestones_remove_findings (SafeguardResult *result,
                                                  GEqualFunc match,
                                                  gconstpointer data);

/* --- safeguard-fact-answers.c */

/* @result is borrowed. It gets a warning about any answer that cannot count. */
SafeguardStatements *safeguard_statements_new (SafeguardResult *result);
/* Adds what @event says in @field. The order of the calls does not matter. */
void safeguard_statements_add (SafeguardStatements *self,
                               SafeguardEvent *event,
                               const char *field,
                               SafeguardSays says,
                               int fact);
/* Puts the answers that count into @facts. Call it once, before any function below. */
void safeguard_statements_resolve (SafeguardStatements *self, SafeguardFacts *facts);
/* The statements of all the @children, for listing. A "no" is left out if another child has the
 * fact. (transfer full) */
SafeguardStatements *safeguard_statements_join (SafeguardResult *result, const GPtrArray *children);
/* Whether @event only repeats signs that have not happened again. */
gboolean safeguard_statements_is_resent (const SafeguardStatements *self, SafeguardEvent *event);

/* --- safeguard-common-state.c */

/* It is all zeros for a kind of record that reviews no harm. */
const SafeguardHarmUnderReview *safeguard_harm_under_review_peek (const SafeguardResult *result);

/* --- safeguard-case-facts.c */

/* Fills in a case from events, which it must be given in the order in which they happened. */
typedef struct
{
  SafeguardResult *result;
  SafeguardCase *record;
  SafeguardStatements *statements;
} SafeguardFactsFill;

/* Applies a `facts` event. Ignores any other event. */
void safeguard_facts_fill_event (SafeguardFactsFill *self, SafeguardEvent *event);
/* Applies one value that @event gives. @yes is what the value "yes" means. */
void safeguard_facts_fill_value (SafeguardFactsFill *self,
                                 SafeguardEvent *event,
                                 const char *name,
                                 const char *value,
                                 SafeguardSays yes);
/* Puts the yes-or-no answers into the case, once all the events have been applied. */
void safeguard_facts_fill_finish (SafeguardFactsFill *self);

/* --- safeguard-case-notes.c */

/* Applies the notes and reviews among @events, which are in order, and finishes @fill. Returns the
 * fields of each review that is still needed. (transfer full) */
GPtrArray *safeguard_case_notes_fill (SafeguardFactsFill *fill, const GPtrArray *events);

/* --- safeguard-case-file.c */

/* "Domestic abuse", "domesticAbuse" and "DOMESTIC_ABUSE" as words. (transfer full) */
char *safeguard_case_file_divide_heading (const char *heading);

/* --- safeguard-stored-note.c */

/* Fails if @text is too long to read. @field is named in the error. */
gboolean safeguard_stored_note_check (const char *field, const char *text, GError **error);
/* Fails if the fields that are @given suggest anything but facts with a yes or no answer. */
gboolean safeguard_stored_note_check_supplied (const SafeguardVocabulary *vocabulary,
                                               const SafeguardNode *given,
                                               GError **error);
/* Reads @text, and writes the members `suggested` and `reading`. @text is NULL if reading is off.
 * The caller's suggestions in @given, which may be NULL, are kept. @owner is as for
 * safeguard_readings_read(). */
void safeguard_stored_note_write (const SafeguardVocabulary *vocabulary,
                                  const char *text,
                                  const SafeguardNode *given,
                                  gpointer owner,
                                  SafeguardJson *json);
/* The severity of the hint in those fields. */
SafeguardLeadsTo safeguard_stored_note_get_hint (const SafeguardNode *fields);
/* Adds the suggestions of @note to @all, and everything else from @hints. */
void safeguard_stored_note_merge (SafeguardNotes *all,
                                  const SafeguardVocabulary *vocabulary,
                                  const SafeguardNotes *note,
                                  const SafeguardNotes *hints);

/* --- safeguard-note-review.c */

/* A table for any note of the record. (transfer full) */
SafeguardFields *safeguard_note_review_describe (const SafeguardContext *context);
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
/* Whether it answers nothing. */
gboolean safeguard_note_review_is_empty (SafeguardEvent *review);

/* --- safeguard-note-typos.c */

/* Whether the note @now has nearly the words of its version @old, and was read in the same way. */
gboolean safeguard_note_only_fixes_typos (SafeguardEvent *old, SafeguardEvent *now);
