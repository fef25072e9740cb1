/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the worries that pass a test, without testing every worry again for each entry.
 *
 * A search remembers the worries that failed. It tests one again only after that worry has changed
 * or a task has been resumed. So nothing else may turn a failure into a pass. */
#pragma once

#include "safeguard-concern-file-private.h"

typedef gboolean (*SafeguardWorryTest) (SafeguardConcernFile *file,
                                        const SafeguardWorry *worry,
                                        guint fact);

/* The position of the first worry that passes, from @from and before @end, or @end if none does.
 * It leaves out the followers in a group. @end must not be more than the number of worries. */
guint safeguard_concern_find_next_worry (
    SafeguardConcernFile *file, SafeguardWorryTest test, guint fact, guint from, guint end);
/* The position of the last worry that passes, or the number of worries if none does. */
guint
safeguard_concern_find_last_worry (SafeguardConcernFile *file, SafeguardWorryTest test, guint fact);
/* Makes every search test @worry again. */
void safeguard_concern_retest_worry (SafeguardConcernFile *file, SafeguardWorry *worry);
void safeguard_concern_clear_searches (SafeguardConcernFile *file);
