/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-record-private.h"
#include "safeguard-note-private.h"

/* Stores the events of a dispute's simple file, whose keys have been checked. If it has a note,
 * @risk and @harm receive what safeguard_note_find_risk() found, and the caller frees them. */
gboolean safeguard_dispute_import (SafeguardAreaRecord *record,
                                   const SafeguardNode *root,
                                   SafeguardNote **risk,
                                   GPtrArray **harm,
                                   GError **error);
