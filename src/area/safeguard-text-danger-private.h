/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-kind-private.h"

/* Puts a notice first if the free text of an event may describe immediate danger, unless the danger
 * is already confirmed. The words are only a sign, so the rest of the summary does not change. */
void safeguard_text_danger_add_notice (const SafeguardContext *context,
                                       SafeguardSummaryParts *parts);
/* Whether an event of a concern or incident may describe danger, and nobody has since recorded that
 * there is none. */
gboolean safeguard_text_danger_is_unchecked (const SafeguardContext *context);
/* Adds the notice. While the danger is unchecked, it also makes checking the first thing to do. */
void safeguard_text_danger_summarise (const SafeguardContext *context,
                                      SafeguardSummaryParts *parts);
gboolean safeguard_text_describes_danger (const char *text);
