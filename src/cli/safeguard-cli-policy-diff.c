/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-first-private.h"
#include "safeguard-policy-diff-private.h"

static struct
{
  gboolean release_note;
} options;

static const GOptionEntry option_entries[] = {
    {"release-note", 0, 0, G_OPTION_ARG_NONE, &options.release_note,
     "print the differences as a release note in Markdown", NULL},
    {NULL},
};

/* What changes for practice comes first; of each part so many differences stand on the first
 * screen. A difference is of the first part that has its room, and a rule that begins like its own.
 */
static const struct
{
  const char *room;
  const char *rules;
  guint first;
  const char *heading; /* NULL: that of the room */
} parts[] = {
    {"thresholds", "", 3},  {"reviews", "", 2},
    {"timescales", "", 3},  {"particulars", "contacts", 1, "Contacts"},
    {"governance", "", 2},  {"escalation", "", 1},
    {"funding", "", 1},     {"gaps", "", 0},
    {"particulars", "", 0},
};

static const char *
heading_of (const char *room)
{
  for (const SafeguardDiffPart *part = safeguard_policy_diff_parts; part->room != NULL; part++)
    if (g_strcmp0 (room, part->room) == 0)
      return part->heading;

  return room;
}

static guint
count_losses (JsonObject *answer)
{
  return safeguard_json_length (safeguard_json_object (answer, "histories"), "losses");
}

static void
print_loss (JsonObject *loss, SafeguardPage *page)
{
  g_autofree char *history = safeguard_json_joined (loss, "history");
  g_autofree char *text = g_strdup_printf ("%s (%s)", safeguard_json_text (loss, "message"),
                                           safeguard_json_text (loss, "id"));

  safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  - ", text);
  safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, "    After: ", history);
}

/* Starts no further loss once the page has @max_lines. */
static void
print_histories (JsonObject *answer, guint max_lines, SafeguardPage *page)
{
  JsonObject *histories = safeguard_json_object (answer, "histories");
  guint n = count_losses (answer);

  if (histories == NULL)
    return;

  g_autofree char *number = safeguard_json_number (histories, "number");
  g_autofree char *unfinished = safeguard_json_number (histories, "unfinished");
  g_autoptr (GString) heading = g_string_new (NULL);

  g_string_printf (heading, "Lost, later or less urgent in %s example cases", number);
  if (json_object_get_int_member (histories, "unfinished") > 0)
    g_string_append_printf (heading, " (%s could not be finished)", unfinished);
  g_string_append_printf (heading, ": %u", n);
  safeguard_page_line (page, SAFEGUARD_TONE_STRONG, heading->str);
  for (guint i = 0; i < n && safeguard_page_count_lines (page, 0) < max_lines; i++)
    print_loss (safeguard_json_element (histories, "losses", i), page);
}

static void
print_whole (JsonObject *answer, SafeguardPage *page)
{
  guint n = safeguard_json_length (answer, "told");
  const char *room = NULL;

  safeguard_cli_print_sides (answer, page);
  print_histories (answer, G_MAXUINT, page);
  if (n == 0 && count_losses (answer) == 0)
    safeguard_page_paragraph (page, SAFEGUARD_TONE_STRONG, "",
                              "The two policies give the same results.");
  for (guint i = 0; i < n; i++)
    {
      JsonObject *difference = safeguard_json_element (answer, "told", i);
      const char *own = safeguard_json_text (difference, "room");

      if (g_strcmp0 (own, room) != 0)
        safeguard_page_heading (page, heading_of (own));
      room = own;
      safeguard_cli_print_difference (answer, difference, page);
    }
}

/* --- the first screen */

static gboolean
is_code (JsonObject *difference, const char *code)
{
  return g_strcmp0 (safeguard_json_text (difference, "code"), code) == 0;
}

static gboolean
only_counts (JsonObject *difference)
{
  return is_code (difference, "counts-only-under-the-first")
         || is_code (difference, "counts-only-under-the-second");
}

/* How much a difference changes what people do: what is decided otherwise, then limits and who
 * acts, then what came and went; a day that moves follows from its limit. */
