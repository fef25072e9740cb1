/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* What a fed concern cannot check, because its source has said that it does not record that work.
 */
#pragma once

#include "safeguard-casework-private.h"
#include "safeguard-plan-private.h"

/* Plain phrases, such as "core groups". They depend on the source, and not on the child's tasks.
 * Returns NULL if there are none, or if @result is not a concern's. (transfer full) */
GStrv safeguard_concern_list_not_checked (SafeguardResult *result);
/* How many of the child's tasks would be open now, but cannot be checked. It is 0 if @result is not
 * a concern's. */
guint safeguard_concern_count_unchecked_tasks (SafeguardResult *result);
/* The finding `not-checked`. (transfer full) (nullable) */
SafeguardFinding *safeguard_concern_find_not_checked (SafeguardResult *result);
/* Passes the source's `not-held` and `held`, if it has any, to @casework. */
void safeguard_concern_read_source_gaps (const SafeguardResult *result,
                                         SafeguardCasework *casework);
