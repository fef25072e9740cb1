/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* JSON has one type of number, so 12, 12.0 and 1.2e1 are the same whole number. These functions
 * work on the digits, so nothing is rounded. */

/* As g_ascii_strtoll() in base 10, including errno. It also reads a fraction or an exponent, if
 * that ends the text and the value is whole. */
gint64 safeguard_whole_number_read (const char *text, char **end);
/* Returns FALSE unless all of @text is a whole number from @least to @most. */
gboolean safeguard_whole_number_parse (const char *text, gint64 least, gint64 most, gint64 *out);

/* Writes @number in base 10 without printf(), which is slow. @text has room for the digits and a
 * NUL. Returns the place of the NUL. */
char *safeguard_whole_number_write (char *text, guint number);
#define SAFEGUARD_WHOLE_NUMBER_SIZE sizeof "4294967295"
