/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* This is apart from the rest of the result, whose private header makes SafeguardTable mean a
 * decision table. */
#include <safeguard/safeguard.h>

#include "safeguard-list-private.h"

/**
 * safeguard_result_find_table:
 * @self: a result
 * @id: the id of a table
 *
 * Finds one of the tables in [method@Result.get_tables].
 *
 * Returns: (transfer none) (nullable): the table, or %NULL if the result has none with that id
 *
 * Since: 1.3
 */
SafeguardTable *
safeguard_result_find_table (SafeguardResult *self, const char *id)
{
  g_return_val_if_fail (SAFEGUARD_IS_RESULT (self), NULL);
  g_return_val_if_fail (id != NULL, NULL);

  GListModel *tables = safeguard_result_get_tables (self);

  for (guint i = 0; tables != NULL && i < g_list_model_get_n_items (tables); i++)
    if (g_str_equal (safeguard_table_get_id (safeguard_list_peek (tables, i)), id))
      return safeguard_list_peek (tables, i);

  return NULL;
}
