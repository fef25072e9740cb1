/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-day-private.h"
#include "safeguard-cli-record-tables-private.h"
#include "safeguard-cli-first-private.h"
#include "safeguard-cli-fund-private.h"

#include <string.h>

#include "safeguard-cli-stored-private.h"
#include "safeguard-ledger-private.h"

static struct
{
  char *format;
} options;

static const GOptionEntry export_entries[] = {
    {"format", 0, 0, G_OPTION_ARG_STRING, &options.format, "hledger, ledger or beancount",
     "FORMAT"},
    {NULL},
};

char *
safeguard_cli_pounds (gint64 pence)
{
  guint64 size = pence < 0 ? 0 - (guint64)pence : (guint64)pence;
  g_autofree char *digits = g_strdup_printf ("%" G_GUINT64_FORMAT, size / 100);
  gsize n = strlen (digits);
  GString *text = g_string_new (pence < 0 ? "-" : NULL);

  for (gsize i = 0; i < n; i++)
    {
      if (i > 0 && (n - i) % 3 == 0)
        g_string_append_c (text, ',');
      g_string_append_c (text, digits[i]);
    }
  g_string_append_printf (text, ".%02u", (guint)(size % 100));

  return g_string_free (text, FALSE);
}

static gint64
number (JsonObject *object, const char *name)
{
  return json_object_get_int_member_with_default (object, name, 0);
}

static char *
pounds_of (JsonObject *object, const char *name)
{
  return json_object_has_member (object, name) && !json_object_get_null_member (object, name)
             ? safeguard_cli_pounds (number (object, name))
             : NULL;
}

/* @position: "0" is the first. */
static char *
pounds_of_quarter (JsonObject *line, const char *position)
{
  return safeguard_cli_pounds (json_array_get_int_element (
      json_object_get_array_member (line, "quarters"), (guint)g_ascii_digit_value (*position)));
}

static void
print_field (JsonObject *result, const char *name, const char *words, SafeguardPage *page)
{
  g_autofree char *text = pounds_of (result, name);

  safeguard_page_field (page, words, text);
}

/* --- the first screen of a statement */

static gboolean
needs_somebody (JsonObject *finding)
{
  const char *severity = safeguard_json_text (finding, "severity");

  return g_strcmp0 (severity, "breach") == 0 || g_strcmp0 (severity, "duty") == 0
         || g_strcmp0 (severity, "advice") == 0;
}

/* In a statement, the summary's row of unpaid contributions already reports these. */
static gboolean
is_in_summary (JsonObject *answer, JsonObject *finding)
{
  const char *code = safeguard_json_text (finding, "code");

  return json_object_has_member (answer, "safeguard-ruling")
         && (g_strcmp0 (code, "contribution-late") == 0
             || g_strcmp0 (code, "contribution-outstanding") == 0);
}

/* Whom or what a finding is about, of those that read alike otherwise. */
static const char *
whose (JsonObject *finding)
{
  static const char *const names[] = {"who", "heading", "label", "what", "reserve"};
  JsonObject *arguments = safeguard_json_object (finding, "args");

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (safeguard_json_text (arguments, names[i]) != NULL)
      return safeguard_json_text (arguments, names[i]);

  return NULL;
}

/* Of whom the same is said so many are named. */
#define MOST_ALIKE 10

/* The message of a finding, and whom else of @list the same is to be said of. (transfer full) */
static char *
say_once (JsonObject *answer, const char *list, guint first)
{
  JsonObject *finding = safeguard_json_element (answer, list, first);
  const char *code = safeguard_json_text (finding, "code");
  GString *text = g_string_new (safeguard_json_text (finding, "message"));
  const char *before = ". The same applies to: ";
  guint n = 0;

  if (text->len > 0 && text->str[text->len - 1] == '.')
    before = " The same applies to: ";
  for (guint i = first + 1; i < safeguard_json_length (answer, list); i++)
    {
      JsonObject *other = safeguard_json_element (answer, list, i);

      if (g_strcmp0 (safeguard_json_text (other, "code"), code) != 0 || whose (other) == NULL)
        continue;
      if (n++ < MOST_ALIKE)
        g_string_append_printf (text, "%s%s", before, whose (other));
      before = "; ";
    }
  if (n > MOST_ALIKE)
    g_string_append_printf (text, " and %u more", n - MOST_ALIKE);

  return g_string_free (text, FALSE);
}

