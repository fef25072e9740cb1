/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <string.h>
#include <unistd.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-output-private.h"
#include "safeguard-cli-questions-private.h"
#include "safeguard-cli-quote-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-seal-private.h"

static SafeguardCliNewOptions options;
static char *table_file;
static gboolean wants_starter;

static const GOptionEntry option_entries[] = {
    {"name", 0, 0, G_OPTION_ARG_STRING, &options.name, "the partnership's name", "NAME"},
    {"from", 0, 0, G_OPTION_ARG_STRING, &options.from,
     "the date or month when the arrangements come into force (default: today)", "DATE"},
    {"output", 'o', 0, G_OPTION_ARG_FILENAME, &options.output, "write the pack to a file", "FILE"},
    {"starter", 0, 0, G_OPTION_ARG_NONE, &wants_starter,
     "write example rules for all five subjects, to change to your own", NULL},
    {"model", 0, 0, G_OPTION_ARG_NONE, &safeguard_cli_command.model,
     "without a terminal, write a short file that adopts the model", NULL},
    {"full", 0, 0, G_OPTION_ARG_NONE, &options.full,
     "ask about a whole document, instead of starting from the model", NULL},
    {"recipe", 0, 0, G_OPTION_ARG_STRING_ARRAY, &options.recipes,
     "start with a common rule: quorum-and-chair, timed-ladder, stricter-limit or flat-grant",
     "NAME"},
    {"indicators", 0, 0, G_OPTION_ARG_FILENAME, &table_file,
     "read a Word, Excel or CSV table of topics by levels", "FILE"},
    {"answer", 0, 0, G_OPTION_ARG_STRING_ARRAY, &options.answers,
     "a number for a recipe, such as members=5, or a column's response", "NAME=N"},
    {"answers", 0, 0, G_OPTION_ARG_FILENAME, &options.answers_file,
     "read the answers saved by an earlier run", "FILE"},
    {NULL},
};

static void
print (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  g_string_append (page->text, safeguard_json_text (answer, "text"));
}

/* Prints any error on @stream. A pack that someone typed in answer to questions is their own work,
 * so only the pack for --output gets a seal. */
static gboolean
save (const SafeguardCommand *command, const char *path, const char *text, FILE *stream)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GString) pack = g_string_new (text);

  if (strcmp (path, "-") == 0)
    path = "/dev/stdout";
  if (options.output != NULL)
    safeguard_seal_append (SAFEGUARD_SEAL_TEXT, pack);
  if (safeguard_cli_save_text (command, path, pack->str, SAFEGUARD_CLI_PUBLIC, &error))
    return TRUE;
  if (stream == stderr)
    safeguard_cli_print_error (error);
  else
    safeguard_cli_print_line (stream, "%s", error->message);

  return FALSE;
}

/* Asks for a file until it is written. Its name; NULL at the end of what is typed, or with @back
 * set where that is offered. */
static char *
save_as_asked (const SafeguardCommand *command, const char *pack, const char *id, gboolean *back)
{
  g_autofree char *usual = g_strconcat (id, ".yaml", NULL);

  for (guint n = 2; g_file_test (usual, G_FILE_TEST_EXISTS); n++)
    {
      if (n == 2)
        safeguard_cli_say (
            SAFEGUARD_TONE_PLAIN, "",
            "%s already exists. Keep only one of the two files, because they have the same id.",
            usual);
      g_free (usual);
      usual = g_strdup_printf ("%s-%u.yaml", id, n);
    }

  g_autofree char *hint = g_strdup_printf ("Enter: %s%s", usual, back != NULL ? "; back" : "");
  safeguard_cli_say (SAFEGUARD_TONE_STRONG, "", "What do you want to call the file?");
  for (;;)
    {
      g_autofree char *line = safeguard_cli_read_typed (hint);

      if (back != NULL)
        *back = line != NULL && safeguard_cli_is_back (line);
      if (line == NULL || (back != NULL && *back))
        return NULL;
      if (strcmp (line, "?") == 0 || strcmp (line, "-") == 0 || safeguard_cli_is_back (line))
        continue;

      /* Without an ending it would not be found in a folder of packs. */
      gboolean has_ending
          = safeguard_cli_has_ending (line, ".yaml") || safeguard_cli_has_ending (line, ".yml");
      g_autofree char *path
          = *line == '\0' ? g_strdup (usual) : g_strconcat (line, has_ending ? "" : ".yaml", NULL);

      if (!command->force && g_file_test (path, G_FILE_TEST_EXISTS))
        safeguard_cli_print_line (stdout,
                                  "%s already exists. Choose another name, or run the command with "
                                  "--force to replace it.",
                                  path);
      else if (save (command, path, pack, stdout))
        return g_steal_pointer (&path);
    }
}

