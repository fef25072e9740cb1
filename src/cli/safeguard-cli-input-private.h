/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

/* A FILE of the command line, "-" being standard input; (transfer full). */
GDataInputStream *safeguard_cli_open_input (const char *file, GError **error);
/* Peeks at the first line that is not blank, and the start of the next, within about @limit bytes.
 * Returns NULL unless there are two such lines. (transfer full) */
char *safeguard_cli_peek_line (GDataInputStream *input, gsize limit, char *follows);
/* Whether the input starts with these characters, ignoring spaces. It consumes nothing. */
gboolean safeguard_cli_begins_with (GDataInputStream *input, const char *signs);
