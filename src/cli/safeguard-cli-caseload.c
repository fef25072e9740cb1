/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The caseload command: it turns its options into a request, then prints and saves the response. */
#include "safeguard-cli-caseload-private.h"
#include "safeguard-cli-hints-private.h"

#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-output-private.h"
#include "safeguard-cli-progress-private.h"
#include "safeguard-cli-response-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-error-private.h"
#include "safeguard-whole-number-private.h"

#define PICTURE "measures.svg"
#define TREND_PAGE "trend.html"
#define WORKBOOK "caseload.xlsx"

static struct
{
  gboolean ics;
  gboolean measures;
  gboolean activity;
  gboolean trend;
  char **periods;
  gboolean rolling;
  char *population;
  gboolean overdue;
  gboolean children;
  gboolean csv;
  gboolean publish;
  int threshold;
  char *list;
  char *output;
  char *by;
} options = {.threshold = SAFEGUARD_NO_THRESHOLD};

static const GOptionEntry option_entries[] = {
    {"ics", 0, 0, G_OPTION_ARG_NONE, &options.ics, "print an iCalendar file with reminders", NULL},
    {"measures", 0, 0, G_OPTION_ARG_NONE, &options.measures,
     "show the performance measures, defined as in the published statistics", NULL},
    {"activity", 0, 0, G_OPTION_ARG_NONE, &options.activity,
     "count referrals, plans and children by age and category, compared with last year", NULL},
    {"trend", 0, 0, G_OPTION_ARG_NONE, &options.trend,
     "show each measure by month, or each count with --activity", NULL},
    {"period", 0, 0, G_OPTION_ARG_STRING_ARRAY, &options.periods,
     "a year, quarter, month, \"6 months\" or FROM..TO; repeat to compare periods", "PERIOD"},
    {"rolling", 0, 0, G_OPTION_ARG_NONE, &options.rolling, "count the last 12 months", NULL},
    {"population", 0, 0, G_OPTION_ARG_STRING, &options.population,
     "the area's child population, for rates (default: the published figure)", "N"},
    {"overdue", 0, 0, G_OPTION_ARG_NONE, &options.overdue,
     "list every child with a duty that is overdue, or due within 10 working days", NULL},
    {"children", 0, 0, G_OPTION_ARG_NONE, &options.children,
     "print the duties towards each child as JSON, one child per line", NULL},
    {"csv", 0, 0, G_OPTION_ARG_NONE, &options.csv,
     "print CSV: the list of children, or the table from --measures, --activity or --trend", NULL},
    {"publish", 0, 0, G_OPTION_ARG_NONE, &options.publish,
     "suppress numbers from 1 to 5 in the measures, and any numbers that would reveal them", NULL},
    {"threshold", 0, 0, G_OPTION_ARG_INT, &options.threshold,
     "the smallest number that --publish shows (default: 6)", "N"},
    {"list", 0, 0, G_OPTION_ARG_STRING, &options.list,
     "list every child counted in a measure, the latest first", "MEASURE"},
    {"output", 'o', 0, G_OPTION_ARG_FILENAME, &options.output,
     "also write a workbook (.xlsx), or with --trend a page of charts (.html)", "FILE"},
    {"by", 0, 0, G_OPTION_ARG_STRING, &options.by,
     "break the measures down by one column, such as team or ethnicity", "COLUMN"},
    {NULL},
};

/* --- the request */

static gboolean
writes_page (void)
{
  return options.output != NULL && safeguard_cli_has_ending (options.output, ".html");
}

/* Checks the options that only choose what to print. The library checks the rest. */
static const char *
find_clash (const SafeguardCommand *command)
{
  if (command->json + options.csv + options.ics + options.children > 1)
    return "more than one output format was given\n"
           "Use only one of --json, --csv, --ics and --children.";
  if (options.publish && options.overdue)
    return "--publish cannot be used with --overdue, because published figures never identify a "
           "child\n"
           "Remove one of these options.";
  if (options.list != NULL
      && (command->json || options.ics || options.children || options.overdue || options.measures
          || options.activity))
    return "--list cannot be used with --json, --ics, --children, --overdue, --measures or "
           "--activity\n"
           "Use --list by itself or with --csv.";
  if (options.activity
      && (options.ics || options.children
          || (options.csv && !options.trend && (options.measures || options.overdue))))
    return "--activity cannot be used with --ics or --children, or with another table in --csv\n"
           "Run a separate command for --activity.";
  if (options.trend && (options.list != NULL || options.overdue || options.ics || options.children))
    return "--trend cannot be used with --list, --overdue, --ics or --children\n"
           "To list the children in one month, give that month with --period instead of --trend.";
  if (writes_page () && !options.trend)
    return "--output can write a web page only with --trend\n"
           "Add --trend, or give a file name that ends in .xlsx.";
  if (options.output != NULL && !writes_page ()
      && !safeguard_cli_has_ending (options.output, ".xlsx"))
    return "--output can only write an Excel workbook, or a web page with --trend\n"
           "Give a file name that ends in .xlsx or .html.";

  return NULL;
}

