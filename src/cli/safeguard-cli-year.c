/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `year` command: a business unit's overdue and upcoming work, and its tables. */
#include "safeguard-cli-year-private.h"

#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-long-table-private.h"
#include "safeguard-cli-output-private.h"
#include "safeguard-cli-response-private.h"

enum
{
#define TABLE(name, id, ...) TABLE_##id,
#define TABLE_OF_GROUP(...)
#include "safeguard-year-tables.def"
  N_TABLE_OPTIONS
};

static struct
{
  char *owner;
  char *group;
  char *agenda;
  gboolean csv;
  char *output;
  char *new_workbook;
  gboolean tables[N_TABLE_OPTIONS];
} options;

static const GOptionEntry option_entries[] = {
    {"on", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.on,
     "show the position at the end of this date (default: today)", "DATE"},
    {"owner", 0, 0, G_OPTION_ARG_STRING, &options.owner, "show only this agency's items", "AGENCY"},
    {"group", 0, 0, G_OPTION_ARG_STRING, &options.group, "show only this group's items", "GROUP"},
    {"agenda", 0, 0, G_OPTION_ARG_STRING, &options.agenda,
     "list the items for this group's next meeting", "GROUP"},
    {"csv", 0, 0, G_OPTION_ARG_NONE, &options.csv, "print one table as CSV (default: --late)",
     NULL},
    {"output", 'o', 0, G_OPTION_ARG_FILENAME, &options.output,
     "write a web page (.html), a workbook (.xlsx), the agenda (.docx), or a folder with a page "
     "for each group",
     "PATH"},
    {"new", 0, 0, G_OPTION_ARG_FILENAME, &options.new_workbook,
     "write an empty workbook for your records", "FILE.xlsx"},
    {NULL},
};

/* Each has the id of its table as its name. */
static const GOptionEntry table_entries[] = {
#define TABLE(name, id, description, ...)                                                          \
  {name, 0, 0, G_OPTION_ARG_NONE, &options.tables[TABLE_##id], description},
#define TABLE_OF_GROUP(...)
#include "safeguard-year-tables.def"
    {NULL},
};

static gboolean
asks_for (const char *id)
{
  for (guint i = 0; i < N_TABLE_OPTIONS; i++)
    if (strcmp (table_entries[i].long_name, id) == 0)
      return options.tables[i];

  return options.agenda != NULL && strcmp (id, "agenda") == 0;
}

static guint
count_tables (void)
{
  guint n = options.agenda != NULL;

  for (guint i = 0; i < N_TABLE_OPTIONS; i++)
    n += options.tables[i] ? 1 : 0;

  return n;
}

/* --- shared with the report */

int
safeguard_cli_year_read_date (SafeguardCommand *command, SafeguardDayNumber *on)
{
  g_autoptr (GError) error = NULL;

  *on = safeguard_cli_today_number ();
  if (command->on != NULL && !safeguard_day_number_parse (command->on, NULL, on, &error))
    return safeguard_command_refuse (command, error);
  if (*on == 0)
    return safeguard_command_misuse (
        command, "today's date is not known, because the Europe/London time zone is not installed\n"
                 "Give the date with --on.");

  return SAFEGUARD_EXIT_ANSWERED;
}

SafeguardJson *
safeguard_cli_year_begin_request (SafeguardCommand *command, SafeguardDayNumber on)
{
  SafeguardJson *request = safeguard_json_new ();

  safeguard_json_begin_object (request);
  safeguard_json_add_integer (request, "safeguard-request", 1);
  safeguard_command_add (request, "verb", command->verb->ask);
  safeguard_command_add (request, "policy", command->policy);
  if (on != 0)
    {
      g_autoptr (GDate) date = g_date_new_julian (on);
      g_autofree char *iso = g_strdup_printf ("%04d-%02u-%02d", g_date_get_year (date),
                                              g_date_get_month (date), g_date_get_day (date));

      safeguard_json_add_text (request, "on", iso);
    }

  return request;
}

const char *
safeguard_cli_get_cell (SafeguardTable *table, guint row, const char *id)
{
  return safeguard_table_get_text (table, row, (guint)safeguard_table_find_column (table, id));
}

/* --- for people */

/* A cell of a table may be empty; on a terminal it has a dash. (transfer full) */
static JsonObject *
to_row (guint position, gconstpointer data)
{
  SafeguardTable *table = (SafeguardTable *)data;
  JsonObject *row = json_object_new ();

  for (guint i = 0, n = safeguard_table_get_n_columns (table); i < n; i++)
    {
      if (safeguard_table_is_detail_column (table, i))
        continue;

      g_autofree char *said = safeguard_table_format_cell (table, position, i);

      json_object_set_string_member (row, safeguard_table_get_column_id (table, i),
                                     said[0] != '\0' ? said : NULL);
    }

  return row;
}

static void
print_briefly (SafeguardPage *page, SafeguardTable *table)
{
  guint n_columns = safeguard_table_get_n_columns (table);
  g_autofree SafeguardColumn *columns = g_new0 (SafeguardColumn, n_columns + 1);

  for (guint i = 0, n = 0; i < n_columns; i++)
    if (!safeguard_table_is_detail_column (table, i))
      columns[n++] = (SafeguardColumn){
          safeguard_table_get_column_heading (table, i), safeguard_table_get_column_id (table, i),
          NULL, safeguard_table_get_column_type (table, i) == SAFEGUARD_COLUMN_DAY};
  safeguard_page_long_table (page, stdout, NULL, columns, safeguard_table_get_n_rows (table),
                             to_row, table);
}

/* There are too many columns for a table, so each row gets several lines. */
static void
print_in_full (SafeguardPage *page, SafeguardTable *table)
{
  for (guint row = 0; row < safeguard_table_get_n_rows (table); row++)
    {
      safeguard_page_drain (page, stdout);
      safeguard_page_break (page);
      for (guint i = 0; i < safeguard_table_get_n_columns (table); i++)
        {
          g_autofree char *said = safeguard_table_format_cell (table, row, i);
          g_autofree char *name
              = g_strdup_printf ("%-16s ", safeguard_table_get_column_heading (table, i));

          if (said[0] != '\0')
            safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, name, said);
        }
    }
}

void
safeguard_cli_print_table_rows (const SafeguardCommand *command,
                                SafeguardTable *table,
                                SafeguardPage *page)
{
  if (safeguard_table_get_n_rows (table) == 0)
    safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, "None in the records.");
  else if (command->explain)
    print_in_full (page, table);
  else
    print_briefly (page, table);
}

