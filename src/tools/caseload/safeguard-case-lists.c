/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a workbook that has one list per sheet. */
#include "safeguard-case-rows-private.h"
#include "safeguard-workbook-private.h"

static gboolean
watch (gsize read, gpointer rows, GError **error)
{
  return safeguard_case_rows_report_progress (rows, read, error);
}

gboolean
safeguard_case_rows_read_workbook (SafeguardCaseRows *self,
                                   const char *name,
                                   GBytes *bytes,
                                   GError **error)
{
  g_autoptr (SafeguardWorkbook) workbook
      = safeguard_workbook_open (name, bytes, watch, self, error);
  SafeguardDayNumber day_0 = self->day_0;
  gboolean done = workbook != NULL;

  if (workbook != NULL)
    self->day_0 = safeguard_workbook_get_day_0 (workbook);
  for (guint i = 0; done && i < safeguard_workbook_get_sheets (workbook)->len; i++)
    {
      const SafeguardSheet *sheet = g_ptr_array_index (safeguard_workbook_get_sheets (workbook), i);
      g_autofree char *tab = g_strdup_printf ("%s, %s", name, sheet->name);
      g_autoptr (GBytes) cells = safeguard_workbook_read_sheet (workbook, sheet, error);

      done = cells != NULL && safeguard_case_rows_read_sheet (self, tab, cells, error);
    }
  self->day_0 = day_0;

  return done;
}
