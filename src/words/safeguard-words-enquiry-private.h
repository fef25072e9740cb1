/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the circumstances that add a duty under section 47 of the Children Act 1989. These are not
 * frames, so they have no effect on the learned points. Each function returns the words that it
 * found in @text, or NULL. (transfer full) */
#pragma once

#include <glib.h>

/* Access to the child, or the child's whereabouts, was refused during an enquiry. */
char *safeguard_words_find_refused_access (const char *text);
/* The child usually lives in another council's area. */
char *safeguard_words_find_other_area (const char *text);
