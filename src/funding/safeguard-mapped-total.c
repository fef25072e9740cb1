/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises a total in the last row of an extract. */
#include "safeguard-mapped-private.h"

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

static gint64
add_up_column (const SafeguardMappedExtract *self, guint n_rows, int column)
{
  gint64 sum = 0;

  for (guint i = 0; i < n_rows; i++)
    sum = safeguard_pence_add (
        sum, read_amount (&self->columns, g_array_index (self->rows, SafeguardMappedRow, i).row,
                          column));

  return sum;
}

/* The money in less the money out. */
static gint64
add_up_net (const SafeguardMappedExtract *self, guint n_rows)
{
  gint64 sum = 0;

  for (guint i = 0; i < n_rows; i++)
    {
      SafeguardMappedRow row = {.row = g_array_index (self->rows, SafeguardMappedRow, i).row};

      if (safeguard_mapped_row_read_amount (&row, &self->columns, row.row, NULL))
        sum = safeguard_pence_add (sum, row.money == SAFEGUARD_MONEY_IN ? row.pence : -row.pence);
    }

  return sum;
}

/* A label such as "Total" is not a date, a reference or a code. */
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
      if (strstr (text, "total") == NULL || strpbrk (text, "0123456789") != NULL)
        return FALSE;
      has_label = TRUE;
    }

  return has_label || !safeguard_mapped_row_has_reference (row, columns);
}

static void
reject (const SafeguardMappedColumns *columns, SafeguardMappedRow *row, gint64 own, gint64 sum)
{
  g_autofree char *own_text = safeguard_pence_to_text (own);
  g_autofree char *sum_text = safeguard_pence_to_text (sum);
  g_autoptr (GError) error = NULL;

  safeguard_mapped_columns_refuse (
      columns, row->row, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, columns->mapping->date,
      "If it is a payment, enter its date. If it is a total, check that no row is missing, and "
      "then delete it.",
      &error, "this row has no date. Its amount is %s, but the rows above add up to %s", own_text,
      sum_text);
  g_set_object (&row->issue, safeguard_error_peek_issue (error));
}

static void
compare (SafeguardMappedExtract *self, guint position)
{
  const SafeguardFundMapping *mapping = self->columns.mapping;
  const int amounts[] = {mapping->amount, mapping->debit, mapping->credit};
  SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, position);
  gint64 own = 0, sum = 0;
  guint n_amounts = 0;

  /* The two figures are those of the first column that differs. */
  for (guint i = 0; i < G_N_ELEMENTS (amounts); i++)
    {
      gint64 pence = amounts[i] >= 0 ? read_amount (&self->columns, row->row, amounts[i]) : 0;

      n_amounts += pence != 0;
      if (pence == 0 || own != sum)
        continue;
      own = pence;
      sum = add_up_column (self, position, amounts[i]);
    }
  if (n_amounts == 0)
    {
      safeguard_mapped_row_refuse (
          row, &self->columns, SAFEGUARD_ERROR_IMPOSSIBLE_DATE,
          "this row has no date, and no amount that can be read",
          "Delete the row, or add a rule to the mapping to leave it out. If it is a formula for "
          "the total, you can instead open the file in a spreadsheet and save it again.");
      return;
    }

  /* Without signs in the amounts, one figure can be the difference between in and out. */
  gboolean may_be_net = n_amounts == 1 && (mapping->amount < 0 || self->columns.direction >= 0);

  row->is_total = own == sum || (may_be_net && ABS (own) == ABS (add_up_net (self, position)));
  if (row->is_total)
    g_clear_object (&row->issue);
  else
    reject (&self->columns, row, own, sum);
}

void
safeguard_mapped_extract_settle_total (SafeguardMappedExtract *self)
{
  for (guint i = self->rows->len; i-- > 1;)
    {
      const SafeguardMappedRow *row = &g_array_index (self->rows, SafeguardMappedRow, i);

      /* A footer that a rule leaves out is not the last row. */
      if (row->issue == NULL && row->rule == NULL && row->day == 0)
        continue;
      if (row->issue != NULL
          && safeguard_issue_get_code (row->issue) == SAFEGUARD_ERROR_IMPOSSIBLE_DATE
          && is_anonymous (&self->columns, row))
        compare (self, i);
      return;
    }
}
