/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "safeguard-cli-private.h"

/* A contact told at the terminal: the questions of its form one at a time, the most serious first.
 * Nothing is kept. */

typedef struct
{
  GPtrArray *present;
  GPtrArray *absent;
  GPtrArray *unknown; /* asked, and nobody knows */
  GHashTable *values; /* of facts that are a number or a choice: by id, a JsonNode */
} Told;

gboolean
safeguard_cli_can_interview (void)
{
  return isatty (STDIN_FILENO) && isatty (STDOUT_FILENO);
}

char *
safeguard_cli_prompt (const char *question, const char *answers)
{
  char line[256];

  printf ("%s [%s] ", question, answers);
  fflush (stdout);
  if (fgets (line, sizeof line, stdin) != NULL)
    return g_strstrip (g_utf8_make_valid (line, -1));
  putchar ('\n');

  return NULL;
}

static void
add_facts (SafeguardJson *builder, const char *name, const GPtrArray *facts)
{
  safeguard_json_set_name (builder, name);
  safeguard_json_begin_array (builder);
  for (guint i = 0; i < facts->len; i++)
    safeguard_json_put_text (builder, g_ptr_array_index (facts, i));
  safeguard_json_end_array (builder);
}

static void
add_values (SafeguardJson *builder, GHashTable *values)
{
  GHashTableIter iter;
  gpointer fact;
  gpointer value;

  safeguard_json_set_name (builder, "facts");
  safeguard_json_begin_object (builder);
  g_hash_table_iter_init (&iter, values);
  while (g_hash_table_iter_next (&iter, &fact, &value))
    if (json_node_get_value_type (value) == G_TYPE_INT64)
      safeguard_json_add_integer (builder, fact, json_node_get_int (value));
    else
      safeguard_json_add_text (builder, fact, json_node_get_string (value));
  safeguard_json_end_object (builder);
}

static void
add_input (SafeguardJson *request, const Told *told)
{
  safeguard_json_set_name (request, "input");
  safeguard_json_begin_object (request);
  add_facts (request, "present", told->present);
  add_facts (request, "absent", told->absent);
  add_values (request, told->values);
  safeguard_json_end_object (request);
}

static JsonNode *
judge (SafeguardCommand *command, const Told *told)
{
  g_autoptr (SafeguardJson) request = safeguard_command_begin (command);

  add_input (request, told);

  return safeguard_command_answer (command, request, NULL);
}

/* The form with what was told; it is neither explained nor drawn. */
static JsonNode *
fill_in (const SafeguardCommand *command, const Told *told)
{
  SafeguardCliVerb verb = *command->verb;
  SafeguardCommand form = *command;

  verb.ask = "form";
  form.verb = &verb;
  form.explain = FALSE;
  form.svg = NULL;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (&form);

  safeguard_command_add (request, "about", "contact");
  add_input (request, told);

  return safeguard_command_answer (&form, request, NULL);
}

static gboolean
is_asked (const Told *told, const char *fact)
{
  return g_ptr_array_find_with_equal_func (told->unknown, fact, g_str_equal, NULL);
}

static gboolean
is_open (JsonObject *question, const Told *told)
{
  return json_object_get_null_member (question, "answer")
         && !is_asked (told, safeguard_json_text (question, "id"));
}

/* The first question that nobody has been asked yet, or NULL. */
static JsonObject *
next_question (JsonObject *form, const Told *told)
{
  for (guint i = 0; i < safeguard_json_length (form, "questions"); i++)
    {
      JsonObject *question = safeguard_json_element (form, "questions", i);

      if (is_open (question, told))
        return question;
    }

  return NULL;
}

gboolean
safeguard_cli_read_reply (const char *line, SafeguardAnswer *reply)
{
  static const char *const yes[] = {"y", "yes", NULL};
  static const char *const no[] = {"n", "no", NULL};
  static const char *const unknown[]
      = {"", "?", "not known", "unknown", "dont know", "don't know", "not sure", "unsure", NULL};
  g_autofree char *plain = g_strstrip (g_ascii_strdown (line, -1));

  *reply = g_strv_contains (yes, plain)  ? SAFEGUARD_ANSWER_YES
           : g_strv_contains (no, plain) ? SAFEGUARD_ANSWER_NO
                                         : SAFEGUARD_ANSWER_UNDETERMINED;

  return *reply != SAFEGUARD_ANSWER_UNDETERMINED || g_strv_contains (unknown, plain);
}

