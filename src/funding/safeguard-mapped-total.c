/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Leaves out a total in the last row of an extract, and marks other totals and balances. */
#include "safeguard-mapped-private.h"

#include "safeguard-money-rows-private.h"
#include "safeguard-outlook-private.h"

#include <string.h>

/* The amount in one column, with any CR or DR as a sign. A cell that
 * has no amount gives 0, as it does in a spreadsheet's sum. */
static gint64
read_amount (const SafeguardMappedColumns *columns, const SafeguardExtractRow *row, int column)
{
  SafeguardPounds pounds;

  if (!safeguard_pounds_parse (safeguard_mapped_columns_get (columns, row, column), &pounds, NULL))
    return 0;
  if (column != columns->mapping->amount || pounds.money == SAFEGUARD_MONEY_EITHER)
    return pounds.pence;

  return (pounds.money == SAFEGUARD_MONEY_IN) != columns->mapping->in_is_negative
             ? ABS (pounds.pence)
             : -ABS (pounds.pence);
}

/* The rows that a total may add up. In a filtered workbook, it may have only those that are shown.
 */
typedef struct
{
  guint n_rows;
  gboolean only_shown;
} Above;

static const SafeguardExtractRow *
get_above (const SafeguardMappedExtract *self, Above above, guint position)
{
  const SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, position);

  return above.only_shown && row->is_hidden ? NULL : row->row;
}

static gint64
add_up_column (const SafeguardMappedExtract *self, Above above, int column)
{
  gint64 sum = 0;

  for (guint i = 0; i < above.n_rows; i++)
    if (get_above (self, above, i) != NULL)
      sum = safeguard_pence_add (sum,
                                 read_amount (&self->columns, get_above (self, above, i), column));

  return sum;
}

/* The money in less the money out. */
static gint64
add_up_net (const SafeguardMappedExtract *self, Above above)
{
  gint64 sum = 0;

  for (guint i = 0; i < above.n_rows; i++)
    {
      SafeguardMappedRow row = {.row = get_above (self, above, i)};

      if (row.row == NULL)
        continue;
      if (safeguard_mapped_row_read_amount (&row, &self->columns, row.row, NULL))
        sum = safeguard_pence_add (sum, row.money == SAFEGUARD_MONEY_IN ? row.pence : -row.pence);
    }

  return sum;
}

/* A label such as "Total" is not a date, a reference or a code. */
static gboolean
is_label (const char *folded)
{
  return strstr (folded, "total") != NULL && strpbrk (folded, "0123456789") == NULL;
}

static gboolean
is_anonymous (const SafeguardMappedColumns *columns, const SafeguardMappedRow *row)
{
  static const char *const ids[] = {"date", "reference", "code", NULL};
  const GArray *all = columns->mapping->columns;
  gboolean has_label = FALSE;

  for (guint i = 0; i < all->len; i++)
    {
      g_autofree char *text
          = safeguard_text_fold (safeguard_mapped_columns_get (columns, row->row, (int)i));

      if (!g_strv_contains (ids, g_array_index (all, SafeguardMappingColumn, i).id)
          || *text == '\0')
        continue;
      if (!is_label (text))
        return FALSE;
      has_label = TRUE;
    }

  return has_label || !safeguard_mapped_row_has_reference (row, columns);
}

/* A row's amount beside the sum of those above. The figures are those of the first column that
 * differs. */
typedef struct
{
  gboolean has_amount, is_equal;
  gint64 own, sum;
} Comparison;

static Comparison
compare (const SafeguardMappedExtract *self, Above above)
{
  const SafeguardFundMapping *mapping = self->columns.mapping;
  const int amounts[] = {mapping->amount, mapping->debit, mapping->credit};
  const SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, above.n_rows);
  gint64 own = 0, sum = 0;
  guint n_amounts = 0;

  for (guint i = 0; i < G_N_ELEMENTS (amounts); i++)
    {
      gint64 pence = amounts[i] >= 0 ? read_amount (&self->columns, row->row, amounts[i]) : 0;

      n_amounts += pence != 0;
      if (pence == 0 || own != sum)
        continue;
      own = pence;
      sum = add_up_column (self, above, amounts[i]);
    }

  /* Without signs in the amounts, one figure can be the difference between in and out. */
  gboolean may_be_net = n_amounts == 1 && (mapping->amount < 0 || self->columns.direction >= 0);
  gboolean is_equal = own == sum || (may_be_net && ABS (own) == ABS (add_up_net (self, above)));

  return (Comparison){n_amounts > 0, n_amounts > 0 && is_equal, own, sum};
}

static void
reject (const SafeguardMappedColumns *columns,
        SafeguardMappedRow *row,
        Comparison figures,
        const char *remedy)
{
  g_autofree char *own_text = safeguard_pence_to_text (figures.own);
  g_autofree char *sum_text = safeguard_pence_to_text (figures.sum);
  g_autoptr (GError) error = NULL;

  safeguard_mapped_columns_refuse (
      columns, row->row, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, columns->mapping->date, remedy, &error,
      "this row has no date. Its amount is %s, but the rows above add up to %s", own_text,
      sum_text);
  g_set_object (&row->issue, safeguard_error_peek_issue (error));
}

