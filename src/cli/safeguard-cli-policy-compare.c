/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-first-private.h"

static void
print_side (JsonObject *answer, JsonObject *one, const char *key, SafeguardPage *page)
{
  JsonObject *side = safeguard_json_object (one, key);
  const char *label = safeguard_json_text (safeguard_json_object (answer, key), "label");
  const char *rule = safeguard_json_text (side, "rule");
  g_autofree char *unheard = safeguard_json_names (side, "unheard");
  g_autofree char *text
      = g_strconcat (safeguard_json_text (side, "answer"), rule != NULL ? ", under the rule " : "",
                     rule != NULL ? rule : "", NULL);
  g_autofree char *first = g_strdup_printf ("  %s: ", label);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, first, text);
  for (guint i = 0; i < safeguard_json_length (side, "gaps"); i++)
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_FAINT, "      not stated: ",
        safeguard_json_text (safeguard_json_element (side, "gaps", i), "says"));
  if (safeguard_json_length (side, "gaps") > 0)
    safeguard_cli_print_sources (side, label, page);
  if (unheard != NULL && *unheard != '\0')
    safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "      does not ask about: ", unheard);
}

static void
print_case (JsonObject *answer, JsonObject *one, SafeguardPage *page)
{
  const char *id = safeguard_json_text (one, "id");
  g_autofree char *heading
      = g_strconcat (id != NULL ? id : "The case", ": ", safeguard_json_text (one, "move"), NULL);

  safeguard_page_heading (page, heading);
  print_side (answer, one, "first", page);
  print_side (answer, one, "second", page);
  for (guint i = 0; i < safeguard_json_length (one, "reasons"); i++)
    safeguard_cli_print_difference (answer, safeguard_json_element (one, "reasons", i), page);
}

static void
print_moves (JsonObject *answer, SafeguardPage *page)
{
  static const SafeguardColumn columns[]
      = {{"Change", "move"}, {"Cases", "cases", safeguard_json_number}, {NULL}};
  JsonObject *moves = safeguard_json_object (answer, "moves");
  g_autoptr (GList) keys = json_object_get_members (moves);
  g_autoptr (GPtrArray) rows = g_ptr_array_new_with_free_func ((GDestroyNotify)json_object_unref);
  g_autofree char *heading = g_strdup_printf (
      "%" G_GINT64_FORMAT " of %" G_GINT64_FORMAT " cases would change",
      json_object_get_int_member (answer, "changed"), json_object_get_int_member (answer, "of"));

  for (GList *key = keys; key != NULL; key = key->next)
    {
      JsonObject *row = json_object_new ();

      json_object_set_string_member (row, "move", key->data);
      json_object_set_int_member (row, "cases", json_object_get_int_member (moves, key->data));
      g_ptr_array_add (rows, row);
    }
  safeguard_page_table (page, heading, columns, rows);
}

/* Of many cases those that change are told one by one. */
static void
print_whole (JsonObject *answer, SafeguardPage *page)
{
  guint n = safeguard_json_length (answer, "cases");

  safeguard_cli_print_sides (answer, page);
  for (guint i = 0; i < n; i++)
    {
      JsonObject *one = safeguard_json_element (answer, "cases", i);

      if (n == 1 || safeguard_json_boolean (one, "differs"))
        print_case (answer, one, page);
    }
  print_moves (answer, page);
}

/* --- the first screen */

/* The moves lead; the cases follow in a line each. */
#define MOST_CASES 12

static void
print_first (JsonObject *answer, SafeguardPage *page)
{
  guint n = 0;

  print_moves (answer, page);
  for (guint i = 0; i < safeguard_json_length (answer, "cases"); i++)
    {
      JsonObject *one = safeguard_json_element (answer, "cases", i);
      const char *id = safeguard_json_text (one, "id");
      g_autofree char *first = g_strdup_printf ("  %s: ", id != NULL ? id : "the case");

      if (!safeguard_json_boolean (one, "differs") || ++n > MOST_CASES)
        continue;
      if (n == 1)
        safeguard_page_heading (page, "Cases that change");
      safeguard_page_short (page, first, safeguard_json_text (one, "move"));
    }
  safeguard_page_more (page, n > MOST_CASES ? n - MOST_CASES : 0, NULL);
}

