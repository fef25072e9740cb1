/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Sends a command's files to safeguard_door_ask(), and prints the response. */
#pragma once

#include "safeguard-cli-private.h"

/* Asks @request about the command's arguments, which are paths, and shows progress on a terminal.
 * It ends the request. (transfer full) */
SafeguardResponse *
safeguard_command_ask_paths (SafeguardCommand *self, SafeguardJson *request, GError **error);
/* The same about other @paths, which end in NULL. (transfer full) */
SafeguardResponse *safeguard_command_ask_about (SafeguardCommand *self,
                                                SafeguardJson *request,
                                                char **paths,
                                                GError **error);

/* Says on standard error which council was used, if --policy named a district or a code. */
void safeguard_cli_print_place (SafeguardResponse *response);

/* These print to standard output, report any error, and return the exit status. */
int safeguard_cli_print_response_json (SafeguardResponse *response);
int safeguard_cli_print_document (SafeguardResponse *response, const char *name);
/* The same, with a byte order mark if Excel will need one. */
int safeguard_cli_print_csv_document (SafeguardResponse *response, const char *name);
