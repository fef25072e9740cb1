/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rewords the library's errors to name the command or option that helps. */
#include "safeguard-cli-hints-private.h"

char *
safeguard_cli_with_hints (const char *text)
{
  GString *reworded = g_string_new (text);

#define HINT(library, command) g_string_replace (reworded, library, command, 1);
#include "safeguard-cli-hints.def"
#undef HINT

  return g_string_free (reworded, FALSE);
}

static void
reword (JsonObject *issue, const char *member)
{
  const char *text = safeguard_json_text (issue, member);
  g_autofree char *reworded = text != NULL ? safeguard_cli_with_hints (text) : NULL;

  if (g_strcmp0 (text, reworded) != 0)
    json_object_set_string_member (issue, member, reworded);
}

void
safeguard_cli_add_hints (JsonObject *issue)
{
  reword (issue, "message");
  reword (issue, "remedy");
}
