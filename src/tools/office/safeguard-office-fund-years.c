/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the year of a fund's undated rows, and asks which counts if they are from several years. */
#include "safeguard-office-budget-private.h"

#include <string.h>

#define MAX_YEARS 20

static gboolean
has_years (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  double pounds;

  if (!safeguard_office_says ("year-heading", column->heading))
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      const char *text = safeguard_office_cell (row, column->index);

      /* "Year" can also be the heading of a total of months. */
      if (safeguard_office_find_year (text) == 0 && !g_str_has_prefix (text, "20")
          && safeguard_office_parse_amount (text, &pounds))
        return FALSE;
    }

  return TRUE;
}

/* The row's year, from @column or otherwise from a section heading. It is the same pointer for the
 * same year, and is @above if the row gives none. */
static const char *
name_year (SafeguardOffice *self,
           const SafeguardOfficeRow *row,
           const SafeguardOfficeColumn *column,
           const char *above)
{
  const char *text = column != NULL      ? safeguard_office_cell (row, column->index)
                     : row->n_cells == 1 ? row->cells[0]
                                         : row->section;
  guint year = text != NULL ? safeguard_office_find_year (text) : 0;

  if (year != 0)
    return safeguard_office_print (self, "%u-%02u", year, (year + 1) % 100);

  return column != NULL && strpbrk (text, "0123456789") != NULL ? safeguard_office_key (self, text)
                                                                : above;
}

static gboolean
is_undated (const SafeguardOfficeTable *table, const SafeguardOfficeRow *row)
{
  const SafeguardOfficeColumn *dates = safeguard_office_find_column (table, "day");

  return row->n_cells > 1 && !row->looks_like_sum
         && (dates == NULL || *safeguard_office_cell (row, dates->index) == '\0');
}

static void
keep_year (SafeguardOffice *self,
           SafeguardOfficeTable *table,
           const SafeguardOfficeColumn *column,
           const char *wanted)
{
  const char *year = NULL;
  guint n_kept = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      year = name_year (self, row, column, year);
      if (year == NULL || year == wanted || !is_undated (table, row)
          || (row->n_cells == 2 && safeguard_office_says ("whole-side", row->cells[1])))
        g_array_index (table->rows, SafeguardOfficeRow, n_kept++) = *row;
    }
  g_array_set_size (table->rows, n_kept);
}

/* Returns the financial year that was chosen, or 0. */
static guint
choose_year (SafeguardOffice *self,
             SafeguardOfficeTable *table,
             const SafeguardOfficeColumn *column,
             char **years)
{
  g_autofree char *name = g_strjoinv (", ", years);
  const char *mapped = safeguard_office_get_mapped (self, "years", name);
  const char *answer = safeguard_office_key (self, mapped != NULL ? mapped : "");
  SafeguardCellPlace at = safeguard_office_table_place (table, column);
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  if (strcmp (answer, "all") == 0)
    return 0;
  for (guint i = g_strv_length (years); i-- > 0;)
    {
      if (answer == safeguard_office_key (self, years[i]))
        {
          keep_year (self, table, column, years[i]);
          return safeguard_office_find_year (years[i]);
        }
      safeguard_office_add_answer (self, answers,
                                   safeguard_office_print (self, "only %s", years[i]),
                                   "years %s = %s", name, years[i]);
    }
  safeguard_office_add_answer (self, answers, "all of them, added together", "years %s = all",
                               name);
  safeguard_office_warn (
      self, at, "the rows are for several years, and those with no date are added together");
  safeguard_office_ask_about_money (
      self, at, "The amounts are for several years. Which rows count?", answers);

  return 0;
}

/* A year beside only some rows may be a remark, such as where a balance came from. */
static gboolean
is_in_every_row (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (row->n_cells > 1 && !row->looks_like_sum
        && safeguard_office_find_year (safeguard_office_cell (row, column->index)) == 0)
      return FALSE;

  return TRUE;
}

guint
safeguard_office_check_fund_years (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  g_autoptr (GPtrArray) years = g_ptr_array_new ();
  const SafeguardOfficeColumn *column = NULL;
  const char *year = NULL;
  gboolean has_undated = FALSE;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, one, table->columns)
    if (column == NULL && has_years (table, one))
      column = one;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      year = name_year (self, row, column, year);
      if (year == NULL || row->n_cells < 2)
        continue;
      has_undated |= is_undated (table, row);
      if (years->len < MAX_YEARS && !g_ptr_array_find (years, year, NULL))
        g_ptr_array_add (years, (gpointer)year);
    }
  if (!has_undated)
    return 0;
  if (years->len == 1)
    return column != NULL && is_in_every_row (table, column)
               ? safeguard_office_find_year (years->pdata[0])
               : 0;
  g_ptr_array_add (years, NULL);

  return choose_year (self, table, column, (char **)years->pdata);
}
