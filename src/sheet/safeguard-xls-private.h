/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-extract-private.h"
#include "safeguard-workbook-private.h"

/* Excel 97-2003 workbooks (.xls). */

/* Whether a file begins as one does, and is not a newer workbook with a password. */
static inline gboolean
safeguard_xls_may_be (GBytes *bytes)
{
  gsize length;
  const char *data = g_bytes_get_data (bytes, &length);

  return length >= 4 && memcmp (data, "\xd0\xcf\x11\xe0", 4) == 0
         && !safeguard_extract_is_encrypted (data, length);
}

/* Returns each SafeguardSheet with its cells, but without formulas or formatting. Returns NULL with
 * TOO_LARGE, or with WRONG_VALUE if the file cannot be read or this build has no FreeXL.
 * (transfer full) */
GPtrArray *safeguard_xls_read (GBytes *bytes, GError **error);
