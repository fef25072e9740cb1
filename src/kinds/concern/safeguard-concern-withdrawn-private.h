/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A record that was started for a note which has been withdrawn, such as one on the wrong pupil. */
#pragma once

#include "safeguard-plan-private.h"

#define SAFEGUARD_STEP_CHECK_WITHDRAWN "check-withdrawn-note"

/* Adds a task for each withdrawn note that suggested danger or harm, if nothing has replaced it. A
 * note on the wrong child has one only for danger. Returns whether any such task is open. */
gboolean safeguard_concern_check_withdrawn_notes (SafeguardPlan *plan);
/* If the record reports nothing else, gives the whole answer and returns TRUE. There is nothing to
 * do if the record was started for a note about another child. Otherwise, one task asks. */
gboolean safeguard_concern_propose_withdrawn (SafeguardPlan *plan);
