/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Appends @events, a NULL-terminated list of JSON strings, to a saved fund. It keeps the layout,
 * and the encoding unless the text needs UTF-8. It drops an incomplete last line. Returns NULL with
 * an error if the text is not JSON. (transfer full) */
GBytes *safeguard_fund_append_to_text (const char *name,
                                       GBytes *text,
                                       const char *const *events,
                                       GError **error);