/* --- a beginning with comments */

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
  /* Scripts get a whole pack unless they ask for the model. */
  command->no_model = !command->model;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);
  safeguard_command_add (request, "name", options.name);
  safeguard_command_take_day (command, &options.from, SAFEGUARD_DATE_NO_TIME, NULL);
  safeguard_command_add (request, "from", options.from);
  if (wants_starter)
    safeguard_json_add_boolean (request, "starter", TRUE);
  add_texts (request, "recipes", options.recipes);
  add_answers (request, options.answers);

  return safeguard_command_answer (command, request, table_file);
}

/* What was given is not asked again. FALSE at the end of what is typed. */
static gboolean
ask_for (char **text, const char *question, const char *hint)
{
  if (*text != NULL)
    return TRUE;
  safeguard_cli_say (SAFEGUARD_TONE_STRONG, "", "%s", question);
  *text = safeguard_cli_read_typed (hint);
  if (*text == NULL)
    return FALSE;
  if (**text == '\0')
    g_clear_pointer (text, g_free);

  return TRUE;
}

static gboolean
ask_area (SafeguardCommand *command)
{
  if (command->rest == NULL)
    command->rest = g_new0 (char *, 2);
  while (command->rest[0] == NULL)
    if (!ask_for (&command->rest[0], "Which area are these arrangements for?",
                  "such as Milton Keynes"))
      return FALSE;

  return TRUE;
}

/* Asks for the frame, and again for what is refused of it. NULL at the end of what is typed. */
static JsonNode *
begin_pack_as_asked (SafeguardCommand *command)
{
  if (!ask_area (command)
      || !ask_for (&options.name, "What is the partnership called?", "Enter: not known"))
    return NULL;

  while (ask_area (command)
         && ask_for (&options.from, "When do the arrangements come into force?", "Enter: today"))
    {
      g_autoptr (JsonNode) answer = begin_pack (command);
      JsonObject *error = safeguard_json_object (json_node_get_object (answer), "error");
      const char *path = safeguard_json_text (safeguard_json_object (error, "at"), "path");
      char **refused = g_strcmp0 (path, "policy") == 0 ? &command->rest[0]
                       : g_strcmp0 (path, "from") == 0 ? &options.from
                                                       : NULL;

      if (refused == NULL)
        return g_steal_pointer (&answer);
      safeguard_cli_say (SAFEGUARD_TONE_ALARM, "  ", "%s. %s",
                         safeguard_json_text (error, "message"),
                         safeguard_json_text (error, "remedy"));
      g_clear_pointer (refused, g_free);
    }

  return NULL;
}

static int
stop (void)
{
  safeguard_cli_say (SAFEGUARD_TONE_PLAIN, "", "No pack was written.");

  return SAFEGUARD_EXIT_REFUSED;
}

