/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-private.h"

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  g_string_append (page->text, safeguard_json_text (answer, "text"));
}

/* FALSE if the file cannot be written, or is there already: somebody's work may be in it. */
static gboolean
write_file (const char *path, const char *text, GError **error)
{
  g_autoptr (GFile) file = g_file_new_for_commandline_arg (path);
  g_autoptr (GFileOutputStream) stream = g_file_create (file, G_FILE_CREATE_NONE, NULL, error);

  if (stream == NULL)
    return FALSE;
  if (g_output_stream_write_all (G_OUTPUT_STREAM (stream), text, strlen (text), NULL, NULL, error)
      && g_output_stream_close (G_OUTPUT_STREAM (stream), NULL, error))
    return TRUE;
  /* Half a pack would stand in the way of the whole. */
  g_file_delete (file, NULL, NULL);

  return FALSE;
}

static int
save (SafeguardCommand *command, JsonObject *answer)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *name = g_filename_display_name (command->output);
  gboolean good = write_file (command->output, safeguard_json_text (answer, "text"), &error);
  gboolean exists = g_error_matches (error, G_IO_ERROR, G_IO_ERROR_EXISTS);
  g_autofree char *text
      = good ? g_strdup_printf ("%s: begun; safeguard policy check lists what is to be filled in",
                                name)
             : g_strdup_printf ("%s: it is not written: %s", name,
                                exists ? "the file is there already, and is never overwritten"
                                       : error->message);
  SafeguardPage page;

  safeguard_page_open (&page, good ? stdout : stderr);
  safeguard_page_line (&page, SAFEGUARD_TONE_PLAIN, text);
  safeguard_page_close (&page, good ? stdout : stderr);

  return good ? SAFEGUARD_EXIT_ANSWERED : SAFEGUARD_EXIT_REFUSED;
}

static void
add_texts (SafeguardJson *request, const char *name, char **texts)
{
  if (texts == NULL)
    return;
  safeguard_json_set_name (request, name);
  safeguard_json_begin_array (request);
  for (guint i = 0; texts[i] != NULL; i++)
    safeguard_json_put_text (request, texts[i]);
  safeguard_json_end_array (request);
}

/* "members=7" as {"members": "7"}. */
static void
add_answers (SafeguardJson *request, char **answers)
{
  if (answers == NULL)
    return;
  safeguard_json_set_name (request, "answers");
  safeguard_json_begin_object (request);
  for (guint i = 0; answers[i] != NULL; i++)
    {
      g_auto (GStrv) parts = g_strsplit (answers[i], "=", 2);

      safeguard_command_add (request, parts[0] != NULL ? parts[0] : "",
                             parts[0] != NULL && parts[1] != NULL ? parts[1] : "");
    }
  safeguard_json_end_object (request);
}

static JsonNode *
begin_pack (SafeguardCommand *command)
{
  g_free (command->policy);
  command->policy = g_strdup (command->rest[0]);

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);
  safeguard_command_add (request, "name", command->name);
  safeguard_command_take_day (command, &command->from, SAFEGUARD_CLI_DAY_ALONE, NULL);
  safeguard_command_add (request, "from", command->from);
  add_texts (request, "recipes", command->recipes);
  add_answers (request, command->answers);

  return safeguard_command_answer (command, request, NULL);
}

/* --- asked at the terminal */

/* What was given is not asked again. FALSE at the end of what is typed. */
static gboolean
ask_for (char **text, const char *question, const char *answers)
{
  if (*text != NULL)
    return TRUE;
  *text = safeguard_cli_prompt (question, answers);
  if (*text == NULL)
    return FALSE;
  if (**text == '\0')
    g_clear_pointer (text, g_free);

  return TRUE;
}

static gboolean
ask_frame (SafeguardCommand *command)
{
  char *area = NULL;

  while (command->rest == NULL)
    {
      if (!ask_for (&area, "Whose arrangements are they?", "the area, such as borchester"))
        return FALSE;
      if (area != NULL)
        command->rest = g_strdupv ((char *[]){area, NULL});
    }
  g_free (area);

  return ask_for (&command->name, "What do people call the partnership?", "Enter: not known")
         && ask_for (&command->from, "From which day on is the document in force?", "Enter: today");
}

static gboolean
is_yes (const char *line)
{
  return g_ascii_strcasecmp (line, "y") == 0 || g_ascii_strcasecmp (line, "yes") == 0;
}

/* A number, or nothing where the usual one is right; NULL at the end of what is typed. */
static char *
prompt_number (JsonObject *question)
{
  g_autofree char *hint
      = g_strdup_printf ("Enter: %s", safeguard_json_text (question, "otherwise"));
  char *line = safeguard_cli_prompt (safeguard_json_text (question, "ask"), hint);

  while (line != NULL && strspn (line, "0123456789") != strlen (line))
    {
      g_free (line);
      line = safeguard_cli_prompt ("A number is expected.", hint);
    }

  return line;
}

