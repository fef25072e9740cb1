/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A table of counts that is published with its totals. It has @n_rows + 1 by @n_columns + 1 cells,
 * stored row by row. The last row and the last column are the totals. */
typedef struct
{
  guint n_rows;
  guint n_columns;
  gint64 *counts;
  gboolean *suppressed;
} SafeguardCountTable;

SafeguardCountTable *safeguard_count_table_new (guint n_rows, guint n_columns);
void safeguard_count_table_free (SafeguardCountTable *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCountTable, safeguard_count_table_free)

static inline guint
safeguard_count_table_at (const SafeguardCountTable *self, guint row, guint column)
{
  return row * (self->n_columns + 1) + column;
}

/* Fills in the totals. Call it once. */
void safeguard_count_table_add_up (SafeguardCountTable *self);
/* Applies safeguard_disclosure_suppress() to the table. Cells that are already suppressed stay
 * suppressed, and are protected too. */
void safeguard_count_table_suppress (SafeguardCountTable *self, gint64 threshold);
