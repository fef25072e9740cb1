/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Reads what people write for a fact that is present or absent, such as "Y" or "ticked". @answer is
 * 1, 0, or -1 for unknown. Returns FALSE if @text is not such a word. */
gboolean safeguard_flag_read (const char *text, int *answer);