static int
begin (SafeguardCommand *command)
{
  gboolean asks = safeguard_cli_can_interview () && options.output == NULL && !command->json
                  && table_file == NULL && !wants_starter;

  if (!asks && !safeguard_command_check_arguments (command, 1, 1))
    return SAFEGUARD_EXIT_MISUSED;

  g_autoptr (JsonNode) answer = asks ? begin_pack_as_asked (command) : begin_pack (command);
  if (answer == NULL)
    return stop ();

  const char *pack = safeguard_json_text (json_node_get_object (answer), "text");
  for (guint i = 0; (!command->json || options.output != NULL)
                    && i < safeguard_json_length (json_node_get_object (answer), "how_read");
       i++)
    safeguard_cli_print_line (
        options.output != NULL && strcmp (options.output, "-") != 0 ? stdout : stderr, "%s",
        json_array_get_string_element (
            json_object_get_array_member (json_node_get_object (answer), "how_read"), i));
  if (pack == NULL || (!asks && options.output == NULL))
    return safeguard_command_print (command, answer, print);
  if (asks)
    options.output = save_as_asked (
        command, pack, safeguard_json_text (json_node_get_object (answer), "id"), NULL);
  if (options.output == NULL)
    return stop ();
  if (!asks && !save (command, options.output, pack, stderr))
    return SAFEGUARD_EXIT_REFUSED;

  g_autofree char *name = g_filename_display_name (options.output);
  safeguard_cli_print_line (
      stdout, "%s: %s", name,
      table_file != NULL ? "written. Check it against your table, then use it with --packs"
      : wants_starter    ? "written. Change each example to your own rule, or delete it"
      : command->model
          ? "written. Edit it to add your own rules"
          : "written. Run 'safeguard policy check' on it to see what you need to fill in");

  return SAFEGUARD_EXIT_ANSWERED;
}

/* --- a pack of answers */

static void
print_pack (SafeguardCommand *command, JsonObject *answer, SafeguardPage *page)
{
  g_string_append (page->text, safeguard_json_text (answer, "pack"));
}

static int
refuse (SafeguardCommand *command, const GError *error)
{
  g_autoptr (JsonNode) answer = safeguard_json_read_error (error);

  return safeguard_command_print (command, answer, print_pack);
}

/* On Windows, an ordinary path has backslashes. */
#ifdef G_OS_WIN32
#define NEEDS_QUOTES " '\"$&;()<>|*?#`"
#else
#define NEEDS_QUOTES " '\"$&;()<>|*?#`!~[{\\\t"
#endif

static void
tell_what_next (const SafeguardCliAnswers *answers, const char *path)
{
  FILE *terminal = safeguard_cli_terminal ();
  const char *area = safeguard_cli_answers_get (answers, "area");
  const char *from = safeguard_cli_answers_get (answers, "from");
  g_autofree char *file
      = strpbrk (path, NEEDS_QUOTES) != NULL ? safeguard_cli_quote (path) : g_strdup (path);
  g_autofree char *check = g_strdup_printf ("  safeguard policy check %s", file);
  g_autofree char *show
      = g_strdup_printf ("  safeguard policy show --packs %s --on %s %s", file, from, area);
  g_autofree char *assess = g_strdup_printf (
      "  safeguard assess --packs %s --policy %s --on %s \"a child is neglected\"", file, area,
      from);
  SafeguardPage page;

  safeguard_page_open (&page, terminal);
  safeguard_page_whole_line (&page, SAFEGUARD_TONE_PLAIN, check);
  safeguard_page_whole_line (&page, SAFEGUARD_TONE_PLAIN, show);
  safeguard_page_whole_line (&page, SAFEGUARD_TONE_PLAIN, assess);
  safeguard_page_close (&page, terminal);
  if (answers->path != NULL)
    safeguard_cli_say (SAFEGUARD_TONE_PLAIN, "",
                       "To change an answer, run this command again. Your answers are saved in %s.",
                       answers->path);
}

static int
stop_asking (const SafeguardCliAnswers *answers)
{
  if (safeguard_cli_answers_are_refused (answers))
    return safeguard_command_print (answers->command, answers->reply, print_pack);
  if (answers->path != NULL)
    safeguard_cli_say (SAFEGUARD_TONE_PLAIN, "",
                       "Your answers are saved in %s. Run this command again to continue.",
                       answers->path);

  return stop ();
}

