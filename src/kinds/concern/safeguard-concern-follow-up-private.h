/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Decides whether a "no" to another question answers an earlier report of harm. */
#pragma once

#include "safeguard-concern-file-private.h"

/* Whether @worry is a judgement of possible harm, which any later answer can narrow. */
static inline gboolean
safeguard_worry_is_broad_judgement (const SafeguardWorry *worry)
{
  return g_strcmp0 (worry->details.duty, SAFEGUARD_DUTY_POSSIBLE_HARM) == 0;
}

/* Whether @entry answers the questions about @worry, and is not a form about some later time. */
gboolean safeguard_concern_is_follow_up (const SafeguardConcernFile *file,
                                         const SafeguardConcernEntry *entry,
                                         const SafeguardWorry *worry);

/* Which earlier days' reports of harm can be affected by a form's "no" to another question. */
typedef enum
{
  SAFEGUARD_REACHES_ANY,
  SAFEGUARD_REACHES_OPEN,   /* those that have had no response */
  SAFEGUARD_REACHES_UNSENT, /* the same, until social care has them */
  SAFEGUARD_REACHES_NONE,
} SafeguardFormReach;

SafeguardFormReach safeguard_concern_find_reach (const SafeguardConcernFile *file,
                                                 const SafeguardConcernEntry *entry);
/* Returns FALSE only if @worry is in a group, and such a "no" would do no more than revise it. */
gboolean safeguard_worry_is_in_reach (const SafeguardConcernFile *file,
                                      const SafeguardWorry *worry,
                                      SafeguardFormReach reach);
/* Makes later answers look at @worry again. Call it whenever a worry is added or changes. */
void safeguard_worry_note_change (SafeguardConcernFile *file, SafeguardWorry *worry);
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
