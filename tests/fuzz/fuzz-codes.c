/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes, as a council's codes file and then as a cell in each coded column. A draft of the
 * codes can always be read back. */
#include "fuzz.h"

#include <string.h>

#include "safeguard-table-codes-private.h"

static void
read_as_cells (SafeguardTableCodes *codes, const char *text)
{
  g_autoptr (GList) columns = g_hash_table_get_values (codes->columns);
  g_autoptr (GString) meanings = g_string_new (NULL);
  g_autoptr (GPtrArray) local = g_ptr_array_new ();

  for (const GList *link = columns; link != NULL; link = link->next)
    safeguard_table_codes_read (codes, link->data, text, meanings, local);
  safeguard_table_codes_count (codes, local, "A", &(SafeguardCaseSpot){"table.csv", 2, 2});
  for (guint i = 0; i < local->len; i++)
    if (!((const SafeguardCodedValue *)local->pdata[i])->column->is_setting)
      g_free (safeguard_coded_value_describe (local->pdata[i], NULL));
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (SafeguardCaseRows) rows = safeguard_case_rows_new (NULL);
  g_autoptr (SafeguardCaseRows) again = safeguard_case_rows_new (NULL);
  g_autoptr (GBytes) bytes = g_bytes_new (data, size);
  g_autoptr (GError) error = NULL;
  g_autofree char *text = g_utf8_make_valid (size > 0 ? (const char *)data : "", (gssize)size);

  if (!safeguard_case_rows_read_codes (rows, SAFEGUARD_CODES_FILE, bytes, &error))
    g_assert_true (error->domain == SAFEGUARD_ERROR);
  read_as_cells (safeguard_case_rows_get_codes (rows), text);

  char *draft = safeguard_table_codes_draft (rows->codes, NULL);
  g_autoptr (GBytes) drafted = g_bytes_new_take (draft, strlen (draft));

  g_assert_true (safeguard_case_rows_read_codes (again, SAFEGUARD_CODES_FILE, drafted, NULL));

  return 0;
}
