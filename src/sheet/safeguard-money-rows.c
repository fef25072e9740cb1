/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-money-rows-private.h"

#include <string.h>

/* How many earlier groups a total may cover, unless it covers the whole table. */
#define MAX_GROUPS 200
/* In pence. A workbook adds up its amounts before it rounds them. */
#define MAX_ROUNDING 50
/* In pence. Rows that were rounded to whole pounds need not add up to a presumed total exactly. */
#define MAX_PRESUMED_ROUNDING 200

/* Doubles are exact for any real sum of pence, and cannot overflow. */
typedef struct
{
  double in, out;
  guint n_in, n_out;
} Sum;

static void
add_to_sum (Sum *self, const SafeguardMoneyRow *row)
{
  *self = (Sum){self->in + (double)row->in, self->out + (double)row->out,
                self->n_in + (row->in != 0), self->n_out + (row->out != 0)};
}

/* Returns @n_rows if @pence is their @sum, whatever the signs. Otherwise returns 0. */
static guint
match (const SafeguardMoneyRow *row, double pence, double sum, guint n_rows)
{
  guint rounding = row->is_presumed ? MAX_PRESUMED_ROUNDING : MIN (n_rows / 2, MAX_ROUNDING);

  return ABS (ABS (pence) - ABS (sum)) <= rounding ? n_rows : 0;
}

/* --- totals */

/* A total may leave out the balances, or the rows that are hidden or unpaid. */
enum
{
  ALL_ROWS,
  WITHOUT_BALANCES,
  WITHOUT_OPTIONAL,
  N_VIEWS,
};

/* The sums of the rows before some row. */
typedef struct
{
  Sum views[N_VIEWS];
} Position;

static void
advance (Position *self, const SafeguardMoneyRow *row)
{
  add_to_sum (&self->views[ALL_ROWS], row);
  if (!safeguard_money_label_is_balance (row->label))
    add_to_sum (&self->views[WITHOUT_BALANCES], row);
  if (!row->is_optional)
    add_to_sum (&self->views[WITHOUT_OPTIONAL], row);
}

/* The number of amounts in @sum that add up to @total, or 0. */
static guint
count_in_sum (const SafeguardMoneyRow *total, Sum sum)
{
  guint n_rows = sum.n_in + sum.n_out;

  if (total->in != 0 && total->out != 0)
    return match (total, (double)total->in, sum.in, n_rows) > 0
               ? match (total, (double)total->out, sum.out, n_rows)
               : 0;

  double pence = (double)(total->in != 0 ? total->in : total->out);
  gboolean is_either = !total->has_side || total->is_presumed;
  guint n_in = is_either || total->in != 0 ? match (total, pence, sum.in, sum.n_in) : 0;
  guint n_out = is_either || total->out != 0 ? match (total, pence, sum.out, sum.n_out) : 0;

  if (n_in + n_out > 0)
    return MAX (n_in, n_out);
  if (is_either && match (total, pence, sum.in + sum.out, n_rows) > 0)
    return n_rows;

  return sum.n_in > 0 && sum.n_out > 0 ? match (total, pence, sum.in - sum.out, n_rows) : 0;
}

static guint
count_between (const SafeguardMoneyRow *total, const Position *from, const Position *to)
{
  guint most = 0;

  for (guint i = 0; i < N_VIEWS; i++)
    {
      const Sum *a = &from->views[i], *b = &to->views[i];
      guint n = count_in_sum (
          total, (Sum){b->in - a->in, b->out - a->out, b->n_in - a->n_in, b->n_out - a->n_out});

      most = MAX (most, n);
    }

  return most;
}

/* A table while it is read in one direction. */
typedef struct
{
  SafeguardMoneyRow *rows;
  guint n_rows;
  gboolean is_upwards;
  Position now;
  GArray *starts; /* of Position: where a group of rows may start */
  guint n_plain;  /* the ordinary rows since the last row with a label */
} Reading;

static SafeguardMoneyRow *
get_row (const Reading *self, guint i)
{
  return &self->rows[self->is_upwards ? self->n_rows - 1 - i : i];
}

static void
start_group (Reading *self)
{
  g_array_append_val (self->starts, self->now);
}