/* What was done against a rule comes before what is only to be looked at; of each kind the first is
 * told in full. Once the page has @lines, the number of the other kinds alone. */
static void
print_doubts (JsonObject *answer, const char *list, guint lines, SafeguardPage *page)
{
  static const char *const severities[] = {"breach", "duty", "advice", "information"};
  g_autoptr (GHashTable) told = g_hash_table_new (g_str_hash, g_str_equal);
  guint left_out = 0;

  for (guint i = 0; i < G_N_ELEMENTS (severities); i++)
    for (guint j = 0; j < safeguard_json_length (answer, list); j++)
      {
        JsonObject *finding = safeguard_json_element (answer, list, j);
        const char *code = safeguard_json_text (finding, "code");

        if (!needs_somebody (finding) || is_in_summary (answer, finding)
            || g_strcmp0 (safeguard_json_text (finding, "severity"), severities[i]) != 0
            || !g_hash_table_add (told, (gpointer)code))
          continue;
        if (safeguard_page_count_lines (page, 0) >= lines)
          {
            left_out++;
            continue;
          }

        g_autofree char *text = say_once (answer, list, j);
        safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  - ", text);
      }
  safeguard_page_more (page, left_out, "(see --explain)");
}

static guint
count_doubts (JsonObject *answer, const char *list)
{
  guint n = 0;

  for (guint i = 0; i < safeguard_json_length (answer, list); i++)
    {
      JsonObject *finding = safeguard_json_element (answer, list, i);

      n += needs_somebody (finding) && !is_in_summary (answer, finding) ? 1 : 0;
    }

  return n;
}

static void
print_statement (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn lines[] = {
      {"Heading", "name"},
      {"Pounds", "pence", pounds_of},
      {"Budget", "budget", pounds_of},
      {"Apr-Jun", "0", pounds_of_quarter},
      {"Jul-Sep", "1", pounds_of_quarter},
      {"Oct-Dec", "2", pounds_of_quarter},
      {"Jan-Mar", "3", pounds_of_quarter},
      {NULL},
  };
  JsonObject *result = safeguard_json_object (answer, "result");

  safeguard_cli_print_summary (answer, page);
  if (command->explain)
    {
      print_field (result, "income_total", "income", page);
      print_field (result, "expenditure_total", "expenditure", page);
    }
  if (command->explain || number (result, "brought_forward") != 0)
    print_field (result, "brought_forward", "brought forward", page);
  if (command->explain || number (result, "carried_forward") != 0)
    print_field (result, "carried_forward", "carried forward", page);
  if (command->explain)
    {
      safeguard_page_list (page, "Income", lines, result, "income");
      safeguard_page_list (page, "Expenditure", lines, result, "expenditure");
      safeguard_page_list (page, "Subtotals", lines, result, "subtotals");
      safeguard_cli_print_ruling (command, answer, page);
      return;
    }
  if (count_doubts (answer, "findings") > 0)
    safeguard_page_line (page, SAFEGUARD_TONE_STRONG, "Needs attention");
  print_doubts (answer, "findings", 17, page);
  safeguard_cli_print_policy (answer, page);
}

static void
print_check (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  guint n = safeguard_json_length (answer, "exceptions");
  const char *year = safeguard_json_text (answer, "year");
  g_autofree char *count = safeguard_cli_count (n, "exception", "exceptions");
  g_autofree char *heading
      = n > 0 ? g_strdup_printf ("%s: %s that an auditor would query", year, count)
              : g_strdup_printf ("%s: nothing that an auditor would query", year);

  safeguard_page_heading (page, heading);
  if (!command->explain)
    print_doubts (answer, "exceptions", 18, page);
  for (guint i = 0; command->explain && i < n; i++)
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_PLAIN, "  - ",
        safeguard_json_text (safeguard_json_element (answer, "exceptions", i), "message"));
  safeguard_page_field (page, "rule", safeguard_json_text (answer, "rule"));
}

/* For other programs: the text as it is. */
static void
print_export (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  g_string_append (page->text, safeguard_json_text (answer, "text"));
}

/* People who ask about the current year want today's position. A program gets what it asks for. */
static void
default_to_today (SafeguardCommand *command, const char *year)
{
  g_autofree char *today = safeguard_cli_today ();
  gint64 current
      = g_ascii_strtoll (today, NULL, 10) - (strcmp (today + strlen ("YYYY-"), "04") < 0);
  gint first;

  if (!command->json && command->at == NULL && year != NULL
      && safeguard_financial_year_parse (year, &first, NULL) && first == current)
    command->at = g_steal_pointer (&today);
}

