/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds whether someone had acted on a report before an answer was entered, whatever its date. */
#pragma once

#include "safeguard-concern-file-private.h"

/* The entries whose events are in the default rules' @list, in the order of entry. Returns NULL if
 * there are none. (transfer container) */
GPtrArray *safeguard_concern_list_actions (const SafeguardConcernFile *file, const char *list);
/* Whether one of @actions is about @worry, and was entered before @answer. @answer is NULL for one
 * that is still to come. */
gboolean safeguard_worry_was_acted_on (const SafeguardConcernFile *file,
                                       const SafeguardWorry *worry,
                                       const GPtrArray *actions,
                                       const SafeguardConcernEntry *answer);
/* When the first such action was entered, or @limit if there was none before that. */
guint safeguard_worry_find_action (const SafeguardConcernFile *file,
                                   const SafeguardWorry *worry,
                                   const GPtrArray *actions,
                                   guint limit);
/* The entry that a value of `covers` names, or NULL. */
SafeguardConcernEntry *safeguard_concern_find_covered (const SafeguardConcernFile *file,
                                                       const SafeguardNode *id);
/* The report that @event names in `covers`, or NULL unless it names exactly one. */
const SafeguardCaseEntry *safeguard_concern_find_only_covered (const SafeguardConcernFile *file,
                                                               SafeguardEvent *event);
