/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a business unit's workbooks and CSV files from memory, for its year and yearly report. */
#include "safeguard-office-files-private.h"
#include "safeguard-issue-private.h"

SafeguardYearRecords *
safeguard_year_records_read_named (GBytes *const *files,
                                   const char *const *names,
                                   SafeguardCatalogue *catalogue,
                                   GError **error)
{
  g_autoptr (GPtrArray) numbered = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; files[i] != NULL; i++)
    g_ptr_array_add (numbered, g_strdup_printf ("file %u", i + 1));
  if (names != NULL && g_strv_length ((char **)names) != numbered->len)
    {
      g_autofree char *message
          = g_strdup_printf ("the number of names (%u) does not match the number of files (%u)",
                             g_strv_length ((char **)names), numbered->len);
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_WRONG_VALUE, NULL, message, "Give one name for each file.");

      safeguard_error_set_issue (error, issue);
      return NULL;
    }

  g_autoptr (GPtrArray) given = safeguard_office_files_new ();

  for (guint i = 0; files[i] != NULL; i++)
    safeguard_office_files_add (given, SAFEGUARD_OFFICE_FILE_RECORDS, NULL, files[i],
                                names != NULL ? names[i] : numbered->pdata[i], "");

  return safeguard_office_files_read_records (given, FALSE, catalogue, error);
}
