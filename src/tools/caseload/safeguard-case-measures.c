/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists a caseload's measures, with the id and name of each and what it counts. */
#include "safeguard-case-measures-private.h"

#include <string.h>

const SafeguardMeasureEntry safeguard_measure_entries[SAFEGUARD_MEASURE_N] = {
    [SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME]
    = {"assessments-in-45-days", "Assessments", "assessments completed in the year", "overdue",
       FALSE, TRUE},
    [SAFEGUARD_MEASURE_ASSESSMENTS_FROM_REFERRAL]
    = {"from-referral", "counted from the referral date", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_CONFERENCES_IN_TIME]
    = {"conferences-in-15-days", "Initial conferences",
       "initial child protection conferences held in the year", "overdue", FALSE, TRUE},
    [SAFEGUARD_MEASURE_CONFERENCES_FROM_NEXT_WORKING_DAY]
    = {"counted-from-next-working-day",
       "counted from the next working day if the enquiry started at a weekend", NULL, NULL, TRUE,
       FALSE},
    [SAFEGUARD_MEASURE_PLANS_REVIEWED]
    = {"plans-reviewed-in-time", "Child protection plans reviewed in time",
       "plans that had been open for three months or more at the end of the year", NULL, FALSE,
       TRUE},
    [SAFEGUARD_MEASURE_PLANS_REVIEWED_SINCE_THEY_BEGAN]
    = {"since-the-plan-began", "counting all reviews since the plan started", NULL, NULL, TRUE,
       FALSE},
    [SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE]
    = {"plan-reviews-not-overdue", "Child protection plans with no review overdue",
       "plans open at the end of the period", "missing a review date in the files", FALSE, FALSE},
    [SAFEGUARD_MEASURE_SECOND_PLANS]
    = {"plans-second-or-later", "Second or later child protection plans",
       "plans that started in the year", "in files that do not give the number of previous plans",
       FALSE, TRUE},
    [SAFEGUARD_MEASURE_ENDED_LONG_PLANS]
    = {"plans-ended-after-two-years", "Child protection plans lasting two years or more",
       "plans that ended in the year", NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_OPEN_LONG_PLANS]
    = {"plans-at-31-march-of-two-years", "Child protection plans open for two years or more",
       "plans open at the end of the year", NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_RE_REFERRALS] = {"re-referrals", "Referred again within 12 months",
                                        "referrals received in the year", NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_RE_REFERRALS_WITHIN_LESS]
    = {"less-than-12-months", "excluding referrals exactly 12 months later", NULL, NULL, TRUE,
       FALSE},
    [SAFEGUARD_MEASURE_RE_REFERRALS_OF_THIS_FILE]
    = {"this-census-file-only", "using only the referrals in these files", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_NO_FURTHER_ACTION]
    = {"referrals-no-further-action", "Referrals with no further action",
       "referrals received in the year", "recorded with an answer that cannot be read", FALSE,
       TRUE},
    [SAFEGUARD_MEASURE_CARE_REVIEWED]
    = {"looked-after-reviewed-in-time", "Looked-after children reviewed in time",
       "children looked after at the end of the year whose first review was due",
       "missing a review date in the files", FALSE, FALSE},
    [SAFEGUARD_MEASURE_CARE_REVIEWS_NOT_OVERDUE]
    = {"care-reviews-not-overdue", "Looked-after children with no review overdue",
       "children looked after at the end of the period", "missing a review date in the files",
       FALSE, FALSE},
    [SAFEGUARD_MEASURE_CARE_VISITED]
    = {"looked-after-visits-not-overdue", "Looked-after children with no visit overdue",
       "children looked after at the end of the year", "in files that do not record visits", FALSE,
       FALSE},
    [SAFEGUARD_MEASURE_THREE_PLACEMENTS]
    = {"three-or-more-placements", "Three or more placements in 12 months",
       "children looked after at the end of the period", "missing some placements in the files",
       FALSE, TRUE},
    [SAFEGUARD_MEASURE_STABLE_PLACEMENTS]
    = {"long-term-placement-stability", "Same placement for two years or more",
       "children under 16 who had been looked after for two and a half years or more",
       "missing a date of birth or an earlier placement in the files", FALSE, TRUE},
    [SAFEGUARD_MEASURE_HEALTH_ASSESSED]
    = {"annual-health-checks", "Annual health assessment completed",
       "children who had been looked after for 12 months or more",
       "not shown in the files as assessed or not assessed", FALSE, TRUE},
    [SAFEGUARD_MEASURE_TEETH_CHECKED]
    = {"dental-checks", "Teeth checked by a dentist",
       "children who had been looked after for 12 months or more",
       "not shown in the files as checked or not checked", FALSE, TRUE},
    [SAFEGUARD_MEASURE_WENT_MISSING]
    = {"missing-from-care", "Looked-after children who went missing",
       "children looked after at any time in the period",
       "not shown in the files as having gone missing or not", FALSE, TRUE},
    [SAFEGUARD_MEASURE_WENT_AWAY]
    = {"away-without-authorisation", "Away from placement without authorisation",
       "children looked after at any time in the period",
       "not shown in the files as having been away or not", FALSE, TRUE},
    [SAFEGUARD_MEASURE_RECENTLY_MISSING]
    = {"missing-in-last-12-months", "In care now, and missing in the last 12 months",
       "children looked after at the end of the period",
       "not shown in the files as having gone missing or not", FALSE, FALSE},
    [SAFEGUARD_MEASURE_RECENTLY_AWAY]
    = {"away-in-last-12-months", "In care now, and away in the last 12 months",
       "children looked after at the end of the period",
       "not shown in the files as having been away or not", FALSE, FALSE},
    [SAFEGUARD_MEASURE_PLAN_VISITS]
    = {"protection-visits", "On a protection plan, seen in the last 4 weeks",
       "children on a child protection plan at the end of the period",
       "in files that do not show their last visit by that date", FALSE, FALSE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_0_TO_14]
    = {"0-to-14-days", "last seen 0 to 14 days ago", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_15_TO_28]
    = {"15-to-28-days", "last seen 15 to 28 days ago", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_29_TO_42]
    = {"29-to-42-days", "last seen 29 to 42 days ago", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_43_TO_84]
    = {"43-to-84-days", "last seen 43 to 84 days ago", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_OVER_84]
    = {"85-days-or-more", "last seen 85 days ago or more", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_NONE]
    = {"no-visit-recorded", "no visit recorded", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_NEED_VISITS]
    = {"child-in-need-visits", "On a child in need plan, seen in the last 4 weeks",
       "children on a child in need plan at the end of the period",
       "in files that do not show their last visit by that date", FALSE, FALSE},
    [SAFEGUARD_MEASURE_NEED_VISITS_0_TO_14]
    = {"0-to-14-days", "last seen 0 to 14 days ago", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_NEED_VISITS_15_TO_28]
    = {"15-to-28-days", "last seen 15 to 28 days ago", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_NEED_VISITS_29_TO_42]
    = {"29-to-42-days", "last seen 29 to 42 days ago", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_NEED_VISITS_43_TO_84]
    = {"43-to-84-days", "last seen 43 to 84 days ago", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_NEED_VISITS_OVER_84]
    = {"85-days-or-more", "last seen 85 days ago or more", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_NEED_VISITS_NONE]
    = {"no-visit-recorded", "no visit recorded", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_CARE_STARTED]
    = {"care-started", "Children who started to be looked after",
       "children who started to be looked after in the period", NULL, FALSE, FALSE},
    [SAFEGUARD_MEASURE_CARE_ENDED]
    = {"care-ended", "Children who ceased to be looked after",
       "children who ceased to be looked after in the period", NULL, FALSE, FALSE},
};

SafeguardMeasureKind
safeguard_measure_find (const char *id)
{
  guint i = 0;

  while (i < SAFEGUARD_MEASURE_N
         && (safeguard_measure_entries[i].is_reading
             || strcmp (safeguard_measure_entries[i].id, id) != 0))
    i++;

  return (SafeguardMeasureKind)i;
}
