/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Accepts a note about a child instead of a file. */
#include "safeguard-cli-note-private.h"

#include <string.h>

#include "safeguard-json-private.h"

/* A name without blanks that has a slash or a known ending is a file. */
static gboolean
names_file (const char *text)
{
  static const char *const endings[]
      = {".json", ".jsonl", ".ndjson", ".yaml", ".yml", ".csv", ".tsv", ".xlsx", ".txt", NULL};

  if (strcmp (text, "-") == 0)
    return TRUE;
  if (strpbrk (text, " \t\n") != NULL)
    return FALSE;
  for (guint i = 0; endings[i] != NULL; i++)
    if (strlen (text) > strlen (endings[i])
        && g_ascii_strcasecmp (text + strlen (text) - strlen (endings[i]), endings[i]) == 0)
      return TRUE;

  return strpbrk (text, "/\\") != NULL;
}

/* A file may have no extension, and a note may contain a slash, as in "him/her". */
gboolean
safeguard_cli_is_note (char *const *rest)
{
  if (rest[0] == NULL || rest[1] == NULL)
    return rest[0] != NULL && !names_file (rest[0]) && !g_file_test (rest[0], G_FILE_TEST_EXISTS);
  for (guint i = 0; rest[i] != NULL; i++)
    if (!names_file (rest[i]))
      return TRUE;

  return FALSE;
}

gboolean
safeguard_cli_check_answers (SafeguardCommand *command)
{
  if ((command->confirmed == NULL && command->rejected == NULL)
      || (command->rest != NULL && safeguard_cli_is_note (command->rest)))
    return TRUE;
  safeguard_command_misuse (
      command,
      "--confirm and --reject only work with a note\n"
      "If you are using a file, put the facts in the file. If a child is in danger, call 999.");

  return FALSE;
}

static void
put_facts (SafeguardJson *request, char *const *facts)
{
  for (guint i = 0; facts != NULL && facts[i] != NULL; i++)
    safeguard_json_put_text (request, facts[i]);
}

/* @facts may be NULL. */
static void
add_facts (SafeguardJson *request, const char *name, char *const *facts)
{
  if (facts == NULL)
    return;
  safeguard_json_begin_list (request, name);
  put_facts (request, facts);
  safeguard_json_end_array (request);
}

static JsonNode *
answer_note (SafeguardCommand *command)
{
  g_autofree char *note = g_strjoinv (" ", command->rest);
  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_json_add_boolean (request, "leave-out-unknown", TRUE);
  safeguard_json_set_name (request, "input");
  safeguard_json_begin_object (request);
  safeguard_json_begin_list (request, "present");
  safeguard_json_put_text (request, note);
  put_facts (request, command->confirmed);
  safeguard_json_end_array (request);
  add_facts (request, "rejected", command->rejected);
  safeguard_json_end_object (request);

  return safeguard_command_answer (command, request, NULL);
}

static gboolean
is_emergency (JsonObject *answer)
{
  return json_object_has_member (answer, "danger")
         || safeguard_json_boolean (safeguard_json_object (answer, "summary"), "danger");
}

/* In "present" a misspelt id would be read as a note, and confirm nothing. "rejected" takes only
 * ids, so the library checks them there. Returns its error, or NULL if the ids are right. */
static JsonNode *
check_confirmed (SafeguardCommand *command)
{
  if (command->confirmed == NULL)
    return NULL;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_json_set_name (request, "input");
  safeguard_json_begin_object (request);
  add_facts (request, "rejected", command->confirmed);
  safeguard_json_end_object (request);

  g_autoptr (JsonNode) answer = safeguard_command_answer (command, request, NULL);
  JsonObject *error = safeguard_json_object (json_node_get_object (answer), "error");

  if (g_strcmp0 (safeguard_json_text (error, "code"), "unknown-fact") != 0)
    return NULL;
  json_object_set_string_member (safeguard_json_object (error, "at"), "path", "confirm");

  return g_steal_pointer (&answer);
}

/* --- confirming at a terminal */

/* Returns a suggestion or a question, or NULL if nothing is left to ask. Nobody is kept waiting in
 * an emergency. */
static JsonObject *
find_next (JsonObject *answer, GHashTable *asked)
{
  const char *hinted = safeguard_cli_find_hinted (answer);

  if (is_emergency (answer))
    return NULL;
  for (guint i = 0; i < safeguard_json_length (answer, "suggested"); i++)
    {
      JsonObject *suggestion = safeguard_json_element (answer, "suggested", i);

      if (safeguard_cli_is_pending (suggestion)
          && !g_hash_table_contains (asked, safeguard_json_text (suggestion, "fact")))
        return suggestion;
    }
  if (hinted == NULL || g_hash_table_contains (asked, hinted))
    return NULL;
  for (guint i = 0; i < safeguard_json_length (answer, "questions"); i++)
    if (g_strcmp0 (safeguard_json_text (safeguard_json_element (answer, "questions", i), "fact"),
                   hinted)
        == 0)
      return safeguard_json_element (answer, "questions", i);

  return NULL;
}

