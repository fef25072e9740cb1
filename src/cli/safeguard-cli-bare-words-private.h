/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Shows what to type for words that have no field's name, as in `add FILE child died`. */
#pragma once

#include "safeguard-cli-private.h"

/* Prints the error for the argument of `add` at @position, which has no "=". @change has the fields
 * that could be read. Nothing is saved, and no word is repeated unless it names an event. */
void
safeguard_cli_reject_bare_words (SafeguardCommand *command, JsonObject *change, guint position);