/* Where the answer goes; NULL if it was none of those that are taken. */
static GPtrArray *
sort_answer (const Told *told, const char *line)
{
  SafeguardAnswer reply;

  if (!safeguard_cli_read_reply (line, &reply))
    return NULL;

  return reply == SAFEGUARD_ANSWER_YES  ? told->present
         : reply == SAFEGUARD_ANSWER_NO ? told->absent
                                        : told->unknown;
}

/* FALSE if it was none that is taken. */
static gboolean
take_yes_or_no (const Told *told, JsonObject *question, const char *line)
{
  GPtrArray *list = sort_answer (told, line);

  if (list != NULL)
    g_ptr_array_add (list, g_strdup (safeguard_json_text (question, "id")));

  return list != NULL;
}

/* The bound @name of a number, or @none. */
static gint64
read_bound (JsonObject *question, const char *name, gint64 none)
{
  return json_object_get_null_member (question, name) ? none
                                                      : json_object_get_int_member (question, name);
}

/* What was typed as a value of the question's kind, or NULL. (transfer full) */
static JsonNode *
read_value (JsonObject *question, const char *line)
{
  gint64 number = 0;

  if (g_strcmp0 (safeguard_json_text (question, "kind"), "number") == 0)
    return g_ascii_string_to_signed (line, 10, read_bound (question, "least", G_MININT64),
                                     read_bound (question, "most", G_MAXINT64), &number, NULL)
               ? json_node_init_int (json_node_alloc (), number)
               : NULL;
  for (guint i = 0; i < safeguard_json_length (question, "values"); i++)
    {
      JsonNode *value
          = json_array_get_element (json_object_get_array_member (question, "values"), i);

      if (g_ascii_strcasecmp (json_node_get_string (value), line) == 0)
        return json_node_copy (value);
    }

  return NULL;
}

static gboolean
take_value (const Told *told, JsonObject *question, const char *line)
{
  const char *fact = safeguard_json_text (question, "id");
  JsonNode *value = read_value (question, line);

  if (value != NULL)
    g_hash_table_insert (told->values, g_strdup (fact), value);
  else if (sort_answer (told, line) != told->unknown)
    return FALSE;
  else
    g_ptr_array_add (told->unknown, g_strdup (fact));

  return TRUE;
}

/* What can be typed: "yes, no", "a number" or the values. (transfer full) */
static char *
tell_answers (JsonObject *question)
{
  g_autoptr (GString) text = g_string_new (NULL);
  const char *kind = safeguard_json_text (question, "kind");

  if (g_strcmp0 (kind, "choice") != 0)
    g_string_append (text, g_strcmp0 (kind, "number") == 0 ? "a number, " : "yes, no, ");
  for (guint i = 0; i < safeguard_json_length (question, "values"); i++)
    g_string_append_printf (
        text, "%s, ",
        json_array_get_string_element (json_object_get_array_member (question, "values"), i));
  g_string_append (text, "or Enter if not known");

  return g_string_free (g_steal_pointer (&text), FALSE);
}

/* FALSE at the end of what is typed. */
static gboolean
ask (const Told *told, JsonObject *question)
{
  const char *help = safeguard_json_text (question, "help");
  g_autofree char *text = g_strconcat (safeguard_json_text (question, "ask"),
                                       help != NULL ? "\n  " : NULL, help, (char *)NULL);
  g_autofree char *answers = tell_answers (question);
  gboolean is_yes_no = g_strcmp0 (safeguard_json_text (question, "kind"), "yes-no") == 0;
  gboolean taken = FALSE;

  while (!taken)
    {
      g_autofree char *line = safeguard_cli_prompt (text, answers);

      if (line == NULL)
        return FALSE;
      taken = is_yes_no ? take_yes_or_no (told, question, line) : take_value (told, question, line);
      if (!taken)
        printf ("Please type one of these: %s\n", answers);
    }

  return TRUE;
}

/* So many kinds are asked about one by one; more are shown as a list to choose from. */
#define MOST_KINDS 3

/* (transfer container): the questions that ask of which kind the same thing is as @question does.
 */
static GPtrArray *
list_kinds (JsonObject *form, const Told *told, JsonObject *question)
{
  const char *of = safeguard_json_text (question, "narrows");
  GPtrArray *kinds = g_ptr_array_new ();

  for (guint i = 0; of != NULL && i < safeguard_json_length (form, "questions"); i++)
    {
      JsonObject *other = safeguard_json_element (form, "questions", i);

      if (g_strcmp0 (safeguard_json_text (other, "narrows"), of) == 0 && is_open (other, told))
        g_ptr_array_add (kinds, other);
    }

  return kinds;
}

