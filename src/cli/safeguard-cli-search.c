/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `search` command: lists the rules that match some words, each with its source. */
#include <string.h>

#include "safeguard-cli-first-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-authorities-private.h"

/* The line that counts the other results, and the blank line above it. */
#define FOOTER_LINES 2
/* Without --explain, a longer text is shortened. In characters. */
#define MAX_TEXT 180
/* The column of labels in a whole rule, and the indent of each level in it. */
#define LABEL_WIDTH 20
#define INDENT 2

static void
print_place (JsonObject *place, SafeguardPage *page)
{
  const char *command = safeguard_json_text (place, "command");

  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", safeguard_json_text (place, "says"));
  safeguard_page_field (page, "contact", safeguard_json_text (place, "contact"));
  if (command != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "    ", command);
}

static void
print_words (JsonObject *answer, SafeguardPage *page)
{
  g_autofree char *missing = safeguard_json_joined (answer, "not_found");
  g_autoptr (GString) text = g_string_new (NULL);
  JsonObject *place = safeguard_json_object (answer, "named_place");
  JsonObject *first = safeguard_json_length (answer, "results") > 0
                          ? safeguard_json_element (answer, "results", 0)
                          : NULL;

  if (place != NULL)
    print_place (place, page);
  for (guint i = 0; i < safeguard_json_length (answer, "corrected"); i++)
    {
      JsonObject *word = safeguard_json_element (answer, "corrected", i);

      g_string_append_printf (text, "Searched for '%s' instead of '%s'. ",
                              safeguard_json_text (word, "taken_as"),
                              safeguard_json_text (word, "typed"));
    }
  if (safeguard_json_length (answer, "not_found") > 0)
    g_string_append_printf (text, "Not found in any pack: %s. ", missing);
  if (first == NULL && place == NULL)
    g_string_append (text, "No results. Try other words, or 'safeguard policy show AREA'.");
  else if (first != NULL && !safeguard_json_boolean (first, "all_words"))
    g_string_append (text, "The first result matches only some of the words.");
  if (text->len > 0)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "", g_strchomp (text->str));
}

/* (transfer full) */
static char *
describe_source (JsonObject *result)
{
  static const char *const bases[][2] = {
      {"law", "Law"},
      {"guidance", "National guidance"},
      {"local", "Local rule"},
      {"expired", "Expired local rule"},
      {"model", "Suggested by the model arrangements"},
  };
  const char *found_in = safeguard_json_text (result, "found_in");
  const char *edition = safeguard_json_text (result, "edition");
  const char *basis = safeguard_json_text (result, "basis");
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < G_N_ELEMENTS (bases); i++)
    if (g_strcmp0 (basis, bases[i][0]) == 0)
      basis = bases[i][1];
  if (strcmp (found_in, "other-area") == 0)
    {
      g_autofree char *area = safeguard_area_to_name (safeguard_json_text (result, "area"));

      g_string_append_printf (text, "From another area (%s): ", area);
    }
  else if (strcmp (found_in, "policy") != 0)
    g_string_append (text, "From another edition: ");
  if (strcmp (edition, "telephones") == 0)
    g_string_append (text, "Public web page");
  else
    g_string_append (text, basis);

  return safeguard_cli_with_source (text->str, result);
}

static void
print_result (SafeguardCommand *command, JsonObject *result, guint number, SafeguardPage *page)
{
  const char *title = safeguard_json_text (result, "title");
  g_autoptr (GString) text = g_string_new (safeguard_json_text (result, "text"));
  g_autofree char *label = g_strdup_printf ("%2u. ", number);
  g_autofree char *heading
      = g_strdup_printf ("%s (%s)", title, safeguard_json_text (result, "kind"));
  g_autofree char *source = describe_source (result);
  g_autofree char *more = g_strconcat ("    ", safeguard_json_text (result, "command"), NULL);

  if (!command->explain && g_utf8_strlen (text->str, -1) > MAX_TEXT)
    {
      const char *end = g_utf8_offset_to_pointer (text->str, MAX_TEXT);
      const char *space = g_strrstr_len (text->str, end - text->str, " ");

      g_string_truncate (text, (gsize)((space != NULL ? space : end) - text->str));
      g_string_append (text, " ...");
    }
  safeguard_page_break (page);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, label, heading);
  if (strcmp (text->str, title) != 0)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "    ", text->str);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "    ", source);
  safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, more);
}

