/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* `safeguard policy wording`: the wording of a document, for an overlay to change. */
#include "safeguard-cli-private.h"

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  g_string_append (page->text, safeguard_json_text (answer, "yaml"));
}

static int
run (SafeguardCommand *command)
{
  if (!safeguard_command_check_arguments (command, 1, 1))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);
  g_autofree char *name = g_utf8_make_valid (command->rest[0], -1);

  command->prints_file = TRUE;
  command->arguments[0] = (SafeguardCliArgument){"name", "NAME"};
  safeguard_command_add (request, "name", name);

  return safeguard_command_ask (command, request, NULL, print);
}

const SafeguardCliVerb safeguard_cli_policy_wording = {
    .name = "policy wording",
    .ask = "policy-wording",
    .arguments = "NAME",
    .summary = "print a document's wording, to change in an overlay",
    .details = "NAME is a document, such as minutes, or common for the wording that they all\n"
               "share. Copy the lines that you want to change into an overlay.\n\n"
               "Examples:\n"
               "  safeguard policy wording common",
    .options = {safeguard_cli_json_options},
    .run = run,
};
