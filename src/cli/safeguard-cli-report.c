/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-year-private.h"

#include <glib/gstdio.h>
#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-output-private.h"
#include "safeguard-cli-packs-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-json-large-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-report-labels-private.h"
#include "safeguard-report-proof-private.h"
#include "safeguard-request-private.h"

/* The yearly report: what it still lacks, and its page, workbook and tables. */

static struct
{
  char **returns;
  gboolean missing;
  char *output;
} options;

static const GOptionEntry option_entries[] = {
    {"on", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.on,
     "the day on which the report is made (default: today)", "DAY"},
    {"returns", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &options.returns,
     "a return of the council, as for safeguard caseload; may be repeated", "FILE"},
    {"missing", 0, 0, G_OPTION_ARG_NONE, &options.missing,
     "what is still owed, by whom, and when the report is due", NULL},
    {"output", 'o', 0, G_OPTION_ARG_FILENAME, &options.output,
     "the public page (.html), the office's workbook (.xlsx), or a folder of CSV", "PATH"},
    {NULL},
};

/* (transfer full) */
static char *
to_json (const SafeguardYearlyReport *report)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_json_begin_object (builder);
  safeguard_report_write (report, builder);
  safeguard_door_add_version (safeguard_cli_peek_packs (), builder);

  char *text = safeguard_json_to_text (builder);
  gsize length = strlen (text);

  /* The text may be too long to copy. */
  text = g_realloc (text, length + sizeof "\n");
  memcpy (text + length, "\n", sizeof "\n");

  return text;
}

static int
print_json (const SafeguardYearlyReport *report)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new_stream (stdout);

  safeguard_json_begin_object (builder);
  safeguard_report_write (report, builder);
  safeguard_door_add_version (safeguard_cli_peek_packs (), builder);

  return safeguard_json_end_stream (builder) ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

static void
print_missing (SafeguardPage *page, const SafeguardYearlyReport *report)
{
  for (guint i = 0; i < report->sections->len; i++)
    {
      const SafeguardReportSection *section
          = &g_array_index (report->sections, SafeguardReportSection, i);

      if (section->missing == NULL)
        continue;

      g_autofree char *said
          = g_strconcat (section->title, ": ", section->missing, ". Owed by: ", section->owed_by,
                         section->asked_by != NULL ? ". Asked for by: " : "",
                         section->asked_by != NULL ? section->asked_by : "", ".", NULL);

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "- ", said);
    }
}

/* Each on a line of its own, however long, so that it can be copied. */
static void
print_approvals (SafeguardPage *page, const GArray *withheld)
{
  if (withheld->len > 0)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                              "These labels are counted under \"Other\" or left out. If one is "
                              "safe to publish, copy its line into " SAFEGUARD_YEAR_MAPPING
                              " beside the records:");
  for (guint i = 0; i < withheld->len; i++)
    {
      g_autofree char *line
          = safeguard_label_to_approval (g_array_index (withheld, SafeguardReportText, i).text);

      safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, line);
    }
}

static gboolean
print_proof (const SafeguardCommand *command, const SafeguardYearlyReport *report)
{
  g_autoptr (GPtrArray) lines = safeguard_report_proof_list_published (
      report->proof, !safeguard_cli_year_is_folder (options.output));
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  if (lines->len > 0)
    safeguard_page_paragraph (&page, SAFEGUARD_TONE_STRONG, "",
                              "It has this text from your files. Read it before you publish:");
  for (guint i = 0; i < lines->len; i++)
    safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "- ", lines->pdata[i]);
  if (!options.missing)
    print_approvals (&page, report->proof->withheld);

  return safeguard_page_close (&page, stdout);
}