/* The answer to a search for the path of one rule. */
static void
print_details (SafeguardCommand *command, JsonObject *result, SafeguardPage *page)
{
  g_autofree char *heading = g_strdup_printf ("%s (%s)", safeguard_json_text (result, "title"),
                                              safeguard_json_text (result, "kind"));
  g_autofree char *source = describe_source (result);

  safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "", heading);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "", source);
  for (guint i = 0; i < safeguard_json_length (result, "details"); i++)
    {
      JsonObject *detail = safeguard_json_element (result, "details", i);
      int indent = INDENT * (int)json_object_get_int_member (detail, "depth");
      const char *text = safeguard_json_text (detail, "text");
      g_autofree char *label
          = g_strdup_printf ("  %*s%-*s ", indent, "", MAX (LABEL_WIDTH - indent, 0),
                             safeguard_json_text (detail, "label"));

      if (*text != '\0')
        safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, label, text);
      else
        safeguard_page_line (page, SAFEGUARD_TONE_PLAIN, g_strchomp (label));
    }
  if (!command->explain)
    safeguard_page_cut (page, 0);
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  guint total = (guint)json_object_get_int_member (answer, "total"), shown = 0;

  if (safeguard_json_boolean (answer, "may_be_a_concern") && !page->alarmed)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                              "If you are concerned about a child, tell children's social care "
                              "today. 'safeguard assess' gives advice.");
  if (total == 1
      && json_object_has_member (safeguard_json_element (answer, "results", 0), "details"))
    {
      print_details (command, safeguard_json_element (answer, "results", 0), page);
      return;
    }
  if (safeguard_json_text (answer, "answer") != NULL)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                              safeguard_json_text (answer, "answer"));
  print_words (answer, page);
  for (; shown < safeguard_json_length (answer, "results"); shown++)
    {
      gsize length = page->text->len;

      print_result (command, safeguard_json_element (answer, "results", shown), shown + 1, page);
      if (!command->explain && shown > 0
          && safeguard_page_count_lines (page, 0) > safeguard_page_get_height (page) - FOOTER_LINES)
        {
          g_string_truncate (page->text, length);
          break;
        }
    }
  if (shown < total)
    {
      safeguard_page_break (page);
      safeguard_page_more (page, total - shown, "(see --explain)");
    }
}

static int
run (SafeguardCommand *command)
{
  if (command->rest == NULL || command->rest[0] == NULL)
    return safeguard_command_misuse (command, "WORDS is missing\n"
                                              "Give the words to search for.");

  g_autofree char *query = g_strjoinv (" ", command->rest);

  if (!g_utf8_validate (query, -1, NULL))
    return safeguard_command_misuse (command,
                                     "WORDS is not valid UTF-8\n"
                                     "Type the words again, with the terminal set to UTF-8.");

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_command_add (request, "query", query);

  return safeguard_command_ask (command, request, NULL, print);
}

const SafeguardCliVerb safeguard_cli_search = {
    .name = "search",
    .ask = "search",
    .arguments = "WORDS...",
    .summary = "find a group, role, timescale, figure, definition or other rule",
    .details = "Lists the best matches, each with its source and a command that shows more\n"
               "detail. --explain lists all the matches. Other editions are searched too. Other\n"
               "areas are searched if you do not give --policy, or if nothing matches in your\n"
               "area.\n\n"
               "Examples:\n"
               "  safeguard search --policy essex out of hours\n"
               "  safeguard search rapid review\n"
               "  safeguard search --policy salford independent scrutiny\n"
               "  safeguard search --policy stockport --on 2018-03-31 police contribution",
    .options
    = {safeguard_cli_policy_options, safeguard_cli_on_options, safeguard_cli_known_on_options,
       safeguard_cli_packs_options, safeguard_cli_json_options, safeguard_cli_explain_options},
    .run = run,
};
