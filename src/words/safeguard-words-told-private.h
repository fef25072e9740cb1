/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a disclosure in the past tense. */
#pragma once

#include <glib.h>

/* Whether @text has a disclosure such as "She said that he hit her", with no sign that it was made
 * long ago. */
gboolean safeguard_words_told_of_harm (const char *text);