static void
print_headline (JsonObject *summary)
{
  SafeguardPage page;

  safeguard_page_open (&page, stdout);
  safeguard_page_paragraph (&page, SAFEGUARD_TONE_STRONG, "",
                            safeguard_json_text (summary, "headline"));
  safeguard_cli_print_notices (summary, "safety_notices", &page);
  safeguard_cli_print_notices (summary, "other_notices", &page);
  safeguard_page_close (&page, stdout);
}

static void
append_fact (char ***facts, const char *fact)
{
  guint n = *facts != NULL ? g_strv_length (*facts) : 0;

  *facts = g_renew (char *, *facts, n + 2);
  (*facts)[n] = g_strdup (fact);
  (*facts)[n + 1] = NULL;
}

/* Records a yes as --confirm does, and a no as --reject does. Returns FALSE at the end of input. */
static gboolean
ask (SafeguardCommand *command, JsonObject *question)
{
  static const char *const choices = "yes, no, or Enter if not sure";
  const char *fact = safeguard_json_text (question, "fact");
  const char *words = safeguard_json_text (question, "words");
  const char *text = safeguard_json_text (question, "ask");
  g_autofree char *plain = g_strdup_printf ("Does the note mean %s?", fact);

  putchar ('\n');
  if (words != NULL)
    safeguard_cli_print_line (stdout, "You wrote: '%s'", words);
  for (;;)
    {
      g_autofree char *line = safeguard_cli_prompt (text != NULL ? text : plain, choices);
      SafeguardAnswer reply;

      if (line == NULL)
        return FALSE;
      if (safeguard_cli_read_reply (line, &reply))
        {
          if (reply != SAFEGUARD_ANSWER_UNDETERMINED)
            append_fact (reply == SAFEGUARD_ANSWER_YES ? &command->confirmed : &command->rejected,
                         fact);
          return TRUE;
        }
      safeguard_cli_print_danger_in_typed (line);
      printf ("Please type one of these: %s\n", choices);
    }
}

/* Takes @answer, and returns the answer that includes the replies. */
static JsonNode *
confirm (SafeguardCommand *command, JsonNode *answer)
{
  g_autoptr (GHashTable) asked = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  JsonObject *question = find_next (json_node_get_object (answer), asked);

  if (question == NULL)
    return answer;
  print_headline (safeguard_json_object (json_node_get_object (answer), "summary"));
  while (question != NULL && ask (command, question))
    {
      g_hash_table_add (asked, g_strdup (safeguard_json_text (question, "fact")));
      json_node_unref (answer);
      answer = answer_note (command);
      question = find_next (json_node_get_object (answer), asked);
    }
  putchar ('\n');

  return answer;
}

int
safeguard_cli_ask_note (SafeguardCommand *command, SafeguardCliPrint print)
{
  if (!safeguard_command_check_policy (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (JsonNode) answer = answer_note (command);
  g_autoptr (JsonNode) refusal
      = is_emergency (json_node_get_object (answer)) ? NULL : check_confirmed (command);

  if (refusal != NULL)
    return safeguard_command_print (command, refusal, print);
  if (!command->json && safeguard_cli_can_interview ())
    answer = confirm (command, answer);

  return safeguard_command_print (command, answer, print);
}

/* --- a note of what happened and when */

int
safeguard_cli_ask_events_note (SafeguardCommand *command, SafeguardCliPrint print)
{
  if (!safeguard_command_check_policy (command, 1, G_MAXUINT))
    return SAFEGUARD_EXIT_MISUSED;

  g_autofree char *typed = g_strjoinv (" ", command->rest);
  g_autofree char *note = g_utf8_make_valid (typed, -1);
  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  safeguard_json_set_name (request, "input");
  safeguard_json_begin_object (request);
  safeguard_json_add_text (request, "note", note);
  add_facts (request, "confirmed", command->confirmed);
  add_facts (request, "rejected", command->rejected);
  safeguard_json_end_object (request);

  return safeguard_command_ask (command, request, NULL, print);
}

void
safeguard_cli_print_events (JsonObject *answer, SafeguardPage *page)
{
  guint n_events = 0;

  for (guint i = 0; i < safeguard_json_length (answer, "taken"); i++)
    {
      JsonObject *taken = safeguard_json_element (answer, "taken", i);

      if (!json_object_has_member (taken, "event"))
        continue;

      g_autofree char *text = g_strdup_printf ("'%s': %s", safeguard_json_text (taken, "words"),
                                               safeguard_json_text (taken, "for"));

      if (n_events++ == 0)
        safeguard_page_heading (page, "Events in the note");
      safeguard_page_paragraph (page, SAFEGUARD_TONE_PLAIN, "  ", text);
    }
}