static int
print_text (const SafeguardCommand *command, const SafeguardYearlyReport *report)
{
  g_autoptr (GPtrArray) lines = safeguard_report_summarise (report);
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  /* The headline and the due day are enough above the list. */
  for (guint i = 0; i < (options.missing ? 2 : lines->len); i++)
    safeguard_page_paragraph (&page, i == 0 ? SAFEGUARD_TONE_STRONG : SAFEGUARD_TONE_PLAIN, "",
                              lines->pdata[i]);
  if (options.missing)
    {
      print_missing (&page, report);
      print_approvals (&page, report->proof->withheld);
    }
  else if (options.output == NULL)
    safeguard_page_paragraph (
        &page, SAFEGUARD_TONE_FAINT, "",
        "More: --missing lists what to add or approve; --output report.html writes it.");

  return safeguard_page_close (&page, stdout) ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

static gboolean
has_content (const char *path)
{
  GStatBuf file;

  return g_stat (path, &file) == 0 && file.st_size > 0;
}

/* Whether it is an earlier draft of this year's report. Last year's is needed for this one. */
static gboolean
is_draft (const char *path, const SafeguardYearlyReport *report)
{
  g_autoptr (JsonParser) parser = json_parser_new ();
  g_autofree char *text = safeguard_financial_year_to_text ((gint)report->year);
  g_autoptr (JsonNode) own = json_node_init_string (json_node_alloc (), text);
  JsonNode *root
      = json_parser_load_from_file (parser, path, NULL) ? json_parser_get_root (parser) : NULL;
  JsonObject *old
      = root != NULL && JSON_NODE_HOLDS_OBJECT (root) ? json_node_get_object (root) : NULL;
  JsonNode *year = old != NULL ? json_object_get_member (old, "year") : NULL;

  return year != NULL && json_object_has_member (old, "contents") && json_node_equal (year, own);
}

/* (transfer full) */
static char *
to_csv (const SafeguardListing *listing)
{
  g_autofree char *rows = safeguard_listing_to_csv (listing);

  /* Without the mark a spreadsheet misreads what is not ASCII. */
  return g_strconcat ("\xef\xbb\xbf", rows, NULL);
}

/* An office's own attendance.csv has the name of one of ours, but not its first heading with the
 * mark and the quotes; nor has one of ours that a spreadsheet saved. */
static gboolean
is_our_table (const char *path, const SafeguardListing *listing)
{
  g_autofree char *own = to_csv (listing);
  gsize n = strcspn (own, ",");
  g_autoptr (GMappedFile) old
      = g_file_test (path, G_FILE_TEST_IS_REGULAR) ? g_mapped_file_new (path, FALSE, NULL) : NULL;

  return old != NULL && g_mapped_file_get_length (old) >= n
         && memcmp (g_mapped_file_get_contents (old), own, n) == 0;
}

/* An empty table has no file, so its file from an earlier draft is removed. */
static void
add_table (SafeguardCliFiles *files, const char *folder, const SafeguardListing *listing)
{
  g_autofree char *name = g_strconcat (listing->id, ".csv", NULL);
  g_autofree char *path = g_build_filename (folder, name, NULL);
  g_autofree char *text = safeguard_listing_get_n_rows (listing) > 0 ? to_csv (listing) : NULL;

  if (text != NULL || is_our_table (path, listing))
    safeguard_cli_files_add_unsealed (files, name, g_steal_pointer (&text), SAFEGUARD_CLI_PUBLIC);
}

static gboolean
save_tables (const SafeguardCommand *command, const SafeguardYearlyReport *report, GError **error)
{
  g_autoptr (GPtrArray) listings = safeguard_report_list_public (report);
  g_autoptr (SafeguardCliFiles) files = safeguard_cli_files_new (command, options.output);
  g_autofree char *mark = g_build_filename (options.output, "report.json", NULL);

  if (!safeguard_cli_year_check_apart (mark, command->rest, error))
    return FALSE;
  /* A report beside the records is opened in case it is last year's. */
  if (is_draft (mark, report))
    safeguard_cli_forget_input (mark);
  else if (!command->force && has_content (mark))
    return safeguard_output_fail (mark, "it is not a draft of this year's report",
                                  "Name another folder, or use --force to replace it.", error);
  safeguard_cli_files_add_unsealed (files, "report.json", to_json (report), SAFEGUARD_CLI_PRIVATE);
  for (guint i = 0; i < listings->len; i++)
    add_table (files, options.output, listings->pdata[i]);

  return safeguard_cli_files_save (files, error);
}

static gboolean
save (const SafeguardCommand *command, const SafeguardYearlyReport *report, GError **error)
{
  if (safeguard_cli_year_is_folder (options.output))
    return save_tables (command, report, error);
  if (!safeguard_cli_has_ending (options.output, ".xlsx"))
    {
      g_autofree char *html = safeguard_report_write_page (report);

      return safeguard_cli_save_text (command, options.output, html, SAFEGUARD_CLI_PUBLIC, error);
    }
  if (!safeguard_cli_year_check_apart (options.output, command->rest, error))
    return FALSE;

  g_autoptr (GError) cause = NULL;
  g_autoptr (GBytes) book = safeguard_report_write_workbook (report, &cause);

  return book != NULL
             ? safeguard_cli_save (command, options.output, book, SAFEGUARD_CLI_PRIVATE, error)
             : safeguard_cli_explain_no_workbook (options.output, cause, error);
}

static gboolean
is_output (const char *output)
{
  return strcmp (output, "-") != 0
         && (safeguard_cli_year_is_folder (output) || safeguard_cli_has_ending (output, ".xlsx")
             || safeguard_cli_has_ending (output, ".html")
             || safeguard_cli_has_ending (output, ".htm"));
}

/* A census is known by its ending; a table of children is named by --returns. */
static void
sort_files (const SafeguardCommand *command, GPtrArray *records, GPtrArray *returns)
{
  for (char **path = command->rest; *path != NULL; path++)
    g_ptr_array_add (safeguard_cli_has_ending (*path, ".xml") ? returns : records, *path);
  for (char **path = options.returns; path != NULL && *path != NULL; path++)
    g_ptr_array_add (returns, *path);
  g_ptr_array_add (records, NULL);
  g_ptr_array_add (returns, NULL);
}

/* "2025" may be either of two. */
static gboolean
check_year (const char *text, GError **error)
{
  g_autoptr (GError) cause = NULL;
  gint year;

  if (text == NULL || safeguard_financial_year_parse (text, &year, &cause))
    return TRUE;

  gint64 typed = g_ascii_strtoll (text, NULL, 10);
  int first = typed > 1978 && typed < 2099 ? (int)typed : 2025;
  g_autofree char *before = safeguard_financial_year_to_text (first - 1);
  g_autofree char *own = safeguard_financial_year_to_text (first);
  g_autofree char *remedy = g_strdup_printf (
      "Write --year %s for the year from April %d, or --year %s for that to March %d.", own, first,
      before, first);
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      cause->code, NULL, safeguard_issue_get_message (safeguard_error_peek_issue (cause)), remedy);

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

static int
run_report (SafeguardCommand *command)
{
  g_autoptr (GError) error = NULL;
  SafeguardReportAsked asked
      = {.area = command->policy, .year = command->year, .today = safeguard_cli_today_number ()};

  if (options.output != NULL && !is_output (options.output))
    return safeguard_command_misuse (command,
                                     "--output is a page (.html), a workbook (.xlsx) or a folder");
  if (!safeguard_command_check_arguments (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;
  if (!check_year (command->year, &error))
    return safeguard_command_refuse (command, error);
  if (command->on != NULL && !safeguard_day_number_parse (command->on, NULL, &asked.today, &error))
    return safeguard_command_refuse (command, error);

  g_autoptr (SafeguardCatalogue) catalogue = safeguard_command_load (command, &error);
  g_autoptr (GPtrArray) records = g_ptr_array_new (), returns = g_ptr_array_new ();

  sort_files (command, records, returns);
  asked.returns = (const char *const *)returns->pdata;
  asked.catalogue = catalogue;

  g_autoptr (SafeguardYearlyReport) report
      = catalogue != NULL ? safeguard_yearly_report_read_paths ((const char *const *)records->pdata,
                                                                &asked, &error)
                          : NULL;

  if (report == NULL)
    return safeguard_command_refuse (command, error);

  int status = command->json ? print_json (report) : print_text (command, report);

  fflush (stdout);
  if (command->guesses != NULL)
    safeguard_cli_print_line (stderr, "%s.", command->guesses->str);
  if (options.output == NULL)
    return status;
  if (!save (command, report, &error))
    {
      safeguard_cli_print_line (stderr, "safeguard: %s", error->message);
      return SAFEGUARD_EXIT_REFUSED;
    }
  if (!command->json)
    safeguard_cli_print_line (
        stdout, "Wrote %s%s.", options.output,
        safeguard_cli_year_is_folder (options.output) ? "; its report.json is not for the public"
        : safeguard_cli_has_ending (options.output, ".xlsx") ? ", which is not for the public"
                                                             : "");
  if (!command->json && !safeguard_cli_has_ending (options.output, ".xlsx")
      && !print_proof (command, report))
    return SAFEGUARD_EXIT_REFUSED;

  return status;
}

const SafeguardCliVerb safeguard_cli_report = {
    .name = "report",
    .arguments = "FILE-OR-FOLDER...",
    .summary = "draft the yearly (annual) report from your own records",
    .details
    = "The files are those of safeguard year. What people write stands beside them: foreword.txt,\n"
      "effect.txt, scrutineer.txt, and one for each agency, such as police.txt; or the same in\n"
      "Word (.docx). The page and the CSV files are for the public; --json, report.json and the\n"
      "workbook are for the office. A label that libsafeguard does not recognise is published "
      "only\n"
      "if you approve it: --missing shows how.\n\n"
      "Examples:\n"
      "  safeguard report office --year 2025-26\n"
      "  safeguard report office --year 2025-26 --missing\n"
      "  safeguard report office --year 2025-26 --output yearly-report.html",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_packs_options, safeguard_cli_json_options,
       safeguard_cli_year_options, option_entries, safeguard_cli_force_options},
    .run = run_report,
};
