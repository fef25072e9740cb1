/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Only dates and headings decide the year of an amount, so a Year column can make a total wrong. */
#include "safeguard-office-budget-private.h"

#include <string.h>

static gboolean
has_several_years (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  const SafeguardOfficeColumn *dates = safeguard_office_find_column (table, "day");
  gboolean differs = FALSE, has_undated = FALSE;
  const char *first = NULL;
  double pounds;

  if (!safeguard_office_says ("year-heading", column->heading))
    return FALSE;
  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      const char *text = safeguard_office_cell (row, column->index);
      guint year = safeguard_office_find_year (text);

      if (strpbrk (text, "0123456789") == NULL)
        continue;
      /* "Year" can also be the heading of a total of months. */
      if (year == 0 && !g_str_has_prefix (text, "20")
          && safeguard_office_parse_amount (text, &pounds))
        return FALSE;
      first = first != NULL ? first : text;
      differs |= year != 0 ? year != safeguard_office_find_year (first) : strcmp (text, first) != 0;
      has_undated |= dates == NULL || *safeguard_office_cell (row, dates->index) == '\0';
    }

  return differs && has_undated;
}

void
safeguard_office_check_fund_years (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  static const char problem[] = "the rows are for several years, and those with no date are added "
                                "together. Remove the rows for other years";

  if (!safeguard_office_table_is (table, "fund") || table->n_records == 0)
    return;
  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, years, table->columns)
    if (has_several_years (table, years))
      {
        safeguard_office_warn (self, safeguard_office_table_place (table, years), problem);
        SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, column, table->columns)
          if (safeguard_office_column_is (column, "amount")
              || safeguard_office_column_is (column, "in")
              || safeguard_office_column_is (column, "out"))
            safeguard_office_doubt_column (self, column, "it adds up rows from several years");
      }
}
