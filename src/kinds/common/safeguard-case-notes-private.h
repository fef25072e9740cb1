/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-facts-private.h"

/* Applies the notes and reviews among @events, which are in order, and finishes @fill. Returns the
 * fields of each review that is still needed. (transfer full) */
GPtrArray *safeguard_case_notes_fill (SafeguardFactsFill *fill, const GPtrArray *events);