static int
ask (SafeguardCliAnswers *answers)
{
  g_autofree char *path = NULL;
  g_autofree char *wanted = g_steal_pointer (&options.output);

  for (gboolean again = TRUE; again;)
    {
      if (!safeguard_cli_ask_questions (answers))
        return stop_asking (answers);
      again = FALSE;
      if (wanted != NULL
          && save (answers->command, wanted, safeguard_cli_answers_get (answers, "pack"), stdout))
        path = g_steal_pointer (&wanted);
      else if (isatty (STDOUT_FILENO))
        path = save_as_asked (answers->command, safeguard_cli_answers_get (answers, "pack"),
                              safeguard_cli_answers_get (answers, "id"), &again);
    }
  if (isatty (STDOUT_FILENO))
    {
      if (path == NULL)
        return stop_asking (answers);
      safeguard_cli_say (SAFEGUARD_TONE_STRONG, "", "Wrote %s. Next, try:", path);
    }
  else
    {
      int status = safeguard_command_print (answers->command, answers->reply, print_pack);

      if (status != SAFEGUARD_EXIT_ANSWERED)
        return status;
      safeguard_cli_say (
          SAFEGUARD_TONE_STRONG, "",
          "Wrote the pack. Next, try these commands, with your file's name in place of FILE:");
    }
  tell_what_next (answers, path != NULL ? path : "FILE");

  return SAFEGUARD_EXIT_ANSWERED;
}

/* Nobody is there to be asked: all has to be answered. */
static int
write_answered (const SafeguardCliAnswers *answers)
{
  SafeguardCommand *command = answers->command;
  const char *next = safeguard_cli_answers_get (answers, "next");

  if (next != NULL)
    {
      JsonObject *open = answers->questions->pdata[safeguard_cli_answers_find (answers, next)];
      const char *problem = safeguard_json_text (open, "problem");
      g_autoptr (GError) error = NULL;

      safeguard_error_set_with_remedy (
          &error, problem != NULL ? SAFEGUARD_ERROR_WRONG_VALUE : SAFEGUARD_ERROR_MISSING_KEY, NULL,
          NULL, "the answer to '%s' (%s) %s%s", next, safeguard_json_text (open, "ask"),
          problem != NULL ? "is not valid. " : "is missing", problem != NULL ? problem : "");
      return refuse (command, error);
    }
  if (options.output == NULL || safeguard_cli_answers_are_refused (answers))
    return safeguard_command_print (command, answers->reply, print_pack);
  if (!save (command, options.output, safeguard_cli_answers_get (answers, "pack"), stderr))
    return SAFEGUARD_EXIT_REFUSED;

  g_autofree char *name = g_filename_display_name (options.output);
  safeguard_cli_print_line (stdout, "%s: written", name);

  return SAFEGUARD_EXIT_ANSWERED;
}

/* A script that is started at a terminal is not kept waiting: what says where the pack goes, and
 * when it begins, is no question. */
static gboolean
is_asked (const SafeguardCommand *command)
{
  if (command->json || g_strcmp0 (options.answers_file, "-") == 0)
    return FALSE;
  if (options.output != NULL)
    return safeguard_cli_can_interview () && options.from == NULL && options.name == NULL
           && options.answers_file == NULL;

  return safeguard_cli_can_interview ()
         || (isatty (STDIN_FILENO) && isatty (STDERR_FILENO) && options.from == NULL
             && options.name == NULL && options.answers_file == NULL);
}

static int
use_questions (SafeguardCommand *command)
{
  g_autoptr (JsonNode) failure = NULL;
  g_autoptr (SafeguardCliAnswers) answers
      = options.answers_file != NULL
            ? safeguard_cli_answers_read (command, &options, options.answers_file, &failure)
            : safeguard_cli_answers_new (command, &options);

  if (answers == NULL)
    return safeguard_command_print (command, failure, print_pack);
  if (!is_asked (command) || safeguard_cli_answers_are_refused (answers))
    return write_answered (answers);
  if (options.answers_file == NULL && !safeguard_cli_offer_kept (&answers))
    return stop ();

  return ask (answers);
}

/* The words of "Milton Keynes" are one argument; a file behind them is a mistake. */
static gboolean
join_area (SafeguardCommand *command)
{
  for (guint i = 1; command->rest[i] != NULL; i++)
    if (safeguard_cli_has_ending (command->rest[i], ".yaml")
        || safeguard_cli_has_ending (command->rest[i], ".yml"))
      {
        safeguard_command_misuse (command,
                                  "there are too many arguments: '%s'\n"
                                  "To write the pack to a file, use --output FILE.",
                                  command->rest[i]);
        return FALSE;
      }

  g_autofree char *area = g_strjoinv (" ", command->rest);

  g_strfreev (command->rest);
  command->rest = g_strdupv ((char *[]){area, NULL});
  if (g_utf8_validate (area, -1, NULL))
    return TRUE;
  safeguard_command_misuse (command, "AREA is not valid UTF-8\n"
                                     "Type it again, with the terminal set to UTF-8.");

  return FALSE;
}