/* The number of amounts in the groups that @total adds up, or 0. It closes those groups. */
static guint
count_in_groups (Reading *self, const SafeguardMoneyRow *total)
{
  const Position *starts = &g_array_index (self->starts, Position, 0);

  for (guint i = self->starts->len, n_tried = 0; i-- > 0;
       i = ++n_tried < MAX_GROUPS ? i : MIN (i, 1))
    {
      guint n = count_between (total, starts + i, &self->now);

      if (n == 0)
        continue;
      g_array_set_size (self->starts, i + 1);
      return n;
    }

  return 0;
}

/* The same for any number of the ordinary rows just before the row at @i. */
static guint
count_in_last_rows (const Reading *self, guint i)
{
  Sum sum = {0};
  guint n = 0;

  for (guint k = 1; k <= self->n_plain && n == 0; k++)
    {
      add_to_sum (&sum, get_row (self, i - k));
      n = count_in_sum (get_row (self, i), sum);
    }

  return n;
}

/* Returns whether the row is a total that proves the table to have totals. */
static gboolean
judge_total (Reading *self, guint i)
{
  SafeguardMoneyRow *row = get_row (self, i);
  gboolean is_clear = row->label == SAFEGUARD_LABEL_TOTAL || row->is_presumed || row->lacks_day;
  guint n_parts = count_in_groups (self, row);
  gboolean is_group = n_parts > 0;

  if (!is_group && row->lacks_day)
    n_parts = count_in_last_rows (self, i);
  /* Two equal payments to a supplier called Total do not add up to anything. */
  row->is_equal = n_parts > 1 || (n_parts == 1 && (self->n_plain > 0 || is_clear));
  row->role = row->is_equal || row->is_presumed ? SAFEGUARD_ROW_TOTAL : SAFEGUARD_ROW_PAYMENT;
  if (row->is_equal)
    row->is_in_doubt = n_parts == 1 && !row->is_presumed && !(is_clear && is_group);
  else
    /* In a summary with no dates, "Staffing total" has no rows of its own. */
    row->is_in_doubt = is_clear || (row->day == 0 && self->n_plain > 0);

  return row->is_equal && !row->is_in_doubt;
}

/* Call it before the row at @i is judged. */
static void
begin_row (Reading *self, guint i)
{
  if (safeguard_money_label_is_balance (get_row (self, i)->label)
      || (i > 0 && get_row (self, self->is_upwards ? i - 1 : i)->starts_group))
    start_group (self);
}

static void
end_row (Reading *self, const SafeguardMoneyRow *row)
{
  gboolean is_counted = row->role == SAFEGUARD_ROW_PAYMENT;

  if (is_counted)
    advance (&self->now, row);
  if (safeguard_money_label_is_balance (row->label) || !is_counted || row->is_in_doubt)
    start_group (self);
  self->n_plain = is_counted && row->label == SAFEGUARD_LABEL_ORDINARY ? self->n_plain + 1 : 0;
}

/* Returns the number of totals that the arithmetic proves. */
static guint
read_totals (SafeguardMoneyRow *rows, guint n_rows, gboolean is_upwards)
{
  g_autoptr (GArray) starts = g_array_new (FALSE, FALSE, sizeof (Position));
  Reading self = {rows, n_rows, is_upwards, .starts = starts};
  guint n_proved = 0;

  start_group (&self);
  for (guint i = 0; i < n_rows; i++)
    {
      begin_row (&self, i);
      if (safeguard_money_label_is_total (get_row (&self, i)->label))
        n_proved += judge_total (&self, i) ? 1 : 0;
      end_row (&self, get_row (&self, i));
    }

  return n_proved;
}

void
safeguard_money_rows_find_totals (SafeguardMoneyRow *rows, guint n_rows)
{
  guint n_proved = read_totals (rows, n_rows, FALSE);
  gboolean has_doubts = FALSE;

  for (guint i = 0; i < n_rows; i++)
    has_doubts |= safeguard_money_label_is_total (rows[i].label)
                  && rows[i].label != SAFEGUARD_LABEL_MISSING
                  && (rows[i].is_in_doubt || (!rows[i].is_equal && rows[i].day == 0));
  if (has_doubts)
    {
      guint n_upwards = read_totals (rows, n_rows, TRUE);

      if (n_upwards > n_proved)
        n_proved = n_upwards;
      else
        read_totals (rows, n_rows, FALSE);
    }
  /* A row that equals only one other may do so by chance, unless its table has other totals. */
  for (SafeguardMoneyRow *row = rows; row < rows + n_rows; row++)
    if (row->role == SAFEGUARD_ROW_TOTAL && row->is_equal && row->is_in_doubt)
      {
        row->is_in_doubt = n_proved == 0;
        row->role = n_proved == 0 ? SAFEGUARD_ROW_PAYMENT : SAFEGUARD_ROW_TOTAL;
      }
}

