/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes events, fields and choices with their labels, for the remedy of an error.
 *
 * A list is one line, so that it suits a log. It has hints, with which the command puts each item
 * on a line of its own. It follows a colon, and ends the sentence. */
#include "safeguard-area-internal.h"

#include "safeguard-hint-private.h"

/* With more, a field's value is shown as CHOICE. */
#define MAX_CHOICES_IN_FIELD 3

static void
begin_item (GString *text, guint position, const char *name)
{
  g_string_append (text, position == 0 ? SAFEGUARD_HINT ("list-item", " ")
                                       : SAFEGUARD_HINT ("list-item", "; "));
  g_string_append (text, name);
}

static void
append_label (GString *text, const char *prefix, const char *label)
{
  g_string_append_printf (text, SAFEGUARD_HINT ("list-label", " ") "(%s%s)", prefix, label);
}

static void
end_list (GString *text)
{
  g_string_append (text, SAFEGUARD_HINT ("list-end", "."));
}

void
safeguard_entry_list_continue (GString *text)
{
  g_string_append (text, SAFEGUARD_HINT ("after-list", " "));
}

static const char *
get_placeholder (const SafeguardField *field)
{
  if (field->choices != NULL)
    return "CHOICE";
  if (field->type == SAFEGUARD_FIELD_DATE || field->is_date)
    return "DATE";
  if (safeguard_field_is_in_pence (field))
    return "£NUMBER";

  switch (field->type)
    {
    case SAFEGUARD_FIELD_INTEGER:
    case SAFEGUARD_FIELD_DECIMAL:
    case SAFEGUARD_FIELD_POUNDS:
      return "NUMBER";
    default:
      return "TEXT";
    }
}

/* The value is never one that could be copied, because it might not be true. */
static void
append_field (GString *text, const SafeguardField *field)
{
  guint n_choices = field->choices != NULL ? field->choices->len : 0;

  if (safeguard_field_takes_pounds (field))
    g_string_append (text, SAFEGUARD_FIELD_NAME_POUNDS "=NUMBER");
  else if (field->type == SAFEGUARD_FIELD_ANSWER)
    g_string_append_printf (text, "%s=yes/no", field->name);
  else if (n_choices < 2 || n_choices > MAX_CHOICES_IN_FIELD)
    g_string_append_printf (text, "%s=%s", field->name, get_placeholder (field));
  else
    for (guint i = 0; i < n_choices; i++)
      g_string_append_printf (text, "%s%c%s", i == 0 ? field->name : "", i == 0 ? '=' : '/',
                              (const char *)field->choices->pdata[i]);
}

void
safeguard_entry_list_append_events (GString *text,
                                    const SafeguardTypedEntry *entry,
                                    const GPtrArray *events)
{
  for (guint i = 0; i < events->len; i++)
    {
      const SafeguardFields *event = events->pdata[i];
      g_autoptr (GPtrArray) fields = safeguard_likely_main_fields (entry, event);

      begin_item (text, i, event->type);
      for (guint j = 0; j < fields->len; j++)
        append_field (g_string_append_c (text, ' '), fields->pdata[j]);
      append_label (text, "", event->title);
    }
  end_list (text);
}

void
safeguard_entry_list_append_fields (GString *text, const GPtrArray *fields)
{
  for (guint i = 0; i < fields->len; i++)
    {
      const SafeguardField *field = fields->pdata[i];
      gboolean is_required = field->is_required && !g_str_equal (field->name, "at");
      /* Its title says "in pence". */
      gboolean uses_label = safeguard_field_is_in_pence (field) && field->label != NULL;

      begin_item (text, i, "");
      append_field (text, field);
      append_label (text, is_required ? "Required: " : "",
                    uses_label ? field->label : field->title);
    }
  end_list (text);
}

static gboolean
adds_to_id (const char *label, const char *id)
{
  g_auto (GStrv) label_words = safeguard_name_split (label);
  g_auto (GStrv) id_words = safeguard_name_split (id);

  return !g_strv_equal ((const char *const *)label_words, (const char *const *)id_words);
}

gboolean
safeguard_field_has_choice_labels (const SafeguardField *field)
{
  if (field->type == SAFEGUARD_FIELD_ANSWER)
    return FALSE;
  for (guint i = 0; i < field->choices->len; i++)
    if (adds_to_id (field->choice_titles->pdata[i], field->choices->pdata[i]))
      return TRUE;

  return FALSE;
}

void
safeguard_entry_list_append_choices (GString *text,
                                     const SafeguardField *field,
                                     const GPtrArray *ids)
{
  for (guint i = 0; i < ids->len; i++)
    {
      guint position = 0;

      g_ptr_array_find (field->choices, ids->pdata[i], &position);
      begin_item (text, i, ids->pdata[i]);
      if (adds_to_id (field->choice_titles->pdata[position], ids->pdata[i]))
        append_label (text, "", field->choice_titles->pdata[position]);
    }
  end_list (text);
}
