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

/* The checklist item of a step in the summary, or NULL if it is not an open task. */
static JsonObject *
get_task (JsonObject *answer, JsonObject *step)
{
  /* Someone who has called 999 must not record by accident that the danger is over. */
  if (safeguard_json_boolean (safeguard_json_object (answer, "summary"), "danger"))
    return NULL;

  JsonObject *item
      = find_in (answer, "checklist", "id", safeguard_json_text (step, "checklist_id"));

  return (has_state (item, "due") || has_state (item, "overdue"))
                 && safeguard_json_text (item, "act") != NULL
             ? item
             : NULL;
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
  guint n = 0;

  for (guint i = 0; i < safeguard_json_length (summary, "steps"); i++)
    {
      JsonObject *step = safeguard_json_element (summary, "steps", i);
      JsonObject *task = get_task (answer, step);

      if (task == NULL)
        continue;

      g_autoptr (GString) text = g_string_new (NULL);

      g_string_printf (text, "[%u] %s", ++n, safeguard_json_text (step, "do"));
      /* The step may be to chase an agency, but only its reply completes the task. */
      if (has_state (task, "overdue") && safeguard_json_text (task, "subject") != NULL)
        g_string_append_printf (text, " [%u records: %s]", n,
                                safeguard_json_text (task, "done_label"));
      json_object_set_string_member (step, "do", text->str);
      json_object_set_boolean_member (step, "is_numbered", TRUE);
    }

  return n;
}

JsonObject *
safeguard_cli_find_task (JsonObject *answer, guint64 number)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");

  for (guint i = 0, n = 0; i < safeguard_json_length (summary, "steps"); i++)
    {
      JsonObject *task = get_task (answer, safeguard_json_element (summary, "steps", i));

      if (task != NULL && ++n == number)
        return task;
    }

  return NULL;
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
        json_object_set_member (field, "offered", json_object_dup_member (other, "oneOf"));
    }
}

void
safeguard_cli_fit_schemas (JsonObject *described, JsonObject *answer, const char *type)
{
  JsonObject *all = safeguard_json_object (described, "schemas");
  JsonObject *result = safeguard_json_object (answer, "result");

  if (safeguard_json_object (described, "schema") != NULL)
    copy_choices (safeguard_json_object (described, "schema"),
                  safeguard_cli_find_step (answer, type, NULL));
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
