/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-page-private.h"
#include "safeguard-cli-private.h"

/* Whether a command's arguments are a note, because at least one does not name a file. */
gboolean safeguard_cli_is_note (char *const *rest);
/* Answers a note. At a terminal it first asks about each suggestion. Returns the exit status. */
int safeguard_cli_ask_note (SafeguardCommand *command, SafeguardCliPrint print);
/* Answers a note of what happened and when, for `journey` or `dispute`. Returns the exit status. */
int safeguard_cli_ask_events_note (SafeguardCommand *command, SafeguardCliPrint print);
/* Lists the parts of such a note that were read as events. */
void safeguard_cli_print_events (JsonObject *answer, SafeguardPage *page);
/* Returns FALSE, and reports it, if --confirm or --reject is given without a note. */
gboolean safeguard_cli_check_answers (SafeguardCommand *command);

/* Prints the notices in the member @group of @summary, one paragraph each. */
void safeguard_cli_print_notices (JsonObject *summary, const char *group, SafeguardPage *page);
/* Whether the note states or doubts the fact, and nobody has confirmed or rejected it. */
gboolean safeguard_cli_is_pending (JsonObject *suggestion);
/* The fact that confirms harm or danger which a note only hints at, or NULL if there is none. */
const char *safeguard_cli_find_hinted (JsonObject *answer);
/* Prints the summary, what the notes suggest, and then the rest with @print_rest. Without --explain
 * the list and the rest are shortened to fit the first screen. The advice is never cut. */
void safeguard_cli_print_suggestions (SafeguardCommand *command,
                                      JsonObject *answer,
                                      SafeguardPage *page,
                                      SafeguardCliPrint print_rest);
