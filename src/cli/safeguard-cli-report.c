/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The yearly report: what it still lacks, and its Word draft, page, workbook and tables. */
#include "safeguard-cli-hints-private.h"
#include "safeguard-cli-scroll-private.h"
#include "safeguard-cli-year-private.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>
#include <unistd.h>

#include "safeguard-cli-output-private.h"
#include "safeguard-cli-response-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-text-private.h"

/* What the id of a table for the public starts with. */
#define PUBLIC "public/"
#define PRIVATE_FILE "report.json"

static struct
{
  char **returns;
  char *period;
  gboolean missing;
  char *output;
} options;

static const GOptionEntry option_entries[] = {
    {"on", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.on,
     "the date of the report (default: today)", "DATE"},
    {"period", 0, 0, G_OPTION_ARG_STRING, &options.period,
     "write a board paper for a quarter or month, such as \"2025-26 Q3\"", "PERIOD"},
    {"returns", 0, 0, G_OPTION_ARG_FILENAME_ARRAY, &options.returns,
     "one of the council's returns, as for safeguard caseload; may be repeated", "FILE"},
    {"missing", 0, 0, G_OPTION_ARG_NONE, &options.missing,
     "list the missing parts, who needs to provide them, and when the report is due", NULL},
    {"output", 'o', 0, G_OPTION_ARG_FILENAME, &options.output,
     "write a Word draft (.docx), the public web page (.html), an internal workbook (.xlsx), or a "
     "folder of CSV files",
     "PATH"},
    {NULL},
};

#define OTHER_SECTIONS "Other missing sections:"

/* (transfer full) */
static char *
name_group (SafeguardTable *contents, guint row)
{
  const char *asked_by = safeguard_cli_get_cell (contents, row, "asked_by");
  gboolean is_required = g_strcmp0 (safeguard_cli_get_cell (contents, row, "force"), "must") == 0;

  return asked_by != NULL
             ? g_strdup_printf ("Missing, and %s by %s:", is_required ? "required" : "expected",
                                asked_by)
             : g_strdup (OTHER_SECTIONS);
}

static void
print_missing_group (SafeguardPage *page, SafeguardTable *contents, const char *heading)
{
  gboolean is_first = TRUE;

  for (guint row = 0; row < safeguard_table_get_n_rows (contents); row++)
    {
      const char *missing = safeguard_cli_get_cell (contents, row, "missing");
      g_autofree char *group = name_group (contents, row);

      if (missing == NULL || !g_str_equal (group, heading))
        continue;

      g_autofree char *item
          = g_strdup_printf ("%s: %s (%s)", safeguard_cli_get_cell (contents, row, "part"), missing,
                             safeguard_cli_get_cell (contents, row, "owed_by"));

      if (is_first)
        safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", heading);
      is_first = FALSE;
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "- ", item);
    }
}

static void
print_missing (SafeguardPage *page, SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) contents = safeguard_response_make_table (response, "contents", NULL);
  g_autoptr (GHashTable) printed = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint row = 0; row < safeguard_table_get_n_rows (contents); row++)
    {
      g_autofree char *group = name_group (contents, row);

      if (safeguard_cli_get_cell (contents, row, "asked_by") != NULL
          && g_hash_table_add (printed, g_strdup (group)))
        print_missing_group (page, contents, group);
    }
  print_missing_group (page, contents, OTHER_SECTIONS);
}

static void
print_questions (SafeguardPage *page, SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) questions
      = safeguard_response_make_table (response, "questions", NULL);
  const guint n = safeguard_table_get_n_rows (questions), max_shown = 5;

  if (n > 0)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                              "Figures in doubt are left out of the report. Run 'safeguard year "
                              "--check' on the same files, and answer these questions:");
  for (guint row = 0; row < MIN (n, max_shown); row++)
    {
      g_autofree char *item
          = g_strdup_printf ("%s: %s", safeguard_cli_get_cell (questions, row, "place"),
                             safeguard_cli_get_cell (questions, row, "asks"));

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "- ", item);
    }
  if (n > max_shown)
    {
      g_autofree char *more = g_strdup_printf ("and %u more", n - max_shown);

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "- ", more);
    }
}

