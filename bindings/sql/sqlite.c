/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An SQLite extension that offers the JSON interface and due dates as SQL functions. */
#include <json-glib/json-glib.h>
#include <safeguard/safeguard.h>
#include <sqlite3ext.h>

#include <string.h>

SQLITE_EXTENSION_INIT3
SQLITE_EXTENSION_INIT1

/* The functions use only their arguments and the packs, which are read once for each connection.
 * They read no clock, so they can be in an index or a generated column. */

#define DETERMINISTIC (SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_INNOCUOUS)

/* Makes the call fail with this error, which ends the statement. */
static void
refuse (sqlite3_context *context, const char *code, const char *message)
{
  g_autofree char *text = g_strdup_printf ("%s: %s", code, message);

  sqlite3_result_error (context, text, -1);
}

/* The error in an answer as "code: message", then any danger to a child, then the fix. NULL if
 * there is no error. No other answer begins with this member. */
static char *
find_error (const char *answer)
{
  if (!g_str_has_prefix (answer + strcspn (answer, "\""), "\"error\""))
    return NULL;

  g_autoptr (JsonNode) root = json_from_string (answer, NULL);
  JsonObject *refusal = json_node_get_object (root);
  JsonObject *error = json_object_get_object_member (refusal, "error");
  JsonObject *danger = json_object_has_member (refusal, "danger")
                           ? json_object_get_object_member (refusal, "danger")
                           : NULL;

  const char *sentences[] = {danger != NULL ? json_object_get_string_member (danger, "says") : NULL,
                             json_object_get_string_member_with_default (error, "remedy", NULL)};
  GString *text = g_string_new (NULL);

  g_string_printf (text, "%s: %s", json_object_get_string_member (error, "code"),
                   json_object_get_string_member (error, "message"));
  for (guint i = 0; i < G_N_ELEMENTS (sentences); i++)
    if (sentences[i] != NULL)
      g_string_append_printf (text, "%s %s", g_str_has_suffix (text->str, ".") ? "" : ".",
                              sentences[i]);

  return g_string_free (text, FALSE);
}

/* In SQL, null means "not known", so a null argument gives a null result. */
static gboolean
has_null (int n, sqlite3_value **values)
{
  for (int i = 0; i < n; i++)
    if (sqlite3_value_type (values[i]) == SQLITE_NULL)
      return TRUE;

  return FALSE;
}

/* An SQL string can continue after a NUL, but the library would not see the rest. */
static const char *
take_text (sqlite3_context *context, sqlite3_value *value)
{
  const char *text = (const char *)sqlite3_value_text (value);

  if (text != NULL && strlen (text) == (size_t)sqlite3_value_bytes (value))
    return text;
  refuse (context, "contains-nul", "the text contains a NUL character");

  return NULL;
}

static char *
ask (sqlite3_context *context, const char *request)
{
  return safeguard_door_answer (sqlite3_user_data (context), request);
}

/* safeguard (request): the answer as JSON. */
static void
answer_request (sqlite3_context *context, int n, sqlite3_value **values)
{
  const char *request = has_null (n, values) ? NULL : take_text (context, values[0]);

  if (request == NULL)
    return;

  g_autofree char *answer = ask (context, request);
  g_autofree char *error = find_error (answer);

  if (error != NULL)
    sqlite3_result_error (context, error, -1);
  else
    sqlite3_result_text (context, answer, -1, SQLITE_TRANSIENT);
}

/* safeguard_error (request): why it cannot be answered, or null. */
static void
tell_error (sqlite3_context *context, int n, sqlite3_value **values)
{
  const char *request = has_null (n, values) ? NULL : take_text (context, values[0]);

  if (request == NULL)
    return;

  g_autofree char *answer = ask (context, request);
  g_autofree char *error = find_error (answer);

  sqlite3_result_text (context, error, -1, SQLITE_TRANSIENT);
}

static gboolean
add_value (sqlite3_context *context, sqlite3_value *value, JsonBuilder *builder)
{
  const char *text = NULL;

  if (sqlite3_value_type (value) == SQLITE_INTEGER)
    json_builder_add_int_value (builder, sqlite3_value_int64 (value));
  else if (sqlite3_value_type (value) == SQLITE_FLOAT)
    json_builder_add_double_value (builder, sqlite3_value_double (value));
  else if ((text = take_text (context, value)) != NULL)
    json_builder_add_string_value (builder, text);
  else
    return FALSE;

  return TRUE;
}

