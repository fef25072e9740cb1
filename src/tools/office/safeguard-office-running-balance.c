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
has_balance_column (const SafeguardOfficeTable *table)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (is_balance_column (column))
      return TRUE;

  return FALSE;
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
has_no_amount (const CashBook *self, const SafeguardOfficeRow *row)
{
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

  return TRUE;
}

static SafeguardMoneyLabel
read_label (const CashBook *self, const SafeguardOfficeRow *row)
{
  SafeguardMoneyLabel label = SAFEGUARD_LABEL_ORDINARY;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    label = MAX (label, safeguard_money_label_read (safeguard_office_cell (row, column->index)));

  return label;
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
static gboolean
move_opening (const CashBook *self, SafeguardOfficeRow *row, Opening opening)
{
  static const char *const fields[] = {"in", "amount", "out"};
  const SafeguardOfficeColumn *column = NULL;

  for (guint i = 0; column == NULL && i < G_N_ELEMENTS (fields); i++)
    column = safeguard_office_find_column (self->table, fields[i]);
  if (column == NULL)
    return FALSE;
  /* An amount that cannot be read gets a question. */
  if (opening.unclear != NULL)
    {
      safeguard_office_set_cell (self->office, row, column->index,
                                 safeguard_office_print (self->office,
                                                         "balance of %s: in credit or overdrawn?",
                                                         opening.unclear));
      return FALSE;
    }
  row->is_running_balance = TRUE;
  write_amount (self, row, column, opening.pence);
  if (read_net (self, row) == -opening.pence)
    write_amount (self, row, column, -opening.pence);

  return TRUE;
}

void
safeguard_office_read_running_balances (SafeguardOffice *self,
                                        SafeguardOfficeTable *table,
                                        SafeguardLedgerDescribe describe,
                                        gpointer data)
{
  const CashBook book = {self, table, describe, data};
  gboolean has_balances = has_balance_column (table);

  for (guint i = 0; has_balances && i < table->rows->len; i++)
    {
      SafeguardOfficeRow *row = &g_array_index (table->rows, SafeguardOfficeRow, i);
      Opening opening
          = has_no_amount (&book, row) && read_label (&book, row) == SAFEGUARD_LABEL_OPENING
                ? read_opening (&book, i)
                : (Opening){0};

      if (opening.pence != 0 || opening.unclear != NULL)
        move_opening (&book, row, opening);
    }
}

/* --- a book with no labelled opening balance */

/* The steps from one balance to the next that are compared, starting with the oldest. */
#define MAX_STEPS 20

/* What one column shows, if the rows are read in one order with one sign. */
typedef struct
{
  const SafeguardOfficeColumn *column;
  int step;            /* 1 if the oldest row is first, and otherwise -1 */
  int sign;            /* -1 if money in hand is negative */
  gint64 opening;      /* the first balance, less the payments that it includes */
  guint first_payment; /* a position in the table */
  guint n_right, n_wrong;
  gboolean starts_wrong;
} Trace;

/* Compares the balances with the payments. It finds no steps if the book starts with its own
 * opening balance. */
static Trace
follow_balances (const CashBook *self, Trace trace)
{
  GArray *rows = self->table->rows;
  gint64 moved = 0, before = 0, balance;
  gboolean has_balance = FALSE, has_payment = FALSE;

  for (guint n = 0; n < rows->len && trace.n_right + trace.n_wrong < MAX_STEPS; n++)
    {
      guint at = trace.step > 0 ? n : rows->len - 1 - n;
      SafeguardOfficeRow *row = &g_array_index (rows, SafeguardOfficeRow, at);
      gint64 net = read_net (self, row);
      SafeguardMoneyLabel label = read_label (self, row);

      /* One with no amount and no balance gives nothing. */
      if (label == SAFEGUARD_LABEL_OPENING && !has_payment
          && (!has_no_amount (self, row) || read_balance (row, trace.column, &balance)))
        break;
      if (label >= SAFEGUARD_LABEL_CLOSING)
        continue;
      if (net != 0 && !has_payment)
        trace.first_payment = at;
      has_payment |= net != 0;
      moved = safeguard_pence_add (moved, net);
      if (!read_balance (row, trace.column, &balance))
        continue;
      balance *= trace.sign;
      if (!has_balance)
        trace.opening = safeguard_pence_add (balance, -moved);
      else if (moved != 0 && balance - before == moved)
        trace.n_right++;
      else if (balance - before != moved)
        trace.starts_wrong |= trace.n_wrong++ == 0 && trace.n_right == 0;
      has_balance = TRUE;
      before = balance;
      moved = 0;
    }

  return trace;
}

/* 1 if the oldest row is first, -1 if it is last, and 0 if the dates do not show which. */
static int
find_order (const CashBook *self)
{
  const SafeguardOfficeSheet *sheet = self->table->sheet;
  SafeguardDayContext days
      = {sheet->month_first, safeguard_office_table_year (self->office, self->table),
         .held = sheet->held};
  GArray *rows = self->table->rows;
  SafeguardDayNumber ends[2] = {0};

  for (guint side = 0; side < 2; side++)
    for (guint n = 0; n < rows->len && ends[side] == 0; n++)
      {
        SafeguardOfficeLine line
            = {self->office, self->table,
               &g_array_index (rows, SafeguardOfficeRow, side == 0 ? n : rows->len - 1 - n)};

        if (read_label (self, line.row) < SAFEGUARD_LABEL_CLOSING)
          ends[side] = safeguard_office_read_day (safeguard_office_get (&line, "day"), &days, NULL);
      }

  return (ends[0] < ends[1]) - (ends[0] > ends[1]);
}

/* The reading that fits the most steps. @has_rival is set if another fits as many. */
static Trace
find_best_trace (const CashBook *self, gboolean *has_rival)
{
  int order = find_order (self);
  Trace best = {0};

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    for (int step = 1; step >= -1 && is_balance_column (column); step -= 2)
      for (int sign = 1; sign >= -1 && step != -order; sign -= 2)
        {
          Trace trace = follow_balances (self, (Trace){column, step, sign});

          if (trace.n_right == 0 || trace.n_right < MAX (trace.n_wrong, best.n_right))
            continue;
          *has_rival = trace.n_right == best.n_right;
          best = *has_rival ? best : trace;
        }

  return best;
}

static gboolean
has_income (const CashBook *self)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, self->table->rows)
    if (read_net (self, row) > 0)
      return TRUE;

  return FALSE;
}

