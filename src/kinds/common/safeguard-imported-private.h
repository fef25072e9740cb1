/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-acts-private.h"
#include "safeguard-area-transfer-private.h"
#include "safeguard-plan-private.h"

/* The event "imported". */

/* If @procedure is NULL, the stages are those of a concern. (transfer full) */
SafeguardFields *safeguard_imported_describe (const SafeguardProcedure *procedure);
/* Replaces each "imported" in the result's history with the event that begins its stage. */
void safeguard_imported_read (SafeguardResult *result, const SafeguardProcedure *procedure);
/* The event that began the latest imported stage, or NULL. */
SafeguardEvent *safeguard_imported_find (SafeguardResult *result);
/* Whether the latest import is at a later stage than the one with the id @stage. */
gboolean safeguard_imported_is_after (SafeguardResult *result,
                                      const SafeguardProcedure *procedure,
                                      const char *stage);
/* Whether the import was recorded by the end of @due, so that it does not show a duty was done. */
gboolean safeguard_imported_is_before_due (SafeguardEvent *start, SafeguardDayNumber due);
/* Marks the items of earlier stages as not recorded. @part is the procedure's ruling, or NULL. */
void safeguard_imported_end_stages (SafeguardPlan *plan, gconstpointer part);
/* Removes the overdue clocks of those items from the result's parts. Call it last in evaluate(). */
void safeguard_imported_remove_breaches (SafeguardResult *result);
