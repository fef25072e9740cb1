/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Names the sheets and columns that nothing was read from, and asks about any that has money. */
#include "safeguard-office-budget-private.h"

#include <string.h>

#include "safeguard-not-used-private.h"

/* The marker is not NULL if @column was used. It belongs to the place in the sheet, because one
 * table can be read twice, as agencies and as their contributions. */
static gconstpointer *
find_used_marker (SafeguardOffice *self, const SafeguardOfficeTable *table, guint column)
{
  static const char topic[] = "used";
  const gconstpointer key[]
      = {topic, table->sheet, GUINT_TO_POINTER (table->row), GUINT_TO_POINTER (column)};

  return safeguard_office_find_entry (self, key, G_N_ELEMENTS (key));
}

/* A known heading such as "Venue" needs no mention, unless it says that money was paid. */
static gboolean
is_accounted_for (SafeguardOffice *self,
                  const SafeguardOfficeTable *table,
                  const SafeguardOfficeColumn *column)
{
  if (column->is_mapped || column->is_series || column->is_counted)
    return TRUE;
  if (!safeguard_office_column_is (column, "other"))
    return column->field != NULL;

  return safeguard_office_match_column (self, table, column, column->field, NULL)
             != SAFEGUARD_HEADING_UNKNOWN
         && !(safeguard_office_table_is (table, "agencies")
              && safeguard_office_mentions ("actual", column->heading));
}

typedef struct
{
  guint n_filled, n_dates, n_numbers, n_sums;
} Values;

static void
count_value (Values *values, const SafeguardOfficeSheet *sheet, const char *text)
{
  double pounds;

  values->n_filled += *text != '\0';
  if (safeguard_office_parse_amount (text, &pounds))
    {
      values->n_numbers++;
      values->n_sums += strpbrk (text, ".,") != NULL || strstr (text, "£") != NULL;
    }
  else if (*text != '\0')
    values->n_dates += safeguard_office_is_day (sheet->held, text) ? 1 : 0;
}

/* Enough values to show what a column or a sheet holds. */
#define N_SAMPLES 50

/* A ledger's whole numbers are usually codes, unless their heading is about money. */
static gboolean
could_change_fund (const SafeguardOfficeTable *table,
                   const SafeguardOfficeColumn *column,
                   const Values *values)
{
  gboolean is_fund = safeguard_office_table_is (table, "fund");

  if (column->is_asked || table->is_guessed || 2 * values->n_numbers <= values->n_filled
      || !(is_fund || safeguard_office_table_is (table, "agencies")))
    return FALSE;

  return values->n_sums > 0 || safeguard_office_mentions ("actual", column->heading)
         || safeguard_office_mentions ("money-heading", column->heading)
         || (!is_fund && safeguard_office_find_column (table, "agreed") != NULL);
}

static void
ask_about_amounts (SafeguardOffice *self,
                   const SafeguardOfficeTable *table,
                   const SafeguardOfficeColumn *column)
{
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  safeguard_office_add_answer (self, answers, "no money is missing", "column %s = nothing",
                               safeguard_office_name_column (self, table, column));
  safeguard_office_ask_about_money (
      self, safeguard_office_table_place (table, column),
      safeguard_office_print (
          self,
          "I did not use the amounts under '%s'. %s. Or can you confirm that no money is missing?",
          column->heading,
          safeguard_office_table_is (table, "fund")
              ? "If they count, use the heading Income or Spending"
              : "If they are payments, call the sheet Contributions, with the headings Agreed and "
                "Received"),
      answers);
}

/* If a table has no column for when its items ended, even an empty unused column is reported. It
 * may be that column, and be empty because nothing has ended. */
static gboolean
lacks_end_date_column (const SafeguardOfficeTable *table)
{
  static const char *const endings[][2]
      = {{"risks", "closed"}, {"disputes", "settled"}, {"policies", "reviewed"}};

  for (guint i = 0; i < G_N_ELEMENTS (endings); i++)
    if (safeguard_office_table_is (table, endings[i][0]))
      return safeguard_office_find_column (table, endings[i][1]) == NULL;

  return FALSE;
}

static void
check_columns (SafeguardOffice *self, const SafeguardOfficeTable *table, SafeguardNotUsed *unused)
{
  g_autofree char *sheet = safeguard_cell_place_to_text (
      &(SafeguardCellPlace){table->sheet->file, table->sheet->sheet});

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      Values values = {0};

      if (*find_used_marker (self, table, column->index) != NULL)
        continue;
      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
        if (values.n_filled < N_SAMPLES)
          count_value (&values, table->sheet, safeguard_office_cell (row, column->index));
      if (values.n_filled == 0 && (*column->heading == '\0' || !lacks_end_date_column (table)))
        continue;
      safeguard_not_used_add_column (unused, sheet, column->heading, column->index,
                                     2 * (values.n_dates + values.n_numbers) > values.n_filled);
      if (could_change_fund (table, column, &values))
        ask_about_amounts (self, table, column);
    }
}

/* A sheet of only words is a cover or has instructions, unless it is the whole file. */
static void
check_sheet (const SafeguardOfficeSheet *sheet, SafeguardNotUsed *unused)
{
  g_autofree char *name
      = safeguard_cell_place_to_text (&(SafeguardCellPlace){sheet->file, sheet->sheet});
  Values values = {0};

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    for (guint i = 0; i < row->n_cells && values.n_filled < N_SAMPLES; i++)
      count_value (&values, sheet, row->cells[i]);
  if (values.n_dates + values.n_numbers > 0 || (values.n_filled > 0 && sheet->is_alone))
    safeguard_not_used_add_sheet (unused, name, values.n_dates + values.n_numbers > 0);
}

void
safeguard_office_check_unused (SafeguardOffice *self)
{
  g_autoptr (SafeguardNotUsed) unused = safeguard_not_used_new ();
  g_autoptr (GHashTable) with_tables = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < self->tables->len; i++)
    {
      const SafeguardOfficeTable *table = self->tables->pdata[i];

      g_hash_table_add (with_tables, table->sheet);
      /* A table that was left out is named as not read. */
      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
        if (table->kind == NULL || table->is_left_out || is_accounted_for (self, table, column))
          *find_used_marker (self, table, column->index) = table;
    }
  for (guint i = 0; i < self->sheets->len; i++)
    if (!g_hash_table_contains (with_tables, self->sheets->pdata[i])
        && ((SafeguardOfficeSheet *)self->sheets->pdata[i])->minutes == NULL)
      check_sheet (self->sheets->pdata[i], unused);
  for (guint i = 0; i < self->tables->len; i++)
    check_columns (self, self->tables->pdata[i], unused);

  g_autofree char *sentence = safeguard_not_used_describe (unused);

  self->records->not_used = safeguard_office_keep (self, sentence);
}
