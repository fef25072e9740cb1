/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a "no" to another question answers an earlier report of harm. */
#pragma once

#include "safeguard-concern-file-private.h"

/* Whether @entry answers the questions about @worry, and is not a form about some later time. */
gboolean safeguard_concern_is_follow_up (const SafeguardConcernFile *file,
                                         const SafeguardConcernEntry *entry,
                                         const SafeguardWorry *worry);
/* Remembers that @entry's "no" to @fact did not count for @worry, unless it is on a routine form or
 * comes with a report of its own. */
void safeguard_worry_note_unused_answer (const SafeguardConcernFile *file,
                                         SafeguardWorry *worry,
                                         const SafeguardConcernEntry *entry,
                                         guint fact);
/* Says who can give such an answer, if the summary still asks its question. Call it once the rest
 * of @answer is written. */
void safeguard_concern_add_unused_answer_notice (const SafeguardConcernFile *file,
                                                 SafeguardSummaryParts *answer);
