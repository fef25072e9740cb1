/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-deadline-private.h"
#include "safeguard-cli-record-tables-private.h"
#include "safeguard-cli-note-private.h"
#include "safeguard-cli-first-private.h"

/* The stage where a matter is has no day of leaving. */
static char *
until_when (JsonObject *visit, const char *member)
{
  char *left = safeguard_json_moment (visit, member);

  return left != NULL ? left : g_strdup ("now");
}

/* "(b)" for the second of those who may do something; they are named once, below the table. */
static char *
mark_who (GPtrArray *who, const char *name)
{
  guint found;

  if (name == NULL || *name == '\0')
    return g_strdup ("-");
  if (!g_ptr_array_find_with_equal_func (who, name, g_str_equal, &found))
    {
      found = who->len;
      g_ptr_array_add (who, (gpointer)name);
    }

  /* There are more acts than letters in no procedure that anybody could read. */
  return found < 26 ? g_strdup_printf ("(%c)", 'a' + (int)found) : g_strdup (name);
}

/* "mediation: the independent chair", "mediation: no holder" */
static char *
describe_way (JsonObject *step, const char *member)
{
  g_autofree char *to = safeguard_json_words (step, member);
  g_autofree char *answer = safeguard_json_words (step, "answer");
  const char *holder = safeguard_json_text (step, "holder_name");
  GString *text = g_string_new (to);

  if (to != NULL && holder != NULL && *holder != '\0' && g_ascii_strcasecmp (holder, to) != 0)
    g_string_append_printf (text, ": %s", holder);
  if (g_strcmp0 (answer, "open") != 0)
    g_string_append_printf (text, "%s%s", text->len > 0 ? ": " : "", answer);
  if (text->len == 0)
    g_string_append_c (text, '-');

  return g_string_free (text, FALSE);
}

static void
print_who (GPtrArray *who, SafeguardPage *page)
{
  for (guint i = 0; i < MIN (who->len, 26); i++)
    {
      g_autofree char *first = g_strdup_printf ("  (%c) ", 'a' + (int)i);

      safeguard_page_paragraph (page, SAFEGUARD_TONE_FAINT, first, g_ptr_array_index (who, i));
    }
}

static void
print_next (JsonObject *result, SafeguardPage *page)
{
  static const SafeguardColumn columns[] = {{"Event", "act"},
                                            {"Step", "name"},
                                            {"By", "mark"},
                                            {"Leads to", "to_label", describe_way},
                                            {NULL}};
  g_autoptr (GPtrArray) who = g_ptr_array_new ();

  for (guint i = 0; i < safeguard_json_length (result, "next"); i++)
    {
      JsonObject *step = safeguard_json_element (result, "next", i);
      g_autofree char *mark = mark_who (who, safeguard_json_text (step, "by_name"));

      json_object_set_string_member (step, "mark", mark);
    }
  safeguard_page_list (page, "Possible next steps", columns, result, "next");
  print_who (who, page);
}

/* Where it stands, and since when; or as what it ended. */
static char *
say_where (JsonObject *result)
{
  const char *stage = safeguard_json_text (result, "stage_name");
  guint n = safeguard_json_length (result, "visits");
  JsonObject *visit = n > 0 ? safeguard_json_element (result, "visits", n - 1) : NULL;
  g_autofree char *since = visit != NULL ? safeguard_json_moment (visit, "entered") : NULL;

  if (stage == NULL)
    return safeguard_json_words (result, "state");

  return since != NULL ? g_strdup_printf ("%s, since %s", stage, since) : g_strdup (stage);
}

static void
print_all (JsonObject *result, SafeguardPage *page)
{
  static const SafeguardColumn visits[] = {
      {"Stage", "name"},
      {"From", "entered", safeguard_json_moment},
      {"Until", "left", until_when},
      {"Responsible", "holder_name"},
      {NULL},
  };
  g_autofree char *kind = safeguard_json_words (result, "kind");
  g_autofree char *state = safeguard_json_words (result, "state");
  g_autofree char *parties = safeguard_json_names (result, "parties");

  safeguard_page_heading (page, "Details");
  safeguard_page_field (page, "kind", kind);
  safeguard_page_field (page, "parties", parties);
  safeguard_page_field (page, "status", state);
  safeguard_page_field (page, "who acts next", safeguard_json_text (result, "holder_name"));
  safeguard_page_list (page, "Chronology", visits, result, "visits");
  print_next (result, page);
}

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *result = safeguard_json_object (answer, "result");
  g_autofree char *where = say_where (result);

  safeguard_cli_print_summary (answer, page);
  safeguard_page_heading (page, safeguard_json_text (result, "id"));
  safeguard_page_field (page, "stage", where);
  if (command->explain)
    print_all (result, page);
  safeguard_cli_print_ruling (command, answer, page);
}

static int
run (SafeguardCommand *command)
{
  safeguard_cli_speak_for_now (command);

  return safeguard_command_ask_record (command, print);
}

