/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Whether the records show that a completed action was late. Minutes often say that an action is
 * done but not when, and their own date then shows only that it had been done by then. */
#pragma once

#include "safeguard-year-records-private.h"

/* The entries in all stored records that bear on when each action was done. (transfer full) */
GHashTable *safeguard_action_entries_new (const SafeguardYearRecords *records);
/* Whether @action, which has the reference @ref in its record, may have been either on time or
 * late. @is_completed is FALSE if it was only moderated or signed off. */
gboolean safeguard_action_timing_is_unknown (GHashTable *entries,
                                             const SafeguardYearAction *action,
                                             const char *ref,
                                             gboolean is_completed);
