/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Examines a whole extract to find the direction of unsigned amounts, the meaning of a negative
 * debit, and whether the mapping's date format is right. */
#include "safeguard-mapped-private.h"

#include <string.h>

static const SafeguardExtractRow *
row_at (const SafeguardMappedColumns *self, guint i)
{
  const SafeguardExtractRow *row = safeguard_extract_get_row (self->extract, i);

  return row->fault == NULL && !safeguard_mapped_columns_skips (self, row) ? row : NULL;
}

/* --- money */

/* If only some of a column's amounts are negative, they are reversals. If all are, that may just be
 * the bank's format. */
static SafeguardMinus
find_minus (const SafeguardMappedColumns *self, int side)
{
  SafeguardMinus minus = SAFEGUARD_MINUS_BACK;

  for (guint i = self->first; i < safeguard_extract_get_n_rows (self->extract); i++)
    {
      const SafeguardExtractRow *row = row_at (self, i);
      SafeguardPounds pounds;

      if (row == NULL
          || !safeguard_pounds_parse (safeguard_mapped_columns_get (self, row, side), &pounds,
                                      NULL))
        continue;
      if (pounds.pence > 0 && !safeguard_mapped_columns_leaves_out (self, row))
        return SAFEGUARD_MINUS_BACK;
      if (pounds.pence < 0 && pounds.money == SAFEGUARD_MONEY_EITHER)
        minus = SAFEGUARD_MINUS_UNKNOWN;
    }

  return minus;
}

/* Whether any amount says by itself which way it goes. */
static gboolean
has_signs (const SafeguardMappedColumns *self)
{
  for (guint i = self->first; i < safeguard_extract_get_n_rows (self->extract); i++)
    {
      const SafeguardExtractRow *row = row_at (self, i);
      SafeguardPounds pounds;

      if (row != NULL
          && safeguard_pounds_parse (
              safeguard_mapped_columns_get (self, row, self->mapping->amount), &pounds, NULL)
          && (pounds.pence < 0 || pounds.money != SAFEGUARD_MONEY_EITHER))
        return TRUE;
    }

  return FALSE;
}

/* Counts of a column's contents. */
typedef struct
{
  guint n_ends;             /* rows whose fields end before it */
  guint n_said, n_out;      /* rows with a word for in or out, and those for out */
  gboolean has_other_texts; /* it has other text too */
} Column;

/* Returns an item for each column, and one more. (transfer full) */
static Column *
look_at_columns (const SafeguardMappedColumns *self)
{
  Column *columns = g_new0 (Column, (gsize)self->n_columns + 1);

  for (guint i = self->first; i < safeguard_extract_get_n_rows (self->extract); i++)
    {
      const SafeguardExtractRow *row = row_at (self, i);

      if (row == NULL)
        continue;
      columns[MIN (row->n_fields, self->n_columns)].n_ends++;
      for (guint j = 0; j < MIN (row->n_held, self->n_columns); j++)
        {
          Column *column = &columns[j];
          SafeguardMoney money = *row->held[j] != '\0' && !column->has_other_texts
                                     ? safeguard_money_read (row->held[j])
                                     : SAFEGUARD_MONEY_EITHER;

          column->n_said += money != SAFEGUARD_MONEY_EITHER ? 1 : 0;
          column->n_out += money == SAFEGUARD_MONEY_OUT ? 1 : 0;
          column->has_other_texts = column->has_other_texts
                                    || (*row->held[j] != '\0' && money == SAFEGUARD_MONEY_EITHER);
        }
    }

  return columns;
}

/* Whether most of the column's rows say in or out, and at least one says out. */
static gboolean
says_directions (const Column *column, guint n_rows)
{
  return !column->has_other_texts && column->n_out > 0 && column->n_said > n_rows - column->n_said;
}

/* "Debit" and "credit" in a column of card types are not directions. */
static gboolean
is_of_cards (const SafeguardMappedColumns *self, guint place)
{
  g_autofree char *name = self->names != NULL
                              ? safeguard_text_fold (safeguard_extract_field (self->names, place))
                              : g_strdup ("");

  return strstr (name, "card") != NULL || strstr (name, "method") != NULL;
}

