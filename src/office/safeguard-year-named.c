/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-year-records-private.h"

/* Files out of memory, whose names a caller may leave out. */

SafeguardYearRecords *
safeguard_year_records_read_named (GBytes *const *files, const char *const *names, GError **error)
{
  g_autoptr (GPtrArray) numbered = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; files[i] != NULL; i++)
    g_ptr_array_add (numbered, g_strdup_printf ("file %u", i + 1));
  if (names != NULL && g_strv_length ((char **)names) != numbered->len)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                           "found %u names, expected one for each file, of which there are %u",
                           g_strv_length ((char **)names), numbered->len);
      return NULL;
    }
  g_ptr_array_add (numbered, NULL);

  return safeguard_year_records_read (
      files, names != NULL ? names : (const char *const *)numbered->pdata, error);
}