/* --- undated rows in a dated ledger */

static double
get_net (const SafeguardMoneyRow *row)
{
  return (double)row->in - (double)row->out;
}

static gboolean
is_undated_money (const SafeguardMoneyRow *row)
{
  return row->lacks_day && (row->in != 0 || row->out != 0);
}

/* The number of amounts in the dated payments and receipts of the whole table, if @total is their
 * sum. Otherwise 0. */
static guint
count_in_table (const Reading *self, const SafeguardMoneyRow *total)
{
  Position all = {0};

  for (const SafeguardMoneyRow *row = self->rows; row < self->rows + self->n_rows; row++)
    if (!row->lacks_day)
      advance (&all, row);

  return count_between (total, &(Position){0}, &all);
}

/* Returns the number of amounts that the undated row at @i adds up, or 0. @book has the amounts in
 * the running balance. */
static guint
judge_undated (Reading *self, guint i, const Sum *book)
{
  SafeguardMoneyRow *row = get_row (self, i);
  /* A grand total may be at the other end from the subtotals. */
  guint n_parts = i == 0 ? count_in_table (self, row) : count_in_groups (self, row);
  guint n_in_balance = match (row, get_net (row), book->in - book->out, book->n_in + book->n_out);
  gboolean is_total = safeguard_money_label_is_total (row->label);
  gboolean is_balance = safeguard_money_label_is_balance (row->label) || n_in_balance > n_parts;

  if (n_parts == 0 && is_total)
    n_parts = count_in_last_rows (self, i);
  row->role = is_balance && !is_total ? SAFEGUARD_ROW_CLOSING : SAFEGUARD_ROW_TOTAL;
  row->is_equal = n_parts + n_in_balance > 0;

  return MAX (n_parts, n_in_balance);
}

/* Whether every undated row adds up, and one with an ordinary label covers at least two amounts. A
 * cash book that gives each date once has undated payments, and a few add up by chance. */
static gboolean
read_undated (SafeguardMoneyRow *rows, guint n_rows, gboolean is_upwards)
{
  g_autoptr (GArray) starts = g_array_new (FALSE, FALSE, sizeof (Position));
  Reading self = {rows, n_rows, is_upwards, .starts = starts};
  Sum book = {0};
  gboolean is_proved = FALSE, has_opening = FALSE;

  start_group (&self);
  for (guint i = 0; i < n_rows; i++)
    {
      SafeguardMoneyRow *row = get_row (&self, i);
      gboolean is_first_opening = row->label == SAFEGUARD_LABEL_OPENING && !has_opening;

      begin_row (&self, i);
      /* The first opening balance has no rows to add up. */
      if (is_undated_money (row) && !is_first_opening)
        {
          guint n_parts = judge_undated (&self, i, &book);

          if (n_parts == 0)
            return FALSE;
          is_proved |= row->label == SAFEGUARD_LABEL_ORDINARY && n_parts > 1;
        }
      else if (safeguard_money_label_is_total (row->label))
        {
          judge_total (&self, i);
          /* This table has other totals, so it is enough to equal one row. */
          row->is_in_doubt &= !row->is_equal;
        }
      if (row->role == SAFEGUARD_ROW_PAYMENT
          && (is_first_opening || !safeguard_money_label_is_balance (row->label)))
        add_to_sum (&book, row);
      has_opening |= is_first_opening;
      end_row (&self, row);
    }

  return is_proved;
}

