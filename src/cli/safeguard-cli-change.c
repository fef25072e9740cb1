/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Turns typed fields into a change to a record's file. */
#include "safeguard-cli-change-private.h"

#include <string.h>

#include "safeguard-cli-day-private.h"
#include "safeguard-cli-json-private.h"
#include "safeguard-cli-save-private.h"
#include "safeguard-file-whole-private.h"
#include "safeguard-fund-text-private.h"
#include "safeguard-held-file-private.h"

/* A date has 8 digits. Anything longer could be an NHS number or a telephone number. */
#define MAX_DIGITS_SHOWN 8

/* --- requests */

static JsonObject *
take_object (JsonNode *answer)
{
  g_autoptr (JsonNode) node = answer;

  return json_node_dup_object (node);
}

/* If there is a @failure, that is the answer, with any danger in @keys or @record. */
static JsonObject *
send_request (SafeguardCommand *command,
              const char *verb,
              JsonObject *keys,
              GBytes *record,
              const GError *failure)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardDoor) door = safeguard_command_open (command, &error);
  g_autoptr (JsonObject) request = keys != NULL ? json_object_ref (keys) : json_object_new ();
  g_autoptr (JsonNode) root = json_node_init_object (json_node_alloc (), request);
  g_autoptr (GDateTime) clock = g_date_time_new_now_utc ();
  g_autofree char *now = g_date_time_format_iso8601 (clock);
  g_autofree char *name = record != NULL ? g_filename_display_name (command->rest[0]) : NULL;
  const SafeguardBeside file = {.name = name, .bytes = record};
  const SafeguardAside aside
      = {.beside = record != NULL ? &file : NULL, .n_beside = record != NULL};

  json_object_set_int_member (request, "safeguard-request", 1);
  json_object_set_string_member (request, "verb", verb);
  json_object_set_string_member (request, "now", now);
  if (command->policy != NULL)
    json_object_set_string_member (request, "policy", command->policy);

  g_autofree char *text = safeguard_json_node_to_line (root);

  return take_object (
      door != NULL ? safeguard_json_ask (door, failure != NULL ? failure : error, text, &aside)
                   : safeguard_json_read_error (error));
}

JsonObject *
safeguard_cli_send (SafeguardCommand *command, const char *verb, JsonObject *keys, GBytes *record)
{
  return send_request (command, verb, keys, record, NULL);
}

/* The file is read more than once, so it cannot be a pipe. */
static GBytes *
read_record (const char *path, GBytes **ends, GError **error)
{
  if (!g_file_test (path, G_FILE_TEST_EXISTS) || g_file_test (path, G_FILE_TEST_IS_REGULAR))
    return safeguard_file_read_whole (path, SAFEGUARD_FUND_MAX_BYTES, ends, error);
  safeguard_output_fail (path, "it is not a file", "Give the file of one record.", error);

  return NULL;
}

JsonObject *
safeguard_cli_send_file (SafeguardCommand *command, const char *verb, JsonObject *keys)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) ends = NULL;
  g_autoptr (GBytes) record = read_record (command->rest[0], &ends, &error);

  return record != NULL || ends != NULL
             ? send_request (command, verb, keys, record != NULL ? record : ends, error)
             : take_object (safeguard_json_read_error (error));
}

JsonObject *
safeguard_cli_describe (SafeguardCommand *command, const char *type)
{
  g_autoptr (JsonObject) keys = json_object_new ();

  if (type != NULL)
    json_object_set_string_member (keys, "type", type);
  /* Only JSON output has the summary, which needs an evaluation. */
  json_object_set_boolean_member (keys, "compact", !command->json);

  return safeguard_cli_send_file (command, "record-describe", keys);
}

int
safeguard_cli_print_answer (SafeguardCommand *command, JsonObject *answer, SafeguardCliPrint print)
{
  g_autoptr (JsonNode) node = json_node_init_object (json_node_alloc (), answer);

  return safeguard_command_print (command, node, print);
}

/* --- fields */

JsonObject *
safeguard_cli_change_new (const char *type)
{
  JsonObject *self = json_object_new ();

  if (type != NULL)
    json_object_set_string_member (self, "type", type);
  json_object_set_object_member (self, "fields", json_object_new ());
  json_object_set_boolean_member (self, "compact", TRUE);

  return self;
}

static gboolean
is_date (JsonObject *field)
{
  return field != NULL
         && (json_object_has_member (field, "format")
             || json_object_has_member (field, "x-format"));
}

static const char *const deadlines[] = {"due", "until", "review-on", "spend-by", NULL};

/* Which "Friday" is meant. A meeting can be opened before or after it is held. */
static SafeguardDateFlags
choose_direction (const char *type, const char *name)
{
  if (g_str_equal (name, "at") && g_strcmp0 (type, "opened") != 0)
    return SAFEGUARD_DATE_PAST;

  return g_strv_contains (deadlines, name) ? SAFEGUARD_DATE_FUTURE : SAFEGUARD_DATE_NEAREST;
}

