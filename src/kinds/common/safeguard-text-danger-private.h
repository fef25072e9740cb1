/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-kind-private.h"

/* Whether the free text of any event may describe immediate danger. */
gboolean safeguard_text_danger_is_described (const SafeguardContext *context);
/* Whether an event may describe danger, and nobody has since recorded that
 * there is none. */
gboolean safeguard_text_danger_is_unchecked (const SafeguardContext *context);
/* The text of each agency's return that plainly describes present danger and has no answer.
 * (transfer container) */
GPtrArray *safeguard_text_danger_list_returns (const SafeguardContext *context);
/* The set of events that no answer about danger covers. (transfer full) */
GHashTable *safeguard_text_danger_find_unanswered (const SafeguardContext *context);
/* Adds a notice about such text, and an item for each entry that has it. An unchecked entry comes
 * first and keeps the record open. @act is the event that rules out danger. Call it last. */
void safeguard_text_danger_propose (const SafeguardContext *context,
                                    SafeguardPlan *plan,
                                    const char *act);
/* Whether @event describes danger, but all of it is past and may be the incident under review. It
 * still gets a check unless it has a date, or is a decision about the incident. */
gboolean safeguard_text_danger_is_account (const SafeguardContext *context, SafeguardEvent *event);
/* Gives @note a check for danger, because it may describe an emergency. */
void safeguard_text_danger_doubt_note (SafeguardResult *result, SafeguardEvent *note);
/* Whether the set of @events is not empty, and each has an open check for danger. */
gboolean safeguard_text_danger_checks_all (const SafeguardContext *context, GHashTable *events);