/* Accepts "62,500". Anything that is not a number is passed on for the library to reject. */
static void
add_population (SafeguardJson *request, const char *typed)
{
  g_autoptr (GString) digits = g_string_new (typed);
  gint64 number = 0;

  for (gsize end = strcspn (digits->str, "."); end > 4 && digits->str[end - 4] == ','; end -= 4)
    g_string_erase (digits, (gssize)end - 4, 1);
  if (safeguard_whole_number_parse (digits->str, 0, G_MAXINT64, &number))
    safeguard_json_add_integer (request, "population", number);
  else
    safeguard_json_add_text (request, "population", typed);
}

static guint
count_periods (void)
{
  return options.periods != NULL ? g_strv_length (options.periods) : 1;
}

SafeguardJson *
safeguard_cli_caseload_begin_request (const SafeguardCommand *command)
{
  SafeguardJson *request = safeguard_json_new_line ();
  g_autofree char *today = safeguard_cli_today ();

  safeguard_json_begin_object (request);
  safeguard_json_add_integer (request, "safeguard-request", 1);
  safeguard_json_add_text (request, "verb", "caseload");
  safeguard_json_add_text (request, "policy", command->policy);
  safeguard_json_add_text (request, "on", today);
  safeguard_json_add_boolean (request, "future", TRUE);

  return request;
}

static SafeguardJson *
make_request (const SafeguardCommand *command)
{
  SafeguardJson *request = safeguard_cli_caseload_begin_request (command);

  /* --json names no child. This does not limit tables or documents. */
  safeguard_json_add_integer (request, "rows", 0);
  safeguard_json_add_text (request, "year", command->year);
  if (count_periods () > 1)
    {
      safeguard_json_set_name (request, "period");
      safeguard_json_begin_array (request);
      for (char **period = options.periods; *period != NULL; period++)
        safeguard_json_put_text (request, *period);
      safeguard_json_end_array (request);
    }
  else if (options.periods != NULL)
    safeguard_json_add_text (request, "period", options.periods[0]);
  safeguard_json_add_boolean (request, "rolling", options.rolling);
  safeguard_json_add_boolean (request, "trend", options.trend);
  safeguard_json_add_text (request, "by", options.by);
  safeguard_json_add_text (request, "measure", options.list);
  if (options.population != NULL)
    add_population (request, options.population);
  safeguard_json_add_boolean (request, "publish", options.publish);
  if (options.threshold != SAFEGUARD_NO_THRESHOLD)
    safeguard_json_add_integer (request, "threshold", options.threshold);
  safeguard_json_add_boolean (request, "jsonl", options.children);
  safeguard_json_add_text (request, "svg", command->svg != NULL ? "document" : NULL);
  if (options.ics)
    {
      g_autoptr (GDateTime) now = g_date_time_new_now_utc ();
      g_autofree char *stamp = g_date_time_format (now, "%Y-%m-%dT%H:%M:%SZ");

      safeguard_json_add_boolean (request, "ics", TRUE);
      safeguard_json_add_text (request, "at", stamp);
    }

  return request;
}

/* An error in a key of the request is a mistake in the option that it came from. */
static int
report_error (SafeguardCommand *command, const GError *error)
{
  static const struct
  {
    const char *key, *option;
  } keys[] = {{"period", "period"},  {"population", "population"},
              {"measure", "list"},   {"threshold", "threshold"},
              {"jsonl", "children"}, {"ics", "ics"},
              {"svg", "svg"},        {"trend", "trend"}};
  SafeguardIssue *issue = safeguard_error_peek_issue (error);
  const char *path = issue != NULL && g_strcmp0 (safeguard_issue_get_source (issue), "request") == 0
                         ? safeguard_issue_get_path (issue)
                         : NULL;

  for (guint i = 0; path != NULL && i < G_N_ELEMENTS (keys); i++)
    if (g_str_has_prefix (path, keys[i].key))
      {
        g_autoptr (JsonNode) answer = safeguard_json_read_error_with_hints (error);
        JsonObject *hinted = safeguard_json_object (json_node_get_object (answer), "error");

        return safeguard_command_misuse (command, "--%s: %s\n%s", keys[i].option,
                                         safeguard_json_text (hinted, "message"),
                                         safeguard_json_text (hinted, "remedy"));
      }

  return safeguard_command_refuse (command, error);
}

