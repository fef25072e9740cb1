/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Gives an id to the words in a message that the command replaces with advice of its own.
 *
 * The library's messages never name a shell command or option. An issue takes a message and a
 * remedy that have hints in them, and its public getters return the library's words. */
#pragma once

#include "safeguard-issue-private.h"

#define SAFEGUARD_HINT_START "\x0e"
#define SAFEGUARD_HINT_WORDS "\x1f"
#define SAFEGUARD_HINT_END "\x0f"

/* Both are string literals. src/cli/safeguard-cli-hints.def has the command's words for @id. */
#define SAFEGUARD_HINT(id, words)                                                                  \
  SAFEGUARD_HINT_START id SAFEGUARD_HINT_WORDS words SAFEGUARD_HINT_END
#define SAFEGUARD_HINT_SCHEMA SAFEGUARD_HINT ("event-schema", "the event's schema")
#define SAFEGUARD_HINT_GIVE_VALUE SAFEGUARD_HINT ("give-value", "Give a value for the field.")

/* The key of object data on a report's summary. It is a GPtrArray of the lines, with their hints.
 */
#define SAFEGUARD_HINTED_LINES "safeguard-hinted-lines"

/* Appends the text to show for the hint @id. @words are the library's. */
typedef void (*SafeguardWriteHint) (GString *text, const char *id, const char *words);

/* Returns the text to show. If @write is NULL, it has the library's words. (transfer full) */
char *safeguard_hints_fill (const char *hinted, SafeguardWriteHint write);

/* Use these to copy text into another issue, so that its hints are kept. */
const char *safeguard_issue_peek_hinted_message (SafeguardIssue *self);
/* The usual remedy of a code is one hint, whose id is the code. (transfer full) */
char *safeguard_issue_dup_hinted_remedy (SafeguardIssue *self);
/* Before @self is shared: gives it the remedy that was set for @other, if any. */
void safeguard_issue_copy_remedy (SafeguardIssue *self, SafeguardIssue *other);
