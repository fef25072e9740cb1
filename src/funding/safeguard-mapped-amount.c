/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a row's amount and direction, from one signed column or from debit and credit columns. */
#include "safeguard-mapped-private.h"

#include <string.h>

static const char mend_row[]
    = "Check with the bank which is right, correct the row, and import the extract again.";

static gboolean
read_pounds (const SafeguardMappedColumns *columns,
             const SafeguardExtractRow *row,
             int column,
             SafeguardPounds *pounds,
             GError **error)
{
  g_autoptr (GError) failure = NULL;
  SafeguardIssue *issue;

  if (safeguard_pounds_parse (safeguard_mapped_columns_get (columns, row, column), pounds,
                              &failure))
    return TRUE;
  issue = safeguard_error_peek_issue (failure);

  return safeguard_mapped_columns_refuse (columns, row, safeguard_issue_get_code (issue), column,
                                          safeguard_issue_get_remedy (issue), error, "%s",
                                          safeguard_issue_get_message (issue));
}

/* Reads the debit or credit column in pence. A negative amount is a reversal. @way is the column's
 * direction. */
static gboolean
read_side (const SafeguardMappedColumns *columns,
           const SafeguardExtractRow *row,
           int column,
           SafeguardMoney way,
           SafeguardPounds *pounds,
           GError **error)
{
  *pounds = (SafeguardPounds){0, SAFEGUARD_MONEY_EITHER};
  if (*safeguard_mapped_columns_get (columns, row, column) == '\0')
    return TRUE;
  if (!read_pounds (columns, row, column, pounds, error))
    return FALSE;
  if (pounds->money != SAFEGUARD_MONEY_EITHER && pounds->money != way)
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_NOT_PENCE, column, mend_row, error,
        "the CR or DR next to the amount does not match its column");

  return TRUE;
}

/* Converts a debit or credit to a signed amount, which is positive for income. */
static gboolean
read_minus (const SafeguardMappedColumns *columns,
            const SafeguardExtractRow *row,
            const SafeguardPounds *side,
            gboolean is_credit,
            SafeguardMappedRow *out,
            GError **error)
{
  SafeguardMinus minus = is_credit ? columns->credit_minus : columns->debit_minus;
  gint64 pence = side->pence;

  if (minus == SAFEGUARD_MINUS_EVERY && pence > 0)
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_NOT_PENCE,
        is_credit ? columns->mapping->credit : columns->mapping->debit,
        "Correct minus-on in the mapping. Or add a rule to leave the row out, and record the "
        "amount by hand.",
        error,
        "the amount has no minus sign, but minus-on says that every amount in this column has one");
  if (minus == SAFEGUARD_MINUS_EVERY || side->money != SAFEGUARD_MONEY_EITHER)
    pence = ABS (pence);
  else
    {
      out->unsure = minus == SAFEGUARD_MINUS_UNKNOWN && pence < 0;
      out->taken_back = pence < 0;
    }
  out->pence = is_credit ? pence : -pence;

  return TRUE;
}

/* Either the debit or the credit has an amount, which may be zero. The other is empty or zero. */
static gboolean
read_sides (const SafeguardMappedColumns *columns,
            const SafeguardExtractRow *row,
            SafeguardMappedRow *out,
            GError **error)
{
  SafeguardPounds credit, debit;

  if (!read_side (columns, row, columns->mapping->credit, SAFEGUARD_MONEY_IN, &credit, error)
      || !read_side (columns, row, columns->mapping->debit, SAFEGUARD_MONEY_OUT, &debit, error))
    return FALSE;

  gboolean is_blank
      = *safeguard_mapped_columns_get (columns, row, columns->mapping->credit) == '\0'
        && *safeguard_mapped_columns_get (columns, row, columns->mapping->debit) == '\0';

  if (is_blank)
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_NOT_PENCE, -1,
        "Enter the amount in the debit or credit column, or add a rule to the "
        "mapping to leave the row out.",
        error, "the row has no amount in the debit or credit column");
  if (credit.pence != 0 && debit.pence != 0)
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_NOT_PENCE, -1,
        "Keep the amount in only one column, or split it into two rows. Then "
        "import the extract again.",
        error, "the row has an amount in both the debit and credit columns");
  out->written = credit.pence - debit.pence;

  return credit.pence != 0 ? read_minus (columns, row, &credit, TRUE, out, error)
                           : read_minus (columns, row, &debit, FALSE, out, error);
}