static int
ask (SafeguardCommand *command, SafeguardCliPrint print)
{
  gboolean is_stored = safeguard_command_take_stored (command);

  if (!is_stored && !safeguard_command_check_policy (command, 1, 1))
    return SAFEGUARD_EXIT_MISUSED;
  if (!is_stored && command->year == NULL && safeguard_command_has_option (command, "year"))
    return safeguard_command_misuse (command, "--year is missing\n"
                                              "Give the financial year, such as --year 2017-18.");
  if (options.format == NULL && safeguard_command_has_option (command, "format"))
    return safeguard_command_misuse (command, "--format is missing\n"
                                              "Choose hledger, ledger or beancount.");

  default_to_today (command, command->year);

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);
  safeguard_command_add (request, "year", command->year);
  safeguard_command_add (request, "format", options.format);

  return safeguard_command_ask (command, request, command->rest[0], print);
}

static int
run_statement (SafeguardCommand *command)
{
  command->picture_is_public = TRUE;

  return ask (command, print_statement);
}

static int
run_check (SafeguardCommand *command)
{
  return ask (command, print_check);
}

static int
run_export (SafeguardCommand *command)
{
  command->prints_file = TRUE;

  return ask (command, print_export);
}

const SafeguardCliVerb safeguard_cli_fund_statement = {
    .name = "fund statement",
    .ask = "fund-statement",
    .arguments = "FILE",
    .summary = "the fund's income and spending in a financial year",
    .details = "FILE contains the fund's events, either as {\"entries\": [EVENT...]} or one per\n"
               "line:\n"
               "  {\"type\": \"received\", \"at\": DATE, \"from\": CONTRIBUTOR, \"pence\": 55000, "
               "\"id\": ID}\n"
               "The event types are pledged, due, received, lapsed, waived, in-kind, undertaken,\n"
               "budgeted, paid, spent, reserved, reservation-posted, reservation-voided,\n"
               "case-submitted, tested, decided, signed, case-refused, committed, released,\n"
               "reserve-added, reserve-drawn, carried-forward, corrected, entry, period-locked,\n"
               "price-index, uplift-agreed, contributions-discussed, contributions-agreed,\n"
               "budget-proposed, cut-notified, contribution-requested, review-started,\n"
               "review-ended, shares-pledged and rows-missing. Amounts are in whole pence.\n\n"
               "FILE can also be a stored record, which names its own area.\n\n"
               "Examples:\n"
               "  safeguard fund statement --policy stockport --year 2017-18 \\\n"
               "    examples/stockport-2017-18/fund.json\n"
               "  safeguard fund statement -p stockport --year 2017-18 --at 2018-03-31 --json \\\n"
               "    examples/stockport-2017-18/fund.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_svg_options, safeguard_cli_year_options,
                safeguard_cli_force_options, safeguard_cli_record_tables_options},
    .max_file_bytes = SAFEGUARD_FUND_MAX_BYTES,
    .run = run_statement,
};

const SafeguardCliVerb safeguard_cli_fund_check = {
    .name = "fund check",
    .ask = "fund-check",
    .arguments = "FILE",
    .summary = "items in a financial year that an auditor would query",
    .details = "FILE contains the fund's events, as for fund statement.\n\n"
               "Examples:\n"
               "  safeguard fund check --policy stockport --year 2017-18 \\\n"
               "    examples/stockport-2017-18/fund.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_year_options},
    .max_file_bytes = SAFEGUARD_FUND_MAX_BYTES,
    .run = run_check,
};

const SafeguardCliVerb safeguard_cli_fund_export = {
    .name = "fund export",
    .ask = "fund-export",
    .arguments = "FILE",
    .summary = "export the fund's ledger for a plain-text accounting program",
    .details = "FILE contains the fund's events, as for fund statement.\n\n"
               "Examples:\n"
               "  safeguard fund export --policy stockport --format hledger \\\n"
               "    examples/stockport-2017-18/fund.json",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_on_options, safeguard_cli_known_on_options,
       safeguard_cli_packs_options, safeguard_cli_json_options, export_entries},
    .max_file_bytes = SAFEGUARD_FUND_MAX_BYTES,
    .run = run_export,
};
