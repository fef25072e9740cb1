/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-caseload-private.h"

#include "safeguard-cli-append-private.h"

/* Where the command is built without libxlsxwriter. */

gboolean
safeguard_cli_caseload_write_workbook (const char *path,
                                       SafeguardCaseload *caseload,
                                       const SafeguardCaseload *before,
                                       JsonObject *published,
                                       GError **error)
{
  return safeguard_held_file_refuse (path,
                                     "this command was built without libxlsxwriter, and writes no "
                                     "workbook: --csv gives each of its lists",
                                     error);
}