/* Reads the direction from CR or DR beside the amount, or from its own column. */
static gboolean
read_direction (const SafeguardMappedColumns *columns,
                const SafeguardExtractRow *row,
                SafeguardMoney *money,
                GError **error)
{
  int place = columns->direction, column = columns->mapping->direction;
  const char *text = place >= 0 ? safeguard_extract_field (row, (guint)place) : "";
  SafeguardMoney said = safeguard_money_read (text);

  if (said == SAFEGUARD_MONEY_EITHER && *text != '\0')
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_WRONG_VALUE, column, NULL, error,
        "the direction must be in, out, credit, debit, CR or DR");
  if (said != SAFEGUARD_MONEY_EITHER && *money != SAFEGUARD_MONEY_EITHER && said != *money)
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_WRONG_VALUE, column, NULL, error,
        "the direction does not match the CR or DR next to the amount");
  *money = said != SAFEGUARD_MONEY_EITHER ? said : *money;

  return TRUE;
}

/* A positive amount is income. */
static gboolean
read_single (const SafeguardMappedColumns *columns,
             const SafeguardExtractRow *row,
             SafeguardMappedRow *out,
             GError **error)
{
  const SafeguardFundMapping *mapping = columns->mapping;
  SafeguardMoney minus = mapping->in_is_negative ? SAFEGUARD_MONEY_IN : SAFEGUARD_MONEY_OUT;
  SafeguardPounds pounds;

  if (!read_pounds (columns, row, mapping->amount, &pounds, error))
    return FALSE;
  if (pounds.pence == 0)
    return TRUE;
  out->written = pounds.money == SAFEGUARD_MONEY_OUT ? -ABS (pounds.pence) : pounds.pence;
  if (!read_direction (columns, row, &pounds.money, error))
    return FALSE;
  if (pounds.money == SAFEGUARD_MONEY_EITHER && pounds.pence > 0 && columns->direction >= 0)
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_WRONG_VALUE, mapping->direction,
        "Enter 'in' or 'out' in the row, or add a rule to the mapping to leave the row out.", error,
        "the row does not say whether the money came in or went out, although other rows do");
  if (pounds.money == SAFEGUARD_MONEY_EITHER)
    out->pence = mapping->in_is_negative ? -pounds.pence : pounds.pence;
  else if (pounds.pence < 0 && pounds.money != minus)
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_NOT_PENCE, mapping->amount, mend_row, error,
        "the amount's sign does not match whether it is marked as a credit or a debit");
  else
    out->pence = pounds.money == SAFEGUARD_MONEY_IN ? ABS (pounds.pence) : -ABS (pounds.pence);

  return TRUE;
}

gboolean
safeguard_mapped_row_read_amount (SafeguardMappedRow *self,
                                  const SafeguardMappedColumns *columns,
                                  const SafeguardExtractRow *row,
                                  GError **error)
{
  int currency = columns->mapping->currency;
  const char *text = currency >= 0 ? safeguard_mapped_columns_get (columns, row, currency) : "";

  if (*text != '\0' && g_ascii_strcasecmp (text, "GBP") != 0 && strcmp (text, "£") != 0)
    return safeguard_mapped_columns_refuse (
        columns, row, SAFEGUARD_ERROR_NOT_PENCE, currency,
        "Add a rule to the mapping to leave the row out, and record the amount in pounds by hand.",
        error, "the currency is not GBP");
  if (columns->mapping->amount < 0 ? !read_sides (columns, row, self, error)
                                   : !read_single (columns, row, self, error))
    return FALSE;
  self->money = self->pence > 0 ? SAFEGUARD_MONEY_IN : SAFEGUARD_MONEY_OUT;
  self->pence = ABS (self->pence);

  return TRUE;
}