/* The numbers of a recipe. */
static gboolean
ask_numbers (JsonObject *recipe, GStrvBuilder *answers)
{
  for (guint i = 0; i < safeguard_json_length (recipe, "questions"); i++)
    {
      JsonObject *question = safeguard_json_element (recipe, "questions", i);
      g_autofree char *line = prompt_number (question);
      g_autofree char *answer
          = line != NULL && *line != '\0'
                ? g_strconcat (safeguard_json_text (question, "id"), "=", line, NULL)
                : NULL;

      if (line == NULL)
        return FALSE;
      if (answer != NULL)
        g_strv_builder_add (answers, answer);
    }

  return TRUE;
}

/* What many documents say, one after another. */
static void
ask_recipes (SafeguardCommand *command, JsonObject *answer)
{
  g_autoptr (GStrvBuilder) recipes = g_strv_builder_new ();
  g_autoptr (GStrvBuilder) answers = g_strv_builder_new ();

  printf ("Does the document have one of these? It is put in, and you correct it.\n");
  for (guint i = 0; i < safeguard_json_length (answer, "recipes"); i++)
    {
      JsonObject *recipe = safeguard_json_element (answer, "recipes", i);
      g_autofree char *line
          = safeguard_cli_prompt (safeguard_json_text (recipe, "name"), "yes, Enter: no");

      if (line == NULL)
        break;
      if (!is_yes (line))
        continue;
      g_strv_builder_add (recipes, safeguard_json_text (recipe, "id"));
      if (!ask_numbers (recipe, answers))
        break;
    }
  command->recipes = g_strv_builder_end (recipes);
  command->answers = g_strv_builder_end (answers);
}

/* The file is called as the pack is. */
static void
ask_file (SafeguardCommand *command, JsonObject *answer)
{
  const char *id = strstr (safeguard_json_text (answer, "text"), "\nid: ") + strlen ("\nid: ");
  g_autofree char *usual = g_strdup_printf ("%.*s.yaml", (int)strcspn (id, "\n"), id);
  g_autofree char *hint = g_strdup_printf ("Enter: %s", usual);

  ask_for (&command->output, "Which file is it written to?", hint);
  if (command->output == NULL)
    command->output = g_steal_pointer (&usual);
}

/* "Hartwell Town" as "hartwell-town": of an area that is new nobody knows yet how it is written. */
static void
spell_area (char **area)
{
  GString *id = g_string_new (NULL);

  for (const char *c = *area; *c != '\0'; c++)
    if (g_ascii_isalnum (*c))
      g_string_append_c (id, g_ascii_tolower (*c));
    else if (id->len > 0 && id->str[id->len - 1] != '-')
      g_string_append_c (id, '-');
  if (id->len > 0 && id->str[id->len - 1] == '-')
    g_string_truncate (id, id->len - 1);
  g_free (*area);
  *area = g_string_free (id, FALSE);
}

static JsonNode *
interview (SafeguardCommand *command)
{
  JsonNode *answer = begin_pack (command);

  if (json_object_has_member (json_node_get_object (answer), "error"))
    {
      json_node_unref (answer);
      spell_area (&command->rest[0]);
      answer = begin_pack (command);
    }
  if (json_object_has_member (json_node_get_object (answer), "error"))
    return answer;
  if (command->recipes == NULL)
    {
      ask_recipes (command, json_node_get_object (answer));
      json_node_unref (answer);
      answer = begin_pack (command);
    }
  if (!json_object_has_member (json_node_get_object (answer), "error"))
    ask_file (command, json_node_get_object (answer));

  return answer;
}

static int
run (SafeguardCommand *command)
{
  gboolean asks = safeguard_cli_can_interview () && command->output == NULL && !command->json;

  if ((asks && !ask_frame (command) && command->rest == NULL)
      || !safeguard_command_check_arguments (command, 1, 1))
    return SAFEGUARD_EXIT_MISUSED;
  if (!g_utf8_validate (command->rest[0], -1, NULL))
    return safeguard_command_misuse (command, "AREA is not valid UTF-8");

  g_autoptr (JsonNode) answer = asks ? interview (command) : begin_pack (command);
  JsonObject *object = json_node_get_object (answer);

  if (command->output == NULL || json_object_has_member (object, "error"))
    return safeguard_command_print (command, answer, print);

  return save (command, object);
}

const SafeguardCliVerb safeguard_cli_policy_new = {
    .name = "policy new",
    .ask = "policy-new",
    .arguments = "[AREA]",
    .summary = "the beginning of a policy pack, with comments",
    .details
    = "A pack that policy check accepts, with a warning at each place that its author is to fill\n"
      "in. It builds on what the last edition of the area builds on, or on England. At a terminal\n"
      "it asks for what is not given.\n"
      "Recipes are rules that many documents have, with their numbers:\n"
      "  quorum-and-chair  a quorum, and the chair decides where it is missed: members=5\n"
      "  timed-ladder      disagreements go up in steps: managers=5, executive=10 (working days)\n"
      "  stricter-limit    a rapid review sooner than the guidance asks: days=10\n"
      "  flat-grant        each partner gives the fund the same sum: pounds=50000\n\n"
      "Examples:\n"
      "  safeguard policy new --from 2027-04-01 borchester > borchester-2027.yaml\n"
      "  safeguard policy new --name \"Borchester Safeguarding Partnership\" \\\n"
      "      --output borchester-draft.yaml borchester\n"
      "  safeguard policy new --recipe timed-ladder --answer executive=15 borchester",
    .takes = SAFEGUARD_TAKES_STARTER,
    .run = run,
};
