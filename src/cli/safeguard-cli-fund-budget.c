/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* safeguard fund budget: the forecast for this year, and next year's shares. */
#include "safeguard-cli-fund-private.h"

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-first-private.h"
#include "safeguard-cli-stored-private.h"

static struct
{
  char *total;
  char *uplift;
} options;

static const GOptionEntry option_entries[] = {
    {"total", 0, 0, G_OPTION_ARG_STRING, &options.total,
     "next year's total contributions, such as £250,000", "POUNDS"},
    {"uplift", 0, 0, G_OPTION_ARG_STRING, &options.uplift,
     "the change from this year, such as 3% or -1.5%", "PERCENT"},
    {NULL},
};

static gboolean
has_cell (JsonObject *row, const char *id)
{
  return json_object_has_member (row, id) && !json_object_get_null_member (row, id);
}

static char *
format_pence (JsonObject *row, const char *id)
{
  if (!has_cell (row, id))
    return NULL;

  gint64 pence = json_object_get_int_member (row, id);
  g_autofree char *digits = safeguard_cli_pounds (ABS (pence));

  return g_strconcat (pence < 0 ? "-£" : "£", digits, NULL);
}

static char *
format_percent (JsonObject *row, const char *id)
{
  char digits[G_ASCII_DTOSTR_BUF_SIZE];

  return has_cell (row, id)
             ? g_strconcat (g_ascii_formatd (digits, sizeof digits, "%.2f",
                                             json_object_get_double_member (row, id)),
                            "%", NULL)
             : NULL;
}

static void
print_table (JsonObject *table, SafeguardPage *page)
{
  guint n_columns = safeguard_json_length (table, "columns");
  g_autofree SafeguardColumn *columns = g_new0 (SafeguardColumn, n_columns + 1);

  for (guint i = 0, n = 0; i < n_columns; i++)
    {
      JsonObject *column = safeguard_json_element (table, "columns", i);
      const char *id = safeguard_json_text (column, "id");
      const char *type = safeguard_json_text (column, "type");

      if (!g_str_equal (id, "id") && !g_str_equal (id, "kind"))
        columns[n++] = (SafeguardColumn){safeguard_json_text (column, "heading"), id,
                                         g_str_equal (type, "pence")     ? format_pence
                                         : g_str_equal (type, "percent") ? format_percent
                                         : g_str_equal (type, "day")     ? safeguard_json_moment
                                                                         : NULL,
                                         g_str_equal (id, "year")};
    }
  safeguard_page_list (page, safeguard_json_text (table, "title"), columns, table, "rows");
}

static void
print_rows (JsonObject *summary, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (summary, "rows"); i++)
    {
      JsonObject *row = safeguard_json_element (summary, "rows", i);
      g_autofree char *name = g_strdup_printf ("  %-9s", safeguard_json_text (row, "name"));

      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, name,
                                safeguard_json_text (row, "text"));
    }
}

static void
print_all (JsonObject *answer, SafeguardPage *page)
{
  for (guint i = 0; i < safeguard_json_length (answer, "findings"); i++)
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_PLAIN, "  - ",
        safeguard_json_text (safeguard_json_element (answer, "findings", i), "message"));
  safeguard_page_paragraph (
      page, SAFEGUARD_TONE_PLAIN, "",
      safeguard_json_text (safeguard_json_object (answer, "summary"), "rule"));
  for (guint i = 0; i < safeguard_json_length (answer, "tables"); i++)
    print_table (safeguard_json_element (answer, "tables", i), page);
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");
  JsonObject *shares = safeguard_json_find (answer, "tables", "id", "shares");
  JsonObject *recent = safeguard_json_find (answer, "tables", "id", "recent-contributions");

  if (page->text->len > 0)
    safeguard_page_break (page);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                            safeguard_json_text (summary, "headline"));
  if (command->explain)
    {
      print_all (answer, page);
      return;
    }
  /* The shares come first, so that a long summary cannot push them off the screen. */
  if (shares != NULL)
    {
      print_table (shares, page);
      safeguard_page_break (page);
    }
  print_rows (summary, page);
  if (shares == NULL && options.total == NULL && options.uplift == NULL)
    safeguard_page_line (page, SAFEGUARD_TONE_FAINT,
                         "For next year's shares, add --total POUNDS or --uplift PERCENT.");
  if (shares == NULL && recent != NULL)
    print_table (recent, page);
  safeguard_page_cut (page, 0);
}

static int
run (SafeguardCommand *command)
{
  /* The signs are awkward to type in some terminals. */
  g_autofree char *total = options.total == NULL || g_str_has_prefix (options.total, "£")
                               ? g_strdup (options.total)
                               : g_strconcat ("£", options.total, NULL);
  g_autofree char *uplift = options.uplift == NULL || g_str_has_suffix (options.uplift, "%")
                                ? g_strdup (options.uplift)
                                : g_strconcat (options.uplift, "%", NULL);

  if (!safeguard_command_take_stored (command) && !safeguard_command_check_policy (command, 1, 1))
    return SAFEGUARD_EXIT_MISUSED;
  if (total != NULL && uplift != NULL)
    return safeguard_command_misuse (command, "--total and --uplift cannot be used together\n"
                                              "Give only one of them.");
  if (command->at == NULL && command->on == NULL)
    command->at = safeguard_cli_today ();

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_command_add (request, "total", total);
  safeguard_command_add (request, "uplift", uplift);

  return safeguard_command_ask (command, request, command->rest[0], print);
}

const SafeguardCliVerb safeguard_cli_fund_budget = {
    .name = "fund budget",
    .ask = "fund-budget",
    .arguments = "FILE",
    .summary = "the forecast for this year, and next year's shares",
    .details = "FILE contains the fund's events, as for fund statement. The answer is for the\n"
               "financial year that contains --at, which is today by default. It also covers\n"
               "cuts, and the reserve for reviews. --explain shows every table.\n\n"
               "--total and --uplift replace any proposal in FILE. FILE is not changed.\n\n"
               "Examples:\n"
               "  safeguard fund budget -p rutland --at 2026-12-01 examples/fund/budget.jsonl\n"
               "  safeguard fund budget -p rutland --at 2026-12-01 --uplift 3% \\\n"
               "    examples/fund/budget.jsonl",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, option_entries},
    .max_file_bytes = SAFEGUARD_FUND_MAX_BYTES,
    .run = run,
};
