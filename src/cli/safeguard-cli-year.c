/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-year-private.h"

#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-output-private.h"
#include "safeguard-cli-packs-private.h"
#include "safeguard-json-large-private.h"
#include "safeguard-cli-long-table-private.h"
#include "safeguard-request-private.h"

/* The records of a partnership's office: what is late and what is due, and then any table. */

#define MAX_TABLES 32

static struct
{
  char *owner;
  char *group;
  char *agenda;
  gboolean csv;
  char *output;
  char *new_workbook;
  gboolean tables[MAX_TABLES]; /* for each subject of a year, whether its option was given */
} options;

static const GOptionEntry option_entries[] = {
    {"on", 0, 0, G_OPTION_ARG_STRING, &safeguard_cli_command.on,
     "as things stood at the end of this day (default: today)", "DAY"},
    {"owner", 0, 0, G_OPTION_ARG_STRING, &options.owner, "only what is this agency's", "AGENCY"},
    {"group", 0, 0, G_OPTION_ARG_STRING, &options.group, "only what is this group's", "GROUP"},
    {"agenda", 0, 0, G_OPTION_ARG_STRING, &options.agenda,
     "what waits for the next meeting of this group", "GROUP"},
    {"csv", 0, 0, G_OPTION_ARG_NONE, &options.csv, "one table for a spreadsheet (default: --late)",
     NULL},
    {"output", 'o', 0, G_OPTION_ARG_FILENAME, &options.output,
     "a page (.html), a workbook (.xlsx), or a folder with a page for each group", "PATH"},
    {"new", 0, 0, G_OPTION_ARG_FILENAME, &options.new_workbook,
     "write an empty workbook to keep the records in", "FILE.xlsx"},
    {NULL},
};

/* Each table has an option of the same name, except the agenda, whose option takes a group. */
static void
add_table_options (GArray *entries)
{
  const SafeguardYearSubject *subjects = safeguard_year_get_subjects ();

  for (guint i = 0; subjects[i].name != NULL; i++)
    {
      g_assert (i < MAX_TABLES);

      GOptionEntry entry
          = {subjects[i].name, 0, 0, G_OPTION_ARG_NONE, &options.tables[i], subjects[i].help};

      if (strcmp (subjects[i].name, "agenda") != 0)
        g_array_append_val (entries, entry);
    }
}

gboolean
safeguard_cli_year_asks_for (guint subject)
{
  return options.tables[subject]
         || (options.agenda != NULL
             && strcmp (safeguard_year_get_subjects ()[subject].name, "agenda") == 0);
}

guint
safeguard_cli_year_count_tables (void)
{
  guint n = 0;

  for (guint i = 0; safeguard_year_get_subjects ()[i].name != NULL; i++)
    n += safeguard_cli_year_asks_for (i);

  return n;
}

static gboolean
asks_for_faults (void)
{
  for (guint i = 0; safeguard_year_get_subjects ()[i].name != NULL; i++)
    if (strcmp (safeguard_year_get_subjects ()[i].name, "faults") == 0)
      return options.tables[i];

  return FALSE;
}

/* --- for people */

/* A column of a listing may have an empty text; one of a terminal has a dash there. (transfer full)
 */
static JsonObject *
to_row (guint position, gconstpointer data)
{
  const SafeguardListing *listing = data;
  JsonObject *row = json_object_new ();

  for (guint i = 0; i < listing->columns->len; i++)
    {
      g_autofree char *said = safeguard_listing_say_cell (listing, position, i);

      json_object_set_string_member (row,
                                     g_array_index (listing->columns, SafeguardListingColumn, i).id,
                                     said[0] != '\0' ? said : NULL);
    }

  return row;
}

static void
print_table (SafeguardPage *page, const SafeguardListing *listing)
{
  g_autofree SafeguardColumn *columns = g_new0 (SafeguardColumn, listing->columns->len + 1);

  for (guint i = 0; i < listing->columns->len; i++)
    {
      const SafeguardListingColumn *column
          = &g_array_index (listing->columns, SafeguardListingColumn, i);

      columns[i] = (SafeguardColumn){column->heading, column->id, NULL,
                                     column->type == SAFEGUARD_COLUMN_DAY};
    }
  safeguard_page_long_table (page, stdout, NULL, columns, safeguard_listing_get_n_rows (listing),
                             to_row, listing);
}

/* All columns are too many to stand side by side: each row has its lines. */
static void
print_in_full (SafeguardPage *page, const SafeguardListing *listing)
{
  for (guint row = 0; row < safeguard_listing_get_n_rows (listing); row++)
    {
      safeguard_page_drain (page, stdout);
      safeguard_page_break (page);
      for (guint i = 0; i < listing->columns->len; i++)
        {
          g_autofree char *said = safeguard_listing_say_cell (listing, row, i);
          g_autofree char *name = g_strdup_printf (
              "%-16s ", g_array_index (listing->columns, SafeguardListingColumn, i).heading);

          if (said[0] != '\0')
            safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, name, said);
        }
    }
}

