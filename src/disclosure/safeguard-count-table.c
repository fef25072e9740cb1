/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds totals to a table of counts, and suppresses its small numbers. */
#include "safeguard-count-table-private.h"

#include "safeguard-disclosure-model-private.h"

SafeguardCountTable *
safeguard_count_table_new (guint n_rows, guint n_columns)
{
  SafeguardCountTable *self = g_new (SafeguardCountTable, 1);
  gsize n = (gsize)(n_rows + 1) * (n_columns + 1);

  *self = (SafeguardCountTable){n_rows, n_columns, g_new0 (gint64, n), g_new0 (gboolean, n)};

  return self;
}

void
safeguard_count_table_free (SafeguardCountTable *self)
{
  g_free (self->counts);
  g_free (self->suppressed);
  g_free (self);
}

void
safeguard_count_table_add_up (SafeguardCountTable *self)
{
  for (guint row = 0; row < self->n_rows; row++)
    for (guint column = 0; column < self->n_columns; column++)
      {
        gint64 count = self->counts[safeguard_count_table_at (self, row, column)];

        self->counts[safeguard_count_table_at (self, row, self->n_columns)] += count;
        self->counts[safeguard_count_table_at (self, self->n_rows, column)] += count;
        self->counts[safeguard_count_table_at (self, self->n_rows, self->n_columns)] += count;
      }
}

/* Adds a sum for each row, or for each column. A cell has opposite signs in its two sums. */
static void
add_sums (const SafeguardCountTable *self,
          SafeguardDisclosure *model,
          const guint *ids,
          gboolean of_rows)
{
  guint n_sums = of_rows ? self->n_rows : self->n_columns;
  guint n_terms = of_rows ? self->n_columns : self->n_rows;

  for (guint i = 0; i <= n_sums; i++)
    {
      for (guint j = 0; j <= n_terms; j++)
        safeguard_disclosure_add_term (
            model, ids[safeguard_count_table_at (self, of_rows ? i : j, of_rows ? j : i)],
            ((i == n_sums) != (j == n_terms)) == of_rows ? 1 : -1);
      safeguard_disclosure_end_sum (model);
    }
}

void
safeguard_count_table_suppress (SafeguardCountTable *self, gint64 threshold)
{
  guint n_cells = (self->n_rows + 1) * (self->n_columns + 1);
  gboolean rows_are_hubs = self->n_rows < self->n_columns;
  g_autoptr (SafeguardDisclosure) model = safeguard_disclosure_new ((guint)threshold);
  g_autofree guint *ids = g_new (guint, n_cells);

  for (guint i = 0; i < n_cells; i++)
    {
      ids[i] = safeguard_disclosure_add_count (model, self->counts[i], SAFEGUARD_RANK_PART);
      if (self->suppressed[i])
        safeguard_disclosure_hide (model, ids[i]);
    }
  add_sums (self, model, ids, rows_are_hubs);

  guint n_hubs = model->sums->len;

  add_sums (self, model, ids, !rows_are_hubs);
  model->n_leaves = model->sums->len - n_hubs;
  safeguard_disclosure_suppress (model);
  for (guint i = 0; i < n_cells; i++)
    self->suppressed[i] = safeguard_disclosure_is_hidden (model, ids[i]);
}