static void
settle_undated (SafeguardMappedExtract *self, guint position)
{
  SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, position);
  Comparison all = compare (self, (Above){position, FALSE});
  Comparison shown = compare (self, (Above){position, TRUE});
  gboolean leaves_out_hidden = self->columns.mapping->hidden == SAFEGUARD_HIDDEN_LEAVE_OUT;

  row->is_total = all.is_equal || (shown.is_equal && leaves_out_hidden);
  if (row->is_total)
    g_clear_object (&row->issue);
  else if (!all.has_amount)
    safeguard_mapped_row_refuse (
        row, &self->columns, SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
        "this row has no date, and no amount that can be read",
        "Delete the row, or add a rule to the mapping to leave it out. If it is a formula for "
        "the total, you can instead open the file in a spreadsheet and save it again.");
  else if (shown.is_equal)
    reject (&self->columns, row, all,
            "It is the total of the rows that are not hidden. To import only those, put 'hidden: "
            "leave-out' in the mapping. Otherwise delete the total.");
  else
    reject (
        &self->columns, row, leaves_out_hidden ? shown : all,
        "If it is a payment, enter its date. If it is a total, check that no row is missing, and "
        "then delete it.");
}

/* The position of the last row, or 0. A footer that a rule leaves out does not count. */
static guint
find_last_row (const SafeguardMappedExtract *self)
{
  for (guint i = self->rows->len; i-- > 1;)
    {
      const SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, i);
      gboolean is_footer = row->issue == NULL && row->rule == NULL && row->day == 0;

      if (!is_footer && !row->is_hidden_out)
        return i;
    }

  return 0;
}

/* --- rows that are imported */

static SafeguardMoneyRow
describe_row (const SafeguardMappedColumns *columns, const SafeguardMappedRow *row)
{
  SafeguardMappedRow read = *row;
  SafeguardMoneyRow described
      = {.day = row->day, .lacks_day = row->day == 0, .is_optional = row->is_hidden};

  /* A total may include the rows that a rule leaves out. */
  if (row->day == 0 && !safeguard_mapped_row_read_amount (&read, columns, row->row, NULL))
    return described;
  *(read.money == SAFEGUARD_MONEY_IN ? &described.in : &described.out) = read.pence;
  described.has_side = columns->direction < 0;
  /* The description need not be one of the mapping's columns. */
  for (guint i = 0; read.pence != 0 && i < row->row->n_held; i++)
    {
      SafeguardMoneyLabel label = safeguard_money_label_read (row->row->held[i]);

      described.label = MAX (described.label, label);
    }

  return described;
}

static void
mark_rows (SafeguardMappedExtract *self, guint last)
{
  SafeguardMappedRow *rows = &g_array_index (self->rows, SafeguardMappedRow, 0);
  guint n = self->rows->len;
  g_autofree SafeguardMoneyRow *described = g_new (SafeguardMoneyRow, n);
  g_autoptr (GPtrArray) by_date = g_ptr_array_sized_new (n);
  int code = safeguard_fund_mapping_find_column (self->columns.mapping, "code");
  gboolean is_newest_first = rows[0].day > rows[last].day && rows[last].day != 0;

  for (guint i = 0; i < n; i++)
    described[i] = describe_row (&self->columns, rows + i);
  if (described[last].label == SAFEGUARD_LABEL_ORDINARY && rows[last].pence != 0
      && (code < 0 || *safeguard_mapped_columns_get (&self->columns, rows[last].row, code) == '\0'))
    described[last].label = SAFEGUARD_LABEL_MISSING;
  safeguard_money_rows_find_totals (described, n);
  for (guint i = 0; i < n; i++)
    if (described[is_newest_first ? n - 1 - i : i].role != SAFEGUARD_ROW_TOTAL)
      g_ptr_array_add (by_date, &described[is_newest_first ? n - 1 - i : i]);
  safeguard_money_rows_find_balances ((SafeguardMoneyRow **)by_date->pdata, by_date->len);
  for (guint i = 0; i < n; i++)
    {
      const SafeguardMoneyRow *row = described + i;
      /* No row of a bank statement has a code, and it can have two equal payments or receipts. */
      gboolean may_be_chance
          = row->is_in_doubt && row->label == SAFEGUARD_LABEL_MISSING && code < 0;

      rows[i].may_be_total
          = safeguard_money_label_is_total (row->label) && row->is_equal && !may_be_chance;
      /* A month's balance may include earlier extracts, so clear words need no arithmetic. */
      rows[i].may_be_balance
          = row->label >= SAFEGUARD_LABEL_CLOSING || row->role == SAFEGUARD_ROW_CLOSING;
      rows[i].is_first_balance = row->role == SAFEGUARD_ROW_OPENING;
    }
}

void
safeguard_mapped_extract_settle_total (SafeguardMappedExtract *self)
{
  if (self->rows->len == 0)
    return;

  guint last = find_last_row (self);
  const SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, last);
  gboolean is_undated = row->issue != NULL
                        && safeguard_issue_get_code (row->issue) == SAFEGUARD_ERROR_IMPOSSIBLE_DATE;

  if (last > 0 && is_undated && is_anonymous (&self->columns, row))
    settle_undated (self, last);
  mark_rows (self, last);
}
