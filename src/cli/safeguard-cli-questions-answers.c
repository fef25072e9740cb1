/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The answers to the questions about a pack, the library's reply, and the file that saves them. */
#include "safeguard-cli-questions-private.h"

#include <glib/gstdio.h>
#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-output-private.h"

#define FORMAT "safeguard-pack-answers"
#define VERSION 1
/* Not .json, which a folder of packs would be searched for. */
#define ENDING ".answers"

static void
add_typed (const SafeguardCliAnswers *self, SafeguardJson *builder)
{
  g_autoptr (GList) keys = json_object_get_members (self->typed);

  safeguard_json_set_name (builder, "answers");
  safeguard_json_begin_object (builder);
  for (const GList *key = keys; key != NULL; key = key->next)
    safeguard_json_add_text (builder, key->data, safeguard_json_text (self->typed, key->data));
  safeguard_json_end_object (builder);
}

/* Asks about the answers in the file at @path, or else about those of @typed. (transfer full) */
static JsonNode *
ask (const SafeguardCommand *running, const char *path, const SafeguardCliAnswers *typed)
{
  SafeguardCliVerb verb = *running->verb;
  SafeguardCommand command = *running;

  verb.ask = "policy-questions";
  command.verb = &verb;

  g_autoptr (SafeguardJson) request = safeguard_command_begin (&command);

  if (path == NULL)
    add_typed (typed, request);

  return safeguard_command_answer (&command, request, path);
}

static void
ask_library (SafeguardCliAnswers *self)
{
  g_clear_pointer (&self->reply, json_node_unref);
  self->reply = ask (self->command, NULL, self);
  g_ptr_array_set_size (self->questions, 0);
  g_ptr_array_set_size (self->titles, 0);

  JsonObject *reply = json_node_get_object (self->reply);
  for (guint i = 0; i < safeguard_json_length (reply, "screens"); i++)
    {
      JsonObject *screen = safeguard_json_element (reply, "screens", i);

      safeguard_json_add_elements (self->questions, screen, "questions");
      while (self->titles->len < self->questions->len)
        g_ptr_array_add (self->titles, (char *)safeguard_json_text (screen, "title"));
    }
}

/* Takes @typed. */
static SafeguardCliAnswers *
make (SafeguardCommand *command, const SafeguardCliNewOptions *options, JsonObject *typed)
{
  SafeguardCliAnswers *self = g_new0 (SafeguardCliAnswers, 1);
  const char *const given[][2] = {{"area", command->rest != NULL ? command->rest[0] : NULL},
                                  {"name", options->name},
                                  {"first-day", options->from}};

  self->command = command;
  self->options = options;
  self->typed = typed;
  self->questions = g_ptr_array_new ();
  self->titles = g_ptr_array_new ();
  for (guint i = 0; i < G_N_ELEMENTS (given); i++)
    if (given[i][1] != NULL)
      json_object_set_string_member (typed, given[i][0], given[i][1]);
  ask_library (self);

  return self;
}

SafeguardCliAnswers *
safeguard_cli_answers_new (SafeguardCommand *command, const SafeguardCliNewOptions *options)
{
  JsonObject *typed = json_object_new ();

  if (!options->full)
    json_object_set_string_member (typed, "start", "model");

  return make (command, options, typed);
}

void
safeguard_cli_answers_free (SafeguardCliAnswers *self)
{
  json_object_unref (self->typed);
  json_node_unref (self->reply);
  g_ptr_array_unref (self->questions);
  g_ptr_array_unref (self->titles);
  g_free (self->path);
  g_free (self->area);
  g_free (self);
}

const char *
safeguard_cli_answers_get (const SafeguardCliAnswers *self, const char *member)
{
  return safeguard_json_text (json_node_get_object (self->reply), member);
}

gboolean
safeguard_cli_answers_are_refused (const SafeguardCliAnswers *self)
{
  return json_object_has_member (json_node_get_object (self->reply), "error");
}