static void
print_subject (const SafeguardCommand *command,
               const SafeguardYearAsked *asked,
               const SafeguardYearSubject *subject,
               SafeguardPage *page)
{
  g_autoptr (SafeguardListing) listing
      = command->explain ? subject->list (asked) : safeguard_year_list_briefly (asked, subject);

  safeguard_page_heading (page, listing->title);
  if (safeguard_listing_get_n_rows (listing) == 0)
    safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, "None in the records.");
  else if (command->explain)
    print_in_full (page, listing);
  else
    print_table (page, listing);
}

static void
print_sources (SafeguardPage *page, const SafeguardYearRecords *records)
{
  safeguard_page_heading (page, "What was read");
  for (guint i = 0; i < records->sources->len; i++)
    {
      const SafeguardYearSource *source = &g_array_index (records->sources, SafeguardYearSource, i);
      g_autofree char *place = safeguard_cell_place_to_text (&source->at);
      g_autofree char *said = g_strdup_printf ("%s: %u, in %s", source->kind, source->n_records,
                                               safeguard_or_dash (place));

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", said);
    }
}

static void
print_first_screen (const SafeguardCommand *command,
                    const SafeguardYearAsked *asked,
                    SafeguardPage *page)
{
  g_autoptr (GPtrArray) lines = safeguard_year_summarise (asked);

  for (guint i = 0; i < lines->len; i++)
    safeguard_page_paragraph (page,
                              i == 0   ? SAFEGUARD_TONE_STRONG
                              : i == 1 ? SAFEGUARD_TONE_FAINT
                                       : SAFEGUARD_TONE_PLAIN,
                              "", lines->pdata[i]);
  if (command->explain)
    print_sources (page, asked->records);
  else
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_FAINT, "",
        "More: --late, --risks, --figures, --agenda GROUP, --faults; --help has all.");
}

