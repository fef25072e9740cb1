/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Answers JSON requests, one per line, for a program that keeps the command running. */
#include <stdio.h>
#include <string.h>

#include "safeguard-cli-packs-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-json-private.h"
#include "safeguard-request-private.h"

/* Reads a line without its ending. An oversized line is cut, and the parser then rejects it.
 * Returns FALSE at the end of input. */
static gboolean
read_line (FILE *input, GString *line)
{
  int letter;

  g_string_truncate (line, 0);
  while ((letter = getc (input)) != EOF && letter != '\n')
    if (line->len <= SAFEGUARD_DOCUMENT_MAX_BYTES)
      g_string_append_c (line, (char)letter);

  return letter != EOF || line->len > 0;
}

static char *
answer_line (SafeguardDoor *door, const GString *line)
{
  const SafeguardAside nothing = {0};
  g_autoptr (GError) error = NULL;
  g_autofree char *decoded = NULL;
  const char *text = line->str;
  gsize length = line->len;

  return safeguard_encoding_decode ("request", &text, &length, &decoded, &error)
             ? safeguard_door_answer_in_a_line (door, text, &nothing)
             : safeguard_door_refuse_in_a_line (door, safeguard_cli_peek_packs (), error, line->str,
                                                line->len, &nothing);
}

static int
run_serve (SafeguardCommand *command)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_command_load (command, &error);
  g_autoptr (SafeguardDoor) door = catalogue != NULL ? safeguard_door_new (catalogue) : NULL;
  g_autoptr (GString) line = g_string_new (NULL);

  if (door == NULL)
    {
      safeguard_cli_print_error (error);
      return SAFEGUARD_EXIT_REFUSED;
    }
  while (read_line (stdin, line))
    {
      if (line->str[strspn (line->str, " \t\r")] == '\0' && strlen (line->str) == line->len)
        continue;

      g_autofree char *answer = answer_line (door, line);

      /* Flush, because the caller waits for each answer. */
      if (puts (answer) == EOF || fflush (stdout) != 0)
        return SAFEGUARD_EXIT_REFUSED;
    }

  return SAFEGUARD_EXIT_ANSWERED;
}

const SafeguardCliVerb safeguard_cli_serve = {
    .name = "serve",
    .arguments = "",
    .summary = "answer JSON requests from standard input",
    .details = "Reads one request per line and prints one answer per line, in the same order,\n"
               "until the input ends. A request that fails gets {\"error\": {...}} and does not\n"
               "affect the others. The packs are only read once.\n\n"
               "Examples:\n"
               "  echo '{\"safeguard-request\": 1, \"verb\": \"policy-list\"}' | safeguard serve",
    .options = {safeguard_cli_packs_options, safeguard_cli_json_options},
    .run = run_serve,
};
