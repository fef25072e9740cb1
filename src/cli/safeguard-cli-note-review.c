/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-note-review-private.h"

#include "safeguard-cli-change-private.h"
#include "safeguard-cli-quote-private.h"

#define REVIEWED "note-reviewed"

char *
safeguard_cli_make_review_command (JsonObject *step)
{
  JsonObject *fields = safeguard_json_object (safeguard_json_object (step, "schema"), "properties");
  const char *note = safeguard_json_text (safeguard_json_object (fields, "note"), "default");
  g_autoptr (GList) names = note != NULL ? json_object_get_members (fields) : NULL;
  g_autoptr (GString) answers = g_string_new (NULL);

  for (const GList *name = names; name != NULL; name = name->next)
    {
      JsonObject *field = safeguard_json_object (fields, name->data);

      if (safeguard_json_length (field, "oneOf") > 0
          && g_str_equal (safeguard_cli_get_choice_id (safeguard_json_element (field, "oneOf", 0)),
                          "confirmed"))
        g_string_append_printf (answers, " %s=confirmed", (char *)name->data);
    }

  if (answers->len == 0)
    return NULL;

  g_autofree char *word = safeguard_cli_quote (note);

  return g_strdup_printf ("safeguard add FILE " REVIEWED " note=%s%s (or =rejected)", word,
                          answers->str);
}

static JsonObject *
find_task (JsonObject *answer, const char *note)
{
  for (guint i = 0; i < safeguard_json_length (answer, "checklist"); i++)
    {
      JsonObject *task = safeguard_json_element (answer, "checklist", i);

      if (g_strcmp0 (safeguard_json_text (task, "act"), REVIEWED) == 0
          && g_strcmp0 (safeguard_json_text (task, "subject"), note) == 0
          && safeguard_cli_is_task_open (answer, task))
        return task;
    }

  return NULL;
}

char *
safeguard_cli_ask_about_confirmation (SafeguardCommand *command, const char *id)
{
  g_autoptr (JsonObject) current = command->json ? NULL : safeguard_cli_evaluate_tasks (command);
  JsonObject *task = current != NULL ? find_task (current, id) : NULL;

  if (task == NULL)
    return NULL;

  JsonObject *step = safeguard_cli_find_step (current, REVIEWED, task);
  g_autoptr (JsonObject) saved = NULL;

  /* A call to 999 must not wait for a question. */
  if (safeguard_cli_can_interview ()
      && !safeguard_json_boolean (safeguard_json_object (current, "summary"), "danger"))
    {
      safeguard_cli_print_line (stdout, "The change is saved. %s",
                                safeguard_json_text (task, "to_do_label"));
      saved = safeguard_cli_ask_for_task (command, task, safeguard_json_object (step, "schema"));
    }
  if (safeguard_json_text (saved, "event_id") != NULL)
    return g_strdup_printf (" Added %s.", safeguard_json_text (saved, "event_id"));
  if (saved != NULL)
    safeguard_cli_print_answer (command, saved, NULL);

  g_autofree char *answer = safeguard_cli_make_review_command (step);

  return g_strconcat (" Is what was confirmed from it still true? To answer, use: ", answer, NULL);
}
