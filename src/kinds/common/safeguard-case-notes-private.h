/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-facts-private.h"

/* Applies the notes and reviews among @events, which are in order, and finishes @fill. Returns the
 * fields of each review that is still needed. (transfer full) */
GPtrArray *safeguard_case_notes_fill (SafeguardFactsFill *fill, const GPtrArray *events);

/* Whether @note follows the harm under review, and so is read only for what is new. */
gboolean safeguard_case_notes_is_on_open_case (SafeguardResult *result, SafeguardEvent *note);
