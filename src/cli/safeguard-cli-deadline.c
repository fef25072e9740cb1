/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Helps the commands that show due dates: looks up a finding, and makes --at default to now. */
#include "safeguard-cli-deadline-private.h"

#include "safeguard-cli-day-private.h"

JsonObject *
safeguard_cli_find_finding (JsonObject *answer, const char *code)
{
  return safeguard_json_find (answer, "findings", "code", code);
}

void
safeguard_cli_speak_for_now (SafeguardCommand *command)
{
  if (command->at != NULL || (command->json && command->on != NULL))
    return;
  command->at = safeguard_cli_now ();
  command->at_is_default = TRUE;
}
