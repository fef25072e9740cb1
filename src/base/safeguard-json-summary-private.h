/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-json-private.h"

/* The SafeguardSummary of an answer is kept with its JSON, so that nobody has to read it back. */

/* Call this before writing a member. It keeps @summary only if that member is of the outermost
 * object. */
void safeguard_json_keep_summary (SafeguardJson *self, gpointer summary);
/* The last one that was kept, or NULL. (transfer none) */
gpointer safeguard_json_peek_summary (SafeguardJson *self);
