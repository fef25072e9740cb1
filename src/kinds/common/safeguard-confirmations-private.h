/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Facts that were confirmed from a note that has since been retracted or corrected. They still
 * count, because the note may only have been entered again, and a task asks if they are true. */
#pragma once

#include "safeguard-plan-private.h"

/* Applies the answers to the history of a new @result. Call it before the facts are read. */
void safeguard_confirmations_read (SafeguardResult *result);
/* Adds a task for each such note. Call it once the plan has its status and its answer. */
void safeguard_confirmations_propose (SafeguardPlan *plan);
/* Adds the form for each note that still needs an answer. */
void safeguard_confirmations_add_steps (SafeguardResult *result, GPtrArray *out);