static int
find_direction (const SafeguardMappedColumns *self)
{
  const SafeguardFundMapping *mapping = self->mapping;

  if (mapping->direction >= 0)
    return (int)self->places[mapping->direction];
  if (mapping->amount < 0 || mapping->says_sign || has_signs (self))
    return -1;

  g_autofree Column *columns = look_at_columns (self);
  guint n_rows = 0;

  for (guint i = 0; i <= self->n_columns; i++)
    n_rows += columns[i].n_ends;
  for (guint i = 0; i < self->n_columns; i++)
    {
      n_rows -= columns[i].n_ends;
      if (i != self->places[mapping->date] && i != self->places[mapping->amount]
          && says_directions (&columns[i], n_rows) && !is_of_cards (self, i))
        return (int)i;
    }

  return -1;
}

/* --- days */

/* Lists the dates to be read, and finds the first that is not in the mapping's format, if any. */
static const SafeguardExtractRow *
list_dates (const SafeguardMappedColumns *self, GPtrArray *dates)
{
  const SafeguardExtractRow *odd = NULL;
  SafeguardDayNumber day;

  for (guint i = self->first; i < safeguard_extract_get_n_rows (self->extract); i++)
    {
      const SafeguardExtractRow *row = row_at (self, i);
      const char *text
          = row != NULL ? safeguard_mapped_columns_get (self, row, self->mapping->date) : "";

      if (strpbrk (text, "0123456789") == NULL)
        continue;
      if (!safeguard_date_format_read (self->mapping->date_format, text, &day))
        {
          if (safeguard_mapped_columns_leaves_out (self, row))
            continue;
          odd = odd != NULL ? odd : row;
        }
      g_ptr_array_add (dates, (gpointer)text);
    }

  return odd;
}

/* An extract has one date format. The mapping is wrong if another format fits every row, or fits
 * most while its own fits none. Even the dates that it can read may then be wrong. */
static gboolean
check_days (const SafeguardMappedColumns *self, GError **error)
{
  g_autoptr (GPtrArray) dates = g_ptr_array_new ();
  const SafeguardExtractRow *odd = list_dates (self, dates);
  const char *format = self->mapping->date_format, *other;
  guint n_fit;

  if (odd == NULL)
    return TRUE;

  const char *fits = safeguard_date_format_find (dates, &other, &n_fit);
  if (fits == NULL
      || (n_fit < dates->len
          && (safeguard_date_format_count (format, dates) > 0 || n_fit < dates->len / 2 + 1)))
    return TRUE;

  SafeguardPlace place = {safeguard_extract_get_name (self->extract), odd->line, 0, "date"};
  g_autofree char *message
      = g_strdup_printf ("the dates in the extract are not written as %s. They look like %s%s%s",
                         format, fits, other != NULL ? " or " : "", other != NULL ? other : "");
  g_autofree char *remedy = g_strdup_printf (
      "Set 'date-format: %s' in the mapping, and import the extract again.%s", fits,
      other != NULL ? " Check first which of the two formats the bank uses." : "");
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (SAFEGUARD_ERROR_IMPOSSIBLE_DATE, &place, message, remedy);
  safeguard_error_set_issue (error, issue);

  return FALSE;
}

gboolean
safeguard_mapped_columns_survey (SafeguardMappedColumns *self, GError **error)
{
  const SafeguardFundMapping *mapping = self->mapping;

  self->direction = find_direction (self);
  self->debit_minus = mapping->debit_minus;
  self->credit_minus = mapping->credit_minus;
  if (mapping->amount < 0 && mapping->debit_minus == SAFEGUARD_MINUS_UNKNOWN)
    {
      self->debit_minus = find_minus (self, mapping->debit);
      self->credit_minus = find_minus (self, mapping->credit);
    }

  return check_days (self, error);
}
