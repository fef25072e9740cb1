/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Limits the search for danger in input that is too large, so that it is rejected quickly. */
#pragma once

#include <glib.h>

/* Whether @error, for a text of @length bytes, means that only the notes at its end are read. */
gboolean safeguard_danger_search_is_limited (const GError *error, gsize length);
/* Where those notes start, as an offset in @text. */
gsize safeguard_danger_find_search_start (const char *text, gsize length);
/* Adds to the error's message that the other notes were not checked for danger. */
void safeguard_error_add_unchecked (GError **error);
