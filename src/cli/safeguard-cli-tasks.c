/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Numbers a record's open tasks, and finds what recording one of them needs. */
#include "safeguard-cli-change-private.h"

#include <string.h>

/* A smaller number could be taken for a position in a list, which changes as tasks are done. */
#define MIN_NUMBER 100
#define MIN_LONG_NUMBER 100000000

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
  return safeguard_json_find (answer, "checklist", "id", id);
}

/* Work that another agency must do is not open, but it can be recorded. */
static gboolean
is_task (JsonObject *answer, JsonObject *item)
{
  return (is_open (item) && safeguard_json_text (item, "act") != NULL)
         || safeguard_json_list_has (answer, "awaited", safeguard_json_text (item, "id"));
}

/* A number comes from the item's id, so it means the same whatever is recorded in between. */
static guint
make_long_number (JsonObject *item)
{
  g_autofree char *digest
      = g_compute_checksum_for_string (G_CHECKSUM_SHA256, safeguard_json_text (item, "id"), -1);

  digest[12] = '\0';

  return MIN_LONG_NUMBER + (guint)(g_ascii_strtoull (digest, NULL, 16) % (9 * MIN_LONG_NUMBER));
}

static guint
count_uses (GHashTable *uses, guint number)
{
  return GPOINTER_TO_UINT (g_hash_table_lookup (uses, GUINT_TO_POINTER (number)));
}

/* Each task gets the shortest start of its long number that no other item has, even a finished one.
 */
GHashTable *
safeguard_cli_index_tasks (JsonObject *answer)
{
  GHashTable *numbers = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GHashTable) uses = g_hash_table_new (NULL, NULL);

  /* Someone who has called 999 must not record by accident that the danger is over. */
  if (safeguard_json_boolean (safeguard_json_object (answer, "summary"), "danger"))
    return numbers;
  for (guint i = 0; i < safeguard_json_length (answer, "checklist"); i++)
    for (guint n = make_long_number (safeguard_json_element (answer, "checklist", i));
         n >= MIN_NUMBER; n /= 10)
      g_hash_table_insert (uses, GUINT_TO_POINTER (n), GUINT_TO_POINTER (count_uses (uses, n) + 1));
  for (guint i = 0; i < safeguard_json_length (answer, "checklist"); i++)
    {
      JsonObject *item = safeguard_json_element (answer, "checklist", i);

      for (guint n = is_task (answer, item) ? make_long_number (item) : 0;
           count_uses (uses, n) == 1; n /= 10)
        g_hash_table_insert (numbers, (gpointer)safeguard_json_text (item, "id"),
                             GUINT_TO_POINTER (n));
    }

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

/* 'add' records the tasks that are open now. */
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

/* The library gives the notice of late work in pieces, so that each task can have its number. */
static void
number_late_work (JsonObject *answer, GHashTable *numbers)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");
  g_autoptr (GString) plain = g_string_new (NULL), numbered = g_string_new (NULL);

  for (guint i = 0; i < safeguard_json_length (answer, "no_news"); i++)
    {
      JsonObject *piece = safeguard_json_element (answer, "no_news", i);
      guint n
          = safeguard_cli_get_task_number (numbers, safeguard_json_text (piece, "checklist_id"));

      if (n != 0)
        g_string_append_printf (numbered, "[%u] ", n);
      g_string_append (numbered, safeguard_json_text (piece, "text"));
      g_string_append (plain, safeguard_json_text (piece, "text"));
    }
  for (guint i = 0; i < safeguard_json_length (summary, "other_notices"); i++)
    {
      JsonNode *notice
          = json_array_get_element (json_object_get_array_member (summary, "other_notices"), i);

      if (g_strcmp0 (json_node_get_string (notice), plain->str) == 0)
        json_node_set_string (notice, numbered->str);
    }
}

guint
safeguard_cli_number_tasks (JsonObject *answer)
{
  JsonObject *summary = safeguard_json_object (answer, "summary");
  g_autoptr (GHashTable) numbers = safeguard_cli_index_tasks (answer);

  for (guint i = 0; i < safeguard_json_length (summary, "steps"); i++)
    {
      JsonObject *step = safeguard_json_element (summary, "steps", i);
      guint n = safeguard_cli_get_task_number (numbers, safeguard_json_text (step, "checklist_id"));

      if (n == 0)
        continue;

      g_autofree char *text = g_strdup_printf ("[%u] %s", n, safeguard_json_text (step, "do"));

      json_object_set_string_member (step, "do", text);
      json_object_set_int_member (step, "number", n);
    }
  number_late_work (answer, numbers);

  return g_hash_table_size (numbers);
}

