/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Replaces the coded cells in a row of the dataset with their meanings, before anything reads them.
 */
#include "safeguard-case-dataset-private.h"

#include "safeguard-cell-private.h"
#include "safeguard-list-private.h"

typedef struct
{
  guint place;
  SafeguardCaseField field;
  SafeguardCodedColumn *column;
  GString *meanings; /* in the current row */
} Coded;

static void
clear_coded (gpointer data)
{
  g_string_free (((Coded *)data)->meanings, TRUE);
}

/* If no row has this column, the council does not record it. Returns -1 if the table has none. */
static int
find_optional_column (const SafeguardDatasetTable *self)
{
  return self->roles[self->kind == SAFEGUARD_DATASET_CLA_HEALTH     ? SAFEGUARD_DATASET_ROLE_DETAIL
                     : self->kind == SAFEGUARD_DATASET_INVOLVEMENTS ? SAFEGUARD_DATASET_ROLE_TYPE
                                                                    : SAFEGUARD_DATASET_ROLE_SEEN];
}

static gboolean
find_recorded (SafeguardDatasetTable *self, guint first, GError **error)
{
  int column = find_optional_column (self);

  if (column < 0)
    return TRUE;
  for (; !self->is_recorded && safeguard_extract_get_n_rows (self->extract) > 0; first = 0)
    {
      for (guint i = first; i < safeguard_extract_get_n_rows (self->extract); i++)
        self->is_recorded |= safeguard_cell_read (
                                 safeguard_extract_field (
                                     safeguard_extract_get_row (self->extract, i), (guint)column))
                                 .length
                             > 0;
      if (!self->is_recorded && !safeguard_extract_read_on (self->extract, error))
        return FALSE;
    }

  return safeguard_extract_start_again (self->extract, error);
}

gboolean
safeguard_dataset_table_find_codes (SafeguardDatasetTable *self,
                                    SafeguardCaseRows *rows,
                                    GError **error)
{
  const SafeguardTableCodes *codes = safeguard_case_rows_get_codes (rows);
  SafeguardDatasetKind kind;
  guint place = (guint)safeguard_dataset_find_headings (self->extract, &kind);
  const SafeguardExtractRow *headings = safeguard_extract_get_row (self->extract, place);

  self->coded = g_array_new (FALSE, FALSE, sizeof (Coded));
  g_array_set_clear_func (self->coded, clear_coded);
  self->local = g_ptr_array_new ();
  self->cells = g_ptr_array_new ();
  for (guint i = 0; i < headings->n_held; i++)
    {
      const SafeguardDatasetColumn *own = safeguard_dataset_find_column (kind, headings->held[i]);

      if (own == NULL)
        continue;

      g_autofree char *heading
          = g_strjoin ("_", safeguard_dataset_get_schema (kind)->prefix, own->name, NULL);
      SafeguardCodedColumn *column = g_hash_table_lookup (codes->columns, heading);

      if (column == NULL || column->is_setting)
        continue;
      column->table = safeguard_dataset_get_schema (kind)->name;
      g_array_append_vals (self->coded, &(Coded){i, own->field, column, g_string_new (NULL)}, 1);
    }

  return find_recorded (self, place + 1, error);
}

const SafeguardExtractRow *
safeguard_dataset_table_decode (SafeguardDatasetTable *self,
                                SafeguardCaseRows *rows,
                                const SafeguardExtractRow *row)
{
  self->written = row;
  if (self->coded->len == 0)
    return row;
  g_ptr_array_set_size (self->local, 0);
  g_ptr_array_set_size (self->cells, 0);
  for (guint i = 0; i < row->n_held; i++)
    g_ptr_array_add (self->cells, (gpointer)row->held[i]);
  SAFEGUARD_ARRAY_FOREACH (Coded, coded, self->coded)
    {
      safeguard_table_codes_read (rows->codes, coded->column,
                                  safeguard_extract_field (row, coded->place),
                                  g_string_truncate (coded->meanings, 0), self->local);
      if (coded->place < row->n_held)
        self->cells->pdata[coded->place] = coded->meanings->str;
    }
  self->decoded = *row;
  self->decoded.held = (const char **)self->cells->pdata;

  return &self->decoded;
}

const char *
safeguard_dataset_table_get_meaning (const SafeguardDatasetTable *self, SafeguardCaseField field)
{
  SAFEGUARD_ARRAY_FOREACH (const Coded, coded, self->coded)
    if (coded->field == field)
      return coded->meanings->str;

  return "";
}
