/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-lexicon-private.h"

/* Like safeguard_words_init(), but leaves out danger to something that is plainly not a person, as
 * in "funding is at immediate risk". Quotations still come from @text. */
void safeguard_words_init_about_people (SafeguardWords *self, const char *text);
