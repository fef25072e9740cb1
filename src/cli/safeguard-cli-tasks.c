/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Numbers a record's open tasks, and finds what recording one of them needs. */
#include "safeguard-cli-change-private.h"

/* The first object in a list whose @member is @value, or NULL. */
static JsonObject *
find_in (JsonObject *owner, const char *list, const char *member, const char *value)
{
  for (guint i = 0; value != NULL && i < safeguard_json_length (owner, list); i++)
    if (g_strcmp0 (safeguard_json_text (safeguard_json_element (owner, list, i), member), value)
        == 0)
      return safeguard_json_element (owner, list, i);

  return NULL;
}

static gboolean
has_state (JsonObject *item, const char *state)
{
  return g_strcmp0 (safeguard_json_text (item, "state"), state) == 0;
}

static gboolean
is_open (JsonObject *item)
{
  return has_state (item, "due") || has_state (item, "overdue");
}

static JsonObject *
find_item (JsonObject *answer, const char *id)
{
  return find_in (answer, "checklist", "id", id);
}

/* @listed has the same items as @tasks. */
static void
add_if_task (GPtrArray *tasks, GHashTable *listed, JsonObject *item)
{
  if (is_open (item) && safeguard_json_text (item, "act") != NULL
      && g_hash_table_add (listed, item))
    g_ptr_array_add (tasks, item);
}

GPtrArray *
safeguard_cli_list_tasks (JsonObject *answer)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");
  GPtrArray *tasks = g_ptr_array_new ();

  /* Someone who has called 999 must not record by accident that the danger is over. */
  if (safeguard_json_boolean (summary, "danger"))
    return tasks;

  g_autoptr (GHashTable) listed = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < safeguard_json_length (summary, "steps"); i++)
    add_if_task (
        tasks, listed,
        find_item (answer, safeguard_json_text (safeguard_json_element (summary, "steps", i),
                                                "checklist_id")));
  for (guint i = 0; i < safeguard_json_length (answer, "checklist"); i++)
    add_if_task (tasks, listed, safeguard_json_element (answer, "checklist", i));

  return tasks;
}

GHashTable *
safeguard_cli_index_tasks (GPtrArray *tasks)
{
  GHashTable *numbers = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < tasks->len; i++)
    g_hash_table_insert (numbers, (gpointer)safeguard_json_text (tasks->pdata[i], "id"),
                         GUINT_TO_POINTER (i + 1));

  return numbers;
}

guint
safeguard_cli_get_task_number (GHashTable *numbers, const char *id)
{
  return id != NULL ? GPOINTER_TO_UINT (g_hash_table_lookup (numbers, id)) : 0;
}

gboolean
safeguard_cli_is_task_open (JsonObject *answer, JsonObject *task)
{
  return is_open (find_item (answer, safeguard_json_text (task, "id")));
}

/* 'add' counts the tasks as they are now. */
gboolean
safeguard_cli_can_number_tasks (SafeguardCommand *command)
{
  return !command->json && command->at_is_default && command->known_on == NULL;
}

JsonObject *
safeguard_cli_evaluate_tasks (SafeguardCommand *command)
{
  g_autoptr (JsonObject) keys = json_object_new ();

  json_object_set_boolean_member (keys, "with-checklist", TRUE);

  return safeguard_cli_send_file (command, "record-evaluate", keys);
}

guint
safeguard_cli_number_tasks (JsonObject *answer)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");
  g_autoptr (GPtrArray) tasks = safeguard_cli_list_tasks (answer);
  g_autoptr (GHashTable) numbers = safeguard_cli_index_tasks (tasks);

  for (guint i = 0; i < safeguard_json_length (summary, "steps"); i++)
    {
      JsonObject *step = safeguard_json_element (summary, "steps", i);
      guint n = safeguard_cli_get_task_number (numbers, safeguard_json_text (step, "checklist_id"));

      if (n == 0)
        continue;

      JsonObject *task = tasks->pdata[n - 1];
      g_autoptr (GString) text = g_string_new (NULL);

      g_string_printf (text, "[%u] %s", n, safeguard_json_text (step, "do"));
      /* The step may be to chase an agency, but only its reply completes the task. */
      if (has_state (task, "overdue") && safeguard_json_text (task, "subject") != NULL)
        g_string_append_printf (text, " [%u records: %s]", n,
                                safeguard_json_text (task, "done_label"));
      json_object_set_string_member (step, "do", text->str);
      json_object_set_boolean_member (step, "is_numbered", TRUE);
    }

  return tasks->len;
}

