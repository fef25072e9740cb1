/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-typed-pounds-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-sum-private.h"

/* Above this, a double cannot tell every penny from the next. */
#define MAX_POUNDS_IN_DOUBLE 1e13

#define DIGITS "0123456789"

gboolean
safeguard_decimal_parse (const char *text, double *number)
{
  char *end;

  *number = g_ascii_strtod (text, &end);

  /* strtod() would also take "nan" and hexadecimal. */
  return end != text && end[strspn (end, " ")] == '\0'
         && text[strspn (text, "0123456789.eE+- ")] == '\0';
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
reject (SafeguardError code, const char *problem, GError **error)
{
  safeguard_error_set (error, code, NULL, NULL, "%s", problem);

  return FALSE;
}

gboolean
safeguard_typed_pounds_read (const SafeguardNode *value, gint64 *pence, GError **error)
{
  const SafeguardError wrong = SAFEGUARD_ERROR_WRONG_TYPE;

  *pence = 0;
  if (value->kind != SAFEGUARD_NODE_SCALAR)
    return reject (wrong, "the value must be one amount", error);

  g_autofree char *text = spell_amount (value);
  g_autoptr (GError) failure = NULL;
  const char *point = strchr (text, '.');
  SafeguardPounds amount;

  /* A ledger may write nothing as a dash, or add zeros. Typed, "1.500" may mean 1,500. */
  if (strpbrk (text, DIGITS) == NULL)
    return reject (wrong, "the amount is not a number", error);
  if (point != NULL && strspn (point + 1, DIGITS) > 2)
    return reject (wrong, "the amount has more than two decimal places", error);
  if (!safeguard_pounds_parse (text, &amount, &failure))
    {
      gboolean is_too_large = failure->code == SAFEGUARD_ERROR_OUT_OF_RANGE;

      *pence = *text == '-' ? G_MININT64 : G_MAXINT64;
      return reject (is_too_large ? SAFEGUARD_ERROR_OUT_OF_RANGE : wrong,
                     safeguard_issue_get_message (safeguard_error_peek_issue (failure)), error);
    }
  if (amount.money != SAFEGUARD_MONEY_EITHER)
    return reject (wrong, "the amount cannot be marked as a debit or a credit", error);
  *pence = amount.pence;

  return TRUE;
}
