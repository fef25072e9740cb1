/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes lists such as "A, B and C". A @conjunction includes its spaces. */
#pragma once

#include <glib.h>

/* Appends whatever comes before the item at @index, and returns @text. */
GString *
safeguard_join_separate (GString *text, guint index, gboolean is_last, const char *conjunction);
/* Appends the item at @index of a list with "and". */
void safeguard_join_append (GString *text, guint index, gboolean is_last, const char *item);
/* Joins an array of strings. (transfer full) */
char *safeguard_join (const GPtrArray *items, const char *conjunction);
