/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Saves a calendar from evaluating a record again for each entry about an agreed action. */
#pragma once

#include "safeguard-result-private.h"

/* @lengths has revisions of the result's log, shortest first. This removes each that an entry about
 * an action ended, if a longer one or @result itself has all of its calendar events. */
void safeguard_action_revisions_remove_repeats (SafeguardResult *result, GArray *lengths);
/* Adds to @out the diary entries that a review's actions had before they ended uncompleted. It
 * leaves out any that only an earlier revision can give. @record is a GRefString. */
void safeguard_action_revisions_list_lapsed (char *record, SafeguardResult *result, GPtrArray *out);
