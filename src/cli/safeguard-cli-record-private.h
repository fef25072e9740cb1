/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-private.h"

/* Whether `show` was given --events. */
gboolean safeguard_cli_wants_events (void);
/* The --owner that `show` was given, or NULL. */
const char *safeguard_cli_get_list_owner (void);
/* The same for --by and --output. */
const char *safeguard_cli_get_list_grouping (void);
const char *safeguard_cli_get_list_workbook (void);
/* NULL unless --output is a folder, in which case there is no workbook. */
const char *safeguard_cli_get_list_folder (void);
/* Prints the `teams` of a diary. */
void safeguard_cli_print_teams (JsonObject *answer, SafeguardPage *page);
void safeguard_cli_print_team (JsonObject *answer, JsonObject *team, SafeguardPage *page);
/* Writes each of them to its own file in @folder. */
gboolean safeguard_cli_save_teams (const SafeguardCommand *command,
                                   JsonObject *answer,
                                   const char *folder,
                                   GError **error);
/* Whether the command is `show`, with a folder, several files or --owner. */
gboolean safeguard_command_shows_many (const SafeguardCommand *command);
/* Lists what is due in them, as text or as CSV. Returns the exit status. */
int safeguard_command_show_many (SafeguardCommand *command, gboolean as_csv);
/* The same as CSV, once the command asks for a diary. */
int safeguard_command_print_due_csv (SafeguardCommand *command);

/* For the help and the usage errors of `safeguard new`. */
#define SAFEGUARD_CLI_KINDS                                                                        \
  "concern, incident, dispute, meeting, fund, audit, risk, partnership or process"
