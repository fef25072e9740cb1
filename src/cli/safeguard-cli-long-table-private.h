/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cli-page-private.h"

/* Pages that may be too long to keep in memory. @stream is the one that the page was opened for.
 * safeguard_page_close() reports a failed write. */

/* Writes out the text so far, if there is a lot of it. */
void safeguard_page_drain (SafeguardPage *self, FILE *stream);

/* (transfer full) */
typedef JsonObject *(*SafeguardMakeRow) (guint position, gconstpointer data);
/* Like safeguard_page_table(), but makes each row when it is needed, and drains the page. */
void safeguard_page_long_table (SafeguardPage *self,
                                FILE *stream,
                                const char *heading,
                                const SafeguardColumn *columns,
                                guint n_rows,
                                SafeguardMakeRow make_row,
                                gconstpointer data);
