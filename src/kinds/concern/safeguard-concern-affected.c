/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the worries that an answer must look at.
 *
 * Most answers on a form change nothing, and trying each on every worry would take quadratic time.
 * The search must find every worry that apply_answer() could change or give a notice about. */
#include "safeguard-concern-internal.h"

static gboolean
may_change (SafeguardConcernFile *file,
            const SafeguardWorry *worry,
            guint fact,
            SafeguardTruth truth)
{
  SafeguardTruth old = safeguard_concern_get_truth (worry->details.facts, (int)fact);

  if (worry->details.facts == NULL || old == truth)
    return FALSE;
  if (safeguard_concern_is_outcome (file, fact))
    return TRUE;
  if (old == SAFEGUARD_TRUTH_PRESENT)
    return safeguard_worry_can_take_back (
        file, worry, (int)fact, safeguard_concern_answer_fact (file, fact, worry->details.age),
        truth);

  gboolean needs_follow_up = truth == SAFEGUARD_TRUTH_ABSENT && (int)fact != file->danger
                             && worry->report.meaning.severity >= SAFEGUARD_SEVERITY_POSSIBLE_HARM;

  return !needs_follow_up || !safeguard_case_report_is_history (&worry->report);
}

static gboolean
may_become_unknown (SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact)
{
  return may_change (file, worry, fact, SAFEGUARD_TRUTH_UNKNOWN);
}

static gboolean
may_become_absent (SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact)
{
  return may_change (file, worry, fact, SAFEGUARD_TRUTH_ABSENT);
}

static gboolean
may_take_denial (SafeguardConcernFile *file,
                 const SafeguardWorry *worry,
                 guint fact,
                 SafeguardFormReach reach)
{
  return may_become_absent (file, worry, fact)
         && (safeguard_concern_get_truth (worry->details.facts, (int)fact)
                 == SAFEGUARD_TRUTH_PRESENT
             || safeguard_worry_is_in_reach (file, worry, reach));
}

static gboolean
may_take_denial_if_open (SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact)
{
  return may_take_denial (file, worry, fact, SAFEGUARD_REACHES_OPEN);
}

static gboolean
may_take_denial_if_unsent (SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact)
{
  return may_take_denial (file, worry, fact, SAFEGUARD_REACHES_UNSENT);
}

static gboolean
may_take_routine_denial (SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact)
{
  return may_take_denial (file, worry, fact, SAFEGUARD_REACHES_NONE);
}

static gboolean
may_become_present (SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact)
{
  return may_change (file, worry, fact, SAFEGUARD_TRUTH_PRESENT);
}

/* An answer also gets a notice if it is timed before a report on the same day. */
static gboolean
may_need_notice (SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact)
{
  if (safeguard_concern_get_truth (worry->details.facts, (int)fact) != SAFEGUARD_TRUTH_PRESENT
      || safeguard_concern_is_outcome (file, fact))
    return FALSE;
  return safeguard_worry_needs_denial_notice (worry)
         || worry->entry->entry.at.day >= file->casework->at.day;
}

static gboolean
is_emergency (SafeguardConcernFile *file, const SafeguardWorry *worry, guint fact)
{
  return safeguard_worry_is (worry, SAFEGUARD_REPORT_EMERGENCY);
}

static SafeguardWorryTest
choose_test (const SafeguardConcernFile *file, const SafeguardConcernAnswer *answer)
{
  static const SafeguardWorryTest tests[] = {[SAFEGUARD_TRUTH_UNKNOWN] = may_become_unknown,
                                             [SAFEGUARD_TRUTH_ABSENT] = may_become_absent,
                                             [SAFEGUARD_TRUTH_PRESENT] = may_become_present};
  static const SafeguardWorryTest denials[]
      = {[SAFEGUARD_REACHES_ANY] = may_become_absent,
         [SAFEGUARD_REACHES_OPEN] = may_take_denial_if_open,
         [SAFEGUARD_REACHES_UNSENT] = may_take_denial_if_unsent,
         [SAFEGUARD_REACHES_NONE] = may_take_routine_denial};
  gboolean needs_follow_up = answer->truth == SAFEGUARD_TRUTH_ABSENT && !answer->is_outcome
                             && (int)answer->fact != file->danger;

  return needs_follow_up ? denials[answer->reach] : tests[answer->truth];
}

guint
safeguard_concern_find_affected (SafeguardConcernFile *file,
                                 const SafeguardConcernAnswer *answer,
                                 guint from)
{
  const SafeguardConcernEntry *note = answer->entry->reviews;
  guint fact = answer->fact, next = file->worries->len;

  if (from >= next)
    return from;
  next = safeguard_concern_find_next_worry (file, choose_test (file, answer), fact, from, next);
  if (answer->is_ending)
    next = safeguard_concern_find_next_worry (file, is_emergency, fact, from, next);
  for (const SafeguardWorry *own = note != NULL ? note->worries : NULL; own != NULL;
       own = own->next)
    if (own->position >= from)
      next = MIN (next, own->position);
  if (answer->needs_notice || next == from || !safeguard_facts_is_known (file->signs, fact))
    return next;
  return safeguard_concern_find_next_worry (file, may_need_notice, fact, from, next);
}