static void
print_table (const SafeguardCommand *command,
             SafeguardResponse *response,
             const char *id,
             SafeguardPage *page)
{
  g_autoptr (SafeguardTable) table = safeguard_response_make_table (response, id, NULL);

  safeguard_page_heading (page, safeguard_table_get_title (table));
  if (g_str_equal (id, "check") && !command->explain && safeguard_table_get_n_rows (table) > 0)
    safeguard_cli_year_print_check (page, table);
  else
    safeguard_cli_print_table_rows (command, table, page);
}

static void
print_sources (SafeguardPage *page, SafeguardResponse *response)
{
  g_autoptr (SafeguardTable) sources = safeguard_response_make_table (response, "sources", NULL);
  guint records = (guint)safeguard_table_find_column (sources, "records");

  safeguard_page_heading (page, safeguard_table_get_title (sources));
  for (guint row = 0; row < safeguard_table_get_n_rows (sources); row++)
    {
      g_autofree char *said
          = g_strdup_printf ("%s: %u, in %s", safeguard_cli_get_cell (sources, row, "kind"),
                             (guint)safeguard_table_get_number (sources, row, records),
                             safeguard_or_dash (safeguard_cli_get_cell (sources, row, "place")));

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", said);
    }
}

static void
print_summary (const SafeguardCommand *command, SafeguardResponse *response, SafeguardPage *page)
{
  SafeguardSummary *summary = safeguard_response_get_summary (response);
  const char *const *notices = safeguard_summary_get_notices (summary);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                            safeguard_summary_get_headline (summary));
  /* The first notice only says what the answer covers. */
  for (guint i = 0; notices[i] != NULL; i++)
    safeguard_page_paragraph (page, i == 0 ? SAFEGUARD_TONE_FAINT : SAFEGUARD_TONE_PLAIN, "",
                              notices[i]);
  if (command->explain)
    print_sources (page, response);
  else if (safeguard_summary_is_provisional (summary))
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_FAINT, "",
        "To answer, use --check or run this at a terminal. For more, use --help.");
  else
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_FAINT, "",
        "For more, use --late, --risks, --figures, --agenda GROUP, --faults or --help.");
}

static void
print_tables (const SafeguardCommand *command, SafeguardResponse *response, SafeguardPage *page)
{
  g_autoptr (SafeguardTable) about = safeguard_response_make_table (response, "about", NULL);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "",
                            safeguard_cli_get_cell (about, 0, "scope"));
  for (const char *const *id = safeguard_response_get_table_ids (response); *id != NULL; id++)
    if (asks_for (*id))
      print_table (command, response, *id, page);
  if (asks_for ("faults") || asks_for ("check"))
    safeguard_cli_year_print_questions (page, response);
}