/* Each on a line of its own, however long, so that it can be copied. */
static void
print_approvals (SafeguardPage *page, SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) withheld = safeguard_response_make_table (response, "withheld", NULL);

  if (safeguard_table_get_n_rows (withheld) > 0)
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_STRONG, "",
        "These labels are counted under \"Other\" or left out. If a label is safe to publish, copy "
        "its line into safeguard-year.txt in the same folder as the records:");
  for (guint row = 0; row < safeguard_table_get_n_rows (withheld); row++)
    safeguard_page_whole_line (page, SAFEGUARD_TONE_PLAIN,
                               safeguard_cli_get_cell (withheld, row, "approve_with"));
}

/* In quotation marks, and on one line. */
static void
append_quoted (GString *line, const char *text)
{
  g_auto (GStrv) words = g_strsplit_set (text, " \t\n", -1);
  gsize start = line->len;

  for (char **word = words; *word != NULL; word++)
    if (**word != '\0')
      g_string_append_printf (line, "%s%s", line->len > start ? " " : "“", *word);
  g_string_append (line, "”");
}

/* A GString for each file that has text in the page, or in the CSV files. (transfer full) */
static GPtrArray *
group_by_file (SafeguardTable *published, gboolean is_page)
{
  g_autoptr (GHashTable) by_file = g_hash_table_new (g_str_hash, g_str_equal);
  GPtrArray *lines = g_ptr_array_new_with_free_func (safeguard_gstring_free);
  guint in_tables = (guint)safeguard_table_find_column (published, "in_tables");

  for (guint row = 0; row < safeguard_table_get_n_rows (published); row++)
    {
      if (!is_page && (guint)safeguard_table_get_number (published, row, in_tables) == 0)
        continue;

      const char *text = safeguard_cli_get_cell (published, row, "text");
      const char *file = safeguard_cli_get_cell (published, row, "file");

      if (file == NULL)
        file = "the records";

      GString *line = g_hash_table_lookup (by_file, file);

      if (line != NULL)
        g_string_append (line, "; ");
      else
        {
          line = g_string_append (g_string_new (file), ": ");
          g_hash_table_insert (by_file, (char *)file, line);
          g_ptr_array_add (lines, line);
        }
      if (g_str_equal (safeguard_cli_get_cell (published, row, "basis"), "written"))
        append_quoted (line, text);
      else
        g_string_append (line, text);
    }

  return lines;
}

static gboolean
print_proof (SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) published
      = safeguard_response_make_table (response, "published", NULL);
  g_autoptr (GPtrArray) lines
      = group_by_file (published, !safeguard_cli_year_is_folder (options.output));
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  if (lines->len > 0)
    safeguard_page_paragraph (
        &page, SAFEGUARD_TONE_STRONG, "",
        options.period != NULL
            ? "The paper includes this text from your files:"
            : "The report includes this text from your files. Read it before you publish:");
  for (guint i = 0; i < lines->len; i++)
    safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "- ", ((GString *)lines->pdata[i])->str);
  if (!options.missing)
    print_approvals (&page, response);

  return safeguard_page_close (&page, stdout);
}

static int
print_text (SafeguardResponse *response)
{
  SafeguardSummary *summary = safeguard_response_get_summary (response);
  const GPtrArray *lines = g_object_get_data (G_OBJECT (summary), SAFEGUARD_HINTED_LINES);
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  safeguard_page_mark_headline (&page, SAFEGUARD_TONE_STRONG,
                                safeguard_summary_get_headline (summary));
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_STRONG, "",
                            safeguard_summary_get_headline (summary));
  /* The line after the headline has the due date, which is enough above the list. */
  for (guint i = 1; i < lines->len && (i == 1 || !options.missing || options.period != NULL); i++)
    {
      g_autofree char *notice = safeguard_hints_fill (lines->pdata[i], safeguard_cli_write_hint);

      safeguard_page_paragraph (&page, SAFEGUARD_TONE_PLAIN, "", notice);
    }
  if (options.missing)
    {
      print_missing (&page, response);
      print_questions (&page, response);
      safeguard_cli_report_print_totals (&page, response);
      print_approvals (&page, response);
    }
  else if (options.output == NULL)
    safeguard_page_paragraph (
        &page, SAFEGUARD_TONE_FAINT, "",
        options.period != NULL
            ? "Use --missing to see what to answer or approve, or --output paper.docx to write it."
            : "Use --missing to see what to add or approve, or --output draft.docx to write it.");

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
is_draft (const char *path, SafeguardResponse *response)
{
  g_autoptr (JsonParser) parser = json_parser_new ();
  g_autoptr (SafeguardTable) about = safeguard_response_make_table (response, "about", NULL);
  g_autoptr (JsonNode) own
      = json_node_init_string (json_node_alloc (), safeguard_cli_get_cell (about, 0, "year"));
  JsonNode *root
      = json_parser_load_from_file (parser, path, NULL) ? json_parser_get_root (parser) : NULL;
  JsonObject *old
      = root != NULL && JSON_NODE_HOLDS_OBJECT (root) ? json_node_get_object (root) : NULL;
  JsonNode *year = old != NULL ? json_object_get_member (old, "year") : NULL;

  return year != NULL && json_object_has_member (old, "contents") && json_node_equal (year, own);
}

