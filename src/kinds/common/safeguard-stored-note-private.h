/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-notes-private.h"
#include "safeguard-words-news-private.h"

/* A note is read once, when it is added. Its event stores everything that the reader found, so that
 * a later reader cannot change an old result. */

#define SAFEGUARD_FIELD_NOTE_TEXT "text"
#define SAFEGUARD_FIELD_FROM_CHILD "from-child"
#define SAFEGUARD_FIELD_SUGGESTED "suggested"
#define SAFEGUARD_FIELD_READING "reading"
#define SAFEGUARD_FIELD_NOTE_SOURCE "suggested-by"
#define SAFEGUARD_FIELD_NEW_CONCERN "new-concern"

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
/* The severity of the hint in those fields. */
SafeguardLeadsTo safeguard_stored_note_get_hint (const SafeguardNode *fields);
/* What the note adds to an open case. This is unknown if it was stored before version 1.5, or
 * without `reading`. */
SafeguardNoteNews safeguard_stored_note_get_news (const SafeguardNode *fields);
/* Makes @note, which was loaded from @fields, as serious as its news. Call this for a note on an
 * open case. Danger that it does not state becomes a question. */
void safeguard_stored_note_apply_news (SafeguardNotes *note,
                                       const SafeguardVocabulary *vocabulary,
                                       const SafeguardNode *fields);
gboolean safeguard_note_is_from_child (SafeguardEvent *note);
/* Adds the suggestions of @note to @all, and everything else from @hints. */
void safeguard_stored_note_merge (SafeguardNotes *all,
                                  const SafeguardVocabulary *vocabulary,
                                  const SafeguardNotes *note,
                                  const SafeguardNotes *hints);
/* The highest response that anything in @note leads to. */
SafeguardLeadsTo safeguard_stored_note_find_highest (const SafeguardNotes *note);