/* --- the response */

static const char *
choose_csv (void)
{
  if (options.trend)
    return "trend.csv";
  if (options.list != NULL)
    return "counted.csv";
  if (options.activity)
    return "activity.csv";

  return options.publish || options.measures ? "measures.csv" : "due.csv";
}

static int
print_response (const SafeguardCommand *command,
                SafeguardResponse *response,
                const SafeguardCliCaseloadView *view)
{
  if (options.children)
    return safeguard_cli_print_document (response, "children.jsonl");
  if (options.ics)
    return safeguard_cli_print_document (response, "due.ics");
  if (options.csv)
    return safeguard_cli_print_csv_document (response, choose_csv ());
  if (command->json)
    return safeguard_cli_print_response_json (response);

  return safeguard_cli_caseload_print (response, view) ? SAFEGUARD_EXIT_ANSWERED
                                                       : SAFEGUARD_EXIT_REFUSED;
}

static gboolean
add_picture (SafeguardCliFiles *files, SafeguardResponse *response, GError **error)
{
  g_autoptr (GBytes) picture = safeguard_response_make_document (response, PICTURE, error);

  if (picture == NULL)
    return FALSE;

  g_autofree char *svg = g_strndup (g_bytes_get_data (picture, NULL), g_bytes_get_size (picture));

  safeguard_cli_caseload_print_warning (response, "picture_notes", "last-year");

  return safeguard_cli_files_add_picture (files, svg, error);
}

static gboolean
add_workbook (SafeguardCliFiles *files, SafeguardResponse *response, GError **error)
{
  g_autoptr (GError) cause = NULL;

  safeguard_cli_begin_progress ();
  g_autoptr (GBytes) book = safeguard_response_make_document (response, WORKBOOK, &cause);
  safeguard_cli_end_progress ();

  if (book == NULL)
    return safeguard_cli_explain_no_workbook (options.output, cause, error);
  safeguard_cli_caseload_print_warning (response, "workbook_notes", "last-year");
  safeguard_cli_files_add (files, options.output, book,
                           safeguard_response_is_document_private (response, WORKBOOK)
                               ? SAFEGUARD_CLI_PRIVATE
                               : SAFEGUARD_CLI_PUBLIC);

  return TRUE;
}

static gboolean
add_page (SafeguardCliFiles *files, SafeguardResponse *response, GError **error)
{
  g_autoptr (GBytes) page = safeguard_response_make_document (response, TREND_PAGE, error);

  if (page == NULL)
    return FALSE;
  safeguard_cli_files_add (files, options.output, page,
                           options.publish ? SAFEGUARD_CLI_PUBLIC : SAFEGUARD_CLI_PRIVATE);

  return TRUE;
}

static gboolean
save_documents (SafeguardCommand *command, SafeguardResponse *response, GError **error)
{
  g_autoptr (SafeguardCliFiles) files = safeguard_cli_files_new (command, NULL);

  /* Colleagues may read a picture that names nobody. The names of groups could be people's. */
  command->picture_is_public = options.by == NULL;

  return (command->svg == NULL || add_picture (files, response, error))
         && (options.output == NULL
             || (writes_page () ? add_page : add_workbook) (files, response, error))
         && safeguard_cli_files_save (files, error);
}