/* What one side answers, and what it leaves open or does not ask about. */
static void
print_answer (JsonObject *one, const char *key, const char *first, SafeguardPage *page)
{
  JsonObject *side = safeguard_json_object (one, key);
  g_autofree char *unheard = safeguard_json_names (side, "unheard");
  const char *duty = safeguard_json_text (side, "duty");

  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, first,
                            safeguard_or_dash (safeguard_json_text (side, "answer")));
  /* Where no level is decided, the law still asks for something. */
  if (duty != NULL && !safeguard_json_boolean (side, "has_level"))
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "      at any level: ", duty);
  for (guint i = 0; i < safeguard_json_length (side, "gaps"); i++)
    safeguard_page_short (page, "      not stated: ",
                          safeguard_json_text (safeguard_json_element (side, "gaps", i), "says"));
  if (unheard != NULL && *unheard != '\0')
    safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "      does not ask about: ", unheard);
}

#define MOST_REASONS 2

/* One case: what becomes of it, the answer on either side, or of both, and why. */
static void
print_single (JsonObject *answer, SafeguardPage *page)
{
  static const char *const keys[] = {"first", "second"};
  JsonObject *one = safeguard_json_element (answer, "cases", 0);
  guint n = safeguard_json_length (one, "reasons");
  const char *id = safeguard_json_text (one, "id");
  g_autofree char *heading
      = g_strconcat (id != NULL ? id : "The case", ": ", safeguard_json_text (one, "move"), NULL);

  safeguard_page_heading (page, heading);
  if (!safeguard_json_boolean (one, "differs"))
    print_answer (one, "second", "  under both: ", page);
  for (guint i = 0; i < G_N_ELEMENTS (keys) && safeguard_json_boolean (one, "differs"); i++)
    {
      const char *label = safeguard_json_text (safeguard_json_object (answer, keys[i]), "label");
      g_autofree char *first = g_strdup_printf ("  %s: ", label);

      print_answer (one, keys[i], first, page);
    }
  for (guint i = 0; i < MIN (n, MOST_REASONS); i++)
    safeguard_page_paragraph (
        page, SAFEGUARD_TONE_PLAIN, "  - ",
        safeguard_json_text (safeguard_json_element (one, "reasons", i), "message"));
  safeguard_page_more (page, n > MOST_REASONS ? n - MOST_REASONS : 0, "(see --explain)");
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  if (command->explain)
    print_whole (answer, page);
  else if (safeguard_json_length (answer, "cases") == 1)
    print_single (answer, page);
  else
    print_first (answer, page);
  if (command->explain)
    return;
  safeguard_page_break (page);
  safeguard_cli_print_sides (answer, page);
}

static int
run (SafeguardCommand *command)
{
  if (!safeguard_command_check_sides (command))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  return safeguard_command_ask_sides (command, request, print);
}

const SafeguardCliVerb safeguard_cli_policy_compare = {
    .name = "policy compare",
    .ask = "policy-compare",
    .arguments = "A [B]",
    .summary = "compare the results of the same cases under two policies",
    .details = "Give A and B as for safeguard policy diff. The --facts file contains one case, a\n"
               "list of cases, or one case per line. For several cases, the command shows which\n"
               "ones change, how many, and in which direction.\n\n"
               "A case is a FILE for safeguard assess, incident, vote, meeting, dispute, review,\n"
               "workstream, risk or check, or a JSON request with \"verb\" and \"input\". Each\n"
               "policy uses the facts that it has rules for, and lists the facts that it does\n"
               "not use.\n\n"
               "Examples:\n"
               "  safeguard policy compare --on 2019-10-01 --to 2024-06-01 stockport \\\n"
               "    --facts examples/stockport/contacts/07-significant-harm.json\n"
               "  safeguard policy compare stockport-2017 stockport-2019 \\\n"
               "    --facts examples/comparing/contacts.jsonl",
    .options
    = {safeguard_cli_on_options, safeguard_cli_at_options, safeguard_cli_known_on_options,
       safeguard_cli_packs_options, safeguard_cli_json_options, safeguard_cli_explain_options,
       safeguard_cli_second_day_options, safeguard_cli_facts_options},
    .max_file_bytes = G_MAXINT32,
    .run = run,
};
