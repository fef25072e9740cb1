/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Output for the commands that read a user's files themselves. */
#pragma once

#include "safeguard-cli-private.h"

/* Prints @error, as JSON if requested. Returns the exit status. */
int safeguard_command_refuse (SafeguardCommand *command, const GError *error);
/* Returns the exit status. */
int safeguard_cli_print_csv (const char *text);

/* Whether @path ends in @ending, such as ".xlsx", in capitals or not. */
gboolean safeguard_cli_has_ending (const char *path, const char *ending);