static int
print_text (const SafeguardCommand *command, SafeguardResponse *response)
{
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  (count_tables () == 0 ? print_summary : print_tables) (command, response, &page);

  return safeguard_page_close (&page, stdout) ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

/* Reports a guessed date and the first open question, whatever the output format. */
static void
print_aside (const SafeguardCommand *command, SafeguardResponse *response)
{
  SafeguardPage page;

  fflush (stdout);
  if (command->guesses != NULL)
    safeguard_cli_print_line (stderr, "%s.", command->guesses->str);
  /* The text for people already names the council. */
  if (command->json || options.csv)
    safeguard_cli_print_place (response);
  /* The summary and these tables have the questions already. */
  if (command->json || safeguard_cli_can_interview ()
      || (!options.csv && (count_tables () == 0 || asks_for ("faults") || asks_for ("check"))))
    return;
  safeguard_page_open (&page, stderr);
  safeguard_cli_year_print_first_question (&page, response);
  safeguard_page_close (&page, stderr);
}

/* --- for other programs */

static int
print_csv (SafeguardResponse *response)
{
  const char *chosen = "late";

  for (const char *const *id = safeguard_response_get_table_ids (response); *id != NULL; id++)
    if (asks_for (*id))
      chosen = *id;

  g_autoptr (SafeguardTable) table = safeguard_response_make_table (response, chosen, NULL);
  g_autofree char *text = safeguard_table_to_csv (table);

  return safeguard_cli_print_csv (text);
}

/* --- the command */

static gboolean
wants_word_file (void)
{
  return options.output != NULL && !safeguard_cli_year_is_folder (options.output)
         && safeguard_cli_has_ending (options.output, ".docx");
}

static const char *
find_misuse (const SafeguardCommand *command)
{
  if (options.new_workbook != NULL
      && (command->rest != NULL || options.output != NULL || command->json || options.csv
          || options.owner != NULL || options.group != NULL || command->policy != NULL
          || count_tables () > 0))
    return "--new cannot be used with files or with these options\n"
           "Use --new by itself, or with --on to choose the workbook's year.";
  if (options.new_workbook != NULL && !safeguard_cli_has_ending (options.new_workbook, ".xlsx"))
    return "--new can only write an Excel workbook\n"
           "Give a file name that ends in .xlsx.";
  if (command->json && options.csv)
    return "--json and --csv cannot be used together\n"
           "Remove one of these options.";
  if (options.csv && count_tables () > 1)
    return "--csv can only print one table\n"
           "Choose one table, or use --output FILE.xlsx to get a sheet for each.";
  if (options.agenda != NULL && options.group != NULL)
    return "--agenda cannot be used with --group\n"
           "Remove --group, because --agenda already names the group.";
  if (g_strcmp0 (options.output, "-") == 0)
    return "--output cannot write to standard output\n"
           "Give the name of a file or a folder.";
  if (wants_word_file ())
    return options.agenda != NULL ? NULL
                                  : "only an agenda can be written as a Word file\n"
                                    "Name the group with --agenda GROUP.";
  if (options.output != NULL && !safeguard_cli_year_is_output (options.output))
    return "--output cannot write this kind of file\n"
           "Give a web page (.html), a workbook (.xlsx) or a folder. To print a table as CSV, use "
           "--csv.";

  return NULL;
}

/* (transfer full) */
static SafeguardResponse *
ask (SafeguardCommand *command, SafeguardDayNumber on, gboolean is_narrowed, GError **error)
{
  g_autoptr (SafeguardJson) request = safeguard_cli_year_begin_request (command, on);
  g_autofree char *today = on < safeguard_cli_today_number () ? safeguard_cli_today () : NULL;

  /* Work that ended on an unknown date may have been open on an earlier one. */
  safeguard_command_add (request, "today", today);
  if (is_narrowed)
    {
      safeguard_command_add (request, "owner", options.owner);
      safeguard_command_add (request, "group",
                             options.agenda != NULL ? options.agenda : options.group);
    }
  safeguard_json_add_boolean (request, "new", options.new_workbook != NULL);
  safeguard_json_begin_list (request, "sheets");
  for (guint i = 0; i < N_TABLE_OPTIONS; i++)
    if (options.tables[i])
      safeguard_json_put_text (request, table_entries[i].long_name);
  if (options.agenda != NULL)
    safeguard_json_put_text (request, "agenda");
  safeguard_json_end_array (request);

  return safeguard_command_ask_paths (command, request, error);
}

/* An answer may settle other questions or raise new ones, so the files are read again after each
 * round. (transfer full) */
static SafeguardResponse *
ask_with_questions (SafeguardCommand *command, SafeguardDayNumber on, GError **error)
{
  g_autoptr (GHashTable) asked = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gboolean is_stopped = FALSE;

  while (TRUE)
    {
      g_autoptr (GError) failure = NULL;
      g_autoptr (SafeguardResponse) response = ask (command, on, TRUE, &failure);

      /* The owner or the group may be in a table that has not been recognised yet. */
      if (g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_ACTOR)
          || g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_UNKNOWN_BODY))
        response = ask (command, on, FALSE, NULL);
      gboolean is_changed = FALSE;

      while (response != NULL && !is_stopped && !is_changed)
        is_changed = safeguard_cli_year_ask_round (response, asked, &is_stopped);
      if (is_changed)
        continue;
      if (failure == NULL)
        return g_steal_pointer (&response);
      g_propagate_error (error, g_steal_pointer (&failure));

      return NULL;
    }
}

