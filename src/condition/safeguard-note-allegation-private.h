/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A note never accuses anybody, because the reader often mistakes a witness for a suspect. */
#pragma once

#include "safeguard-notes-private.h"

/* Whether the settled @notes, which may be NULL, suggest an allegation against someone who works
 * with children, and nobody has confirmed it. safeguard_notes_describe() leaves that out. */
gboolean safeguard_notes_assume_allegation (const SafeguardNotes *notes);
