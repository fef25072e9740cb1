/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The field `pounds`, which is another way to give `pence` and is never stored. */
#include "safeguard-area-internal.h"
#include "safeguard-area-event-private.h"

#include "safeguard-funding-private.h"

gboolean
safeguard_field_takes_pounds (const SafeguardField *field)
{
  return field->type == SAFEGUARD_FIELD_INTEGER && g_str_equal (field->name, "pence");
}

gboolean
safeguard_field_is_in_pence (const SafeguardField *field)
{
  return safeguard_field_takes_pounds (field) || g_str_equal (field->name, "forecast-pence");
}

const SafeguardField *
safeguard_fields_find_pence (const SafeguardFields *fields)
{
  const SafeguardField *pence = g_hash_table_lookup (fields->names, "pence");

  if (pence == NULL || g_hash_table_contains (fields->names, SAFEGUARD_FIELD_NAME_POUNDS))
    return NULL;

  return safeguard_field_takes_pounds (pence) ? pence : NULL;
}

const SafeguardField *
safeguard_fields_find_other_amount (const SafeguardFields *fields, const char *name)
{
  for (guint i = 0; i < fields->fields->len; i++)
    {
      const SafeguardField *field = fields->fields->pdata[i];

      if (!safeguard_field_is_in_pence (field) || safeguard_field_takes_pounds (field))
        continue;

      g_auto (GStrv) words = safeguard_name_split (field->name);

      if (safeguard_name_match (name, words[0], NULL) > 0)
        return field;
    }

  return NULL;
}

gboolean
safeguard_fields_name_is_pounds (const SafeguardFields *fields, const char *name)
{
  return g_ascii_strcasecmp (name, SAFEGUARD_FIELD_NAME_POUNDS) == 0
         && safeguard_fields_find_pence (fields) != NULL;
}

static gboolean
reject_range (const SafeguardField *field, gboolean is_low, GError **error)
{
  g_autofree char *limit = safeguard_pence_to_text (is_low ? field->min : field->max);

  return safeguard_field_error_with_remedy (
      error, SAFEGUARD_ERROR_OUT_OF_RANGE, SAFEGUARD_FIELD_NAME_POUNDS,
      is_low ? field->below_min : NULL, "the amount must be at %s %s", is_low ? "least" : "most",
      limit);
}

gboolean
safeguard_field_store_pounds (const SafeguardField *field,
                              const SafeguardNode *value,
                              SafeguardJson *json,
                              GError **error)
{
  g_autoptr (GError) failure = NULL;
  gint64 pence;

  if (!safeguard_typed_pounds_read (value, &pence, &failure))
    return failure->code == SAFEGUARD_ERROR_OUT_OF_RANGE
               ? reject_range (field, pence < 0, error)
               : safeguard_field_error_with_remedy (
                     error, failure->code, SAFEGUARD_FIELD_NAME_POUNDS, SAFEGUARD_POUNDS_REMEDY,
                     "%s", safeguard_issue_get_message (safeguard_error_peek_issue (failure)));
  if (pence < field->min || pence > field->max)
    return reject_range (field, pence < field->min, error);
  safeguard_json_put_integer (json, pence);

  return TRUE;
}