gboolean
safeguard_money_rows_find_undated_sums (SafeguardMoneyRow *rows, guint n_rows)
{
  g_autofree SafeguardMoneyRow *tried = g_new (SafeguardMoneyRow, n_rows);

  for (int is_upwards = FALSE; is_upwards <= TRUE && n_rows > 0; is_upwards++)
    if (read_undated (memcpy (tried, rows, n_rows * sizeof *rows), n_rows, is_upwards))
      {
        memcpy (rows, tried, n_rows * sizeof *rows);
        return TRUE;
      }

  return FALSE;
}

/* --- balances */

/* The rows so far. */
typedef struct
{
  Sum all;                          /* since the year's first opening balance */
  Sum page;                         /* since the last opening balance, or the start of the table */
  GHashTable *ends;                 /* the balances with which earlier pages ended, without signs */
  const SafeguardMoneyRow *opening; /* the last that was brought forward, or NULL */
  guint opening_at;                 /* its index */
  const SafeguardMoneyRow *previous; /* or NULL */
  gboolean has_payments;
  SafeguardDayNumber last_day; /* of a payment */
} Book;

static void
end_page (Book *self, double balance)
{
  double size = ABS (balance);

  g_hash_table_add (self->ends, g_memdup2 (&size, sizeof size));
}

/* The number of amounts that give the balance in @row, or 0. */
static guint
count_in_balance (const Book *self, const SafeguardMoneyRow *row)
{
  const Sum *all = &self->all, *page = &self->page;
  guint n = match (row, get_net (row), all->in - all->out, all->n_in + all->n_out);

  return n > 0 ? n : match (row, get_net (row), page->in - page->out, page->n_in + page->n_out);
}

/* Whether @day is in a later financial year than @before. Either may be 0. */
static gboolean
is_later_year (SafeguardDayNumber day, SafeguardDayNumber before)
{
  guint year, month, of_month;
  SafeguardDayNumber start = 0;

  if (day == 0 || before == 0)
    return FALSE;
  safeguard_day_number_to_ymd (day, &year, &month, &of_month);

  return safeguard_day_number_from_ymd (year - (month < 4 ? 1 : 0), 4, 1, &start) && before < start;
}

static gboolean
reopens (const SafeguardMoneyRow *closing, const SafeguardMoneyRow *next)
{
  return closing != NULL && next != NULL && closing->label != SAFEGUARD_LABEL_ORDINARY
         && closing->role != SAFEGUARD_ROW_OPENING && closing->label != SAFEGUARD_LABEL_OPENING
         && next->label == SAFEGUARD_LABEL_OPENING
         && ABS (get_net (closing)) == ABS (get_net (next));
}

static void
judge_closing (Book *self, SafeguardMoneyRow *row, const SafeguardMoneyRow *next)
{
  guint n_parts = count_in_balance (self, row);
  gboolean is_clear = row->label == SAFEGUARD_LABEL_CLOSING;
  gboolean is_first = !self->has_payments && self->opening == NULL;
  gboolean is_paired = reopens (row, next);

  /* The balance of a bill can equal its deposit. */
  row->is_equal = n_parts > (is_clear || row->is_presumed || row->lacks_day ? 0 : 1);
  if (row->is_equal || is_paired)
    {
      row->role = SAFEGUARD_ROW_CLOSING;
      row->is_in_doubt = !row->is_equal && !is_first;
    }
  /* At the top, it was carried forward from last year, unless it sums up the rows below. */
  else if (is_first && is_clear)
    {
      row->is_in_doubt = row->day == 0 || (next != NULL && next->day != 0 && next->day < row->day);
      row->role = row->is_in_doubt ? SAFEGUARD_ROW_CLOSING : SAFEGUARD_ROW_OPENING;
    }
  else
    {
      row->role = row->is_presumed ? SAFEGUARD_ROW_CLOSING : SAFEGUARD_ROW_PAYMENT;
      row->is_in_doubt = is_clear || row->is_presumed || row->lacks_day || n_parts > 0;
    }
  if (row->role == SAFEGUARD_ROW_CLOSING)
    end_page (self, get_net (row));
}

/* Whether the opening balances at @first and @later are running balances of separate tables, which
 * are not two copies of one book. A copy has the same rows, as far as the shorter table goes. */
