/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* JSON writes a character beyond U+FFFF as two escapes, which the YAML parser does not accept. This
 * returns a new string with each pair as one YAML escape, or NULL if there are none. The rest of
 * that line moves two columns to the left. */
char *safeguard_surrogates_join (const char *text, gsize length, gsize *joined_length);
