/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads an opening balance that a cash book gives only in its running "Balance" column. */
#include "safeguard-office-budget-private.h"

#include "safeguard-office-unreadable-private.h"

typedef struct
{
  SafeguardOffice *office;
  SafeguardOfficeTable *table;
  SafeguardLedgerDescribe describe;
  gpointer data;
} CashBook;

static gboolean
is_balance_column (const SafeguardOfficeColumn *column)
{
  return (safeguard_office_column_is (column, "other")
          || (column->field == NULL && !column->is_mapped))
         && column->heading != NULL
         && safeguard_office_mentions ("running-balance", column->heading);
}

static gboolean
read_cell (const SafeguardOfficeRow *row, const SafeguardOfficeColumn *column, gint64 *pence)
{
  return safeguard_office_read_pence (safeguard_office_cell (row, column->index), pence);
}

static gboolean
is_opening_with_no_amount (const CashBook *self, const SafeguardOfficeRow *row)
{
  gboolean is_opening = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    {
      gint64 pence;

      /* A cell that cannot be read has its own question. */
      if (safeguard_office_has_actuals (column)
          && (read_cell (row, column, &pence)
                  ? pence != 0
                  : safeguard_office_hides_amount (self->office, self->table->sheet, row,
                                                   column->index, FALSE)))
        return FALSE;
    }
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    is_opening |= safeguard_money_label_read (safeguard_office_cell (row, column->index))
                  == SAFEGUARD_LABEL_OPENING;

  return is_opening;
}

/* The row's income less its spending. */
static gint64
read_net (const CashBook *self, SafeguardOfficeRow *row)
{
  SafeguardMoneyRow money = {0};

  self->describe (&(SafeguardOfficeLine){self->office, self->table, row}, &money, self->data);

  return money.in - money.out;
}

/* Compares @column with the payment beside the row at @at. Returns 1 if money in hand is positive,
 * -1 if it is negative, as in a council's accounts, and 0 if the figures do not show which. */
static int
find_sign (const CashBook *self, guint at, const SafeguardOfficeColumn *column, gint64 opening)
{
  /* The newest row may come first. */
  const guint neighbours[] = {at + 1, at - 1};

  for (guint i = 0; i < G_N_ELEMENTS (neighbours); i++)
    {
      SafeguardOfficeRow *row
          = neighbours[i] < self->table->rows->len
                ? &g_array_index (self->table->rows, SafeguardOfficeRow, neighbours[i])
                : NULL;
      gint64 net = row != NULL ? read_net (self, row) : 0, balance;

      if (net != 0 && read_cell (row, column, &balance) && ABS (balance - opening) == ABS (net))
        return balance - opening == net ? 1 : -1;
    }

  return 0;
}

/* Of several balance columns, the one that follows the payments is used. Returns 0 for none. */
static gint64
read_opening (const CashBook *self, guint at)
{
  gint64 first = 0, pence;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    if (is_balance_column (column)
        && read_cell (&g_array_index (self->table->rows, SafeguardOfficeRow, at), column, &pence))
      {
        int sign = find_sign (self, at, column, pence);

        if (sign != 0)
          return sign * pence;
        first = first != 0 ? first : pence;
      }

  return first;
}

static void
write_amount (const CashBook *self,
              SafeguardOfficeRow *row,
              const SafeguardOfficeColumn *column,
              gint64 pence)
{
  safeguard_office_set_cell (self->office, row, column->index,
                             safeguard_office_print (self->office, "%s%" G_GINT64_FORMAT ".%02d",
                                                     pence < 0 ? "-" : "", ABS (pence) / 100,
                                                     (int)(ABS (pence) % 100)));
}

/* The amount goes into the row's own cell, so that the checks of units and hidden rows cover it. */
static void
move_opening (const CashBook *self, SafeguardOfficeRow *row, gint64 pence)
{
  static const char *const fields[] = {"in", "amount", "out"};
  const SafeguardOfficeColumn *column = NULL;

  for (guint i = 0; column == NULL && i < G_N_ELEMENTS (fields); i++)
    column = safeguard_office_find_column (self->table, fields[i]);
  if (column == NULL)
    return;
  row->is_running_balance = TRUE;
  write_amount (self, row, column, pence);
  if (read_net (self, row) == -pence)
    write_amount (self, row, column, -pence);
}

void
safeguard_office_read_running_balances (SafeguardOffice *self,
                                        SafeguardOfficeTable *table,
                                        SafeguardLedgerDescribe describe,
                                        gpointer data)
{
  const CashBook book = {self, table, describe, data};
  gboolean has_balances = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    has_balances |= is_balance_column (column);
  for (guint i = 0; has_balances && i < table->rows->len; i++)
    {
      SafeguardOfficeRow *row = &g_array_index (table->rows, SafeguardOfficeRow, i);
      gint64 pence = is_opening_with_no_amount (&book, row) ? read_opening (&book, i) : 0;

      if (pence != 0)
        move_opening (&book, row, pence);
    }
}