JsonObject *
safeguard_cli_find_task (JsonObject *answer, guint64 number)
{
  g_autoptr (GPtrArray) tasks = safeguard_cli_list_tasks (answer);

  return number > 0 && number <= tasks->len ? tasks->pdata[number - 1] : NULL;
}

JsonObject *
safeguard_cli_find_step (JsonObject *answer, const char *type, JsonObject *task)
{
  JsonObject *result = safeguard_json_object (answer, "result");
  JsonObject *step
      = find_in (result, "next_steps", "checklist_id", safeguard_json_text (task, "id"));

  return g_strcmp0 (safeguard_json_text (step, "act"), type) == 0
             ? step
             : find_in (result, "next_steps", "act", type);
}

void
safeguard_cli_change_add_task (JsonObject *self, JsonObject *task, JsonObject *schema)
{
  JsonObject *fields = safeguard_json_object (self, "fields");
  JsonObject *own = safeguard_json_object (task, "fields");
  g_autoptr (GList) names = own != NULL ? json_object_get_members (own) : NULL;

  for (const GList *name = names; name != NULL; name = name->next)
    if (!json_object_has_member (fields, name->data))
      json_object_set_member (fields, name->data, json_object_dup_member (own, name->data));
  for (guint i = 0; i < safeguard_json_length (schema, "required"); i++)
    {
      const char *name
          = json_array_get_string_element (json_object_get_array_member (schema, "required"), i);
      JsonObject *field
          = safeguard_json_object (safeguard_json_object (schema, "properties"), name);

      if (field != NULL && json_object_has_member (field, "default")
          && !json_object_has_member (fields, name))
        json_object_set_member (fields, name, json_object_dup_member (field, "default"));
    }
}

/* Adds the choices in @other that @field does not offer yet. */
static void
offer_choices (JsonObject *field, JsonObject *other)
{
  if (!json_object_has_member (field, "offered"))
    json_object_set_object_member (field, "offered", json_object_new ());
  for (guint i = 0; i < safeguard_json_length (other, "oneOf"); i++)
    {
      JsonObject *choice = safeguard_json_element (other, "oneOf", i);

      json_object_set_string_member (safeguard_json_object (field, "offered"),
                                     safeguard_cli_get_choice_id (choice),
                                     safeguard_json_text (choice, "title"));
    }
}

/* A step's form has the choices that depend on the record, such as its open tasks. */
static void
copy_choices (JsonObject *schema, JsonObject *step)
{
  JsonObject *fields = safeguard_json_object (schema, "properties");
  JsonObject *offered
      = safeguard_json_object (safeguard_json_object (step, "schema"), "properties");
  g_autoptr (GList) names = json_object_get_members (fields);

  for (const GList *name = names; name != NULL; name = name->next)
    {
      JsonObject *field = safeguard_cli_get_choices (safeguard_json_object (fields, name->data));
      JsonObject *other = safeguard_cli_get_choices (safeguard_json_object (offered, name->data));

      if (safeguard_json_length (field, "oneOf") == 0 && safeguard_json_length (other, "oneOf") > 0)
        offer_choices (field, other);
    }
}

void
safeguard_cli_fit_schemas (JsonObject *described, JsonObject *answer, const char *type)
{
  JsonObject *all = safeguard_json_object (described, "schemas");
  JsonObject *schema = safeguard_json_object (described, "schema");
  JsonObject *result = safeguard_json_object (answer, "result");

  /* Several steps can add one type of event, such as the review of each note. */
  for (guint i = 0; schema != NULL && i < safeguard_json_length (result, "next_steps"); i++)
    {
      JsonObject *step = safeguard_json_element (result, "next_steps", i);

      if (g_strcmp0 (safeguard_json_text (step, "act"), type) == 0)
        copy_choices (schema, step);
    }
  if (all == NULL || safeguard_json_length (result, "next_steps") == 0)
    return;

  JsonObject *likely = json_object_new ();

  for (guint i = 0; i < safeguard_json_length (result, "next_steps"); i++)
    {
      const char *act
          = safeguard_json_text (safeguard_json_element (result, "next_steps", i), "act");

      if (!json_object_has_member (all, act))
        continue;
      json_object_set_member (likely, act, json_object_dup_member (all, act));
      json_object_remove_member (all, act);
    }
  json_object_set_object_member (described, "likely", likely);
}
