/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `fund import` command: turns a bank's or finance system's extract into fund events. */
#include "safeguard-cli-fund-private.h"

#include <stdio.h>

static struct
{
  char *mapping;
} options;

static const GOptionEntry option_entries[] = {
    {"mapping", 0, 0, G_OPTION_ARG_FILENAME, &options.mapping,
     "a file that says how to read the extract", "FILE"},
    {NULL},
};

/* How many more lines with the same error are listed. */
#define MAX_LINES 10

/* Rows with the same error, grouped under the first. */
typedef struct
{
  JsonObject *first;
  GString *others; /* the lines of the next ones */
  guint n_others;
} Fault;

static void
fault_free (Fault *fault)
{
  g_string_free (fault->others, TRUE);
  g_free (fault);
}

/* (transfer full): of Fault, in the order of their first rows. */
static GPtrArray *
list_faults (JsonObject *answer)
{
  GPtrArray *faults = g_ptr_array_new_with_free_func ((GDestroyNotify)fault_free);
  g_autoptr (GHashTable) found = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < safeguard_json_length (answer, "issues"); i++)
    {
      JsonObject *issue = safeguard_json_element (answer, "issues", i);
      JsonObject *at = safeguard_json_object (issue, "at");
      const char *path = safeguard_json_text (at, "path");
      char *key = g_strconcat (path != NULL ? path : "", ":",
                               safeguard_json_text (issue, "message"), NULL);
      Fault *fault = g_hash_table_lookup (found, key);

      if (fault == NULL)
        {
          fault = g_new0 (Fault, 1);
          fault->first = issue;
          fault->others = g_string_new (NULL);
          g_ptr_array_add (faults, fault);
          g_hash_table_insert (found, key, fault);
          continue;
        }
      g_free (key);
      if (fault->n_others++ < MAX_LINES)
        g_string_append_printf (fault->others, "%s%" G_GINT64_FORMAT,
                                fault->others->len > 0 ? ", " : "",
                                json_object_get_int_member_with_default (at, "line", 0));
    }

  return faults;
}

static void
print_faults (JsonObject *answer, SafeguardPage *page)
{
  g_autoptr (GPtrArray) faults = list_faults (answer);

  for (guint i = 0; i < faults->len; i++)
    {
      const Fault *fault = g_ptr_array_index (faults, i);
      g_autofree char *more = fault->n_others > MAX_LINES
                                  ? g_strdup_printf (" and %u more", fault->n_others - MAX_LINES)
                                  : g_strdup ("");
      g_autofree char *text
          = g_strdup_printf ("The same problem is on line%s %s%s", fault->n_others > 1 ? "s" : "",
                             fault->others->str, more);

      safeguard_cli_print_issue (fault->first, page);
      if (fault->n_others > 0)
        safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", text);
    }
}

/* The event that lists missing rows is not a row of the extract. */
static guint
count_imported_rows (JsonObject *answer)
{
  guint n = 0;

  for (guint i = 0; i < safeguard_json_length (answer, "events"); i++)
    n += g_strcmp0 (safeguard_json_text (safeguard_json_element (answer, "events", i), "type"),
                    "rows-missing")
         != 0;

  return n;
}

static void
print_import (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  guint n_refused = safeguard_json_length (answer, "issues");
  guint n_events = safeguard_json_length (answer, "events");
  gboolean is_held_back = n_refused > 0 && json_object_has_member (answer, "record_text");
  gint64 n_repeated = json_object_get_int_member_with_default (answer, "repeated", 0);
  gint64 n_left_out = json_object_get_int_member_with_default (answer, "left_out", 0);
  g_autofree char *summary = g_strdup_printf ("%u imported, %u rejected, %" G_GINT64_FORMAT
                                              " already recorded, %" G_GINT64_FORMAT " left out",
                                              is_held_back ? 0 : count_imported_rows (answer),
                                              n_refused, n_repeated, n_left_out);
  SafeguardPage beside;

  for (guint i = 0; i < n_events; i++)
    safeguard_cli_print_event (safeguard_json_element (answer, "events", i), page);
  safeguard_page_open (&beside, stderr);
  print_faults (answer, &beside);
  for (guint i = 0; i < safeguard_json_length (answer, "warnings"); i++)
    safeguard_page_paragraph (
        &beside, SAFEGUARD_TONE_PLAIN,
        "Check: ", safeguard_json_text (safeguard_json_element (answer, "warnings", i), "message"));
  safeguard_page_line (&beside, SAFEGUARD_TONE_PLAIN, summary);
  if (is_held_back)
    safeguard_page_paragraph (
        &beside, SAFEGUARD_TONE_PLAIN, "",
        "Nothing from this extract was added. Deal with the rejected rows, and import it again.");
  safeguard_page_close (&beside, stderr);
}

