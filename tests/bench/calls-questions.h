/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Invented questions, which bench-calls asks through a subject handle and through a record. */
#pragma once

#include <safeguard/safeguard.h>

typedef struct _Question Question;

/* Any error ends the program. The area's time is fixed. */
SafeguardArea *open_area (const char *name);
Question *question_new (SafeguardArea *area, const char *name);
Question *question_new_stored (SafeguardArea *area, const char *path);
void question_free (Question *self);

/* Each makes or loads the case, evaluates it, reads the answer and frees it all. */
void question_ask_handle (const Question *self);
void question_ask_record (const Question *self);
void question_ask_stored (const Question *self);
