/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fields of an event as JSON Schema. */
#include "safeguard-fields-private.h"

/* Each choice is an "enum". Some form libraries select the first "const" for the user. */
static void
write_string (const SafeguardField *field, SafeguardJson *json)
{
  safeguard_json_add_text (json, "type", "string");
  if (field->type == SAFEGUARD_FIELD_DATE)
    safeguard_json_add_text (json, "format", "date");
  if (field->choices == NULL)
    return;
  safeguard_json_begin_list (json, "oneOf");
  for (guint i = 0; i < field->choices->len; i++)
    {
      safeguard_json_begin_object (json);
      safeguard_json_add_texts (json, "enum",
                                (const char *const[]){field->choices->pdata[i], NULL});
      safeguard_json_add_text (json, "title", field->choice_titles->pdata[i]);
      safeguard_json_end_object (json);
    }
  safeguard_json_end_array (json);
}

static void
write_field (const SafeguardField *field, SafeguardJson *json)
{
  safeguard_json_set_name (json, field->name);
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "title", field->title);
  if (field->label != NULL)
    safeguard_json_add_text (json, "x-label", field->label);
  if (field->description != NULL)
    safeguard_json_add_text (json, "description", field->description);
  if (field->preset != NULL)
    safeguard_json_add_text (json, "default", field->preset);
  if (field->type == SAFEGUARD_FIELD_INTEGER)
    {
      safeguard_json_add_text (json, "type", "integer");
      if (field->min != G_MININT64)
        safeguard_json_add_integer (json, "minimum", field->min);
      if (field->max != G_MAXINT64)
        safeguard_json_add_integer (json, "maximum", field->max);
    }
  else if (field->type == SAFEGUARD_FIELD_CHOICES || field->type == SAFEGUARD_FIELD_TEXTS)
    {
      safeguard_json_add_text (json, "type", "array");
      safeguard_json_add_boolean (json, "uniqueItems", TRUE);
      safeguard_json_set_name (json, "items");
      safeguard_json_begin_object (json);
      write_string (field, json);
      safeguard_json_end_object (json);
    }
  else
    write_string (field, json);
  safeguard_json_end_object (json);
}

static gboolean
is_shown (const SafeguardField *field)
{
  return !field->is_hidden && !field->is_derived && field->type != SAFEGUARD_FIELD_ANY;
}

void
safeguard_fields_write_schema (const SafeguardFields *self, SafeguardJson *json)
{
  safeguard_json_begin_object (json);
  safeguard_json_add_text (json, "title", self->title);
  safeguard_json_add_text (json, "type", "object");
  safeguard_json_begin_list (json, "required");
  for (guint i = 0; i < self->fields->len; i++)
    {
      const SafeguardField *field = self->fields->pdata[i];

      if ((field->is_required || field->is_asked) && is_shown (field))
        safeguard_json_put_text (json, field->name);
    }
  safeguard_json_end_array (json);
  safeguard_json_set_name (json, "properties");
  safeguard_json_begin_object (json);
  for (guint i = 0; i < self->fields->len; i++)
    if (is_shown (self->fields->pdata[i]))
      write_field (self->fields->pdata[i], json);
  safeguard_json_end_object (json);
  safeguard_json_end_object (json);
}

char *
safeguard_fields_to_schema (const SafeguardFields *self)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();

  safeguard_fields_write_schema (self, json);

  return safeguard_json_to_text (json);
}
