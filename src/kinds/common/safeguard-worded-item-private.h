/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Items whose labels and owners come from `record-steps` in the packs. For @values, see
 * safeguard_step_wording_fill(). */
#pragma once

#include "safeguard-plan-private.h"

/* (transfer full) (nullable) */
char *safeguard_plan_word_step (const SafeguardPlan *plan,
                                const char *step,
                                const char *key,
                                const char *const *values);
/* The wording for a due date that is today. */
const char *safeguard_plan_peek_due_today (const SafeguardPlan *plan);
/* Adds an item for @step. The packs give the labels that @parts lacks, and its owner. */
SafeguardChecklistItem *safeguard_plan_add_worded (SafeguardPlan *plan,
                                                   const char *step,
                                                   const char *const *values,
                                                   SafeguardItemParts parts);
/* Puts the items from position @first in the `order` of their steps. Equal ones stay as they are.
 */
void safeguard_plan_sort_worded (SafeguardPlan *plan, guint first);
/* The source of the advice to call 999. (transfer full) (nullable) */
GListModel *safeguard_plan_cite_emergency (const SafeguardPlan *plan);
