/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The style of a summary's short headline: a due date comes first, and there is no full stop
 * at the end. */
#pragma once

#include <glib.h>

/* Such as "By Tue 19 Jan 2027: hold the conference". @by is such as "by Tue 19 Jan 2027" or
 * "today". (transfer full) */
char *safeguard_short_headline_new (const char *act, const char *by, gboolean is_late);
/* Shortens @text to @most characters, without splitting a word. (transfer full) */
char *safeguard_short_headline_cut (const char *text, glong most);
/* Removes the final full stop from @text, which may be NULL, and returns @text. */
char *safeguard_short_headline_trim (char *text);
