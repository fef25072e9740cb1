/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Whether each column is certain, guessed or confirmed. */
#include "safeguard-office-private.h"

#include <string.h>

#define MAX_SAMPLES 3
#define MAX_SAMPLE_LENGTH 30

static const char **
list_samples (SafeguardOffice *self,
              const SafeguardOfficeTable *table,
              const SafeguardOfficeColumn *column)
{
  g_autoptr (GPtrArray) samples = g_ptr_array_new ();

  for (guint i = 0; i < MIN (table->rows->len, 200) && samples->len < MAX_SAMPLES; i++)
    {
      const char *text = safeguard_office_cell (&g_array_index (table->rows, SafeguardOfficeRow, i),
                                                column->index);
      g_autofree char *start
          = g_utf8_substring (text, 0, MIN (g_utf8_strlen (text, -1), MAX_SAMPLE_LENGTH));
      const char *sample
          = safeguard_office_print (self, "%s%s", g_strdelimit (start, "\r\n\t", ' '),
                                    strlen (start) < strlen (text) ? "..." : "");

      if (*sample != '\0' && !g_ptr_array_find (samples, sample, NULL))
        g_ptr_array_add (samples, (gpointer)sample);
    }

  return safeguard_office_keep_list (self, samples);
}

void
safeguard_office_record_columns (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  guint last_row
      = table->rows->len > 0
            ? g_array_index (table->rows, SafeguardOfficeRow, table->rows->len - 1).number
            : table->row;

  SAFEGUARD_OFFICE_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      const SafeguardOfficeField *field = column->field;
      SafeguardYearColumn record = {
          .at = safeguard_office_table_place (table, column),
          .last_row = last_row,
          .kind = table->kind->name,
          .heading = safeguard_office_keep (self, column->heading),
          .field = field != NULL ? field->name : NULL,
          .meaning = field != NULL ? field->meaning : NULL,
          .certainty = column->doubt != NULL ? SAFEGUARD_YEAR_GUESSED
                       : column->is_mapped   ? SAFEGUARD_YEAR_CONFIRMED
                                             : SAFEGUARD_YEAR_CERTAIN,
          .reason = safeguard_office_keep (self, column->doubt),
          .samples = list_samples (self, table, column),
          .is_harmless = field != NULL && field->importance == SAFEGUARD_FIELD_HARMLESS,
          .is_series = column->is_series,
          .is_deciding = field != NULL && field->importance == SAFEGUARD_FIELD_DECIDES,
      };

      g_array_append_val (self->records->columns, record);
    }
}
