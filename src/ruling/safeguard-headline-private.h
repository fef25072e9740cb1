/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Headlines for answers that are not rulings. */
#pragma once

#include "safeguard-summary-private.h"

/* "no errors", "1 error" or "2 errors". (transfer full) */
char *safeguard_headline_count (gint64 n, const char *one, const char *many);
/* For a module that writes the body of an answer: keeps its headline with @json, for the handler of
 * the request. Call it outside any inner object or list. @caveat goes first, and @citations say
 * whose rule @text is. Both may be NULL. */
void safeguard_headline_keep (SafeguardJson *json,
                              const char *caveat,
                              const char *text,
                              GListModel *citations);