/* A CSV file has no place for the notes that qualify its figures. */
static void
print_csv_notes (SafeguardResponse *response, guint n_periods)
{
  static const struct
  {
    const char *csv, *table, *topic;
  } notes[] = {
      {"measures.csv", "notes", "measure-status"}, {"measures.csv", "notes", "too-low"},
      {"activity.csv", "notes", "latest-only"},    {"trend.csv", "trend_notes", "too-low"},
      {"trend.csv", "trend_notes", "too-high"},    {"trend.csv", "trend_notes", "latest-only"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (notes); i++)
    for (guint period = 1; period <= n_periods && g_str_equal (choose_csv (), notes[i].csv);
         period++)
      {
        g_autofree char *numbered = g_strdup_printf ("%s_%u", notes[i].table, period);

        safeguard_cli_caseload_print_warning (response, n_periods > 1 ? numbered : notes[i].table,
                                              notes[i].topic);
      }
}

static int
run_caseload (SafeguardCommand *command)
{
  static const char *const warnings[]
      = {"danger", "urgent", "out-of-date", "unreadable", "missing-overlay", "not-listed"};
  const char *clash = find_clash (command);

  command->prints_file = options.ics || options.csv;
  if (!safeguard_command_check_arguments (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;
  if (clash != NULL)
    return safeguard_command_misuse (command, "%s", clash);

  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardJson) request = make_request (command);
  g_autoptr (SafeguardResponse) response = safeguard_command_ask_paths (command, request, &error);

  if (response == NULL)
    return report_error (command, error);

  const SafeguardCliCaseloadView view = {.n_periods = count_periods (),
                                         .measures = options.measures,
                                         .activity = options.activity,
                                         .trend = options.trend,
                                         .overdue = options.overdue,
                                         .counted = options.list != NULL,
                                         .publish = options.publish,
                                         .grouped = options.by != NULL,
                                         .explain = command->explain};
  const char *notes = view.n_periods > 1 ? "notes_1" : "notes";
  int status = print_response (command, response, &view);

  if (options.csv || options.ics || options.children)
    for (guint i = 0; i < G_N_ELEMENTS (warnings); i++)
      safeguard_cli_caseload_print_warning (response, notes, warnings[i]);
  if (options.csv || options.ics)
    safeguard_cli_caseload_print_warning (response, notes, "data-errors");
  if (safeguard_cli_caseload_has_note (response, notes, "out-of-date")
      || safeguard_cli_caseload_has_note (response, notes, "unreadable")
      || safeguard_cli_caseload_has_note (response, notes, "missing-overlay"))
    status = SAFEGUARD_EXIT_REFUSED;
  /* The notes follow the figures, and mean nothing if the figures could not be written. */
  if (options.csv && fflush (stdout) == 0 && !ferror (stdout))
    print_csv_notes (response, view.n_periods);
  if (options.publish && !command->json)
    safeguard_cli_caseload_print_warning (response, notes, "unnamed-groups");
  safeguard_cli_print_place (response);
  /* The answer is printed first, so that a file that cannot be written does not hide it. */
  if (save_documents (command, response, &error))
    return status;
  safeguard_cli_print_error (error);

  return SAFEGUARD_EXIT_REFUSED;
}

const SafeguardCliVerb safeguard_cli_caseload = {
    .name = "caseload",
    .arguments = "FILE...",
    .summary = "overdue duties and published measures, from a council's files",
    .details
    = "Each FILE is a children in need census, a children looked after return\n"
      "(SSDA903), an Annex A list, a Standard Safeguarding Dataset table, or any table\n"
      "with a child ID column. Tables can be workbooks (.xlsx, .ods) or CSV files. Give\n"
      "all the files about the same children in one command. A FILE can also have\n"
      "stored concerns: one record, a list, one record per line, or a folder.\n"
      "--json gives totals and measures, and does not identify any child.\n\n"
      "Examples:\n"
      "  safeguard caseload census.xml\n"
      "  safeguard caseload census.xml --measures\n"
      "  safeguard caseload census.xml --measures --svg measures.svg\n"
      "  safeguard caseload census.xml --activity --period \"2023-24 Q3\" --population 62500\n"
      "  safeguard caseload census.xml --publish --period 2023-24 --period rolling --json\n"
      "  safeguard caseload census.xml --measures --period \"October 2023\"\n"
      "  safeguard caseload census.xml --trend --output trend.html\n"
      "  safeguard caseload census.xml --list assessments\n"
      "  safeguard caseload census.xml --output caseload.xlsx\n"
      "  safeguard caseload census.xml --overdue\n"
      "  safeguard caseload census.xml --overdue --csv > overdue.csv\n"
      "  safeguard caseload census.xml --ics > overdue.ics\n"
      "  safeguard caseload census.xml --by PrimaryNeedCode --publish",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_packs_options, safeguard_cli_json_options,
       safeguard_cli_explain_options, safeguard_cli_svg_options, safeguard_cli_year_options,
       option_entries, safeguard_cli_force_options},
    .single_option = "by",
    .run = run_caseload,
};
