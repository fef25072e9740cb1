/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The events that each activity count needs the files to cover. */
#include "safeguard-case-activity-private.h"

#include "safeguard-case-care-private.h"

static const SafeguardCaseEvent events[SAFEGUARD_ACTIVITY_N] = {
    [SAFEGUARD_ACTIVITY_REFERRALS] = SAFEGUARD_CASE_EVENT_REFERRALS,
    [SAFEGUARD_ACTIVITY_ASSESSMENTS] = SAFEGUARD_CASE_EVENT_ASSESSMENTS,
    [SAFEGUARD_ACTIVITY_ENQUIRIES] = SAFEGUARD_CASE_EVENT_ENQUIRIES,
    [SAFEGUARD_ACTIVITY_CONFERENCES] = SAFEGUARD_CASE_EVENT_CONFERENCES,
    [SAFEGUARD_ACTIVITY_CARE_STARTED] = SAFEGUARD_CASE_EVENT_CARE_STARTS,
    [SAFEGUARD_ACTIVITY_CARE_ENDED] = SAFEGUARD_CASE_EVENT_CARE_ENDS,
    [SAFEGUARD_ACTIVITY_MISSING_INCIDENTS] = SAFEGUARD_CASE_EVENT_CARE_ENDS,
    [SAFEGUARD_ACTIVITY_AWAY_INCIDENTS] = SAFEGUARD_CASE_EVENT_CARE_ENDS,
    [SAFEGUARD_ACTIVITY_PLANS_BEGUN] = SAFEGUARD_CASE_EVENT_PLAN_STARTS,
    [SAFEGUARD_ACTIVITY_PLANS_ENDED] = SAFEGUARD_CASE_EVENT_PLAN_ENDS,
    [SAFEGUARD_ACTIVITY_PLANS_OPEN] = SAFEGUARD_CASE_EVENT_OPEN_PLANS,
    [SAFEGUARD_ACTIVITY_IN_NEED] = SAFEGUARD_CASE_EVENT_OPEN_CASES,
    [SAFEGUARD_ACTIVITY_LOOKED_AFTER] = SAFEGUARD_CASE_EVENT_OPEN_CARE,
};

SafeguardCaseEvent
safeguard_activity_get_event (SafeguardActivityKind kind)
{
  return events[kind];
}

SafeguardCovered
safeguard_activity_cover (const SafeguardCaseRows *rows,
                          SafeguardActivityKind kind,
                          const SafeguardCaseYear *period)
{
  if (kind == SAFEGUARD_ACTIVITY_MISSING_INCIDENTS)
    return safeguard_care_cover_incidents (rows, SAFEGUARD_CARE_MISSING, period);
  if (kind == SAFEGUARD_ACTIVITY_AWAY_INCIDENTS)
    return safeguard_care_cover_incidents (rows, SAFEGUARD_CARE_AWAY, period);

  return safeguard_case_rows_cover (rows, events[kind], period);
}
