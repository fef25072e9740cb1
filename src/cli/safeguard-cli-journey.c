/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The `journey` command: the status of a child's case, its chronology and any delays. */
#include <string.h>

#include "safeguard-cli-caseload-private.h"
#include "safeguard-cli-day-private.h"
#include "safeguard-cli-deadline-private.h"
#include "safeguard-cli-first-private.h"
#include "safeguard-cli-note-private.h"
#include "safeguard-cli-private.h"
#include "safeguard-cli-response-private.h"

static struct
{
  char *child;
} options;

static const GOptionEntry option_entries[] = {
    {"child", 0, 0, G_OPTION_ARG_STRING, &options.child,
     "show the child with this ID from a council's own files", "ID"},
    {NULL},
};

/* The length of each list in the summary. */
#define A_FEW 3
#define MAX_LEVELS 6

/* --- the first screen */

/* "48 days", or from two months on "1 year and 3 months"; (transfer full) */
static char *
describe_length (JsonObject *episode)
{
  gint64 days = json_object_get_int_member (episode, "days");

  return days == 1 ? g_strdup ("1 day") : g_strdup_printf ("%" G_GINT64_FORMAT " days", days);
}

static char *
head (JsonObject *result)
{
  const char *level = safeguard_json_text (result, "level_name");
  guint n = safeguard_json_length (result, "levels");
  g_autofree char *since = safeguard_json_moment (result, "since");
  g_autofree char *length
      = n > 0 ? describe_length (safeguard_json_element (result, "levels", n - 1)) : NULL;
  const char *id = safeguard_json_text (result, "id");
  /* A record that was made from a note has an id that the user never chose. */
  const char *name = g_strcmp0 (id, "note") == 0 ? "Status" : id;

  if (level == NULL)
    return g_strdup_printf ("%s: no contact or referral is recorded", name);

  /* An episode that began today has no length yet. */
  if (strcmp (length, "0 days") == 0)
    return g_strdup_printf ("%s: %s since %s", name, level, since);

  return g_strdup_printf ("%s: %s since %s (%s)", name, level, since, length);
}

static void
print_late (JsonObject *result, SafeguardPage *page)
{
  guint n = safeguard_json_length (result, "late");

  /* Show the latest, which are the most useful to learn from. */
  for (guint i = n > A_FEW ? n - A_FEW : 0; i < n; i++)
    {
      JsonObject *late = safeguard_json_element (result, "late", i);
      g_autofree char *due = safeguard_json_moment (late, "due");
      g_autofree char *done = safeguard_json_moment (late, "done");
      g_autofree char *text
          = done != NULL
                ? g_strdup_printf ("%s: done on %s, %s", safeguard_json_text (late, "name"), done,
                                   safeguard_json_text (late, "left"))
                : g_strdup_printf ("%s: not done, and was due by %s",
                                   safeguard_json_text (late, "name"), due);

      safeguard_page_field (page, "was late", text);
    }
  safeguard_page_more (page, n > A_FEW ? n - A_FEW : 0, "earlier (see --explain)");
}

static void
print_unknown (JsonObject *result, SafeguardPage *page)
{
  guint n = safeguard_json_length (result, "unknown");

  for (guint i = 0; i < MIN (n, A_FEW); i++)
    {
      JsonObject *unknown = safeguard_json_element (result, "unknown", i);
      g_autofree char *due = safeguard_json_moment (unknown, "due");
      const char *id = safeguard_json_text (unknown, "id");
      gboolean conference = strcmp (id, "initial-conference") == 0;
      g_autofree char *text
          = strcmp (id, "transfer-in-conference") == 0
                ? g_strdup_printf (
                      "%s: due by %s if the child moved here with a child protection plan",
                      safeguard_json_text (unknown, "name"), due)
            : conference
                ? g_strdup_printf ("%s: if the enquiry found that the child is at risk, a "
                                   "conference was due by %s. If it has not been held, hold it now",
                                   safeguard_json_text (unknown, "name"), due)
                : g_strdup_printf (
                      "%s, due by %s: not recorded. If it has not been done, do it now",
                      safeguard_json_text (unknown, "name"), due);

      safeguard_page_field (page, "not known", text);
    }
}

static char *
until_when (JsonObject *level, const char *member)
{
  char *until = safeguard_json_moment (level, member);

  return until != NULL ? until : g_strdup ("now");
}

static char *
length_of (JsonObject *level, const char *member)
{
  return describe_length (level);
}

static void
print_levels (JsonObject *result, const char *name, guint most, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {{"Level", "name", NULL},
                                            {"Episode", "strand", NULL},
                                            {"From", "from", safeguard_json_moment},
                                            {"Until", "to", until_when},
                                            {"Length", "days", length_of},
                                            {NULL, NULL, NULL}};
  g_autoptr (GPtrArray) rows = g_ptr_array_new ();
  guint n = safeguard_json_length (result, name);

  for (guint i = n > most ? n - most : 0; i < n; i++)
    g_ptr_array_add (rows, safeguard_json_element (result, name, i));
  safeguard_page_table (page, strcmp (name, "levels") == 0 ? "Chronology" : "Episodes", columns,
                        rows);
}