static guint
weight_of (JsonObject *difference)
{
  static const char *const terms[] = {"limit",         "holder",    "by",    "stage-holder",
                                      "stage-limit",   "chair",     "votes", "decided-by",
                                      "decided-there", "telephone", NULL};
  const char *term = safeguard_json_text (difference, "term");

  if (is_code (difference, "decided-differently") || only_counts (difference)
      || is_code (difference, "always-decided-differently"))
    return 4;
  if (term != NULL && g_strv_contains (terms, term))
    return 3;
  if (is_code (difference, "only-under-the-second") || is_code (difference, "only-under-the-first")
      || is_code (difference, "several-only-under-the-second")
      || is_code (difference, "several-only-under-the-first"))
    return 2;

  return is_code (difference, "due-day-moves") ? 0 : 1;
}

/* ", where significant harm": the facts that are there. */
static void
append_facts (GString *text, JsonObject *difference)
{
  gboolean any = FALSE;

  for (guint i = 0; i < safeguard_json_length (difference, "when"); i++)
    {
      JsonObject *one = safeguard_json_element (difference, "when", i);
      g_autofree char *fact = safeguard_json_words (one, "fact");

      if (g_strcmp0 (safeguard_json_text (one, "is"), "present") != 0)
        continue;
      g_string_append_printf (text, "%s%s", any ? ", " : " (", fact);
      any = TRUE;
    }
  if (any)
    g_string_append_c (text, ')');
}

/* What a difference is about, without the words that its heading has already. */
static const char *
subject_of (JsonObject *difference)
{
  return safeguard_or_dash (safeguard_json_text (difference, "subject"));
}

/* "level 4" of "level 4, Section 47 (enquiries to protect a child), single assessment ...": the
 * answer without what follows from it, unless the two differ in that. (transfer full) */
static char *
brief (const char *says, const char *other)
{
  gsize length = says != NULL ? strcspn (says, ",") : 0;

  if (says == NULL || (other != NULL && strncmp (says, other, length) == 0))
    return g_strdup (safeguard_or_dash (says));

  return g_strndup (says, length);
}

/* "Yearly report: 12 months -> by 30 September of each year" */
static char *
in_short (JsonObject *difference)
{
  GString *text = g_string_new (subject_of (difference));
  g_autofree char *term = safeguard_json_words (difference, "term");
  const char *was = safeguard_json_text (safeguard_json_object (difference, "first"), "says");
  const char *is = safeguard_json_text (safeguard_json_object (difference, "second"), "says");
  gboolean whole = term != NULL || safeguard_json_length (difference, "when") == 0;
  g_autofree char *first = brief (was, whole ? was : is);
  g_autofree char *second = brief (is, whole ? is : was);
  const char *code = safeguard_json_text (difference, "code");
  g_autofree char *names = safeguard_json_joined (difference, "names");

  if (term != NULL && strcmp (term, "limit") != 0)
    g_string_append_printf (text, ", %s", term);
  append_facts (text, difference);
  if (only_counts (difference))
    g_string_append_printf (text, ": %s counts towards %s", was != NULL ? "no longer" : "now",
                            was != NULL ? first : second);
  else if (was != NULL || is != NULL)
    g_string_append_printf (text, ": %s -> %s", first, second);
  else if (code != NULL && g_str_has_suffix (code, "-first"))
    g_string_append (text, ": removed");
  else if (code != NULL && g_str_has_suffix (code, "-second"))
    g_string_append (text, ": new");
  if (names != NULL)
    g_string_append_printf (text, ": %s", names);

  return g_string_free (text, FALSE);
}

static guint
part_of (JsonObject *difference)
{
  const char *room = safeguard_json_text (difference, "room");
  const char *rule = safeguard_json_text (difference, "rule");
  guint part = 0;

  while (part < G_N_ELEMENTS (parts)
         && (g_strcmp0 (room, parts[part].room) != 0 || rule == NULL
             || !g_str_has_prefix (rule, parts[part].rules)))
    part++;

  return part;
}