/* The numbers in @line, as a set; FALSE if it holds anything else. */
static gboolean
read_numbers (const char *line, guint most, gboolean *chosen)
{
  g_auto (GStrv) words = g_strsplit_set (line, " ,;.", -1);

  memset (chosen, 0, most * sizeof *chosen);
  for (guint i = 0; words[i] != NULL; i++)
    {
      guint64 number = 0;

      if (*words[i] == '\0')
        continue;
      if (!g_ascii_string_to_unsigned (words[i], 10, 1, most, &number, NULL))
        return FALSE;
      chosen[number - 1] = TRUE;
    }

  return TRUE;
}

/* What is not chosen stays unknown: a box left empty is no "no". FALSE at the end of what is typed.
 */
static gboolean
ask_which (const Told *told, const GPtrArray *kinds)
{
  g_autofree gboolean *chosen = g_new0 (gboolean, kinds->len);
  g_autofree char *line = NULL;

  for (guint i = 0; i < kinds->len; i++)
    printf ("%3u  %s\n", i + 1, safeguard_json_text (g_ptr_array_index (kinds, i), "ask"));
  for (;;)
    {
      g_free (line);
      line = safeguard_cli_prompt ("Which of these apply?", "numbers, or Enter if not known");
      if (line == NULL)
        return FALSE;
      if (read_numbers (line, kinds->len, chosen))
        break;
      printf ("Please type numbers from the list, such as 1 or 1, 2.\n");
    }
  for (guint i = 0; i < kinds->len; i++)
    g_ptr_array_add (chosen[i] ? told->present : told->unknown,
                     g_strdup (safeguard_json_text (g_ptr_array_index (kinds, i), "id")));

  return TRUE;
}

static gboolean
ask_next (JsonObject *form, const Told *told, JsonObject *question)
{
  g_autoptr (GPtrArray) kinds = list_kinds (form, told, question);

  return kinds->len > MOST_KINDS ? ask_which (told, kinds) : ask (told, question);
}

/* Danger is acted on at once, and enquiries settle the rest unless the family may be told. */
static gboolean
is_settled (JsonObject *answer)
{
  JsonObject *result = safeguard_json_object (answer, "result");

  return json_object_has_member (answer, "error") || safeguard_json_boolean (result, "emergency")
         || (g_strcmp0 (safeguard_json_text (result, "harm"), "yes") == 0
             && g_strcmp0 (
                    safeguard_json_text (safeguard_json_object (answer, "summary"), "tell_family"),
                    "not-first")
                    == 0);
}

/* Asks the next question of the form; FALSE if none is left, or at the end of what is typed. */
static gboolean
ask_more (const SafeguardCommand *command, const Told *told)
{
  JsonNode *form = fill_in (command, told);
  JsonObject *question = next_question (json_node_get_object (form), told);
  gboolean answered = question != NULL && ask_next (json_node_get_object (form), told, question);

  json_node_unref (form);

  return answered;
}

/* What is urgent does not wait until all questions are asked. */
static void
tell_so_far (const Told *told, JsonNode *answer, char **last)
{
  JsonObject *summary = safeguard_json_object (json_node_get_object (answer), "summary");
  const char *urgency = safeguard_json_text (summary, "urgency");
  const char *headline = safeguard_json_text (summary, "headline");

  if (told->present->len == 0 || g_strcmp0 (headline, *last) == 0
      || (g_strcmp0 (urgency, "now") != 0 && g_strcmp0 (urgency, "today") != 0))
    return;
  g_free (*last);
  *last = g_strdup (headline);
  printf ("\nSo far: %s\n\n", headline);
}

int
safeguard_cli_interview (SafeguardCommand *command, SafeguardCliPrint print)
{
  Told told
      = {g_ptr_array_new_with_free_func (g_free), g_ptr_array_new_with_free_func (g_free),
         g_ptr_array_new_with_free_func (g_free),
         g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)json_node_unref)};
  JsonNode *answer = judge (command, &told);
  g_autofree char *last = NULL;

  while (!is_settled (json_node_get_object (answer)) && ask_more (command, &told))
    {
      json_node_unref (answer);
      answer = judge (command, &told);
      if (!is_settled (json_node_get_object (answer)))
        tell_so_far (&told, answer, &last);
    }
  putchar ('\n');

  int status = safeguard_command_print (command, answer, print);

  json_node_unref (answer);
  g_ptr_array_unref (told.present);
  g_ptr_array_unref (told.absent);
  g_ptr_array_unref (told.unknown);
  g_hash_table_unref (told.values);

  return status;
}
