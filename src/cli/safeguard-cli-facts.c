/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-facts-private.h"

#include <string.h>

#include "safeguard-cli-change-private.h"

struct _SafeguardCliFacts
{
  SafeguardCommand *command;
  JsonObject *first_form;
  JsonObject *first;  /* the answer for the record as it is stored */
  JsonObject *latest; /* the same with the answers so far */
  GHashTable *asked;
};

/* (transfer full) */
static JsonObject *
evaluate (SafeguardCommand *command, const char *record)
{
  g_autoptr (JsonObject) keys = json_object_new ();
  g_autoptr (GBytes) bytes = record != NULL ? g_bytes_new (record, strlen (record)) : NULL;

  json_object_set_boolean_member (keys, "with-form", TRUE);

  return bytes != NULL ? safeguard_cli_send (command, "record-evaluate", keys, bytes)
                       : safeguard_cli_send_file (command, "record-evaluate", keys);
}

SafeguardCliFacts *
safeguard_cli_facts_new (SafeguardCommand *command, JsonObject *schema)
{
  SafeguardCliFacts *self = g_new0 (SafeguardCliFacts, 1);

  self->command = command;
  self->first_form = json_object_ref (schema);
  self->first = evaluate (command, NULL);
  self->latest = json_object_ref (self->first);
  self->asked = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  return self;
}

void
safeguard_cli_facts_free (SafeguardCliFacts *self)
{
  json_object_unref (self->first_form);
  json_object_unref (self->first);
  json_object_unref (self->latest);
  g_hash_table_unref (self->asked);
  g_free (self);
}

JsonObject *
safeguard_cli_facts_update (SafeguardCliFacts *self, JsonObject *change)
{
  g_autoptr (JsonObject) added = safeguard_cli_send_file (self->command, "record-add", change);

  if (json_object_has_member (added, "error"))
    return g_steal_pointer (&added);

  g_autoptr (JsonObject) answer
      = evaluate (self->command, safeguard_json_text (added, "record_text"));

  if (json_object_has_member (answer, "error"))
    return g_steal_pointer (&answer);
  json_object_unref (self->latest);
  self->latest = g_steal_pointer (&answer);

  return NULL;
}

static gboolean
is_open_question (JsonObject *answer, const char *fact)
{
  return safeguard_json_find (answer, "questions", "fact", fact) != NULL;
}

/* The first field of @form that has not been asked and is still needed, or NULL. With @or_fixed,
 * that includes those that were never open questions, such as the date. */
static const char *
find_unasked (SafeguardCliFacts *self, JsonObject *form, gboolean or_fixed)
{
  JsonObject *fields = safeguard_json_object (form, "properties");
  g_autoptr (GList) names = fields != NULL ? json_object_get_members (fields) : NULL;

  for (const GList *name = names; name != NULL; name = name->next)
    {
      if (g_hash_table_contains (self->asked, name->data))
        continue;

      gboolean is_fixed = or_fixed && !is_open_question (self->first, name->data);

      if (is_fixed || is_open_question (self->latest, name->data))
        return name->data;
    }

  return NULL;
}

/* The next field of the first form, if no answer could make it unnecessary. Otherwise NULL. */
static const char *
find_fixed_field (SafeguardCliFacts *self)
{
  const char *name = find_unasked (self, self->first_form, TRUE);

  return name != NULL && !is_open_question (self->first, name) ? name : NULL;
}

JsonObject *
safeguard_cli_facts_take_signs (SafeguardCliFacts *self)
{
  JsonObject *form = safeguard_json_object (self->latest, "form");

  if (find_fixed_field (self) != NULL)
    return NULL;
  for (guint i = 0; i < safeguard_json_length (form, "questions"); i++)
    {
      JsonObject *question = safeguard_json_element (form, "questions", i);
      const char *id = safeguard_json_text (question, "id");

      if (g_hash_table_contains (self->asked, id))
        continue;
      /* An earlier question, such as the one about danger, comes first. */
      if (is_open_question (self->latest, id))
        return NULL;
      if (safeguard_json_text (question, "field") != NULL)
        continue;
      g_hash_table_add (self->asked, g_strdup (id));
      for (guint j = 0; j < safeguard_json_length (question, "options"); j++)
        g_hash_table_add (self->asked,
                          g_strdup (safeguard_json_text (
                              safeguard_json_element (question, "options", j), "value")));

      return question;
    }

  return NULL;
}

/* The answer for a new record with the same area and kind as the command's. (transfer full) */
static JsonObject *
open_blank (SafeguardCommand *command)
{
  g_autoptr (JsonObject) stored = safeguard_cli_send_file (command, "record-open", NULL);
  g_autoptr (JsonObject) keys = json_object_new ();

  json_object_set_string_member (keys, "policy", safeguard_json_text (stored, "area"));
  json_object_set_string_member (keys, "kind", safeguard_json_text (stored, "kind"));

  return safeguard_cli_send (command, "record-open", keys, NULL);
}

char **
safeguard_cli_facts_take_answered (SafeguardCliFacts *self)
{
  g_autoptr (JsonObject) blank = open_blank (self->command);
  JsonObject *summary = safeguard_json_object (blank, "summary");
  JsonObject *fields = safeguard_json_object (self->first_form, "properties");
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();

  for (guint i = 0; i < safeguard_json_length (summary, "questions"); i++)
    {
      const char *name
          = safeguard_json_text (safeguard_json_element (summary, "questions", i), "fact");

      if (json_object_has_member (fields, name))
        continue;
      g_hash_table_add (self->asked, g_strdup (name));
      g_strv_builder_add (names, name);
    }

  return g_strv_builder_end (names);
}

const char *
safeguard_cli_facts_take_field (SafeguardCliFacts *self, JsonObject **field)
{
  JsonObject *form = self->first_form;
  const char *name = find_fixed_field (self);

  if (name == NULL)
    {
      form
          = safeguard_json_object (safeguard_cli_find_step (self->latest, "facts", NULL), "schema");
      name = find_unasked (self, form, FALSE);
    }
  if (name == NULL)
    {
      form = self->first_form;
      name = find_unasked (self, form, TRUE);
    }
  if (name == NULL)
    return NULL;
  g_hash_table_add (self->asked, g_strdup (name));
  *field = safeguard_json_object (safeguard_json_object (form, "properties"), name);

  return name;
}
