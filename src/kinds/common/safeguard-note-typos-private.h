/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises a correction that only fixes a note's typos, and so reports nothing new. */
#pragma once

#include "safeguard-event-private.h"

/* Whether the note @now has nearly the words of its version @old, and was read in the same way. */
gboolean safeguard_note_only_fixes_typos (SafeguardEvent *old, SafeguardEvent *now);
