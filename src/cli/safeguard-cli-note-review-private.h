/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks for the review of a note in a stored record. */
#pragma once

#include "safeguard-cli-private.h"

/* The command that answers @step, a next step for `note-reviewed`, or NULL. (transfer full) */
char *safeguard_cli_make_review_command (JsonObject *step);
/* If a task now asks about what was confirmed from the note @id, puts that question at a terminal
 * and saves the answer. Returns a sentence that starts with a space and says what was added, or how
 * to answer later. Returns NULL if there is no such task. (transfer full) */
char *safeguard_cli_ask_about_confirmation (SafeguardCommand *command, const char *id);
