/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out whose immediate action is done, when several owners have one in the same words. */
#pragma once

#include "safeguard-rapid-review-private.h"

/* It has only those actions, and borrows the review's events. */
struct _SafeguardSharedActions
{
  GHashTable *done;  /* from the event that agreed an action to a completion in words, or to NULL */
  GHashTable *meant; /* from a completion in those words to the action's event, or to NULL */
  GHashTable *by_words; /* the actions for each wording */
};

SafeguardSharedActions *safeguard_shared_actions_new (const SafeguardRapidReview *review);
void safeguard_shared_actions_free (SafeguardSharedActions *self);
/* Adds a warning for words that ended nothing, while several of their actions are still open. */
void safeguard_shared_actions_warn (const SafeguardSharedActions *self,
                                    const SafeguardRapidReview *review);
