/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The commands `may` and `decisions`. */
#include "safeguard-cli-private.h"
#include "safeguard-cli-stored-private.h"

#define MAX_RIGHTS 6

/* "oversee the action plan; sign the report" */
static char *
rights_in_words (JsonObject *result, const char *name)
{
  GString *text = g_string_new (NULL);
  guint told = 0;

  for (guint i = 0; i < safeguard_json_length (result, name); i++)
    {
      JsonObject *right = safeguard_json_element (result, name, i);

      if (!safeguard_json_boolean (right, "forbidden") && safeguard_json_text (right, "gap") == NULL
          && ++told <= MAX_RIGHTS)
        g_string_append_printf (text, "%s%s%s", told > 1 ? "; " : "",
                                safeguard_json_text (right, "words"),
                                safeguard_json_boolean (right, "suggested") ? " (suggested)" : "");
    }
  if (told > MAX_RIGHTS)
    g_string_append_printf (text, "; and %u more", told - MAX_RIGHTS);

  return g_string_free (text, told == 0);
}

static void
print_may (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *result = safeguard_json_object (answer, "result");
  gboolean yes = g_strcmp0 (safeguard_json_text (result, "may"), "yes") == 0;
  g_autofree char *held = yes ? NULL : rights_in_words (result, "said_of_body");

  safeguard_cli_print_summary (answer, page);
  safeguard_page_field (page, "by when", safeguard_json_text (result, "by_when"));
  safeguard_page_field (page, "its powers", held);
  safeguard_cli_print_ruling (command, answer, page);
}

static int
run_may (SafeguardCommand *command)
{
  static const char *const names[] = {"body", "act", "matter"};

  if (!safeguard_command_check_policy (command, 3, 3))
    return SAFEGUARD_EXIT_MISUSED;
  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (!g_utf8_validate (command->rest[i], -1, NULL))
      return safeguard_command_misuse (command,
                                       "'%s' is not valid UTF-8\n"
                                       "Type it again, with the terminal set to UTF-8.",
                                       command->rest[i]);

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    safeguard_command_add (request, names[i], command->rest[i]);

  return safeguard_command_ask (command, request, NULL, print_may);
}

const SafeguardCliVerb safeguard_cli_may = {
    .name = "may",
    .ask = "may",
    .arguments = "BODY ACT MATTER",
    .summary = "whether a board or group may decide, sign or direct something",
    .details = "BODY is a board, group, organisation or member. The answer is only \"no\" if a\n"
               "document forbids the action, reserves it for someone else, or allowed it for a\n"
               "period that has ended. If the documents name someone else for the action, the\n"
               "answer says who. MATTER can also be the recipient of an incident notification.\n\n"
               "Examples:\n"
               "  safeguard may --policy stockport executive sign action-plan\n"
               "  safeguard may --policy salford executive approve annual-report\n"
               "  safeguard may --policy stockport --on 2012-04-02 partnership direct partners",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_on_options, safeguard_cli_known_on_options,
       safeguard_cli_packs_options, safeguard_cli_json_options},
    .defaults_to_national = TRUE,
    .run = run_may,
};

/* --- decisions */

static char *
state_in_words (JsonObject *act, const char *member)
{
  const char *state = safeguard_json_text (act, member);
  static const char *const words[][2] = {{"in-order", "in order"},
                                         {"by-another", "reserved for someone else"},
                                         {"by-nobody", "not recorded who did it"},
                                         {"out-of-order", "too early"},
                                         {"silent", "the documents name nobody for this"},
                                         {"undecided", "not settled"},
                                         {"not-named", "the documents name someone else"},
                                         {"ended", "their role had ended"},
                                         {"forbidden", "not allowed"}};

  for (guint i = 0; i < G_N_ELEMENTS (words); i++)
    if (g_strcmp0 (words[i][0], state) == 0)
      return g_strdup (words[i][1]);

  return g_strdup (state);
}

static void
print_decisions (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {
      {"When", "at", safeguard_json_moment},
      {"Action", "act"},
      {"Subject", "matter", safeguard_json_words},
      {"About", "about"},
      {"By", "by", safeguard_json_words},
      {"", "state", state_in_words},
      {NULL},
  };
  JsonObject *result = safeguard_json_object (answer, "result");

  safeguard_cli_print_summary (answer, page);
  safeguard_page_list (page, NULL, columns, result, "acts");
  safeguard_cli_print_ruling (command, answer, page);
}

static int
run_decisions (SafeguardCommand *command)
{
  if (safeguard_command_reject_stored (
          command, "For the decisions in stored meetings, run 'safeguard year FOLDER --area AREA "
                   "--decisions'. For one record, run 'safeguard show FILE --tables'."))
    return SAFEGUARD_EXIT_REFUSED;

  return safeguard_command_ask_record (command, print_decisions);
}

const SafeguardCliVerb safeguard_cli_decisions = {
    .name = "decisions",
    .ask = "decisions",
    .arguments = "FILE",
    .summary = "whether decisions were made by the right people, in order",
    .details = "FILE lists the decisions and other actions taken. Each event's type is the\n"
               "action:\n"
               "  {\"id\": ID, \"events\": [{\"type\": \"sign\", \"at\": TIME, \"by\": BODY,\n"
               "   \"matter\": MATTER, \"about\": ID}, ...]}\n\n"
               "Examples:\n"
               "  safeguard decisions --policy stockport decisions.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS},
    .defaults_to_national = TRUE,
    .run = run_decisions,
};
