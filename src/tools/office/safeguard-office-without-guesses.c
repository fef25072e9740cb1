/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The second reading of the files, for the public report. It leaves out what the first reading
 * only guessed, or could not read. */
#include "safeguard-office-private.h"

#include <string.h>

/* These kinds add to each other's records, so one is incomplete without the other. */
static const char *const partners[][2] = {{"meetings", "attendance"}, {"training", "bookings"}};

/* Whether the report can still count the records without this column. Its other figures are then
 * shown as not known. */
static gboolean
can_do_without (const SafeguardYearRecords *records, const SafeguardYearColumn *column)
{
  static const char *const review_steps[] = {"notified", "meeting", "rapid", "due", NULL};
  const SafeguardOfficeField *field
      = column->field != NULL
            ? safeguard_office_find_field (safeguard_office_find_kind (column->kind), column->field)
            : NULL;
  guint n_tables = 0;

  if (column->error.is_lost_row)
    return FALSE;
  if (strcmp (column->kind, "actions") == 0)
    return field == NULL || !field->is_needed;
  if (field == NULL || field->is_needed)
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearSource, source, records->sources)
    n_tables += strcmp (source->kind, column->kind) == 0 ? 1 : 0;
  /* A total from only the other tables would look complete. */
  if (n_tables > 1)
    return FALSE;
  if (strcmp (column->kind, "incidents") == 0)
    return g_strv_contains (review_steps, field->name);

  return !column->is_deciding && field->type != SAFEGUARD_OFFICE_FIELD_DAY
         && strcmp (column->kind, "groups") != 0 && strcmp (column->kind, "agencies") != 0;
}

static gboolean
is_partner (const char *one, const char *other)
{
  for (guint i = 0; i < G_N_ELEMENTS (partners); i++)
    for (guint k = 0; k < 2; k++)
      if (strcmp (partners[i][k], one) == 0 && strcmp (partners[i][1 - k], other) == 0)
        return TRUE;

  return FALSE;
}

gboolean
safeguard_year_column_is_in_doubt (const SafeguardYearColumn *self)
{
  return (self->certainty == SAFEGUARD_YEAR_GUESSED && !self->is_harmless)
         || self->error.says != NULL;
}

gboolean
safeguard_year_records_withholds (const SafeguardYearRecords *self,
                                  const char *kind,
                                  const char *field)
{
  if (self->with_guesses == NULL)
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearQuestion, question, self->with_guesses->questions)
    if (field == NULL && question->is_about_values
        && (strcmp (question->kind, kind) == 0 || is_partner (question->kind, kind)))
      return TRUE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, self->with_guesses->columns)
    {
      gboolean is_own = strcmp (column->kind, kind) == 0;

      if (!safeguard_year_column_is_in_doubt (column))
        continue;
      if (field != NULL ? is_own && strcmp (column->field != NULL ? column->field : "", field) == 0
                        : (is_own || is_partner (column->kind, kind))
                              && !can_do_without (self->with_guesses, column))
        return TRUE;
    }

  return FALSE;
}

gboolean
safeguard_office_has_guesses (const SafeguardYearRecords *records)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearQuestion, question, records->questions)
    if (question->is_about_values)
      return TRUE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, records->columns)
    if (column->certainty == SAFEGUARD_YEAR_GUESSED || column->error.says != NULL)
      return TRUE;

  return FALSE;
}

void
safeguard_office_leave_out_guessed_tables (SafeguardOffice *self)
{
  const GPtrArray *kinds = safeguard_office_get_kinds ();

  for (guint k = 0; k < kinds->len; k++)
    {
      const SafeguardOfficeKind *kind = kinds->pdata[k];

      if (!safeguard_year_records_withholds (self->records, kind->name, NULL))
        continue;
      for (guint i = 0; i < self->tables->len; i++)
        {
          SafeguardOfficeTable *table = self->tables->pdata[i];

          table->is_left_out |= table->kind == kind;
        }
    }
}

static gpointer
name_place (SafeguardOffice *self, SafeguardCellPlace at)
{
  return (gpointer)safeguard_office_print (self, "%u %u %s\n%s", at.row, at.column, at.file,
                                           at.sheet != NULL ? at.sheet : "");
}

void
safeguard_office_leave_out_guessed_columns (SafeguardOffice *self)
{
  if (self->records->with_guesses == NULL)
    return;

  g_autoptr (GHashTable) guessed = g_hash_table_new (NULL, NULL);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, self->records->with_guesses->columns)
    if (column->certainty == SAFEGUARD_YEAR_GUESSED || column->error.says != NULL)
      g_hash_table_add (guessed, name_place (self, column->at));
  for (guint i = 0; i < self->tables->len; i++)
    {
      const SafeguardOfficeTable *table = self->tables->pdata[i];

      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
        if (column->doubt != NULL
            || g_hash_table_contains (
                guessed, name_place (self, safeguard_office_table_place (table, column))))
          {
            /* As if the mapping said "nothing". */
            column->field = NULL;
            column->doubt = NULL;
            column->is_mapped = TRUE;
          }
    }
}