/* A user's attendance.csv has the same name as ours. Only ours starts with a byte order mark and
 * our quoted heading, until a spreadsheet saves it. */
static gboolean
is_our_table (const char *path, const char *own)
{
  gsize n = strcspn (own, ",");
  g_autoptr (GBytes) old = safeguard_cli_peek_file (path);

  return old != NULL && g_bytes_get_size (old) >= n
         && memcmp (g_bytes_get_data (old, NULL), own, n) == 0;
}

/* An empty table has no file, so its file from an earlier draft is removed. */
static void
add_table (SafeguardCliFiles *files,
           const char *folder,
           SafeguardResponse *response,
           const char *id)
{
  g_autoptr (SafeguardTable) table = safeguard_response_make_table (response, id, NULL);
  g_autofree char *name = g_strconcat (id + strlen (PUBLIC), ".csv", NULL);
  g_autofree char *path = g_build_filename (folder, name, NULL);
  g_autofree char *rows = safeguard_table_to_csv (table);
  /* Without the mark a spreadsheet misreads what is not ASCII. */
  char *text = g_strconcat ("\xef\xbb\xbf", rows, NULL);
  g_autoptr (GBytes) content = g_bytes_new_take (text, strlen (text));

  if (safeguard_table_get_n_rows (table) > 0)
    safeguard_cli_files_add_unsealed (files, name, content, SAFEGUARD_CLI_PUBLIC);
  else if (is_our_table (path, text))
    safeguard_cli_files_add_unsealed (files, name, NULL, SAFEGUARD_CLI_PUBLIC);
}

/* People send the folder of tables whole, so the private file goes beside it. (transfer full) */
static char *
name_private_folder (const char *folder)
{
  g_autofree char *whole = g_canonicalize_filename (folder, NULL);
  g_autofree char *path = g_strconcat (whole, "-private", NULL);
  g_autoptr (GFile) here = g_file_new_for_path (".");
  g_autoptr (GFile) file = g_file_new_for_path (path);
  char *relative = g_file_get_relative_path (here, file);

  return relative != NULL ? relative : g_steal_pointer (&path);
}

/* Fails if @path would be read as a record, or has something other than this year's draft. */
static gboolean
check_draft (const SafeguardCommand *command,
             const char *path,
             SafeguardResponse *response,
             GError **error)
{
  if (!safeguard_cli_year_check_apart (path, command->rest, error))
    return FALSE;
  /* A report beside the records is opened in case it is last year's. */
  if (is_draft (path, response))
    safeguard_cli_forget_input (path);
  else if (!command->force && has_content (path))
    return safeguard_output_fail (path, "it is not a draft of this year's report",
                                  "Name another folder, or use --force to replace it.", error);

  return TRUE;
}

static gboolean
make_private_folder (const char *folder, GError **error)
{
  g_autofree char *name = g_filename_display_name (folder);

  if (g_mkdir_with_parents (folder, 0777) == 0 && g_access (folder, W_OK) == 0)
    return TRUE;
  safeguard_error_set_with_remedy (
      error, SAFEGUARD_ERROR_FILE_UNWRITABLE, &(SafeguardPlace){.source = name},
      "Run the command again with --json instead of --output, and save the answer as " PRIVATE_FILE
      " outside the folder of tables.",
      "the tables were written, but " PRIVATE_FILE " was not, and next year's report needs it: %s",
      g_strerror (errno));

  return FALSE;
}