gboolean
safeguard_cli_answers_are_from_model (const SafeguardCliAnswers *self)
{
  return g_strcmp0 (safeguard_json_text (self->typed, "start"), "model") == 0;
}

guint
safeguard_cli_answers_find (const SafeguardCliAnswers *self, const char *key)
{
  guint at = 0;

  while (at < self->questions->len
         && g_strcmp0 (safeguard_json_text (self->questions->pdata[at], "key"), key) != 0)
    at++;

  return at;
}

char *
safeguard_cli_answers_dup_area (const SafeguardCliAnswers *self)
{
  return g_strdup (safeguard_cli_answers_get (self, "area"));
}

/* (transfer full) (nullable) */
static char *
find_problem (const SafeguardCliAnswers *self, const char *key)
{
  JsonObject *error = safeguard_json_object (json_node_get_object (self->reply), "error");
  guint at = safeguard_cli_answers_find (self, key);

  if (error != NULL)
    return g_strjoin (". ", safeguard_json_text (error, "message"),
                      safeguard_json_text (error, "remedy"), NULL);

  return at < self->questions->len
             ? g_strdup (safeguard_json_text (self->questions->pdata[at], "problem"))
             : NULL;
}

static const char *
find_understood (const SafeguardCliAnswers *self, const char *key)
{
  guint at = safeguard_cli_answers_find (self, key);

  return at < self->questions->len ? safeguard_json_text (self->questions->pdata[at], "understood")
                                   : NULL;
}

/* Rewrites an answer so that it means the same in a later run. Choices may be renumbered, and
 * "today" changes. May return NULL. (transfer full) */
static char *
write_lasting (JsonObject *question)
{
  g_autoptr (GString) values = g_string_new (NULL);

  if (g_strcmp0 (safeguard_json_text (question, "kind"), "day") == 0)
    return g_ascii_strcasecmp (safeguard_json_text (question, "answer"), "today") == 0
               ? safeguard_cli_today ()
               : NULL;
  for (guint i = 0; i < safeguard_json_length (question, "choices"); i++)
    {
      JsonObject *choice = safeguard_json_element (question, "choices", i);

      if (safeguard_json_boolean (choice, "chosen"))
        g_string_append_printf (values, "%s%s", values->len > 0 ? ", " : "",
                                safeguard_json_text (choice, "value"));
    }

  return values->len > 0 ? g_strdup (values->str) : NULL;
}

static void
set (SafeguardCliAnswers *self, const char *key, const char *text)
{
  if (text != NULL)
    json_object_set_string_member (self->typed, key, text);
  else
    json_object_remove_member (self->typed, key);
  ask_library (self);
}

static void
make_lasting (SafeguardCliAnswers *self, const char *key, const char *text)
{
  guint at = safeguard_cli_answers_find (self, key);
  g_autofree char *understood = g_strdup (find_understood (self, key));
  g_autofree char *lasting = understood != NULL ? write_lasting (self->questions->pdata[at]) : NULL;

  if (lasting == NULL)
    return;
  set (self, key, lasting);
  if (g_strcmp0 (find_understood (self, key), understood) != 0)
    set (self, key, text);
}

char *
safeguard_cli_answers_give (SafeguardCliAnswers *self, const char *key, const char *text)
{
  g_autofree char *before = g_strdup (safeguard_json_text (self->typed, key));

  set (self, key, text);

  char *problem = find_problem (self, key);
  if (problem != NULL)
    set (self, key, before);
  else
    make_lasting (self, key, text);

  return problem;
}

/* --- the file */

SafeguardCliAnswers *
safeguard_cli_answers_read (SafeguardCommand *command,
                            const SafeguardCliNewOptions *options,
                            const char *path,
                            JsonNode **failure)
{
  g_autoptr (JsonNode) reply = ask (command, path, NULL);
  JsonObject *typed = safeguard_json_object (json_node_get_object (reply), "answers");

  if (typed == NULL)
    {
      *failure = g_steal_pointer (&reply);
      return NULL;
    }

  SafeguardCliAnswers *self = make (command, options, json_object_ref (typed));
  g_autofree char *area = safeguard_cli_answers_dup_area (self);

  /* Never overwrite a hand-written file, which may have comments. */
  if (!g_str_has_suffix (path, ENDING))
    return self;
  self->path = g_strdup (path);
  if (options->answers_file == NULL && area != NULL && g_str_has_prefix (path, area))
    self->area = g_steal_pointer (&area);

  return self;
}

