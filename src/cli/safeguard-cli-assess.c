/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-deadline-private.h"
#include "safeguard-cli-first-private.h"
#include "safeguard-cli-note-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-cli-record-tables-private.h"

#include <string.h>

#include "safeguard-json-private.h"

static struct
{
  char *reporter;
} options;

static const GOptionEntry option_entries[] = {
    {"as", 0, 0, G_OPTION_ARG_STRING, &options.reporter,
     "your role: teacher, childminder, nurse, professional, police-officer, social-worker, "
     "parent or public",
     "ROLE"},
    {NULL},
};

static void
print_why_not (JsonObject *result, SafeguardPage *page)
{
  JsonObject *levels = safeguard_json_object (result, "why_not");
  g_autoptr (GList) numbers = levels != NULL ? json_object_get_members (levels) : NULL;

  for (GList *number = numbers; number != NULL; number = number->next)
    {
      g_autofree char *heading = g_strdup_printf ("Why not level %s", (const char *)number->data);

      safeguard_page_heading (page, heading);
      safeguard_cli_print_rows (levels, number->data, NULL, page);
    }
}

static void
print_changes (JsonObject *result, SafeguardPage *page)
{
  guint n = safeguard_json_length (result, "smallest_changes");

  if (n > 0)
    safeguard_page_heading (page, "The smallest changes that would give a different level");
  for (guint i = 0; i < n; i++)
    {
      JsonObject *change = safeguard_json_element (result, "smallest_changes", i);
      g_autofree char *first = g_strdup_printf ("  to level %" G_GINT64_FORMAT ": ",
                                                json_object_get_int_member (change, "to"));
      GString *text = g_string_new (NULL);

      for (guint j = 0; j < safeguard_json_length (change, "change"); j++)
        {
          JsonObject *step = safeguard_json_element (change, "change", j);

          g_string_append_printf (text, "%s%s from %s to %s", j == 0 ? "" : ", and ",
                                  safeguard_json_text (step, "fact"),
                                  safeguard_json_text (step, "from"),
                                  safeguard_json_text (step, "to"));
        }
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, first, text->str);
      g_string_free (text, TRUE);
    }
}

static void
print_rest (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  gboolean may_cut = !command->explain && !json_object_has_member (answer, "suggested");

  /* A summary that exactly fills the screen keeps its last line. */
  if (!may_cut || safeguard_page_count_lines (page, 0) != SAFEGUARD_FIRST_SCREEN)
    safeguard_cli_print_ruling (command, answer, page);
  if (may_cut)
    safeguard_page_cut (page, 0);
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *result = safeguard_json_object (answer, "result");

  safeguard_cli_print_suggestions (command, answer, page, print_rest);
  if (!command->explain || safeguard_cli_is_outside_england (answer))
    return;

  safeguard_page_heading (page, "Rules that are met");
  safeguard_cli_print_rows (result, "trace", "yes", page);
  print_why_not (result, page);
  print_changes (result, page);
}

static int
run (SafeguardCommand *command)
{
  const char *file = command->rest != NULL ? command->rest[0] : NULL;

  if (!safeguard_cli_check_answers (command))
    return SAFEGUARD_EXIT_MISUSED;
  safeguard_cli_speak_for_now (command);
  if (file == NULL && safeguard_cli_can_interview ())
    return safeguard_cli_interview (command, print);
  if (file != NULL && safeguard_cli_is_note (command->rest))
    {
      /* Confirming at a terminal needs all the questions. */
      command->first_screen
          = !command->json && !command->explain && !safeguard_cli_can_interview ();
      return safeguard_cli_ask_note (command, print);
    }
  if (file != NULL && command->rest[1] == NULL && safeguard_cli_holds_cases (file))
    return safeguard_cli_judge_cases (command, file);

  command->first_screen = !command->json && !command->explain;

  return safeguard_command_ask_record (command, print);
}

static void
add_reporter (SafeguardJson *request)
{
  safeguard_command_add (request, "reporter", options.reporter);
}

const SafeguardCliVerb safeguard_cli_assess = {
    .name = "assess",
    .ask = "assess",
    .arguments = "[FILE]",
    .summary = "the level of need, the duties towards a child, and what to do now",
    .details
    = "Without FILE, the command asks what you have seen, at the terminal, and suggests\n"
      "a level. It does not save your answers. Without --policy, it uses the national\n"
      "rules, which apply everywhere in England.\n\n"
      "You can give a note in your own words instead of FILE. A note only suggests\n"
      "facts, so the answer is provisional until you confirm them. At a terminal you\n"
      "are asked about each one. Otherwise use --confirm and --reject.\n\n"
      "FILE contains the facts of a contact. Any fact that you leave out is treated as\n"
      "unknown:\n"
      "  {\"date\": DATE, \"present\": [FACT...], \"absent\": [FACT...], \"facts\": {FACT: "
      "VALUE},\n"
      "   \"events\": {EVENT: TIME}, \"judgements\": [{\"level\": N, \"by\": ROLE, \"when\": "
      "DATE,\n"
      "   \"reason\": TEXT}]}\n"
      "To record a decision made after considering signs of harm, give a judgement with\n"
      "{\"duty\": \"early-help\", \"signs\": [FACT...], ...} instead of a level. To say when\n"
      "a sign became known, give its date under \"events\".\n"
      "To list the facts, run: safeguard policy show --section facts AREA\n\n"
      "FILE can also contain a list of cases, or one case per line (JSON Lines). Each\n"
      "case then gets a one-line answer. Or it can be a stored record, which names its\n"
      "own area.\n\n"
      "Examples:\n"
      "  safeguard assess \"baby with a bruise, mum's boyfriend is violent\"\n"
      "  safeguard assess --as teacher --confirm self-harm \"she has been self-harming\"\n"
      "  echo '{\"present\": [\"neglect\"]}' | safeguard assess --policy leeds -\n"
      "  safeguard assess --policy stockport concern.json\n"
      "  safeguard assess --policy stockport --explain concern.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, option_entries, safeguard_cli_confirm_options,
                safeguard_cli_record_tables_options},
    .defaults_to_national = TRUE,
    .add_to_request = add_reporter,
    .run = run,
};