static gboolean
may_be_two_accounts (SafeguardMoneyRow *const *rows, guint n_rows, guint first, guint later)
{
  guint end = first + 1, n = 0;

  if (!rows[first]->is_running_balance || !rows[later]->is_running_balance)
    return FALSE;
  while (end <= later && !rows[end]->starts_table)
    end++;
  if (end > later)
    return FALSE;
  for (guint i = first + 1, k = later + 1; i < end && k < n_rows && !rows[k]->starts_table;
       i++, k++, n++)
    if (rows[i]->day != rows[k]->day || rows[i]->in != rows[k]->in || rows[i]->out != rows[k]->out)
      return TRUE;

  return n == 0;
}

static void
judge_opening (Book *self, SafeguardMoneyRow *const *rows, guint n_rows, guint at)
{
  SafeguardMoneyRow *row = rows[at];
  const SafeguardMoneyRow *first = self->opening;
  double size = ABS (get_net (row));
  gboolean is_new_year = is_later_year (row->day, self->last_day);
  gboolean follows_closing
      = reopens (self->previous, row) && self->previous->role == SAFEGUARD_ROW_CLOSING;
  /* Each of several accounts or reserves has its own opening balance. */
  gboolean is_beside_first
      = first != NULL && row->day != 0 && row->day == first->day && !follows_closing;

  row->is_equal = count_in_balance (self, row) > 0 || g_hash_table_contains (self->ends, &size);
  if (is_new_year)
    {
      self->all = (Sum){0};
      self->last_day = row->day;
    }
  /* A running balance includes the earlier rows, and its book may give the same balance again. */
  if (first != NULL && !is_new_year && (row->is_running_balance || first->is_running_balance))
    {
      /* Two accounts can open with the same amount. */
      if (ABS (get_net (row) - get_net (first)) < 1)
        row->is_equal = (row->is_equal && row->day != first->day)
                        || !may_be_two_accounts (rows, n_rows, self->opening_at, at);
      row->role = SAFEGUARD_ROW_REPEATED;
      row->is_in_doubt = !row->is_equal;
    }
  else if (is_new_year || is_beside_first)
    row->role = SAFEGUARD_ROW_OPENING;
  else if (!self->has_payments)
    /* A month with no payments ends as it began. */
    row->role = first != NULL && row->is_equal && (follows_closing || row->day != first->day)
                    ? SAFEGUARD_ROW_REPEATED
                    : SAFEGUARD_ROW_OPENING;
  else
    {
      /* The first balance may be listed after one receipt of that day, and equal it by chance. */
      gboolean may_be_chance = first == NULL && !follows_closing && row->day == self->last_day
                               && count_in_balance (self, row) == 1;

      gboolean must_repeat = first != NULL || row->is_running_balance;

      row->role = row->is_equal || must_repeat ? SAFEGUARD_ROW_REPEATED : SAFEGUARD_ROW_OPENING;
      row->is_in_doubt = may_be_chance || (!row->is_equal && must_repeat);
    }
}

void
safeguard_money_rows_find_balances (SafeguardMoneyRow *const *rows, guint n_rows)
{
  g_autoptr (GHashTable) ends = g_hash_table_new_full (g_double_hash, g_double_equal, g_free, NULL);
  Book self = {.ends = ends};

  for (guint i = 0; i < n_rows; i++)
    {
      SafeguardMoneyRow *row = rows[i];

      if (row->starts_table)
        {
          end_page (&self, self.page.in - self.page.out);
          self.page = (Sum){0};
        }
      if (row->label == SAFEGUARD_LABEL_OPENING)
        judge_opening (&self, rows, n_rows, i);
      else if (safeguard_money_label_is_balance (row->label))
        judge_closing (&self, row, i + 1 < n_rows ? rows[i + 1] : NULL);
      if (row->role == SAFEGUARD_ROW_OPENING)
        {
          self.opening = row;
          self.opening_at = i;
        }
      if (row->role == SAFEGUARD_ROW_REPEATED)
        self.page = (Sum){0};
      if (row->role == SAFEGUARD_ROW_PAYMENT)
        {
          self.has_payments = TRUE;
          self.last_day = MAX (self.last_day, row->day);
        }
      if (row->role == SAFEGUARD_ROW_PAYMENT || row->role == SAFEGUARD_ROW_OPENING)
        add_to_sum (&self.all, row);
      if (row->role != SAFEGUARD_ROW_CLOSING)
        add_to_sum (&self.page, row);
      self.previous = row;
    }
}
