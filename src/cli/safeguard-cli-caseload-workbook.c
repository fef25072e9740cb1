/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-caseload-private.h"

#include "safeguard-cli-append-private.h"
#include "safeguard-cli-output-private.h"

/* The workbook of a caseload, saved. */

gboolean
safeguard_cli_caseload_write_workbook (const char *path,
                                       const GPtrArray *periods,
                                       const GPtrArray *befores,
                                       guint threshold,
                                       GError **error)
{
  g_autoptr (GError) cause = NULL;

  if (!safeguard_cli_check_workbook_place (path, error))
    return FALSE;

  g_autoptr (GBytes) book
      = safeguard_case_periods_to_workbook (periods, befores, threshold, &cause);

  if (book != NULL)
    return safeguard_cli_save (path, book, threshold > 0 ? 0666 : 0600, error);

  g_autofree char *why = g_strconcat (cause->message, "; --csv gives each of its lists", NULL);

  return safeguard_held_file_refuse (path, why, error);
}