/* People may be able to write in the folder but not beside it. They still get the tables, and
 * @private_error is set. */
static gboolean
save_tables (const SafeguardCommand *command,
             SafeguardResponse *response,
             GError **private_error,
             GError **error)
{
  g_autofree char *private_folder = name_private_folder (options.output);
  g_autofree char *draft = g_build_filename (private_folder, PRIVATE_FILE, NULL);
  g_autofree char *stray = g_build_filename (options.output, PRIVATE_FILE, NULL);

  if (!check_draft (command, stray, response, error)
      || !check_draft (command, draft, response, error))
    return FALSE;

  g_autoptr (GBytes) json = safeguard_response_make_document (response, PRIVATE_FILE, error);
  g_autoptr (SafeguardCliFiles) tables = safeguard_cli_files_new (command, options.output);
  g_autoptr (SafeguardCliFiles) private_files = safeguard_cli_files_new (command, private_folder);

  if (json == NULL)
    return FALSE;
  safeguard_cli_files_add_unsealed (private_files, PRIVATE_FILE, json, SAFEGUARD_CLI_PRIVATE);
  if (g_file_test (stray, G_FILE_TEST_EXISTS))
    safeguard_cli_files_add_unsealed (tables, PRIVATE_FILE, NULL, SAFEGUARD_CLI_PRIVATE);
  for (const char *const *id = safeguard_response_get_table_ids (response); *id != NULL; id++)
    if (g_str_has_prefix (*id, PUBLIC))
      add_table (tables, options.output, response, *id);

  return safeguard_cli_files_check (tables, error)
         && (!make_private_folder (private_folder, private_error)
             || safeguard_cli_files_save (private_files, error))
         && safeguard_cli_files_save (tables, error);
}

/* The returns go last, because the request means the later of two files with one name.
 * (transfer full) */
static SafeguardResponse *
ask (SafeguardCommand *command, SafeguardDayNumber on, GError **error)
{
  g_autoptr (SafeguardJson) request = safeguard_cli_year_begin_request (command, on);
  g_autoptr (GPtrArray) paths = g_ptr_array_new ();

  for (char **path = command->rest; *path != NULL; path++)
    g_ptr_array_add (paths, *path);
  safeguard_command_add (request, "year", command->year);
  safeguard_command_add (request, "period", options.period);
  safeguard_json_begin_list (request, "returns");
  for (char **path = options.returns; path != NULL && *path != NULL; path++)
    {
      g_autoptr (SafeguardInput) input = safeguard_input_new_for_path (*path);

      safeguard_json_put_text (request, safeguard_input_get_name (input));
      g_ptr_array_add (paths, *path);
    }
  safeguard_json_end_array (request);
  g_ptr_array_add (paths, NULL);

  return safeguard_command_ask_about (command, request, (char **)paths->pdata, error);
}

/* A total may disagree with the sheets, so the files are read again after each round of answers.
 * (transfer full) */
static SafeguardResponse *
ask_with_totals (SafeguardCommand *command, SafeguardDayNumber on, GError **error)
{
  g_autoptr (GHashTable) asked = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  while (TRUE)
    {
      g_autoptr (SafeguardResponse) response = ask (command, on, error);

      if (response == NULL || !safeguard_cli_report_ask_totals (response, asked))
        return g_steal_pointer (&response);
    }
}

static gboolean
is_word (const char *path)
{
  return !safeguard_cli_year_is_folder (path) && safeguard_cli_has_ending (path, ".docx");
}

static gboolean
save_word (const SafeguardCommand *command, SafeguardResponse *response, GError **error)
{
  if (!safeguard_cli_year_check_apart (options.output, command->rest, error))
    return FALSE;

  g_autoptr (GBytes) file = safeguard_response_make_document (response, "report.docx", error);

  return file != NULL
         && safeguard_cli_save (command, options.output, file,
                                safeguard_response_is_document_private (response, "report.docx")
                                    ? SAFEGUARD_CLI_PRIVATE
                                    : SAFEGUARD_CLI_PUBLIC,
                                error);
}

