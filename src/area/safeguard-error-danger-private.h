/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-private.h"
#include "safeguard-vocabulary-private.h"

/* Rejected input must not hide an emergency. If it reports immediate danger, these functions put
 * the advice to call 999 on a line of its own, at the start of the message of @error. The bindings
 * depend on that layout. The issue in the error is not changed. */

/* For a change to @record, whose own danger counts too. @type and @fields may be NULL. @read is
 * @fields as a document, or NULL if they could not be read. */
void safeguard_error_add_event_danger (GError **error,
                                       SafeguardAreaRecord *record,
                                       const char *type,
                                       GVariant *fields,
                                       const SafeguardDocument *read);
/* For a record that could not be saved. */
void safeguard_error_add_unsaved_danger (GError **error, SafeguardAreaRecord *record);
/* For the text of a record, which may be damaged. */
void safeguard_error_add_record_danger (GError **error, SafeguardArea *area, const char *text);
/* The test that it makes. */
gboolean
safeguard_record_text_has_danger (SafeguardArea *area, const char *text, gboolean is_too_large);
/* Evaluates a stored record in its own area. The answer is neither yes nor no if @root, which may
 * be NULL, cannot be evaluated. If @now has no day, it uses the time of the last event. */
SafeguardAnswer safeguard_stored_record_has_danger (const SafeguardNode *root,
                                                    SafeguardCatalogue *catalogue,
                                                    SafeguardMoment now);
/* The names of danger in the packs of @area. (transfer full) */
SafeguardVocabulary *safeguard_area_collect_danger_words (SafeguardArea *area);
/* Whether the type or the fields of @row, which may be invalid, report danger. */
gboolean safeguard_row_has_danger (const SafeguardVocabulary *words, const SafeguardNode *row);