static int
import_one (SafeguardCommand *command)
{
  const char *files[] = {options.mapping, command->rest != NULL ? command->rest[0] : NULL,
                         safeguard_cli_get_fund_file (), NULL};

  return safeguard_cli_ask_fund (command, files, print_import);
}

static void
print_name (const char *path)
{
  g_autofree char *name = g_filename_display_name (path);
  SafeguardPage page;

  safeguard_page_open (&page, stderr);
  safeguard_page_line (&page, SAFEGUARD_TONE_STRONG, name);
  safeguard_page_close (&page, stderr);
}

/* Each extract is compared with the fund as the one before left it. */
static int
import_each (SafeguardCommand *command)
{
  char **all = command->rest;
  int worst = 0;

  for (char **path = all; *path != NULL && worst != SAFEGUARD_EXIT_MISUSED; path++)
    {
      char *one[] = {*path, NULL};

      print_name (*path);
      command->rest = one;

      int status = import_one (command);

      command->rest = all;
      worst = MAX (worst, status);
    }

  return worst;
}

static int
run_import (SafeguardCommand *command)
{
  if (options.mapping == NULL)
    return safeguard_command_misuse (command, "--mapping is missing\n"
                                              "Give the file that says how to read the extract.");

  return safeguard_cli_appends_to_fund () && !command->json && command->rest != NULL
                 && g_strv_length (command->rest) > 1
             ? import_each (command)
             : import_one (command);
}

const SafeguardCliVerb safeguard_cli_fund_import = {
    .name = "fund import",
    .ask = "fund-import",
    .arguments = "FILE",
    .summary = "turn a bank's or finance system's extract into fund events",
    .details
    = "FILE is the extract, as CSV or a workbook. The mapping says what each column\n"
      "contains and which kind of event each row is. The events are printed on standard\n"
      "output, one per line, ready to append to the fund. A small mapping, in YAML:\n"
      "  safeguard-mapping: 1\n"
      "  source: ledger\n"
      "  columns: {date: Posting date, reference: Journal, code: Account code, amount: Amount}\n"
      "  identity: [date, reference, code]\n"
      "  date-format: DD/MM/YYYY\n"
      "  money-in: negative\n"
      "  rules:\n"
      "    - {when: {code: 9100}, then: {type: received, from: police}}\n"
      "    - {when: {code: 1000}, then: {type: spent, heading: staffing}}\n"
      "Under 'columns', give your own headings. The amount and the columns under\n"
      "'identity' identify a row. The first rule that matches a row applies.\n\n"
      "Rejected rows are reported on standard error with their line numbers, and the\n"
      "exit status is 1. The other rows are still imported.\n\n"
      "With --fund, rows that are already in the fund are skipped. --append does the\n"
      "same, and also adds the new events to that file (all of them or none). --at is\n"
      "saved as the time when the events were recorded.\n\n"
      "The fund can be a stored record, which names its own area. A record takes an\n"
      "extract only if no row is rejected. With --append and without --json, you can\n"
      "give several extracts.\n\n"
      "Examples:\n"
      "  safeguard fund import --policy stockport --mapping examples/fund/bank.yaml \\\n"
      "    examples/fund/april.csv >>fund.jsonl",
    .options = {safeguard_cli_policy_options, safeguard_cli_on_options, safeguard_cli_at_options,
                safeguard_cli_packs_options, safeguard_cli_json_options, option_entries,
                safeguard_cli_fund_options, safeguard_cli_fund_force_options},
    .max_file_bytes = SAFEGUARD_FUND_MAX_BYTES,
    .run = run_import,
};
