/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-private.h"

/* Whether @text starts with a denial or a doubt, such as "no" or "not known". */
gboolean safeguard_danger_is_denied (const char *text);
/* Gives the empty case @trial the facts and notes of @from, and then @text as a fact or a note. The
 * fact counts even if it is misspelt, or was answered "no". @text may be NULL. */
void safeguard_case_fill_trial (SafeguardCase *trial, SafeguardCase *from, const char *text);
