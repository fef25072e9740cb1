/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The checklist and the tables of a stored record. */
#pragma once

#include "safeguard-cli-private.h"

/* --checklist, --tables, --table and --csv */
extern const GOptionEntry safeguard_cli_record_tables_options[];

/* Whether any of those options was given. */
gboolean safeguard_cli_wants_record_tables (void);
/* Runs instead of the command's own function if one was. Returns the exit status. */
int safeguard_command_show_record_tables (SafeguardCommand *command);
/* Where the library puts the tables while that function runs. Otherwise NULL. */
GPtrArray *safeguard_cli_peek_record_tables (void);
/* Prints the summary of a record's @answer on standard error, if it reports danger. */
void safeguard_cli_print_danger_on_stderr (JsonObject *answer);
