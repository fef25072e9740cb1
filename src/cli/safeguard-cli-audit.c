/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `audit` command: the missing returns and grades in a section 11 or 175 audit. */
#include "safeguard-cli-note-private.h"
#include "safeguard-cli-record-tables-private.h"
#include "safeguard-cli-stored-private.h"

static void
print_audit (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  safeguard_cli_print_summary (answer, page);
  safeguard_cli_print_rest (command, answer, page);
}

static int
run (SafeguardCommand *command)
{
  if (command->rest == NULL || command->rest[0] == NULL || command->rest[1] != NULL)
    return safeguard_command_misuse (command, "audit needs one FILE\n"
                                              "Give the stored record of an audit.");
  /* The library says what is wrong with any other file. */
  safeguard_command_take_stored (command);

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  return safeguard_command_ask (command, request, command->rest[0], print_audit);
}

const SafeguardCliVerb safeguard_cli_audit = {
    .name = "audit",
    .ask = "audit",
    .arguments = "FILE",
    .summary = "the missing returns and grades in a section 11 or 175 audit",
    .details = "FILE is a stored record of the kind 'audit', which names its own area. Its tables\n"
               "are returns, grades, standards, moderation and evidence.\n\n"
               "Examples:\n"
               "  safeguard audit audit.json\n"
               "  safeguard audit --table grades --csv audit.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_record_tables_options},
    .run = run,
};