static int
save (SafeguardCommand *command, SafeguardResponse *response)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GError) private_error = NULL;
  gboolean is_folder = safeguard_cli_year_is_folder (options.output);
  gboolean is_workbook = !is_folder && safeguard_cli_has_ending (options.output, ".xlsx");

  if (is_folder ? !save_tables (command, response, &private_error, &error)
      : is_word (options.output)
          ? !save_word (command, response, &error)
          : !safeguard_cli_year_save_file (command, response, "report", options.output, &error))
    {
      safeguard_cli_print_error (error);
      return SAFEGUARD_EXIT_REFUSED;
    }
  if (private_error != NULL)
    {
      if (!command->json)
        print_proof (response);
      fflush (stdout);
      safeguard_cli_print_error (private_error);
      return SAFEGUARD_EXIT_REFUSED;
    }
  if (command->json)
    return SAFEGUARD_EXIT_ANSWERED;

  g_autofree char *private_folder = is_folder ? name_private_folder (options.output) : NULL;
  g_autofree char *kept
      = is_folder
            ? g_strdup_printf (". Keep %s for next year, but do not publish it", private_folder)
            : NULL;

  safeguard_cli_print_line (stdout, "Wrote %s%s.", options.output,
                            is_folder                               ? kept
                            : is_workbook || options.period != NULL ? ". Do not publish it"
                            : is_word (options.output)
                                ? ". Replace its highlighted prompts before you publish it"
                                : "");

  return is_workbook || print_proof (response) ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

static int
run_report (SafeguardCommand *command)
{
  SafeguardDayNumber on;

  if (options.output != NULL && !is_word (options.output)
      && !safeguard_cli_year_is_output (options.output))
    return safeguard_command_misuse (
        command, "--output cannot write this kind of file\n"
                 "Give a Word file (.docx), a web page (.html), a workbook (.xlsx) or a folder.");
  if (options.period != NULL && command->year != NULL)
    return safeguard_command_misuse (
        command, "--period cannot be used with --year\n"
                 "Give --period for a board paper, or --year for the yearly report.");
  if (options.period != NULL && options.output != NULL
      && safeguard_cli_year_is_folder (options.output))
    return safeguard_command_misuse (
        command, "a board paper cannot be written as a folder of public tables\n"
                 "Give a Word file (.docx), a web page (.html) or a workbook (.xlsx).");
  if (!safeguard_command_check_arguments (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;

  int status = safeguard_cli_year_read_date (command, &on);

  if (status != SAFEGUARD_EXIT_ANSWERED)
    return status;

  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResponse) response
      = options.missing && !command->json && safeguard_cli_can_interview ()
            ? ask_with_totals (command, on, &error)
            : ask (command, on, &error);

  if (response == NULL)
    return safeguard_command_refuse (command, error);
  status = command->json ? safeguard_cli_print_response_json (response) : print_text (response);
  fflush (stdout);
  if (command->guesses != NULL)
    safeguard_cli_print_line (stderr, "%s.", command->guesses->str);
  safeguard_cli_print_place (response);

  return options.output == NULL || save (command, response) == SAFEGUARD_EXIT_ANSWERED
             ? status
             : SAFEGUARD_EXIT_REFUSED;
}

const SafeguardCliVerb safeguard_cli_report = {
    .name = "report",
    .ask = "report",
    .arguments = "FILE-OR-FOLDER...",
    .summary = "draft the yearly (annual) report from your own records",
    .details = "Give the same files as for safeguard year. Put the written sections in the same\n"
               "folder: foreword.txt, effect.txt, scrutineer.txt, and one for each agency, such\n"
               "as police.txt. They can also be Word (.docx) files.\n\n"
               "The Word draft has highlighted prompts where people must write. The Word draft,\n"
               "the web page and the CSV files are for publication. The --json output,\n"
               "report.json and the workbook are for the business unit only. A label that\n"
               "libsafeguard does not recognise is published only if you approve it. --missing\n"
               "shows you how. It also asks for finance's totals, to check the money.\n\n"
               "With --period, it writes a short paper for the board instead. That is not for\n"
               "publication.\n\n"
               "Examples:\n"
               "  safeguard report office --year 2025-26\n"
               "  safeguard report office --year 2025-26 --missing\n"
               "  safeguard report office --year 2025-26 --output draft.docx\n"
               "  safeguard report office --period \"2025-26 Q3\" --output paper.docx",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_packs_options, safeguard_cli_json_options,
       safeguard_cli_year_options, option_entries, safeguard_cli_force_options},
    .run = run_report,
};
