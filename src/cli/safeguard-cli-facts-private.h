/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the next question for the event `facts`, from the answers so far.
 *
 * The library chooses the questions, for a copy of the record that has those answers. Nothing is
 * saved. */
#pragma once

#include "safeguard-cli-private.h"

typedef struct _SafeguardCliFacts SafeguardCliFacts;

/* @schema is the form of the next step that adds facts to the command's record. */
SafeguardCliFacts *safeguard_cli_facts_new (SafeguardCommand *command, JsonObject *schema);
void safeguard_cli_facts_free (SafeguardCliFacts *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCliFacts, safeguard_cli_facts_free)

/* Chooses the questions again for @change. Returns the answer if that is an error, and otherwise
 * NULL. (transfer full) */
JsonObject *safeguard_cli_facts_update (SafeguardCliFacts *self, JsonObject *change);
/* The short form's question whose options are the signs of harm, or NULL. Each question is given
 * only once. (transfer none) */
JsonObject *safeguard_cli_facts_take_signs (SafeguardCliFacts *self);
/* The facts that a new record asks about first, if this record's form leaves them out because they
 * have earlier answers. They then count as asked. (transfer full) */
char **safeguard_cli_facts_take_answered (SafeguardCliFacts *self);
/* The name of the next field, or NULL if there is none. @field gets its schema. Both last until the
 * next update. */
const char *safeguard_cli_facts_take_field (SafeguardCliFacts *self, JsonObject **field);
