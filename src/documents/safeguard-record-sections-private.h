/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-composer-private.h"

/* --- the parts of the document `record`, which a pack's documents can also have */

/* Sets the title to @name and what the record is about, and shows any danger. */
void safeguard_record_sections_begin (SafeguardComposer *self, const char *name);
/* Each returns whether the record has anything to show. */
gboolean safeguard_record_sections_add_history (SafeguardComposer *self);
gboolean safeguard_record_sections_add_notes (SafeguardComposer *self);
gboolean safeguard_record_sections_add_next_steps (SafeguardComposer *self);
/* @columns are ids, or NULL for the main ones. Empty columns are left out. */
gboolean safeguard_record_sections_add_table (SafeguardComposer *self,
                                              SafeguardTable *table,
                                              const char *const *columns);

/* Adds a heading and a table of the corrections, withdrawals and erasures, if there are any. It
 * never gives the words that they removed. */
void safeguard_record_sections_add_amendments (SafeguardComposer *self);

/* --- the documents under `record-documents` */

/* Adds a SafeguardDocumentType to @out for each that @result offers. */
void safeguard_pack_documents_list (SafeguardResult *result, GArray *out);
void safeguard_pack_document_list_subjects (const SafeguardNode *layout,
                                            SafeguardResult *result,
                                            SafeguardAddressees *out);
/* Logs each field of @layout that the record's events and tables do not have. */
void safeguard_pack_document_check (const SafeguardNode *layout,
                                    SafeguardResult *result,
                                    SafeguardIssueLog *log);
/* Fails if @name is a pack's document that has a wrong name in it, or needs a table that the record
 * lacks. */
gboolean
safeguard_pack_document_check_ready (const char *name, SafeguardResult *result, GError **error);
