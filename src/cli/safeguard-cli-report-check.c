/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The figures of a drafted report that disagree with each other. */
#include "safeguard-cli-year-private.h"

#include "safeguard-cli-output-private.h"
#include "safeguard-cli-response-private.h"

static int
print_text (SafeguardResponse *response)
{
  SafeguardSummary *summary = safeguard_response_get_summary (response);
  const char *const *notice = safeguard_summary_get_notices (summary);
  g_autoptr (SafeguardTable) faults = safeguard_response_make_table (response, "faults", NULL);

  safeguard_cli_print_line (stdout, "%s", safeguard_summary_get_headline (summary));
  /* The last notice says what was not checked, and goes below the list. */
  for (; notice[1] != NULL; notice++)
    safeguard_cli_print_line (stdout, "%s", *notice);
  for (guint row = 0; row < safeguard_table_get_n_rows (faults); row++)
    {
      puts ("");
      safeguard_cli_print_line (stdout, "%s", safeguard_cli_get_cell (faults, row, "place"));
      safeguard_cli_print_line (stdout, "  %s", safeguard_cli_get_cell (faults, row, "says"));
    }
  puts ("");
  safeguard_cli_print_line (stdout, "%s", *notice);

  return fflush (stdout) == 0 && !ferror (stdout) ? SAFEGUARD_EXIT_ANSWERED
                                                  : SAFEGUARD_EXIT_REFUSED;
}

static int
run_check (SafeguardCommand *command)
{
  if (!safeguard_command_check_arguments (command, 1, 2))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardJson) request = safeguard_cli_year_begin_request (command, 0);
  g_autoptr (SafeguardResponse) response = safeguard_command_ask_paths (command, request, &error);

  if (response == NULL)
    return safeguard_command_refuse (command, error);

  g_autoptr (SafeguardTable) faults = safeguard_response_make_table (response, "faults", NULL);
  int status = command->json ? safeguard_cli_print_response_json (response) : print_text (response);

  return safeguard_table_get_n_rows (faults) > 0 ? SAFEGUARD_EXIT_REFUSED : status;
}

const SafeguardCliVerb safeguard_cli_report_check = {
    .name = "report check",
    .ask = "report-check",
    .arguments = "DRAFT [LAST-YEAR]",
    .summary = "find figures that disagree in a draft report",
    .details
    = "DRAFT and LAST-YEAR (last year's report) can be Word (.docx), workbook, CSV or\n"
      "HTML files. The command checks totals, percentages, changes, and figures that\n"
      "appear twice, in tables and in sentences. DRAFT can also be plain text (.txt).\n"
      "LAST-YEAR can also be the report.json that safeguard report wrote for that year.\n\n"
      "Examples:\n"
      "  safeguard report check draft-report.html",
    .options = {safeguard_cli_packs_options, safeguard_cli_json_options},
    .run = run_check,
};
