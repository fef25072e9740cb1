/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Rejects old Excel workbooks (.xls) in a build without FreeXL. */
#include "safeguard-xls-private.h"

#include "safeguard-error-private.h"

GPtrArray *
safeguard_xls_read (GBytes *bytes, GError **error)
{
  safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                       "this build of libsafeguard does not read old Excel workbooks (.xls), so "
                       "save this file as .xlsx");

  return NULL;
}