static void
add_value (JsonObject *fields, const char *name, const char *value)
{
  JsonNode *old = json_object_get_member (fields, name);

  if (old == NULL)
    {
      json_object_set_string_member (fields, name, value);
      return;
    }
  if (!JSON_NODE_HOLDS_ARRAY (old))
    {
      JsonArray *list = json_array_new ();

      json_array_add_element (list, json_node_copy (old));
      json_object_set_array_member (fields, name, list);
    }
  json_array_add_string_element (json_object_get_array_member (fields, name), value);
}

void
safeguard_cli_change_set (JsonObject *self,
                          SafeguardCommand *command,
                          JsonObject *schema,
                          const char *name,
                          const char *typed)
{
  JsonObject *fields = safeguard_json_object (self, "fields");
  JsonObject *field = safeguard_json_object (safeguard_json_object (schema, "properties"), name);
  gboolean is_list = safeguard_json_object (field, "items") != NULL || g_str_equal (name, "only");
  g_auto (GStrv) values = g_strsplit (typed, ",", is_list ? -1 : 1);
  SafeguardDateFlags direction = choose_direction (safeguard_json_text (self, "type"), name);

  if (values[0] == NULL)
    add_value (fields, name, "");
  for (char **value = values; *value != NULL; value++)
    {
      if ((is_date (field) || g_str_equal (name, "at")) && direction != SAFEGUARD_DATE_FUTURE)
        safeguard_command_take_day (command, value, direction, NULL);
      add_value (fields, name, is_list ? g_strstrip (*value) : *value);
    }
}

/* NULL unless the field is one string. */
static const char *
get_string (JsonObject *fields, const char *name)
{
  JsonNode *node = fields != NULL ? json_object_get_member (fields, name) : NULL;

  return node != NULL && JSON_NODE_HOLDS_VALUE (node) ? json_node_get_string (node) : NULL;
}

void
safeguard_cli_change_resolve_due (JsonObject *self,
                                  SafeguardCommand *command,
                                  JsonObject *schema,
                                  JsonObject *corrected)
{
  JsonObject *fields = safeguard_json_object (self, "fields");
  const char *at = get_string (json_object_has_member (fields, "at") ? fields : corrected, "at");
  /* An event reads a date in any spelling, with or without a time. */
  g_autoptr (SafeguardEvent) event = at != NULL ? safeguard_event_new ("note", at, NULL) : NULL;
  g_autofree char *start
      = event != NULL ? g_strndup (safeguard_event_get_when_text (event), strlen ("YYYY-MM-DD"))
                      : NULL;

  for (const char *const *name = deadlines; *name != NULL; name++)
    {
      g_autofree char *due = g_strdup (get_string (fields, *name));

      if (due == NULL
          || !is_date (safeguard_json_object (safeguard_json_object (schema, "properties"), *name)))
        continue;
      safeguard_command_take_day (command, &due, SAFEGUARD_DATE_FUTURE, start);
      json_object_set_string_member (fields, *name, due);
    }
}

/* --- errors */

static gboolean
is_short_number (const char *value)
{
  guint n_digits = 0;

  for (const char *c = value; *c != '\0'; c++)
    if (g_ascii_isdigit (*c))
      n_digits++;
    else if (strchr ("-/.,:£% ", *c) == NULL)
      return FALSE;

  return n_digits > 0 && n_digits <= MAX_DIGITS_SHOWN;
}

/* Errors reach logs, so this repeats only a number, a date or a near miss of one of the choices. */
static void
name_value (JsonObject *self, JsonObject *schema, JsonObject *error)
{
  const char *name = safeguard_json_text (safeguard_json_object (error, "at"), "path");

  /* People often give a date of birth as the age. */
  if (name == NULL || strstr (name, "birth") != NULL || g_str_equal (name, "age"))
    return;

  JsonNode *given = json_object_get_member (safeguard_json_object (self, "fields"), name);
  const char *value
      = given != NULL && JSON_NODE_HOLDS_VALUE (given) ? json_node_get_string (given) : NULL;

  if (value == NULL
      || safeguard_json_object (safeguard_json_object (schema, "properties"), name) == NULL)
    return;

  const char *nearest = safeguard_json_text (error, "nearest");
  gboolean is_typo = nearest != NULL && g_ascii_islower (*value) && strchr (value, ' ') == NULL
                     && strlen (value) <= strlen (nearest) + 1;

  if (is_typo || is_short_number (value))
    safeguard_cli_name_value (error, value);
}

/* The library rejects a change that has no record, but still reports any danger in it. */
static JsonObject *
ask_about_danger (JsonObject *self, SafeguardCommand *command)
{
  return safeguard_cli_send (command, "record-add", self, NULL);
}

gboolean
safeguard_cli_change_print_danger (JsonObject *self, SafeguardCommand *command)
{
  g_autoptr (JsonObject) answer = ask_about_danger (self, command);
  JsonObject *danger = safeguard_json_object (answer, "danger");

  safeguard_command_print_danger (command, danger);

  return danger != NULL;
}