/* Reports events that were left out, or that may be in the wrong episode. */
static void
print_doubts (JsonObject *answer, SafeguardPage *page)
{
  static const char *const codes[] = {"event-left-out",
                                      "events-dated-later",
                                      "sign-date-unreadable",
                                      "moved-in-with-a-plan",
                                      "moved-with-work-open",
                                      "move-guessed",
                                      "visit-interval-not-known",
                                      "strand-guessed",
                                      "open-after-closure",
                                      "step-without-beginning",
                                      "clock-not-worked-out",
                                      "plan-end-assumed",
                                      NULL};
  guint n = 0;

  for (guint i = 0; i < safeguard_json_length (answer, "findings"); i++)
    {
      JsonObject *finding = safeguard_json_element (answer, "findings", i);

      if (g_strv_contains (codes, safeguard_json_text (finding, "code")) && n++ < A_FEW)
        safeguard_page_field (page, "check", safeguard_json_text (finding, "message"));
    }
  safeguard_page_more (page, n > A_FEW ? n - A_FEW : 0, "to check (see --explain)");
}

/* The advice may be wrong if a step is not recorded or an event was left out. So a short terminal
 * never cuts those lines. */
static void
print_checks (JsonObject *answer, SafeguardPage *page)
{
  print_late (safeguard_json_object (answer, "result"), page);

  gsize before_checks = page->text->len;

  print_unknown (safeguard_json_object (answer, "result"), page);
  print_doubts (answer, page);
  if (page->text->len > before_checks && safeguard_page_is_on_short_terminal (page))
    page->n_advice_lines = safeguard_page_count_lines (page, 0);
}

/* The events of a note take the place of the chronology. */
static void
print_rest_of_note (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *result = safeguard_json_object (answer, "result");

  safeguard_cli_print_events (answer, page);
  if (safeguard_json_text (result, "level_name") != NULL)
    {
      g_autofree char *heading = head (result);

      safeguard_page_heading (page, heading);
    }
  print_checks (answer, page);
  if (command->explain)
    print_levels (result, "levels", G_MAXUINT, page);
  safeguard_cli_print_rest (command, answer, page);
}

static void
print_note (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  safeguard_cli_print_suggestions (command, answer, page, print_rest_of_note);
}

static void
print_rest (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *result = safeguard_json_object (answer, "result");
  g_autofree char *heading = safeguard_cli_is_outside_england (answer) ? NULL : head (result);

  if (heading != NULL)
    safeguard_page_heading (page, heading);
  print_checks (answer, page);
  print_levels (result, "levels", command->explain ? G_MAXUINT : MAX_LEVELS, page);
  if (command->explain)
    print_levels (result, "episodes", G_MAXUINT, page);
  safeguard_cli_print_rest (command, answer, page);
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  safeguard_cli_print_suggestions (command, answer, page, print_rest);
  if (!command->explain && safeguard_page_is_on_short_terminal (page))
    safeguard_page_cut (page, 0);
}

/* --- one child of a council's files */

static int
run_child (SafeguardCommand *command)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardJson) request = safeguard_cli_caseload_begin_request (command);

  safeguard_json_add_text (request, "child", options.child);
  safeguard_json_add_text (request, "at", command->at);

  g_autoptr (SafeguardResponse) response = safeguard_command_ask_paths (command, request, &error);
  g_autofree char *text = response != NULL ? safeguard_response_to_json (response, &error) : NULL;
  g_autoptr (JsonNode) answer = text != NULL ? json_from_string (text, &error) : NULL;

  if (answer == NULL)
    answer = safeguard_json_read_error (error);

  return safeguard_command_print (command, answer, print);
}

static int
run (SafeguardCommand *command)
{
  if (!safeguard_cli_check_answers (command))
    return SAFEGUARD_EXIT_MISUSED;
  if (options.child != NULL)
    return safeguard_command_check_arguments (command, 1, G_MAXUINT) ? run_child (command)
                                                                     : SAFEGUARD_EXIT_MISUSED;
  safeguard_cli_speak_for_now (command);
  if (command->rest != NULL && safeguard_cli_is_note (command->rest))
    return safeguard_cli_ask_events_note (command, print_note);

  return safeguard_command_ask_record (command, print);
}

const SafeguardCliVerb safeguard_cli_journey = {
    .name = "journey",
    .ask = "journey",
    .arguments = "FILE",
    .summary = "the status of a child's case, the next steps, and any delays",
    .details
    = "Instead of FILE, you can give a note of what happened and when. The answer shows\n"
      "how the note was read. Any harm that the note describes is only a suggestion\n"
      "until you use --confirm or --reject.\n\n"
      "FILE lists the events in the case:\n"
      "  {\"id\": ID, \"events\": [{\"type\": \"referral-received\", \"at\": DATE}, ...]}\n"
      "You can also use the usual names for events, such as Referral, ICPC, Core group,\n"
      "Looked after and Closed. If several referrals are open at once, use\n"
      "\"strand\" to say which one an event belongs to. FILE can also be a stored concern.\n\n"
      "With --child, each FILE is one of a council's own files: the children in need\n"
      "census, the SSDA903 or an Annex A list. Without --policy, the command uses the\n"
      "national timescales.\n\n"
      "Examples:\n"
      "  safeguard journey \"referral 3 days ago, strat held yesterday\"\n"
      "  safeguard journey journey.json\n"
      "  safeguard journey --policy stockport --at 2026-03-20 --explain journey.json\n"
      "  safeguard journey census.xml --child C-07",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_svg_options, option_entries,
                safeguard_cli_force_options, safeguard_cli_confirm_options},
    .defaults_to_national = TRUE,
    .run = run,
};
