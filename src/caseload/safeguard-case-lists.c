/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-rows-private.h"
#include "safeguard-case-workbook-private.h"

/* The lists of a workbook, a sheet each. */

gboolean
safeguard_case_rows_read_workbook (SafeguardCaseRows *self,
                                   const char *name,
                                   GBytes *bytes,
                                   GError **error)
{
  g_autoptr (SafeguardCaseWorkbook) workbook
      = safeguard_case_workbook_open (name, bytes, self, error);
  SafeguardDayNumber day_0 = self->day_0;
  gboolean done = workbook != NULL;

  if (workbook != NULL && safeguard_case_workbook_counts_from_1904 (workbook))
    safeguard_day_number_from_ymd (1904, 1, 1, &self->day_0);
  for (guint i = 0; done && i < safeguard_case_workbook_get_sheets (workbook)->len; i++)
    {
      const SafeguardCaseSheet *sheet
          = g_ptr_array_index (safeguard_case_workbook_get_sheets (workbook), i);
      g_autofree char *tab = g_strdup_printf ("%s, %s", name, sheet->name);
      g_autoptr (GBytes) csv = safeguard_case_workbook_read_sheet (workbook, sheet, error);

      done = csv != NULL && safeguard_case_rows_read_sheet (self, tab, csv, error);
    }
  self->day_0 = day_0;

  return done;
}