gboolean
safeguard_cli_print_danger_in_note (SafeguardCommand *command, const char *text, FILE *stream)
{
  g_autoptr (JsonObject) note = safeguard_cli_change_new ("note");

  safeguard_cli_change_set (note, command, NULL, "text", text);

  g_autoptr (JsonObject) answer = ask_about_danger (note, command);
  JsonObject *danger = safeguard_json_object (answer, "danger");

  safeguard_cli_print_danger (danger, stream);

  return danger != NULL;
}

gboolean
safeguard_cli_print_danger_in_arguments (SafeguardCommand *command, char *const *words)
{
  g_autoptr (JsonObject) change = safeguard_cli_change_new ("note");
  JsonObject *fields = safeguard_json_object (change, "fields");
  /* A note without quotes arrives as separate words. */
  g_autoptr (GString) note = g_string_new (NULL);

  for (; *words != NULL; words++)
    {
      g_autofree char *word = g_utf8_make_valid (*words + strspn (*words, "-"), -1);
      g_auto (GStrv) pair = g_strsplit (word, "=", 2);
      gboolean has_value = words[1] != NULL && words[1][0] != '-';

      if (pair[0] == NULL)
        continue;
      if (**words == '-' && g_str_equal (pair[0], "reject"))
        words += pair[1] == NULL && has_value;
      else if (pair[1] != NULL && strchr (pair[0], ' ') == NULL)
        {
          add_value (fields, pair[0], pair[1]);
          g_string_append_printf (note, ". %s",
                                  has_value && g_ascii_isalpha (*pair[1]) ? pair[1] : "");
        }
      else if (**words == '-')
        {
          g_autofree char *value = g_utf8_make_valid (has_value ? words[1] : "yes", -1);

          add_value (fields, word, value);
          g_string_append_c (note, '.');
        }
      else
        {
          if (strpbrk (word, " -") != NULL)
            add_value (fields, "text", word);
          g_string_append_printf (note, " %s", word);
        }
    }
  add_value (fields, "text", note->str);

  return safeguard_cli_change_print_danger (change, command);
}

void
safeguard_cli_print_danger_in_files (SafeguardCommand *command, char **words)
{
  SafeguardCommand reader = *command;

  for (reader.rest = words; *reader.rest != NULL; reader.rest++)
    if (g_file_test (*reader.rest, G_FILE_TEST_IS_REGULAR))
      {
        /* This request has no event, so it is rejected too. */
        g_autoptr (JsonObject) answer = safeguard_cli_send_file (&reader, "record-add", NULL);

        safeguard_command_print_danger (command, safeguard_json_object (answer, "danger"));
      }
}

/* --- saving */

/* Returns NULL if the file could not be read or written. @seen gets what was read of it. */
static JsonObject *
change_file (JsonObject *self, SafeguardCommand *command, GBytes **seen, GError **error)
{
  const char *path = command->rest[0];
  /* A missing file can be held, so reading it gives the error. */
  gboolean exists = g_file_test (path, G_FILE_TEST_IS_REGULAR);
  g_autoptr (GBytes) found = exists ? NULL : read_record (path, NULL, error);
  g_autoptr (SafeguardHeldFile) file
      = exists || found != NULL ? safeguard_held_file_new (path, TRUE, error) : NULL;
  g_autoptr (GBytes) before
      = file != NULL ? safeguard_held_file_read (file, SAFEGUARD_FUND_MAX_BYTES, seen, error)
                     : NULL;

  if (file == NULL && exists)
    *seen = read_record (path, NULL, NULL);
  if (before != NULL)
    *seen = g_bytes_ref (before);
  if (before == NULL)
    return NULL;

  g_autoptr (JsonObject) answer = safeguard_cli_send (command, "record-add", self, before);

  if (json_object_has_member (answer, "error"))
    return g_steal_pointer (&answer);

  char *text = g_strconcat (safeguard_json_text (answer, "record_text"), "\n", NULL);
  g_autoptr (GBytes) after = g_bytes_new_take (text, strlen (text));

  if (!safeguard_held_file_replace (file, after, error))
    return NULL;
  safeguard_cli_note_change_saved ();

  return g_steal_pointer (&answer);
}

JsonObject *
safeguard_cli_change_try (JsonObject *self, SafeguardCommand *command, JsonObject *schema)
{
  JsonObject *answer = safeguard_cli_send_file (command, "record-add", self);

  name_value (self, schema, safeguard_json_object (answer, "error"));

  return answer;
}

JsonObject *
safeguard_cli_change_save (JsonObject *self, SafeguardCommand *command, JsonObject *schema)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (GBytes) seen = NULL;
  JsonObject *answer = change_file (self, command, &seen, &error);

  if (answer != NULL)
    {
      name_value (self, schema, safeguard_json_object (answer, "error"));
      return answer;
    }

  g_autoptr (JsonObject) failure = take_object (safeguard_json_read_error (error));

  answer = ask_about_danger (self, command);
  if (seen != NULL && !json_object_has_member (answer, "danger"))
    {
      json_object_unref (answer);
      return send_request (command, "record-add", NULL, seen, error);
    }
  json_object_set_member (answer, "error", json_object_dup_member (failure, "error"));

  return answer;
}