static int
run (SafeguardCommand *command)
{
  gboolean has_recipe = options.recipes != NULL || options.answers != NULL;

  safeguard_command_take_day (command, &options.from, SAFEGUARD_DATE_NO_TIME, NULL);
  if (command->rest != NULL && !join_area (command))
    return SAFEGUARD_EXIT_MISUSED;
  if (table_file != NULL && (command->model || options.full || options.answers_file != NULL))
    return safeguard_command_misuse (
        command, "--indicators cannot be used with --model, --full or --answers\n"
                 "Write the indicators as a separate file.");
  if (wants_starter
      && (command->model || options.full || has_recipe || table_file != NULL || options.name != NULL
          || options.answers_file != NULL))
    return safeguard_command_misuse (
        command, "--starter cannot be used with another way of writing a pack, or with --name\n"
                 "Give only the area, --from and --output.");
  if (table_file != NULL || wants_starter)
    return begin (command);
  if (has_recipe && options.answers_file != NULL)
    return safeguard_command_misuse (command, "--answers cannot be used with --recipe or --answer\n"
                                              "Use either saved answers or a recipe.");
  if (command->model && (has_recipe || options.full || options.name != NULL))
    return safeguard_command_misuse (
        command, "--model cannot be used with --full, --name, --recipe or --answer\n"
                 "Remove --model or the other options.");

  return options.answers_file != NULL || (!has_recipe && is_asked (command))
             ? use_questions (command)
             : begin (command);
}

const SafeguardCliVerb safeguard_cli_policy_new = {
    .name = "policy new",
    .ask = "policy-new",
    .arguments = "[AREA]",
    .summary = "write a policy pack by answering questions",
    .details
    = "--starter writes a complete example to edit. Only what you keep becomes your rule.\n\n"
      "At a terminal, the command otherwise starts from the model and asks how your rules\n"
      "differ. Press Enter to keep a suggestion. With --full, it asks about a whole\n"
      "document instead. Type - if the document does not say, ? for help, or back for\n"
      "the previous question. You can change any answer at the end.\n\n"
      "Your answers are saved in AREA.answers, and the next run offers to continue from\n"
      "them. --answers reads such a file, and works without a terminal. Use - for\n"
      "standard input.\n\n"
      "The command asks no questions if there is no terminal, if you give --recipe, or\n"
      "if you give --from or --name with a file to write. It then writes a whole pack\n"
      "for you to fill in. With --model, it writes a short file to edit instead.\n\n"
      "--indicators writes your own table of indicators as an overlay. If a heading is\n"
      "not clear, give its response: --answer \"Level 3=child-in-need\".\n\n"
      "Recipes are common rules. Use --answer to set their numbers:\n"
      "  quorum-and-chair  a quorum; the chair decides if it is not met: members=5\n"
      "  timed-ladder      escalation in stages: managers=5, executive=10 (working days)\n"
      "  stricter-limit    a rapid review sooner than the guidance requires: days=10\n"
      "  flat-grant        each partner pays the same amount into the fund: pounds=50000\n\n"
      "Examples:\n"
      "  safeguard policy new --starter rutland > ours.yaml\n"
      "  safeguard policy new Milton Keynes\n"
      "  safeguard policy new --model --from \"April 2027\" rutland > rutland.yaml\n"
      "  safeguard policy new --from \"April 2027\" borchester > borchester-2027.yaml\n"
      "  safeguard policy new --name \"Borchester Safeguarding Partnership\" \\\n"
      "      --output borchester-draft.yaml borchester\n"
      "  safeguard policy new --recipe timed-ladder --answer executive=15 borchester",
    .options = {safeguard_cli_packs_options, safeguard_cli_json_options, option_entries,
                safeguard_cli_force_options},
    .run = run,
};
