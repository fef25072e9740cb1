/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-private.h"
#include "safeguard-cli-record-tables-private.h"
#include "safeguard-cli-stored-private.h"

/* Ways shown on the first screen; --explain has them all. */
#define FIRST_WAYS 3

/* "health: present instead of absent; heads: 4 instead of 3" */
static void
print_missing (SafeguardCommand *command, JsonObject *result, SafeguardPage *page)
{
  guint n = safeguard_json_length (result, "missing");

  if (n > 0)
    safeguard_page_heading (page, "Any one of these would make the meeting quorate");
  for (guint i = 0; i < (command->explain ? n : MIN (n, FIRST_WAYS)); i++)
    {
      JsonObject *way = safeguard_json_element (result, "missing", i);
      GString *text = g_string_new (NULL);

      for (guint j = 0; j < safeguard_json_length (way, "change"); j++)
        {
          JsonObject *step = safeguard_json_element (way, "change", j);
          g_autofree char *fact = safeguard_json_words (step, "fact");

          g_string_append_printf (text, "%s%s: %s instead of %s", j > 0 ? "; " : "", fact,
                                  safeguard_json_text (step, "to"),
                                  safeguard_json_text (step, "from"));
        }
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  + ", text->str);
      g_string_free (text, TRUE);
    }
}

#define MOST_ABSENT 5

/* "the chair; the Lead Member; and 3 more"; NULL if somebody was there for every seat. */
static char *
list_absent (SafeguardCommand *command, JsonObject *result)
{
  guint n = safeguard_json_length (result, "absent");
  guint shown = command->explain || n <= MOST_ABSENT ? n : MOST_ABSENT;
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < shown; i++)
    g_string_append_printf (
        names, "%s%s", i > 0 ? "; " : "",
        safeguard_json_text (safeguard_json_element (result, "absent", i), "name"));
  if (n > shown)
    g_string_append_printf (names, "; and %u more", n - shown);

  return g_string_free (names, n == 0);
}

static void
print_meeting (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn items[] = {
      {"Item", "id"},
      {"Time", "at", safeguard_json_moment},
      {"Quorate", "quorate", safeguard_json_words},
      {NULL},
  };
  JsonObject *result = safeguard_json_object (answer, "result");
  g_autofree char *when = safeguard_json_moment (result, "when");
  g_autofree char *absent = list_absent (command, result);

  safeguard_cli_print_summary (answer, page);
  safeguard_page_field (page, "held on", when);
  safeguard_page_field (page, "absent", absent);
  print_missing (command, result, page);
  safeguard_page_list (page, "Agenda items", items, result, "items");
  safeguard_cli_print_ruling (command, answer, page);
  if (!command->explain)
    return;

  safeguard_page_heading (page, "Quorum rules");
  safeguard_cli_print_rows (result, "trace", NULL, page);
}

static void
print_vote (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *result = safeguard_json_object (answer, "result");
  g_autofree char *pivotal = safeguard_json_names (result, "pivotal");
  g_autofree char *dissent = safeguard_json_names (result, "dissent");

  safeguard_cli_print_summary (answer, page);
  if (dissent != NULL)
    safeguard_page_field (page, "deciding votes", pivotal);
  safeguard_page_field (page, "who disagreed", dissent);
  safeguard_cli_print_ruling (command, answer, page);
  if (!command->explain)
    return;

  safeguard_page_heading (page, "Voting rules");
  safeguard_cli_print_rows (result, "trace", NULL, page);
}

static int
run_meeting (SafeguardCommand *command)
{
  return safeguard_command_ask_record (command, print_meeting);
}

static int
run_vote (SafeguardCommand *command)
{
  if (command->at != NULL && !safeguard_command_take_stored (command))
    return safeguard_command_misuse (
        command, "--at only works with a stored record\n"
                 "Remove --at, and give the time of the vote as \"at\" in the file.");

  return safeguard_command_ask_record (command, print_vote);
}

const SafeguardCliVerb safeguard_cli_meeting = {
    .name = "meeting",
    .ask = "meeting",
    .arguments = "FILE",
    .summary = "whether a meeting was quorate and, if not, who was needed",
    .details
    = "FILE lists who attended. Anyone who is not listed is treated as absent:\n"
      "  {\"body\": BODY, \"at\": TIME, \"present\": [{\"person\": ID, \"agency\": AGENCY,\n"
      "   \"role\": MEMBER, \"as\": \"member|substitute|observer|adviser\", \"for\": MEMBER,\n"
      "   \"authority\": true, \"nominated\": false}, ...],\n"
      "   \"events\": [{\"type\": \"arrived|left\", \"at\": TIME, \"by\": ID}, ...],\n"
      "   \"items\": [{\"id\": ID, \"at\": TIME}, ...]}\n"
      "A substitute only counts if they are recorded as having equivalent authority.\n"
      "With --at, the result is based on who was present at that time.\n"
      "To list the boards and groups, run: safeguard policy show --section governance\n"
      "AREA\n\n"
      "FILE can also be a stored record, which names its own area.\n\n"
      "Examples:\n"
      "  safeguard meeting --policy stockport meeting.json\n"
      "  safeguard meeting --policy stockport --at 2019-10-15T11:30 --explain meeting.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_record_tables_options},
    .run = run_meeting,
};

const SafeguardCliVerb safeguard_cli_vote = {
    .name = "vote",
    .ask = "vote",
    .arguments = "FILE",
    .summary = "the outcome of a vote, and whose vote decided it",
    .details
    = "FILE says how each agency voted. Any vote that you leave out is treated as\n"
      "unknown:\n"
      "  {\"decision\": VOTE, \"at\": TIME,\n"
      "   \"votes\": {AGENCY: \"yes|no|abstain|absent\", ...}, \"conflicts\": [AGENCY...],\n"
      "   \"events\": [{\"type\": \"signed-off\", \"at\": TIME, \"by\": ACTOR}]}\n"
      "To list the kinds of vote and who can vote, run:\n"
      "safeguard policy show --section governance AREA\n\n"
      "FILE can also be a stored record, which names its own area.\n\n"
      "Examples:\n"
      "  safeguard vote --policy cheshire-west-and-chester --on 2019-10-01 vote.json\n"
      "  safeguard vote --policy cheshire-west-and-chester --explain --json vote.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_record_tables_options},
    .run = run_vote,
};