static int
print_text (const SafeguardCommand *command, const SafeguardYearAsked *asked)
{
  const SafeguardYearSubject *subjects = safeguard_year_get_subjects ();
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  if (safeguard_cli_year_count_tables () == 0)
    print_first_screen (command, asked, &page);
  else
    {
      g_autofree char *scope = safeguard_year_say_scope (asked);

      safeguard_page_paragraph (&page, SAFEGUARD_TONE_FAINT, "", scope);
    }
  for (guint i = 0; subjects[i].name != NULL; i++)
    if (safeguard_cli_year_asks_for (i))
      print_subject (command, asked, &subjects[i], &page);
  if (asks_for_faults () && asked->records->questions->len > 0)
    {
      safeguard_page_heading (&page, "Questions");
      safeguard_cli_year_print_questions (&page, asked->records, (const char *const *)command->rest,
                                          G_MAXUINT);
    }

  return safeguard_page_close (&page, stdout) ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

/* Beside the answer, whatever its form: a day that was guessed, and the first open question. */
static void
print_aside (const SafeguardCommand *command, const SafeguardYearRecords *records)
{
  SafeguardPage page;

  fflush (stdout);
  if (command->guesses != NULL)
    safeguard_cli_print_line (stderr, "%s.", command->guesses->str);
  if (command->json || (asks_for_faults () && !options.csv) || safeguard_cli_can_interview ())
    return;
  safeguard_page_open (&page, stderr);
  safeguard_cli_year_print_questions (&page, records, (const char *const *)command->rest, 1);
  safeguard_page_close (&page, stderr);
}

/* --- for other programs */

static int
print_json (const SafeguardYearAsked *asked)
{
  g_autoptr (SafeguardJson) builder = safeguard_json_new_stream (stdout);

  safeguard_json_begin_object (builder);
  safeguard_year_write (asked, builder);
  safeguard_door_add_version (safeguard_cli_peek_packs (), builder);

  return safeguard_json_end_stream (builder) ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

static int
print_sheet (const SafeguardCommand *command, const SafeguardYearAsked *asked)
{
  const SafeguardYearSubject *subjects = safeguard_year_get_subjects (), *subject = subjects;

  for (guint i = 0; subjects[i].name != NULL; i++)
    if (safeguard_cli_year_asks_for (i))
      subject = &subjects[i];

  g_autoptr (SafeguardListing) listing = subject->list (asked);
  g_autofree char *text = safeguard_listing_to_csv (listing);

  return safeguard_cli_print_csv (text);
}

/* --- the verb */

static const char *
find_misuse (const SafeguardCommand *command)
{
  const char *output = options.output;

  if (options.new_workbook != NULL
      && (command->rest != NULL || output != NULL || command->json || options.csv
          || options.owner != NULL || options.group != NULL || command->policy != NULL
          || safeguard_cli_year_count_tables () > 0))
    return "--new writes an empty workbook, and takes nothing else but --on, a day of its year";
  if (options.new_workbook != NULL && !safeguard_cli_has_ending (options.new_workbook, ".xlsx"))
    return "--new writes a workbook, whose name ends in .xlsx";
  if (command->json && options.csv)
    return "it takes one of --json and --csv";
  if (options.csv && safeguard_cli_year_count_tables () > 1)
    return "--csv is one table; --output FILE.xlsx has a sheet for each";
  if (options.agenda != NULL && options.group != NULL)
    return "--agenda names its group itself, and takes no --group";
  if (output != NULL && !safeguard_cli_year_is_folder (output)
      && !safeguard_cli_has_ending (output, ".xlsx") && !safeguard_cli_has_ending (output, ".html")
      && !safeguard_cli_has_ending (output, ".htm"))
    return "--output is a page (.html), a workbook (.xlsx) or a folder; a table is printed by "
           "--csv";
  if (g_strcmp0 (output, "-") == 0)
    return "--output takes the name of a file or a folder";

  return NULL;
}

static int
answer (SafeguardCommand *command, SafeguardDayNumber on)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_command_load (command, &error);
  g_autoptr (SafeguardYearRecords) records
      = catalogue != NULL ? safeguard_cli_year_read ((const char *const *)command->rest,
                                                     !command->json && !options.csv, &error)
                          : NULL;
  SafeguardYearAsked asked = {.records = records,
                              .on = on,
                              .catalogue = catalogue,
                              .area = command->policy,
                              .owner = options.owner,
                              .group = options.agenda != NULL ? options.agenda : options.group};

  if (records == NULL || !safeguard_year_asked_settle (&asked, &error))
    return safeguard_command_refuse (command, error);

  int status = command->json ? print_json (&asked)
               : options.csv ? print_sheet (command, &asked)
                             : print_text (command, &asked);

  print_aside (command, records);
  /* One that cannot be written costs nobody the answer. */
  if (options.output == NULL || safeguard_cli_year_save (command, options.output, &asked, &error))
    return status;
  safeguard_cli_print_line (stderr, "safeguard: %s", error->message);

  return SAFEGUARD_EXIT_REFUSED;
}

static int
run_year (SafeguardCommand *command)
{
  command->prints_file = options.csv;

  const char *misuse = find_misuse (command);
  g_autoptr (GError) error = NULL;
  SafeguardDayNumber on = safeguard_cli_today_number ();

  if (misuse != NULL)
    return safeguard_command_misuse (command, "%s", misuse);
  if (options.new_workbook == NULL && !safeguard_command_check_arguments (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;
  if (command->on != NULL && !safeguard_day_number_parse (command->on, NULL, &on, &error))
    return safeguard_command_refuse (command, error);
  if (on == 0)
    return safeguard_command_misuse (command, "--on is missing: the time zone of London is not "
                                              "installed, so today is not known");
  if (options.new_workbook == NULL)
    return answer (command, on);
  if (!safeguard_cli_year_save_new (command, options.new_workbook, on, &error))
    return safeguard_command_refuse (command, error);
  safeguard_cli_print_line (stdout, "Wrote %s. Put your records in place of its examples.",
                            options.new_workbook);

  return SAFEGUARD_EXIT_ANSWERED;
}

const SafeguardCliVerb safeguard_cli_year = {
    .name = "year",
    .arguments = "FILE-OR-FOLDER...",
    .summary = "overdue actions, agendas and registers, from your own records",
    .details
    = "The files are workbooks (.xlsx, .ods) or CSV as the office keeps them: actions, meetings,\n"
      "risks, figures, audits, courses. Each table is known by its columns; no file is changed.\n"
      "--explain shows all columns of a table, and where each row stands in the files.\n\n"
      "Examples:\n"
      "  safeguard year office --on 2025-12-31\n"
      "  safeguard year office --on 2025-12-31 --actions --owner police\n"
      "  safeguard year office --on 2025-12-31 --agenda executive\n"
      "  safeguard year office --on 2025-12-31 --risks --csv > risks.csv\n"
      "  safeguard year office --on 2025-12-31 --output pages\n"
      "  safeguard year --new partnership.xlsx",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_packs_options, safeguard_cli_json_options,
       safeguard_cli_explain_options, option_entries, safeguard_cli_force_options},
    .add_options = add_table_options,
    .run = run_year,
};
