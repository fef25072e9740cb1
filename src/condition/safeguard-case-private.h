/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-notes-private.h"
#include "safeguard-record-private.h"

struct _SafeguardCase
{
  SafeguardRecord parent_instance;

  SafeguardFacts *facts;
  SafeguardNotes *notes; /* NULL until there is a note or a rejection */
  GPtrArray *note_texts; /* for converting the case to a record; or NULL */
};

struct _SafeguardCaseClass
{
  SafeguardRecordClass parent_class;

  gboolean answers_any_note; /* a note is accepted even if nothing in it is understood */
};

/* For a module's constructor. */
void safeguard_case_set_up (SafeguardCase *self, SafeguardVocabulary *vocabulary);
void safeguard_case_copy_facts (SafeguardCase *self, SafeguardCase *other);
/* Moves the facts to another vocabulary, by name. The borrowed ids of any that it lacks go in
 * @left_out, which may be NULL. */
void
safeguard_case_move (SafeguardCase *self, SafeguardVocabulary *vocabulary, GPtrArray *left_out);
/* The facts over the vocabulary that judges them; (transfer full). NULL with
 * SAFEGUARD_ERROR_OTHER_POLICY if it lacks one of them. */
SafeguardFacts *
safeguard_case_bind (SafeguardCase *self, SafeguardVocabulary *vocabulary, GError **error);
