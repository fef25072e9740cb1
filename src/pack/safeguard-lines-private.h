/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads JSON Lines, with one record per line. Blank lines are skipped, and an invalid line does not
 * affect the others. */
#pragma once

#include "safeguard-node-private.h"

/* Whether a text has one record per line. @first is its first line. @next is the first character
 * after it that is not white space, or NUL if there is none. */
gboolean safeguard_lines_are_records (const char *first, gsize length, char next);

/* Reads the records one at a time, so that there can be any number. */
typedef struct _SafeguardLines SafeguardLines;

/* NULL if the text is something else. @name and @text outlive it. */
SafeguardLines *safeguard_lines_new (const char *name, const char *text, gsize length);
void safeguard_lines_free (SafeguardLines *self);
/* Returns NULL at the end. An invalid line is skipped, with a SafeguardIssue in @refused unless
 * that is NULL. (transfer full) */
SafeguardDocument *safeguard_lines_next (SafeguardLines *self, GPtrArray *refused);
/* Converts the position of @error from the last record to the whole text. */
void safeguard_lines_place (const SafeguardLines *self, GError **error);
/* Starts again from the first record. */
void safeguard_lines_rewind (SafeguardLines *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardLines, safeguard_lines_free)
