/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* How the word that stands for a name begins, in lower case. */
#define SAFEGUARD_NEUTRAL_NAME "qq"

/* Returns @text without what must not affect a score. Every name becomes the same unknown word.
 * Identities, sentences that only describe someone and standing safety advice become spaces. The
 * other bytes keep their places. If @keeps_age, a sentence that gives an age stays. (transfer full)
 */
char *safeguard_words_make_neutral (const char *text, gboolean keeps_age);
/* The same, with single spaces between the words that are left. (transfer full) */
char *safeguard_words_dup_neutral (const char *text);
/* Leaves single spaces between the words of @neutral, and returns it. */
char *safeguard_words_close_gaps (char *neutral);
