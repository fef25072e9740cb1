/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-event-private.h"

#define SAFEGUARD_FIELD_NOTE_CHECKSUM "note-checksum"

/* Identifies the text of @note. A review stores it, so that a rejection does not apply to words
 * that a correction has added. (transfer full) */
char *safeguard_note_get_checksum (SafeguardEvent *note);