static void
print_rest_of_note (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  JsonObject *result = safeguard_json_object (answer, "result");
  g_autofree char *kind = safeguard_json_words (result, "kind");
  g_autofree char *where = say_where (result);

  safeguard_cli_print_events (answer, page);
  safeguard_page_field (page, "kind", kind);
  safeguard_page_field (page, "stage", where);
  if (command->explain)
    print_all (result, page);
  safeguard_cli_print_ruling (command, answer, page);
}

static void
print_note (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  safeguard_cli_print_suggestions (command, answer, page, print_rest_of_note);
  if (!command->explain)
    safeguard_page_cut (page, 0);
}

static int
run_dispute (SafeguardCommand *command)
{
  if (command->rest == NULL || !safeguard_cli_is_note (command->rest))
    return run (command);
  safeguard_cli_speak_for_now (command);

  return safeguard_cli_ask_events_note (command, print_note);
}

const SafeguardCliVerb safeguard_cli_dispute = {
    .name = "dispute",
    .ask = "dispute",
    .arguments = "FILE",
    .summary = "the stage that a disagreement has reached, and who acts next",
    .details
    = "Instead of FILE, you can give a note of what happened and when. The answer shows\n"
      "how the note was read.\n\n"
      "FILE lists the events in the disagreement:\n"
      "  {\"id\": ID, \"kind\": \"between-partners\", \"parties\": [AGENCY...],\n"
      "   \"events\": [{\"type\": \"raised\", \"at\": TIME, \"by\": AGENCY}, ...]}\n"
      "\"kind\" is between-partners, between-practitioners, or another kind in the\n"
      "policy. If you give \"about\" instead, the command finds the escalation process\n"
      "for that subject. You can use names and abbreviations as well as ids, such as\n"
      "\"Chief officers\", DCS or ICB.\n\n"
      "The event types are raised, acknowledged, responded, escalated (with an optional\n"
      "stage in \"to\"), partners-split, mediated, adviser-commissioned,\n"
      "adviser-reported, decided, resolved, withdrawn, at-risk, at-risk-ended,\n"
      "immediate-risk, immediate-risk-ended, paused, resumed and redated. An event can\n"
      "also have an \"id\", and a \"recorded\" time for when it was written down.\n\n"
      "FILE can also be a stored record, which names its own area.\n\n"
      "Examples:\n"
      "  safeguard dispute \"school disagrees with social care, raised on Monday\"\n"
      "  safeguard dispute --policy stockport dispute.json\n"
      "  safeguard dispute --policy stockport --at 2020-03-20T12:00 --explain dispute.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_svg_options, safeguard_cli_force_options,
                safeguard_cli_record_tables_options},
    .defaults_to_national = TRUE,
    .run = run_dispute,
};

const SafeguardCliVerb safeguard_cli_review = {
    .name = "review",
    .ask = "review",
    .arguments = "FILE",
    .summary = "the status of a serious incident's review, and the next steps",
    .details = "FILE lists the events in the review, from when the incident first became known\n"
               "until the last action is signed off:\n"
               "  {\"id\": ID, \"events\": [{\"type\": \"authority-aware\", \"at\": TIME, \"by\": "
               "AGENCY}, ...]}\n"
               "To include the partners' vote on whether to notify the incident, add \"vote\" in\n"
               "the format used by safeguard vote.\n"
               "To list the event types, run: safeguard policy show --section procedures AREA\n\n"
               "FILE can also be a stored record, which names its own area.\n\n"
               "Examples:\n"
               "  safeguard review review.json\n"
               "  safeguard review --policy stockport --at 2019-10-25T09:00 --explain review.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_svg_options, safeguard_cli_force_options,
                safeguard_cli_record_tables_options},
    .defaults_to_national = TRUE,
    .run = run,
};

const SafeguardCliVerb safeguard_cli_workstream = {
    .name = "workstream",
    .ask = "workstream",
    .arguments = "FILE",
    .summary = "the status of a remedy, action plan, audit or task group",
    .details = "FILE lists the events so far:\n"
               "  {\"id\": ID, \"kind\": \"remedies\", \"parties\": [AGENCY...],\n"
               "   \"events\": [{\"type\": EVENT, \"at\": TIME, \"by\": BODY}, ...],\n"
               "   \"vote\": {\"decision\": VOTE, \"votes\": {AGENCY: \"yes\", ...}}}\n"
               "If a step depends on a vote, as a summons does, it only counts if the vote\n"
               "allows it.\n\n"
               "Examples:\n"
               "  safeguard workstream --policy stockport remedies.json\n"
               "  safeguard workstream --policy stockport --at 2012-04-20 --json remedies.json",
    .options = {SAFEGUARD_CLI_CASE_OPTIONS, safeguard_cli_svg_options, safeguard_cli_force_options},
    .run = run,
};
