/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-deadline-private.h"
#include "safeguard-cli-record-tables-private.h"
#include "safeguard-cli-first-private.h"
#include "safeguard-cli-note-private.h"

static void
print_all (JsonObject *result, SafeguardPage *page)
{
  g_autofree char *by = safeguard_json_words (result, "by");
  g_autofree char *to = safeguard_json_names (result, "to");

  safeguard_page_heading (page, "Notification");
  safeguard_page_field (page, "notifiable", safeguard_json_text (result, "notifiable"));
  safeguard_page_field (page, "by", by);
  safeguard_page_field (page, "to", to);
  safeguard_page_field (page, "rapid review", safeguard_json_text (result, "rapid_review_answer"));
}

static void
print_rest (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *result = safeguard_json_object (answer, "result");
  gboolean has_details = command->explain && !safeguard_cli_is_outside_england (answer);

  if (has_details)
    print_all (result, page);
  safeguard_cli_print_ruling (command, answer, page);
  if (!has_details)
    return;

  safeguard_page_heading (page, "Criteria");
  safeguard_cli_print_rows (result, "trace", NULL, page);
}

/* The count of the lines that were cut, and the area's rules. */
#define FOOTER_LINES 2

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  safeguard_cli_print_suggestions (command, answer, page, print_rest);
  if (command->explain || safeguard_page_count_lines (page, 0) <= safeguard_page_get_height (page))
    return;

  /* A death can have so many steps that there is no room for blank lines, or for every question.
   * The steps and a note's suggestions are never cut. */
  g_string_replace (page->text, "\n\n", "\n", 0);
  if (json_object_has_member (answer, "suggested"))
    return;
  if (safeguard_page_is_on_short_terminal (page)
      || page->n_advice_lines + FOOTER_LINES > SAFEGUARD_FIRST_SCREEN)
    safeguard_page_cut (page, 0);
  else if (safeguard_page_count_lines (page, 0) > SAFEGUARD_FIRST_SCREEN)
    {
      /* The questions go, but not the line that says which rules were used. */
      safeguard_page_cut (page, 1);
      safeguard_cli_print_policy (answer, page);
    }
}

static int
run (SafeguardCommand *command)
{
  if (!safeguard_cli_check_answers (command))
    return SAFEGUARD_EXIT_MISUSED;
  safeguard_cli_speak_for_now (command);
  if (command->rest != NULL && safeguard_cli_is_note (command->rest))
    return safeguard_cli_ask_note (command, print);

  return safeguard_command_ask_record (command, print);
}

const SafeguardCliVerb safeguard_cli_incident = {
    .name = "incident",
    .ask = "incident",
    .arguments = "FILE",
    .summary = "whether a serious incident is notifiable, to whom and by when",
    .details
    = "You can give a note in your own words instead of FILE. A note only suggests\n"
      "facts, so the answer is provisional until you confirm them. At a terminal you\n"
      "are asked about each one. Otherwise use --confirm and --reject.\n\n"
      "FILE contains the facts of the incident. Any fact that you leave out is treated\n"
      "as unknown:\n"
      "  {\"aware\": {\"local-authority\": TIME, \"partners\": TIME}, \"notified\": TIME,\n"
      "   \"present\": [FACT...], \"absent\": [FACT...], \"events\": {EVENT: TIME}}\n"
      "To list the facts, run: safeguard policy show --section facts AREA\n\n"
      "FILE can also be a stored record, which names its own area.\n\n"
      "Examples:\n"
      "  safeguard incident \"baby found dead this morning, bruises on his head\"\n"
      "  safeguard incident incident.json\n"
      "  safeguard incident --policy stockport --at 2019-10-11T12:00 --explain incident.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_svg_options, safeguard_cli_force_options,
                safeguard_cli_confirm_options, safeguard_cli_record_tables_options},
    .defaults_to_national = TRUE,
    .run = run,
};