static int
answer (SafeguardCommand *command, SafeguardDayNumber on)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResponse) response
      = !command->json && !options.csv && safeguard_cli_can_interview ()
            ? ask_with_questions (command, on, &error)
            : ask (command, on, TRUE, &error);

  if (response == NULL)
    return safeguard_command_refuse (command, error);

  int status = command->json ? safeguard_cli_print_response_json (response)
               : options.csv ? print_csv (response)
                             : print_text (command, response);

  print_aside (command, response);
  /* Still print the answer if the file cannot be written. */
  if (options.output == NULL
      || (safeguard_cli_year_is_folder (options.output)
              ? safeguard_cli_year_save_pages (command, response, options.output, &error)
          : wants_word_file ()
              ? safeguard_cli_year_save_agenda (command, response, options.output, &error)
              : safeguard_cli_year_save_file (command, response, "year", options.output, &error)))
    return status;
  safeguard_cli_print_error (error);

  return SAFEGUARD_EXIT_REFUSED;
}

static int
write_new_workbook (SafeguardCommand *command, SafeguardDayNumber on)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardResponse) response = ask (command, on, FALSE, &error);

  if (response == NULL
      || !safeguard_cli_year_save_file (command, response, "year", options.new_workbook, &error))
    return safeguard_command_refuse (command, error);
  safeguard_cli_print_line (
      stdout, "Wrote %s. %s", options.new_workbook,
      safeguard_summary_get_notices (safeguard_response_get_summary (response))[0]);

  return SAFEGUARD_EXIT_ANSWERED;
}

static int
run_year (SafeguardCommand *command)
{
  const char *misuse = find_misuse (command);
  SafeguardDayNumber on;

  command->prints_file = options.csv;
  if (misuse != NULL)
    return safeguard_command_misuse (command, "%s", misuse);
  if (options.new_workbook == NULL && !safeguard_command_check_arguments (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;

  int status = safeguard_cli_year_read_date (command, &on);

  if (status != SAFEGUARD_EXIT_ANSWERED)
    return status;

  return options.new_workbook != NULL ? write_new_workbook (command, on) : answer (command, on);
}

const SafeguardCliVerb safeguard_cli_year = {
    .name = "year",
    .ask = "year",
    .arguments = "FILE-OR-FOLDER...",
    .summary = "overdue actions, agendas and registers, from your own records",
    .details = "Give the workbooks (.xlsx, .ods) or CSV files that your business unit already\n"
               "keeps, such as actions, meetings, risks, figures, audits and courses. Each table\n"
               "is recognised by its columns, and your files are not changed. --explain shows\n"
               "every column, and where each row came from.\n\n"
               "If a column's meaning is only a guess, the answer is provisional. At a terminal\n"
               "you are asked about it, and your answers are saved in safeguard-year.txt.\n"
               "--check shows how each column was read.\n\n"
               "Examples:\n"
               "  safeguard year office --on 2025-12-31\n"
               "  safeguard year office --on 2025-12-31 --actions --owner police\n"
               "  safeguard year office --on 2025-12-31 --agenda executive --output agenda.docx\n"
               "  safeguard year office --on 2025-12-31 --risks --csv > risks.csv\n"
               "  safeguard year office --on 2025-12-31 --output pages\n"
               "  safeguard year --new partnership.xlsx",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_packs_options, safeguard_cli_json_options,
       safeguard_cli_explain_options, option_entries, safeguard_cli_force_options, table_entries},
    .run = run_year,
};
