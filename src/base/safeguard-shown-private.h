/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* What users, packs and files say, within what people read: it stays in its line, and turns and
 * colours nothing around it. */

/* The letter that is shown for @letter; 0: none is. */
gunichar safeguard_shown_letter (gunichar letter);
/* (transfer full): valid UTF-8 */
char *safeguard_shown_text (const char *text);
/* The same, but tabs, carriage returns and line feeds are kept. (transfer full) */
char *safeguard_shown_lines (const char *text);
