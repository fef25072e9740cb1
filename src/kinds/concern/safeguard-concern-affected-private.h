/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the worries that an answer must look at.
 *
 * Most answers on a form change nothing, and trying each on every worry would take quadratic time.
 * The search must find every worry that apply_answer() could change or give a notice about. */
#pragma once

#include "safeguard-concern-follow-up-private.h"

/* The answer that is being applied, and what all of its entry's answers have in common. */
typedef struct
{
  SafeguardConcernEntry *entry;
  gboolean is_ending;
  gboolean skips_revisions; /* of the groups whose meaning stays the same */
  SafeguardFormReach reach;

  guint number; /* higher for each answer */
  guint fact;
  SafeguardTruth truth;
  gboolean is_outcome, needs_notice;
} SafeguardConcernAnswer;

/* The position of the next worry, from @from on, that @answer must look at. */
guint safeguard_concern_find_affected (SafeguardConcernFile *file,
                                       const SafeguardConcernAnswer *answer,
                                       guint from);

/* --- the rules in safeguard-concern-answers.c that the search needs */

/* @alone is the first answer to @fact by itself. */
gboolean safeguard_worry_can_take_back (const SafeguardConcernFile *file,
                                        const SafeguardWorry *worry,
                                        int fact,
                                        const SafeguardFirstAnswer *alone,
                                        SafeguardTruth truth);
gboolean safeguard_worry_needs_denial_notice (const SafeguardWorry *worry);
