/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-private.h"

#include "safeguard-cli-output-private.h"
#include "safeguard-cli-packs-private.h"
#include "safeguard-draft-private.h"
#include "safeguard-file-private.h"

/* The figures of a drafted report that disagree with each other. */

static void
print_json (const SafeguardDraft *draft)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_draft_write (draft, builder);

  g_autofree char *written = safeguard_json_to_text (builder);
  g_autofree char *text = safeguard_cli_add_versions (written);

  puts (text);
}

static void
print_text (const SafeguardDraft *draft)
{
  g_autofree char *headline = safeguard_draft_say_headline (draft);

  safeguard_cli_print_line (stdout, "%s", headline);
  if (draft->reported != NULL)
    safeguard_cli_print_line (stdout, "Figures that %s has under the same year and label: %u.",
                              draft->reported, draft->n_compared);
  for (guint i = 0; i < draft->faults->len; i++)
    {
      const SafeguardYearRemark *fault = &g_array_index (draft->faults, SafeguardYearRemark, i);
      g_autofree char *place = safeguard_cell_place_to_text (&fault->at);

      puts ("");
      safeguard_cli_print_line (stdout, "%s", place);
      safeguard_cli_print_line (stdout, "  %s", fault->says);
    }
  puts ("\nOnly tables are read: check the figures in sentences and pictures yourself.");
}

static int
run_check (SafeguardCommand *command)
{
  if (!safeguard_command_check_arguments (command, 1, 2))
    return SAFEGUARD_EXIT_MISUSED;

  const char *name = command->rest[0], *last_name = command->rest[1];
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) bytes = safeguard_file_read (name, SAFEGUARD_DRAFT_MAX_BYTES + 1, &error);
  g_autoptr (GBytes) last_year
      = bytes != NULL && last_name != NULL
            ? safeguard_file_read (last_name, SAFEGUARD_DRAFT_MAX_BYTES + 1, &error)
            : NULL;
  g_autoptr (SafeguardDraft) draft
      = error == NULL ? safeguard_draft_check (name, bytes, last_name, last_year, &error) : NULL;

  if (draft == NULL)
    return safeguard_command_refuse (command, error);
  (command->json ? print_json : print_text) (draft);

  return fflush (stdout) == 0 && !ferror (stdout) ? SAFEGUARD_EXIT_ANSWERED
                                                  : SAFEGUARD_EXIT_REFUSED;
}

const SafeguardCliVerb safeguard_cli_report_check = {
    .name = "report check",
    .arguments = "DRAFT [LAST-YEAR]",
    .summary = "find figures that disagree in the tables of a draft report",
    .details
    = "DRAFT, and last year's report, are in Word (.docx), a workbook, CSV or HTML. It checks\n"
      "totals, percentages, changes, and figures that stand in two tables. LAST-YEAR may also\n"
      "be the report.json that safeguard report wrote for that year.\n\n"
      "Examples:\n"
      "  safeguard report check draft-report.html",
    .options = {safeguard_cli_packs_options, safeguard_cli_json_options},
    .run = run_check,
};