/* A row for the opening balance, with the place and date of @payment. */
static SafeguardOfficeRow
make_opening (const CashBook *self, const SafeguardOfficeRow *payment)
{
  const SafeguardOfficeColumn *dates = safeguard_office_find_column (self->table, "day");
  const SafeguardOfficeColumn *words = safeguard_office_find_column (self->table, "purpose");
  SafeguardOfficeRow row = {.number = payment->number, .section = "", .is_inferred = TRUE};

  words = words != NULL ? words : safeguard_office_find_column (self->table, "party");
  if (dates != NULL)
    safeguard_office_set_cell (self->office, &row, dates->index,
                               safeguard_office_cell (payment, dates->index));
  if (words != NULL)
    safeguard_office_set_cell (self->office, &row, words->index, "Balance brought forward");

  return row;
}

/* The rows before the first payment that have only a balance say the same as the new row. */
static void
insert_opening (const CashBook *self, const Trace *trace, SafeguardOfficeRow opening)
{
  GArray *rows = self->table->rows;
  guint from = trace->step > 0 ? 0 : trace->first_payment + 1;
  gint64 pence;

  for (guint i = trace->step > 0 ? trace->first_payment : rows->len; i-- > from;)
    {
      const SafeguardOfficeRow *row = &g_array_index (rows, SafeguardOfficeRow, i);

      if (!has_no_amount (self, row) || !read_balance (row, trace->column, &pence))
        continue;
      opening.number = row->number;
      g_array_remove_index (rows, i);
    }
  g_array_insert_val (rows, trace->step > 0 ? 0 : rows->len, opening);
}

void
safeguard_office_infer_opening (SafeguardOffice *self,
                                SafeguardOfficeTable *table,
                                SafeguardLedgerDescribe describe,
                                gpointer data)
{
  const CashBook book = {self, table, describe, data};
  gboolean has_rival = FALSE;
  Trace trace = has_balance_column (table) ? find_best_trace (&book, &has_rival) : (Trace){0};

  if (trace.opening == 0)
    return;

  SafeguardOfficeRow row
      = make_opening (&book, &g_array_index (table->rows, SafeguardOfficeRow, trace.first_payment));

  /* Beside nothing but spending, the column may be what is left of a budget. If spending makes it
   * grow, it may be the spending so far. */
  row.is_unproved = has_rival || trace.starts_wrong || (trace.sign < 0 && trace.opening < 0)
                    || !has_income (&book);
  if (move_opening (&book, &row, (Opening){trace.opening}))
    insert_opening (&book, &trace, row);
}
