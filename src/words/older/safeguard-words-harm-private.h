/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Whether @text, from a record of a partnership's work, may describe harm to a child. It is a
 * guess. */
gboolean safeguard_words_suggest_harm (const char *text);
