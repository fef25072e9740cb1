/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `fund shares` command: how much each contributor pays, with the calculation. */
#include "safeguard-cli-first-private.h"
#include "safeguard-cli-fund-private.h"
#include "safeguard-cli-stored-private.h"

static struct
{
  char *against;
  char *total;
} options;

static const GOptionEntry option_entries[] = {
    {"against", 0, 0, G_OPTION_ARG_STRING, &options.against, "the financial year to compare with",
     "YEAR"},
    {"total", 0, 0, G_OPTION_ARG_STRING, &options.total,
     "a new total to divide by the same shares, such as £250,000", "POUNDS"},
    {NULL},
};

/* "1,234.50"; with @sign a rise has a plus. (transfer full) */
static char *
write_pounds (JsonObject *object, const char *name, gboolean sign)
{
  if (!json_object_has_member (object, name))
    return NULL;

  gint64 pence = json_object_get_int_member (object, name);
  g_autofree char *digits = safeguard_cli_pounds (ABS (pence));

  return g_strconcat (pence < 0 ? "-" : (sign && pence > 0 ? "+" : ""), digits, NULL);
}

static char *
pounds (JsonObject *object, const char *name)
{
  return write_pounds (object, name, FALSE);
}

static char *
change (JsonObject *object, const char *name)
{
  return write_pounds (object, name, TRUE);
}

/* What the documents call it; else its id as words. */
static char *
name_contributor (JsonObject *share, const char *member)
{
  const char *name = safeguard_json_text (share, "name");

  return name != NULL ? g_strdup (name) : safeguard_json_words (share, member);
}

/* "£90,000.00 in 2026-27", or NULL. */
static char *
describe_before (JsonObject *before)
{
  g_autofree char *was = before != NULL ? pounds (before, "pence") : NULL;

  return was != NULL ? g_strdup_printf ("£%s in %s", was, safeguard_json_text (before, "year"))
                     : NULL;
}

/* Prints what the documents leave open. */
static void
print_open (JsonObject *answer, SafeguardPage *page)
{
  g_autofree char *without = safeguard_json_names (answer, "without_share");

  for (guint i = 0; i < safeguard_json_length (answer, "undecided"); i++)
    safeguard_page_field (
        page, "not settled",
        safeguard_json_text (safeguard_json_element (answer, "undecided", i), "says"));
  if (safeguard_json_length (answer, "shares") > 0)
    safeguard_page_field (page, "no share stated", without);
  for (guint i = 0; i < safeguard_json_length (answer, "ruled_out"); i++)
    safeguard_page_field (
        page, "ruled out",
        json_array_get_string_element (json_object_get_array_member (answer, "ruled_out"), i));
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *before = safeguard_json_object (answer, "before");
  const SafeguardColumn columns[] = {
      {"Who", "who", name_contributor},
      {before != NULL ? safeguard_json_text (answer, "year") : "Pounds", "pence", pounds},
      {before != NULL ? safeguard_json_text (before, "year") : "Before", "before", pounds},
      {"Change", "change", change},
      {"Calculation", "steps", safeguard_json_joined},
      {NULL},
  };
  const char *says = safeguard_json_text (answer, "says");
  g_autofree char *was = describe_before (before);
  g_autofree char *why = says != NULL ? safeguard_cli_with_source (says, answer) : NULL;

  safeguard_cli_print_summary (answer, page);
  safeguard_page_field (page, "before", was);
  safeguard_page_field (page, "why", why);
  print_open (answer, page);
  safeguard_page_list (page, NULL, columns, answer, "shares");
}

static int
run (SafeguardCommand *command)
{
  const char *year = command->year;
  const char *against = options.against;
  /* A pound sign is awkward to type in some terminals. */
  g_autofree char *total = options.total == NULL || g_str_has_prefix (options.total, "£")
                               ? g_strdup (options.total)
                               : g_strconcat ("£", options.total, NULL);

  if (!safeguard_command_check_arguments (command, 0, 1))
    return SAFEGUARD_EXIT_MISUSED;
  if (command->rest == NULL && command->policy == NULL)
    return safeguard_command_misuse (command, "FILE or --policy is missing\n"
                                              "Give a file with the total, or use --policy AREA "
                                              "for the amounts in that area's documents.");
  if (safeguard_command_reject_stored (
          command, "To divide a total between the partners in a stored fund, run 'safeguard fund "
                   "budget FILE --total POUNDS'. For what each has paid, run 'safeguard show FILE "
                   "--tables'."))
    return SAFEGUARD_EXIT_REFUSED;
  if (against != NULL && year == NULL)
    return safeguard_command_misuse (
        command, "--against needs --year\n"
                 "Add --year with the financial year that you want to compare.");

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);
  safeguard_command_add (request, "year", year);
  safeguard_command_add (request, "against", against);
  safeguard_command_add (request, "total", total);

  return safeguard_command_ask (command, request, command->rest != NULL ? command->rest[0] : NULL,
                                print);
}

const SafeguardCliVerb safeguard_cli_fund_shares = {
    .name = "fund shares",
    .ask = "fund-shares",
    .arguments = "[FILE]",
    .summary = "how much each contributor pays, with the calculation",
    .details
    = "Without FILE, the command shows the contributions in the area's documents. FILE\n"
      "gives the total. It can also give the shares, if they differ from the policy's:\n"
      "  {\"total\": \"£240,000\", \"shares\": {WHO: \"£20,000\", WHO: \"30%\", WHO: \"the "
      "rest\"}}\n"
      "In the long form, amounts are in whole pence:\n"
      "  {\"pence\": 10000000, \"flat\": {WHO: PENCE}, \"proportions\": {WHO: PARTS},\n"
      "   \"for-each\": [{\"of\": [WHO...], \"pence\": PENCE, \"count\": HOW-MANY}],\n"
      "   \"caps\": {WHO: PENCE}, \"floors\": {WHO: PENCE}, \"uplift\": HUNDREDTHS-OF-A-PER-CENT}\n"
      "To compare two years, give {\"pence\": {\"2026-27\": PENCE, \"2027-28\": PENCE}}.\n\n"
      "Examples:\n"
      "  safeguard fund shares examples/fund/shares.json\n"
      "  safeguard fund shares examples/fund/two-years.json",
    .options = {safeguard_cli_policy_options, safeguard_cli_on_options, safeguard_cli_packs_options,
                safeguard_cli_json_options, safeguard_cli_year_options, option_entries},
    .max_file_bytes = SAFEGUARD_FUND_MAX_BYTES,
    .run = run,
};
