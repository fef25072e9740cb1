/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"

#include <safeguard/safeguard.h>

/* @from is the current answer, or NULL. @to has the answers that the fact could lead to, and ends
 * in NULL. If @numeric, they are levels, which JSON gives as numbers. */
SafeguardQuestion *safeguard_question_new (
    const char *fact, const char *ask, const char *from, const char *const *to, gboolean numeric);
/* Marks the question as narrowing down a broader fact that is known. */
void safeguard_question_set_narrows (SafeguardQuestion *self, const char *fact);
/* That broader fact, or NULL. Borrowed. */
const char *safeguard_question_peek_narrows (SafeguardQuestion *self);
/* The same question, about the child with the id @child. (transfer full) */
SafeguardQuestion *safeguard_question_copy_for_child (SafeguardQuestion *self, const char *child);
/* Whether one of the first @n questions is about @fact. */
gboolean safeguard_questions_include (const GPtrArray *questions, guint n, const char *fact);
/* Whether one of @questions, of SafeguardQuestion, asks for the same fact. */
gboolean safeguard_question_is_among (GPtrArray *questions, SafeguardQuestion *question);
void safeguard_question_write (gpointer question, SafeguardJson *builder);