static gint64
find_changed (const char *path)
{
  GStatBuf status;

  return g_stat (path, &status) == 0 ? (gint64)status.st_mtime : 0;
}

static int
compare_newest (gconstpointer a, gconstpointer b)
{
  const char *first = *(const char *const *)a, *second = *(const char *const *)b;
  gint64 later = find_changed (second) - find_changed (first);

  return later != 0 ? (later > 0 ? 1 : -1) : strcmp (first, second);
}

/* "hull.answers" and "hull.2.answers" are of Hull. */
GPtrArray *
safeguard_cli_answers_list_kept (const SafeguardCliAnswers *self)
{
  GPtrArray *paths = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *area = safeguard_cli_answers_dup_area (self);
  g_autofree char *start = g_strconcat (area != NULL ? area : "", area != NULL ? "." : "", NULL);
  g_autoptr (GDir) folder = g_dir_open (".", 0, NULL);
  const char *name;

  /* An area that was given but cannot be read matches no file. */
  if (area == NULL && self->command->rest != NULL)
    return paths;
  while (folder != NULL && (name = g_dir_read_name (folder)) != NULL)
    if (g_str_has_prefix (name, start) && g_str_has_suffix (name, ENDING)
        && g_utf8_validate (name, -1, NULL) && g_file_test (name, G_FILE_TEST_IS_REGULAR))
      g_ptr_array_add (paths, g_strdup (name));
  g_ptr_array_sort (paths, compare_newest);

  return paths;
}

static char *
find_free_path (const char *area)
{
  char *path = g_strconcat (area, ENDING, NULL);

  for (guint n = 2; g_file_test (path, G_FILE_TEST_EXISTS); n++)
    {
      g_free (path);
      path = g_strdup_printf ("%s.%u" ENDING, area, n);
    }

  return path;
}

static gboolean
write_typed (const SafeguardCliAnswers *self, const char *path, GError **error)
{
  g_autoptr (JsonObject) file = json_object_new ();

  json_object_set_int_member (file, FORMAT, VERSION);
  json_object_set_object_member (file, "answers", json_object_ref (self->typed));

  g_autoptr (JsonNode) root = json_node_init_object (json_node_alloc (), file);
  g_autofree char *json = safeguard_json_node_to_text (root);
  g_autofree char *text = g_strconcat (json, "\n", NULL);
  g_autoptr (GBytes) content = g_bytes_new_static (text, strlen (text));
  /* This is either a new file or the one whose answers are being added to. */
  const SafeguardOutput output
      = {.path = path, .content = content, .force = g_strcmp0 (path, self->path) == 0};

  return safeguard_output_write (&output, error);
}

gboolean
safeguard_cli_answers_keep (SafeguardCliAnswers *self, GError **error)
{
  g_autofree char *area = safeguard_cli_answers_dup_area (self);

  if (self->path != NULL && (self->area == NULL || area == NULL || strcmp (area, self->area) == 0))
    return write_typed (self, self->path, error);
  if (area == NULL)
    return TRUE;

  /* Name the file after the area, which is new or has been corrected. */
  g_autofree char *path = find_free_path (area);
  g_autofree char *before = NULL;

  if (!write_typed (self, path, error))
    return FALSE;
  before = self->path;
  self->path = g_steal_pointer (&path);
  g_free (self->area);
  self->area = g_steal_pointer (&area);

  g_autoptr (GFile) old = before != NULL ? g_file_new_for_path (before) : NULL;

  return old == NULL || g_file_delete (old, NULL, error);
}