JsonObject *
safeguard_cli_find_task (JsonObject *answer, guint64 number)
{
  g_autoptr (GHashTable) numbers = safeguard_cli_index_tasks (answer);

  for (guint i = 0; i < safeguard_json_length (answer, "checklist"); i++)
    {
      JsonObject *item = safeguard_json_element (answer, "checklist", i);
      guint shortest = safeguard_cli_get_task_number (numbers, safeguard_json_text (item, "id"));

      for (guint n = make_long_number (item); shortest != 0 && n >= shortest; n /= 10)
        if (n == number)
          return item;
    }

  return NULL;
}

gboolean
safeguard_cli_choose_outcome (JsonObject *answer, JsonObject *task, const char *act)
{
  JsonObject *outcome = safeguard_json_find (safeguard_json_object (answer, "outcomes"),
                                             safeguard_json_text (task, "id"), "act", act);

  if (outcome == NULL)
    return FALSE;
  json_object_set_member (task, "act", json_object_dup_member (outcome, "act"));
  json_object_set_member (task, "fields", json_object_dup_member (outcome, "fields"));
  json_object_set_member (task, "done_label", json_object_dup_member (outcome, "name"));

  return TRUE;
}

char *
safeguard_cli_list_outcomes (JsonObject *answer, JsonObject *task)
{
  JsonObject *all = safeguard_json_object (answer, "outcomes");
  const char *id = safeguard_json_text (task, "id");
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < safeguard_json_length (all, id); i++)
    g_string_append_printf (text, "\n  %s (%s)",
                            safeguard_json_text (safeguard_json_element (all, id, i), "act"),
                            safeguard_json_text (safeguard_json_element (all, id, i), "name"));

  return g_string_free (text, text->len == 0);
}

JsonObject *
safeguard_cli_find_step (JsonObject *answer, const char *type, JsonObject *task)
{
  JsonObject *result = safeguard_json_object (answer, "result");

  for (guint i = 0; i < safeguard_json_length (result, "next_steps"); i++)
    {
      JsonObject *step = safeguard_json_element (result, "next_steps", i);

      if (g_strcmp0 (safeguard_json_text (step, "act"), type) == 0
          && safeguard_json_list_has (step, "checklist_ids", safeguard_json_text (task, "id")))
        return step;
    }

  return safeguard_json_find (result, "next_steps", "act", type);
}

static gboolean
requires_field (JsonObject *answer, JsonObject *task, const char *act, const char *name)
{
  JsonObject *step = safeguard_cli_find_step (answer, act, task);

  return safeguard_json_list_has (safeguard_json_object (step, "schema"), "required", name);
}

gboolean
safeguard_cli_implies_own_event (JsonObject *answer, JsonObject *task, char **words)
{
  JsonObject *all = safeguard_json_object (answer, "outcomes");
  const char *id = safeguard_json_text (task, "id");

  for (; *words != NULL && strchr (*words, '=') != NULL; words++)
    {
      g_autofree char *typed = g_strndup (*words, strcspn (*words, ":="));
      const char *name = g_str_equal (typed, "pounds") ? "pence" : typed;
      guint n = 0;

      /* Any outcome can have a reason, and the task already gives its subject. */
      if (g_str_equal (name, "reason")
          || safeguard_json_text (safeguard_json_object (task, "fields"), name) != NULL)
        continue;
      for (guint i = 0; i < safeguard_json_length (all, id); i++)
        n += requires_field (
            answer, task, safeguard_json_text (safeguard_json_element (all, id, i), "act"), name);
      if (n == 1 && requires_field (answer, task, safeguard_json_text (task, "act"), name))
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_cli_gives_field (JsonObject *fields, const char *name)
{
  return json_object_has_member (fields, name)
         || (g_str_equal (name, "pence") && json_object_has_member (fields, "pounds"));
}

void
safeguard_cli_change_add_task (JsonObject *self, JsonObject *task, JsonObject *schema)
{
  JsonObject *fields = safeguard_json_object (self, "fields");
  JsonObject *own = safeguard_json_object (task, "fields");
  g_autoptr (GList) names = own != NULL ? json_object_get_members (own) : NULL;

  for (const GList *name = names; name != NULL; name = name->next)
    if (!safeguard_cli_gives_field (fields, name->data))
      json_object_set_member (fields, name->data, json_object_dup_member (own, name->data));
  for (guint i = 0; i < safeguard_json_length (schema, "required"); i++)
    {
      const char *name
          = json_array_get_string_element (json_object_get_array_member (schema, "required"), i);
      JsonObject *field
          = safeguard_json_object (safeguard_json_object (schema, "properties"), name);

      if (field != NULL && json_object_has_member (field, "default")
          && !safeguard_cli_gives_field (fields, name))
        json_object_set_member (fields, name, json_object_dup_member (field, "default"));
    }
}

void
safeguard_cli_fit_schemas (JsonObject *described, JsonObject *answer)
{
  JsonObject *all = safeguard_json_object (described, "schemas");
  JsonObject *result = safeguard_json_object (answer, "result");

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
