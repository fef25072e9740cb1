/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-note-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-whole-number-private.h"

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  g_string_append_printf (page->text, "%s  %s\n", safeguard_json_text (answer, "date"),
                          safeguard_json_text (answer, "text"));
  safeguard_cli_print_notices (safeguard_json_object (answer, "summary"), "other_notices", page);
  for (guint i = 0; i < safeguard_json_length (answer, "days"); i++)
    safeguard_cli_print_day (safeguard_json_element (answer, "days", i), page);
}

/* An argument such as -7, which the parser would take for an option. */
static char *negative;

static void
take_negative (char **words)
{
  guint kept = 0;

  for (guint i = 0; words[i] != NULL; i++)
    if (i > 0 && negative == NULL && words[i][0] == '-' && g_ascii_isdigit (words[i][1]))
      negative = words[i];
    else
      words[kept++] = words[i];
  words[kept] = NULL;
}

/* Makes it the last argument. */
static void
put_back_negative (SafeguardCommand *command)
{
  guint n = command->rest != NULL ? g_strv_length (command->rest) : 0;

  command->rest = g_renew (char *, command->rest, n + 2);
  command->rest[n] = g_steal_pointer (&negative);
  command->rest[n + 1] = NULL;
}

static gboolean
read_number (const char *text, gint64 *number)
{
  return safeguard_whole_number_parse (text, -G_MAXINT, G_MAXINT, number);
}

static int
run (SafeguardCommand *command)
{
  gint64 number = 0;

  if (negative != NULL)
    put_back_negative (command);
  if (!safeguard_command_check_arguments (command, 2, 2))
    return SAFEGUARD_EXIT_MISUSED;

  if (!g_utf8_validate (command->rest[0], -1, NULL))
    return safeguard_command_misuse (command, "an argument is not valid UTF-8\n"
                                              "Type it again, with the terminal set to UTF-8.");

  const char *days = command->rest[1];
  if (!read_number (days, &number))
    return safeguard_command_misuse (command,
                                     "N cannot be '%s'\n"
                                     "Give a whole number of days.",
                                     days);

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  /* Days are counted back from what is still to come. */
  safeguard_command_take_day (
      command, &command->rest[0],
      SAFEGUARD_DATE_NO_TIME | (number < 0 ? SAFEGUARD_DATE_FUTURE : SAFEGUARD_DATE_PAST), NULL);
  safeguard_command_add (request, "date", command->rest[0]);
  safeguard_json_set_name (request, "days");
  safeguard_json_put_integer (request, number);

  return safeguard_command_ask (command, request, NULL, print);
}

const SafeguardCliVerb safeguard_cli_working_days = {
    .name = "working-days",
    .ask = "working-days",
    .arguments = "DATE N",
    .summary = "the date that is N working days after or before DATE",
    .details = "Counts working days in England and Wales, using the published bank holidays.\n"
               "DATE itself is day 0. With --known-on, only the bank holidays announced by that\n"
               "date are used.\n\n"
               "Examples:\n"
               "  safeguard working-days today 15\n"
               "  safeguard working-days 2019-12-20 5\n"
               "  safeguard working-days 2026-04-07 -7\n"
               "  safeguard working-days --known-on 2022-09-07 2022-09-07 15",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_on_options, safeguard_cli_known_on_options,
       safeguard_cli_packs_options, safeguard_cli_json_options, safeguard_cli_explain_options},
    .before_parsing = take_negative,
    .run = run,
};
