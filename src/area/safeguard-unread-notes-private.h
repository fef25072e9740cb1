/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Limits the notes that an evaluation has to read, because they were stored without a reading. */
#pragma once

#include "safeguard-area-record-private.h"

/* Fails with TOO_LARGE if @events, from @record, have too many such notes. The error reports any
 * danger that a quick search finds. */
gboolean safeguard_unread_notes_check (SafeguardAreaRecord *record,
                                       SafeguardPolicy *policy,
                                       const GPtrArray *events,
                                       GError **error);
