/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads an opening balance that a cash book gives only in its running "Balance" column. */
#include "safeguard-office-budget-private.h"

#include "safeguard-outlook-private.h"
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

/* As on a bank statement, "500.00 DR" is overdrawn. */
static gboolean
read_balance (const SafeguardOfficeRow *row, const SafeguardOfficeColumn *column, gint64 *pence)
{
  if (!read_cell (row, column, pence))
    return FALSE;

  SafeguardBudgetSide marked
      = safeguard_office_find_marked_side (safeguard_office_cell (row, column->index));

  if (marked != SAFEGUARD_SIDE_UNKNOWN)
    *pence = marked == SAFEGUARD_SIDE_INCOME ? ABS (*pence) : -ABS (*pence);

  return TRUE;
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

/* Compares @column with the payments between the row at @at and the next balance. Returns 1 if
 * money in hand is positive, -1 if it is negative, as in a council's accounts, and 0 if the figures
 * do not show which. */
static int
find_sign (const CashBook *self, guint at, const SafeguardOfficeColumn *column, gint64 opening)
{
  GArray *rows = self->table->rows;

  /* The newest row may come first. */
  for (int step = 1; step >= -1; step -= 2)
    {
      gint64 net = 0, balance = 0;
      gboolean has_balance = FALSE;

      for (gint64 i = (gint64)at + step; !has_balance && i >= 0 && i < rows->len; i += step)
        {
          net = safeguard_pence_add (net,
                                     read_net (self, &g_array_index (rows, SafeguardOfficeRow, i)));
          has_balance
              = read_balance (&g_array_index (rows, SafeguardOfficeRow, i), column, &balance);
        }
      if (has_balance && net != 0 && ABS (balance - opening) == ABS (net))
        return balance - opening == net ? 1 : -1;
    }

  return 0;
}

typedef struct
{
  gint64 pence;        /* 0 if there is none */
  const char *unclear; /* its cell, if that cannot be read or its sign is in doubt; or NULL */
} Opening;

/* Of several balance columns, the one that follows the payments is used. */
static Opening
read_opening (const CashBook *self, guint at)
{
  const SafeguardOfficeRow *row = &g_array_index (self->table->rows, SafeguardOfficeRow, at);
  Opening first = {0};

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    {
      if (!is_balance_column (column))
        continue;

      gint64 pence = 0;
      gboolean is_read = read_balance (row, column, &pence);
      int sign = is_read ? find_sign (self, at, column, pence) : 0;

      if (sign != 0)
        return (Opening){sign * pence};
      if (first.pence != 0 || first.unclear != NULL)
        continue;
      /* A minus sign could be a deficit, or a credit in a council's accounts. An overdraft that is
       * shown only in red has no sign, so the next balance fits the opposite amount. */
      if (is_read ? pence < 0 || find_sign (self, at, column, -pence) != 0
                  : safeguard_office_hides_amount (self->office, self->table->sheet, row,
                                                   column->index, TRUE))
        first.unclear = safeguard_office_cell (row, column->index);
      else if (is_read)
        first.pence = pence;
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
move_opening (const CashBook *self, SafeguardOfficeRow *row, Opening opening)
{
  static const char *const fields[] = {"in", "amount", "out"};
  const SafeguardOfficeColumn *column = NULL;

  for (guint i = 0; column == NULL && i < G_N_ELEMENTS (fields); i++)
    column = safeguard_office_find_column (self->table, fields[i]);
  if (column == NULL)
    return;
  /* An amount that cannot be read gets a question. */
  if (opening.unclear != NULL)
    {
      safeguard_office_set_cell (self->office, row, column->index,
                                 safeguard_office_print (self->office,
                                                         "balance of %s: in credit or overdrawn?",
                                                         opening.unclear));
      return;
    }
  row->is_running_balance = TRUE;
  write_amount (self, row, column, opening.pence);
  if (read_net (self, row) == -opening.pence)
    write_amount (self, row, column, -opening.pence);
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
      Opening opening
          = is_opening_with_no_amount (&book, row) ? read_opening (&book, i) : (Opening){0};

      if (opening.pence != 0 || opening.unclear != NULL)
        move_opening (&book, row, opening);
    }
}
