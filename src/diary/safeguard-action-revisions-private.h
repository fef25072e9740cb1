/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Saves a calendar from evaluating a record again for each entry about an agreed action. */
#pragma once

#include "area/safeguard-area-private.h"

/* Flags each entry of the result's log that is about an action, and leaves it with any calendar
 * event that it had. (transfer full) */
gboolean *safeguard_action_revisions_find_harmless (SafeguardResult *result);
/* Adds to @out the diary entries that a review's actions had before they ended uncompleted.
 * @record is a GRefString. */
void safeguard_action_revisions_list_lapsed (char *record, SafeguardResult *result, GPtrArray *out);
