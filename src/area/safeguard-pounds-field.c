/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-pounds-field-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-event-error-private.h"
#include "safeguard-funding-private.h"
#include "safeguard-sum-private.h"
#include "safeguard-typed-names-private.h"

/* Above this, a double cannot tell every penny from the next. */
#define MAX_POUNDS_IN_DOUBLE 1e13

#define DIGITS "0123456789"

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

/* Some languages write 19.99 as 19.989999999999998, or ten million as 1.0E7. If @value is the
 * double nearest to a whole number of pence, this returns that amount. Otherwise it returns the
 * text as it is. (transfer full) */
static char *
spell_amount (const SafeguardNode *value)
{
  char rounded[G_ASCII_DTOSTR_BUF_SIZE];
  double number = 0;
  gboolean is_number = !value->quoted && safeguard_decimal_parse (value->text, &number);

  if (!is_number || fabs (number) >= MAX_POUNDS_IN_DOUBLE)
    return g_strdup (value->text);
  g_ascii_formatd (rounded, sizeof rounded, "%.2f", number);

  return g_strdup (islessgreater (g_ascii_strtod (rounded, NULL), number) ? value->text : rounded);
}

static gboolean
reject_amount (const char *problem, GError **error)
{
  return safeguard_field_error_with_remedy (
      error, SAFEGUARD_ERROR_WRONG_TYPE, SAFEGUARD_FIELD_NAME_POUNDS,
      "Give a number of pounds with at most two decimal places, such as 1250.50.", "%s", problem);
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
  if (value->kind != SAFEGUARD_NODE_SCALAR)
    return reject_amount ("the value must be one amount", error);

  g_autofree char *text = spell_amount (value);
  g_autoptr (GError) failure = NULL;
  const char *point = strchr (text, '.');
  SafeguardPounds amount;

  /* A ledger may write nothing as a dash, or add zeros. Typed, "1.500" may mean 1,500. */
  if (strpbrk (text, DIGITS) == NULL)
    return reject_amount ("the amount is not a number", error);
  if (point != NULL && strspn (point + 1, DIGITS) > 2)
    return reject_amount ("the amount has more than two decimal places", error);
  if (!safeguard_pounds_parse (text, &amount, &failure))
    return failure->code == SAFEGUARD_ERROR_OUT_OF_RANGE
               ? reject_range (field, *text == '-', error)
               : reject_amount (safeguard_issue_get_message (safeguard_error_peek_issue (failure)),
                                error);
  if (amount.money != SAFEGUARD_MONEY_EITHER)
    return reject_amount ("the amount cannot be marked as a debit or a credit", error);
  if (amount.pence < field->min || amount.pence > field->max)
    return reject_range (field, amount.pence < field->min, error);
  safeguard_json_put_integer (json, amount.pence);

  return TRUE;
}