/* The differences of one part in short, those first that weigh most; how many there are. Below a
 * notice, the longer parts give up a line for the screen to hold them all. */
static guint
print_part (JsonObject *answer, guint part, SafeguardPage *page)
{
  gboolean below_notice = safeguard_json_object (answer, "lapsed") != NULL
                          || safeguard_json_object (answer, "place") != NULL;
  guint first = parts[part].first - (below_notice && parts[part].first > 1 ? 1 : 0);
  g_autoptr (GPtrArray) lines = g_ptr_array_new_with_free_func (g_free);
  guint n = 0;

  /* Lost work needs the space. */
  if (count_losses (answer) > 0)
    first = 0;
  for (int weight = 4; weight >= 0; weight--)
    for (guint i = 0; i < safeguard_json_length (answer, "differences"); i++)
      {
        JsonObject *difference = safeguard_json_element (answer, "differences", i);

        if (part_of (difference) != part || weight_of (difference) != (guint)weight)
          continue;
        n++;

        /* Cases that differ in what is absent read alike. */
        g_autofree char *line = in_short (difference);
        if (lines->len < first
            && !g_ptr_array_find_with_equal_func (lines, line, g_str_equal, NULL))
          g_ptr_array_add (lines, g_steal_pointer (&line));
      }
  if (n == 0)
    return 0;

  g_autofree char *heading = g_strdup_printf (
      "%s: %u", parts[part].heading != NULL ? parts[part].heading : heading_of (parts[part].room),
      n);
  safeguard_page_line (page, SAFEGUARD_TONE_STRONG, heading);
  for (guint i = 0; i < lines->len; i++)
    safeguard_page_short (page, "  - ", g_ptr_array_index (lines, i));

  return n;
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  if (options.release_note)
    {
      g_string_append (page->text, safeguard_json_text (answer, "text"));
      return;
    }
  if (command->explain)
    {
      print_whole (answer, page);
      return;
    }
  if (safeguard_page_try_whole (page, answer, print_whole))
    return;

  g_autofree char *heading
      = g_strdup_printf ("%u differences, the most important first: %s -> %s",
                         safeguard_json_length (answer, "differences"),
                         safeguard_json_text (safeguard_json_object (answer, "first"), "label"),
                         safeguard_json_text (safeguard_json_object (answer, "second"), "label"));

  print_histories (answer, SAFEGUARD_FIRST_SCREEN / 2 - 2, page);
  safeguard_page_heading (page, heading);
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    print_part (answer, i, page);
  safeguard_page_line (page, SAFEGUARD_TONE_FAINT,
                       "Use --explain to see them all, with their sources.");
}

static int
run (SafeguardCommand *command)
{
  if (!safeguard_command_check_sides (command))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_json_set_name (request, "release-note");
  safeguard_json_put_boolean (request, options.release_note);

  return safeguard_command_ask_sides (command, request, print);
}

const SafeguardCliVerb safeguard_cli_policy_diff = {
    .name = "policy diff",
    .ask = "policy-diff",
    .arguments = "A [B]",
    .summary = "the differences between two policies",
    .details = "A and B can each be an edition, an area, AREA@DATE or a pack file. An area means\n"
               "its arrangements in force today, or on the date given with --on. To compare one\n"
               "area on two dates, give only A, with --on and --to.\n\n"
               "Changes to wording, names or order are not counted as differences. --explain\n"
               "shows every difference with its sources. --release-note prints them as a release\n"
               "note in Markdown. An overlay is also tried on example cases, to find lost work.\n\n"
               "Examples:\n"
               "  safeguard policy diff england-2018 england-2023\n"
               "  safeguard policy diff --on 2019-10-01 --to 2024-06-01 stockport\n"
               "  safeguard policy diff england-2018 england-2023 --release-note",
    .options = {safeguard_cli_on_options, safeguard_cli_known_on_options,
                safeguard_cli_packs_options, safeguard_cli_json_options,
                safeguard_cli_explain_options, safeguard_cli_second_day_options, option_entries},
    .run = run,
};