/* Sends a request of type @verb, with one argument for each key. The result is the answer's member
 * at @path, or null if there is none. If the area's arrangements have expired, the fallback rules
 * answer. One expired document must not end a query over many rows, or hide a legal deadline. */
static void
answer_verb (sqlite3_context *context,
             const char *verb,
             const char *const *keys,
             sqlite3_value **values,
             const char *const *path)
{
  g_autoptr (JsonBuilder) builder = json_builder_new ();

  json_builder_begin_object (builder);
  json_builder_set_member_name (builder, "safeguard-request");
  json_builder_add_int_value (builder, 1);
  json_builder_set_member_name (builder, "verb");
  json_builder_add_string_value (builder, verb);
  for (guint i = 0; keys[i] != NULL; i++)
    {
      json_builder_set_member_name (builder, keys[i]);
      if (!add_value (context, values[i], builder))
        return;
    }
  json_builder_end_object (builder);

  g_autoptr (JsonNode) root = json_builder_get_root (builder);
  g_autofree char *request = json_to_string (root, FALSE);
  g_autofree char *answer = ask (context, request);
  g_autofree char *error = find_error (answer);

  if (error != NULL)
    {
      sqlite3_result_error (context, error, -1);
      return;
    }

  g_autoptr (JsonNode) answered = json_from_string (answer, NULL);
  JsonNode *node = answered;

  for (guint i = 0; node != NULL && path[i] != NULL; i++)
    node = json_object_get_member (json_node_get_object (node), path[i]);
  if (node != NULL)
    sqlite3_result_text (context, json_node_get_string (node), -1, SQLITE_TRANSIENT);
}

static const char *const due_keys[] = {"policy", "clock", "from", NULL};

/* safeguard_due (policy, clock, from): the due date, which may have a time; null if there is none
 * yet. */
static void
answer_due (sqlite3_context *context, int n, sqlite3_value **values)
{
  static const char *const path[] = {"result", "due", NULL};

  if (!has_null (n, values))
    answer_verb (context, "due", due_keys, values, path);
}

/* safeguard_due_notice (policy, clock, from): says which rules were used instead of the area's own;
 * null if its own were used. */
static void
answer_due_notice (sqlite3_context *context, int n, sqlite3_value **values)
{
  static const char *const path[] = {"lapsed", "says", NULL};

  if (!has_null (n, values))
    answer_verb (context, "due", due_keys, values, path);
}

/* safeguard_working_days (day, n): the day so many working days later. */
static void
answer_working_days (sqlite3_context *context, int n, sqlite3_value **values)
{
  static const char *const keys[] = {"date", "days", NULL};
  static const char *const path[] = {"date", NULL};

  if (!has_null (n, values))
    answer_verb (context, "working-days", keys, values, path);
}

/* SQLite derives this function's name from the file name, safeguard.so. */
G_MODULE_EXPORT int
sqlite3_safeguard_init (sqlite3 *database, char **message, const sqlite3_api_routines *api);

G_MODULE_EXPORT int
sqlite3_safeguard_init (sqlite3 *database, char **message, const sqlite3_api_routines *api)
{
  static const struct
  {
    const char *name;
    int n_arguments;
    void (*function) (sqlite3_context *, int, sqlite3_value **);
  } functions[] = {
      {"safeguard", 1, answer_request},
      {"safeguard_error", 1, tell_error},
      {"safeguard_due", 3, answer_due},
      {"safeguard_due_notice", 3, answer_due_notice},
      {"safeguard_working_days", 2, answer_working_days},
  };
  g_autoptr (GError) error = NULL;
  int status = SQLITE_OK;

  SQLITE_EXTENSION_INIT2 (api);

  g_autoptr (SafeguardCatalogue) catalogue = safeguard_catalogue_new (NULL, &error);

  if (catalogue == NULL)
    {
      *message = sqlite3_mprintf ("%s", error->message);
      return SQLITE_ERROR;
    }

  g_autoptr (SafeguardDoor) door = safeguard_door_new (catalogue);

  for (guint i = 0; status == SQLITE_OK && i < G_N_ELEMENTS (functions); i++)
    status = sqlite3_create_function_v2 (database, functions[i].name, functions[i].n_arguments,
                                         DETERMINISTIC, g_object_ref (door), functions[i].function,
                                         NULL, NULL, g_object_unref);

  return status;
}
