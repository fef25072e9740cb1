/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-kind-private.h"

/* Puts a notice first if the free text of an event may describe immediate danger, unless the danger
 * is already confirmed. The words are only a sign, so the rest of the summary does not change. */
void safeguard_text_danger_add_notice (const SafeguardContext *context,
                                       SafeguardSummaryParts *parts);
gboolean safeguard_text_describes_danger (const char *text);
