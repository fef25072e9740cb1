/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-workbook-private.h"

/* Excel 97-2003 workbooks (.xls). */

/* Returns each SafeguardSheet with its cells, but without formulas or formatting. Returns NULL with
 * TOO_LARGE, or with WRONG_VALUE if the file cannot be read or this build has no FreeXL.
 * (transfer full) */
GPtrArray *safeguard_xls_read (GBytes *bytes, GError **error);
