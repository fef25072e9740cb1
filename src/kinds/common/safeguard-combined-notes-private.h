/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-notes-private.h"

/* These take settled notes, and the @facts that are confirmed. */

/* The facts in @note that a person still has to confirm or reject. (transfer container) */
GPtrArray *safeguard_note_list_open (const SafeguardNotes *note, const SafeguardFacts *facts);
/* Several @notes as one. A rejection applies only to its own note. (transfer full) */
SafeguardNotes *safeguard_notes_combine (const GPtrArray *notes, const SafeguardFacts *facts);
