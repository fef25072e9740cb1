/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Makes text from users, packs and files safe to display. It cannot start a new line, or change the
 * direction or colour of the text around it. */
#pragma once

#include <glib.h>

/* The character to show in place of @letter, or 0 to leave it out. */
gunichar safeguard_shown_letter (gunichar letter);
/* (transfer full): valid UTF-8 */
char *safeguard_shown_text (const char *text);
/* For the name of a file, which the reader has to be able to find. Each such character becomes an
 * escape, such as \n or \u001b. (transfer full) */
char *safeguard_shown_name (const char *name);
/* As safeguard_shown_text(), but tabs, carriage returns and line feeds are kept.
 * (transfer full) */
char *safeguard_shown_lines (const char *text);
