/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-first-private.h"

static struct
{
  char *group;
  int threshold;
} options = {.threshold = SAFEGUARD_NO_THRESHOLD};

static const GOptionEntry option_entries[] = {
    {"group", 0, 0, G_OPTION_ARG_STRING, &options.group,
     "group the cases by this key, such as ward", "KEY"},
    {"threshold", 0, 0, G_OPTION_ARG_INT, &options.threshold,
     "the smallest number to show (default: 6)", "N"},
    {NULL},
};

/* A count that is suppressed is a star, as in the field's own tables. */
static char *
count_or_star (JsonObject *row, const char *member)
{
  char *count = safeguard_json_number (row, member);

  return count != NULL ? count : g_strdup ("*");
}

/* Gives each row its counts under the names of the moves. */
static void
name_counts (JsonObject *row, JsonArray *moves)
{
  JsonArray *counts = json_object_get_array_member (row, "counts");

  for (guint i = 0; i < json_array_get_length (moves); i++)
    json_object_set_member (row, json_array_get_string_element (moves, i),
                            json_array_dup_element (counts, i));
}

/* The group, each move, and the total; (transfer full) */
static GArray *
list_columns (JsonArray *moves)
{
  GArray *columns = g_array_new (TRUE, TRUE, sizeof (SafeguardColumn));
  const SafeguardColumn group = {"Group", "group"}, total = {"Total", "total", count_or_star};

  g_array_append_val (columns, group);
  for (guint i = 0; i < json_array_get_length (moves); i++)
    {
      const char *move = json_array_get_string_element (moves, i);
      const SafeguardColumn column = {move, move, count_or_star};

      g_array_append_val (columns, column);
    }
  g_array_append_val (columns, total);

  return columns;
}

/* Of many groups the first screen has so many. */
#define MOST_GROUPS 15

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonArray *moves = json_object_get_array_member (answer, "moves");
  JsonObject *all = safeguard_json_object (answer, "all");
  g_autoptr (GArray) columns = list_columns (moves);
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();
  guint n = safeguard_json_length (answer, "groups");
  guint shown = command->explain || n <= MOST_GROUPS + 1 ? n : MOST_GROUPS;
  g_autofree char *note = g_strdup_printf (
      "* means that a number is suppressed, because it is under %" G_GINT64_FORMAT
      " (but not 0) or could be used to work out such a number.",
      json_object_get_int_member (answer, "threshold"));

  json_object_set_string_member (all, "group", "All");
  g_ptr_array_add (rows, all);
  safeguard_json_add_elements (rows, answer, "groups");
  g_ptr_array_set_size (rows, (int)shown + 1);
  for (guint i = 0; i < rows->len; i++)
    name_counts (g_ptr_array_index (rows, i), moves);
  safeguard_page_table (page, "Cases that would change, by group",
                        (const SafeguardColumn *)(void *)columns->data, rows);
  safeguard_page_more (page, n - shown, "(see --explain)");
  safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "", note);
  safeguard_cli_print_sides (answer, page);
}

static int
run (SafeguardCommand *command)
{
  if (!safeguard_command_check_sides (command))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_command_add (request, "group", options.group);
  if (options.threshold != SAFEGUARD_NO_THRESHOLD)
    {
      safeguard_json_set_name (request, "threshold");
      safeguard_json_put_integer (request, options.threshold);
    }

  return safeguard_command_ask_sides (command, request, print);
}

const SafeguardCliVerb safeguard_cli_policy_impact = {
    .name = "policy impact",
    .ask = "policy-impact",
    .arguments = "A [B]",
    .summary = "how many cases would change under another policy, by group",
    .details = "Give A and B as for safeguard policy diff, and --facts as for safeguard policy\n"
               "compare. --group is a key in the cases, such as ward. A case is counted as \"not\n"
               "recorded\" if that key is missing or empty. It is an error if no case has the\n"
               "key.\n\n"
               "Numbers under --threshold (default: 6) are suppressed. So are any other numbers\n"
               "that could be used to work them out from the totals.\n\n"
               "Examples:\n"
               "  safeguard policy impact stockport-2017 stockport-2019 --group ward \\\n"
               "    --facts examples/comparing/contacts.jsonl",
    .options
    = {safeguard_cli_on_options, safeguard_cli_at_options, safeguard_cli_known_on_options,
       safeguard_cli_packs_options, safeguard_cli_json_options, safeguard_cli_explain_options,
       safeguard_cli_second_day_options, safeguard_cli_facts_options, option_entries},
    .max_file_bytes = G_MAXINT32,
    .run = run,
};
