/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists a caseload's measures, with the id and name of each and what it counts. */
#include "safeguard-case-measures-private.h"

#include <string.h>

const SafeguardMeasureEntry safeguard_measure_entries[SAFEGUARD_MEASURE_N] = {
    [SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME] = {.id = "assessments-in-45-days",
                                               .name = "Assessments",
                                               .of = "assessments completed in the year",
                                               .without = "overdue",
                                               .published = TRUE},
    [SAFEGUARD_MEASURE_ASSESSMENTS_FROM_REFERRAL]
    = {.id = "from-referral", .name = "counted from the referral date", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_CONFERENCES_IN_TIME]
    = {.id = "conferences-in-15-days",
       .name = "Initial conferences",
       .of = "initial child protection conferences held in the year",
       .without = "overdue",
       .published = TRUE},
    [SAFEGUARD_MEASURE_CONFERENCES_FROM_NEXT_WORKING_DAY]
    = {.id = "counted-from-next-working-day",
       .name = "counted from the next working day if the enquiry started at a weekend",
       .is_reading = TRUE},
    [SAFEGUARD_MEASURE_PLANS_REVIEWED]
    = {.id = "plans-reviewed-in-time",
       .name = "Child protection plans reviewed in time",
       .of = "plans that had been open for three months or more at the end of the year",
       .published = TRUE},
    [SAFEGUARD_MEASURE_PLANS_REVIEWED_SINCE_THEY_BEGAN]
    = {.id = "since-the-plan-began",
       .name = "counting all reviews since the plan started",
       .is_reading = TRUE},
    [SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE]
    = {.id = "plan-reviews-not-overdue",
       .name = "Child protection plans with no review overdue",
       .of = "plans open at the end of the period",
       .without = "missing a review date in the files"},
    [SAFEGUARD_MEASURE_SECOND_PLANS]
    = {.id = "plans-second-or-later",
       .name = "Second or later child protection plans",
       .of = "plans that started in the year",
       .without = "in files that do not give the number of previous plans",
       .published = TRUE},
    [SAFEGUARD_MEASURE_ENDED_LONG_PLANS]
    = {.id = "plans-ended-after-two-years",
       .name = "Child protection plans lasting two years or more",
       .of = "plans that ended in the year",
       .published = TRUE},
    [SAFEGUARD_MEASURE_OPEN_LONG_PLANS]
    = {.id = "plans-at-31-march-of-two-years",
       .name = "Child protection plans open for two years or more",
       .of = "plans open at the end of the year",
       .published = TRUE},
    [SAFEGUARD_MEASURE_RE_REFERRALS] = {.id = "re-referrals",
                                        .name = "Referred again within 12 months",
                                        .of = "referrals received in the year",
                                        .published = TRUE},
    [SAFEGUARD_MEASURE_RE_REFERRALS_WITHIN_LESS]
    = {.id = "less-than-12-months",
       .name = "excluding referrals exactly 12 months later",
       .is_reading = TRUE},
    [SAFEGUARD_MEASURE_RE_REFERRALS_OF_THIS_FILE]
    = {.id = "this-census-file-only",
       .name = "using only the referrals in these files",
       .is_reading = TRUE},
    [SAFEGUARD_MEASURE_NO_FURTHER_ACTION]
    = {.id = "referrals-no-further-action",
       .name = "Referrals with no further action",
       .of = "referrals received in the year",
       .without = "recorded with an answer that cannot be read",
       .published = TRUE},
    [SAFEGUARD_MEASURE_CARE_REVIEWED]
    = {.id = "looked-after-reviewed-in-time",
       .name = "Looked-after children reviewed in time",
       .of = "children looked after at the end of the year whose first review was due",
       .without = "missing a review date in the files"},
    [SAFEGUARD_MEASURE_CARE_REVIEWS_NOT_OVERDUE]
    = {.id = "care-reviews-not-overdue",
       .name = "Looked-after children with no review overdue",
       .of = "children looked after at the end of the period",
       .without = "missing a review date in the files"},
    [SAFEGUARD_MEASURE_CARE_VISITED] = {.id = "looked-after-visits-not-overdue",
                                        .name = "Looked-after children with no visit overdue",
                                        .of = "children looked after at the end of the year",
                                        .without = "in files that do not record visits"},
    [SAFEGUARD_MEASURE_THREE_PLACEMENTS] = {.id = "three-or-more-placements",
                                            .name = "Three or more placements in 12 months",
                                            .of = "children looked after at the end of the period",
                                            .without = "missing some placements in the files",
                                            .published = TRUE},
    [SAFEGUARD_MEASURE_STABLE_PLACEMENTS]
    = {.id = "long-term-placement-stability",
       .name = "Same placement for two years or more",
       .of = "children under 16 who had been looked after for two and a half years or more",
       .without = "missing a date of birth or an earlier placement in the files",
       .published = TRUE},
    [SAFEGUARD_MEASURE_HEALTH_ASSESSED]
    = {.id = "annual-health-checks",
       .name = "Annual health assessment completed",
       .of = "children who had been looked after for 12 months or more",
       .without = "not shown in the files as assessed or not assessed",
       .published = TRUE},
    [SAFEGUARD_MEASURE_TEETH_CHECKED]
    = {.id = "dental-checks",
       .name = "Teeth checked by a dentist",
       .of = "children who had been looked after for 12 months or more",
       .without = "not shown in the files as checked or not checked",
       .published = TRUE},
    [SAFEGUARD_MEASURE_WENT_MISSING]
    = {.id = "missing-from-care",
       .name = "Looked-after children who went missing",
       .of = "children looked after at any time in the period",
       .without = "not shown in the files as having gone missing or not",
       .published = TRUE},
    [SAFEGUARD_MEASURE_WENT_AWAY] = {.id = "away-without-authorisation",
                                     .name = "Away from placement without authorisation",
                                     .of = "children looked after at any time in the period",
                                     .without = "not shown in the files as having been away or not",
                                     .published = TRUE},
    [SAFEGUARD_MEASURE_RECENTLY_MISSING]
    = {.id = "missing-in-last-12-months",
       .name = "In care now, and missing in the last 12 months",
       .of = "children looked after at the end of the period",
       .without = "not shown in the files as having gone missing or not"},
    [SAFEGUARD_MEASURE_RECENTLY_AWAY]
    = {.id = "away-in-last-12-months",
       .name = "In care now, and away in the last 12 months",
       .of = "children looked after at the end of the period",
       .without = "not shown in the files as having been away or not"},
    [SAFEGUARD_MEASURE_PLAN_VISITS]
    = {.id = "protection-visits",
       .name = "On a protection plan, seen in the last 4 weeks",
       .of = "children on a child protection plan at the end of the period",
       .without = "in files that do not show their last visit by that date"},
    [SAFEGUARD_MEASURE_PLAN_VISITS_0_TO_14]
    = {.id = "0-to-14-days", .name = "last seen 0 to 14 days ago", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_15_TO_28]
    = {.id = "15-to-28-days", .name = "last seen 15 to 28 days ago", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_29_TO_42]
    = {.id = "29-to-42-days", .name = "last seen 29 to 42 days ago", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_43_TO_84]
    = {.id = "43-to-84-days", .name = "last seen 43 to 84 days ago", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_OVER_84]
    = {.id = "85-days-or-more", .name = "last seen 85 days ago or more", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_PLAN_VISITS_NONE]
    = {.id = "no-visit-recorded", .name = "no visit recorded", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_NEED_VISITS]
    = {.id = "child-in-need-visits",
       .name = "On a child in need plan, seen in the last 4 weeks",
       .of = "children on a child in need plan at the end of the period",
       .without = "in files that do not show their last visit by that date"},
    [SAFEGUARD_MEASURE_NEED_VISITS_0_TO_14]
    = {.id = "0-to-14-days", .name = "last seen 0 to 14 days ago", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_NEED_VISITS_15_TO_28]
    = {.id = "15-to-28-days", .name = "last seen 15 to 28 days ago", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_NEED_VISITS_29_TO_42]
    = {.id = "29-to-42-days", .name = "last seen 29 to 42 days ago", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_NEED_VISITS_43_TO_84]
    = {.id = "43-to-84-days", .name = "last seen 43 to 84 days ago", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_NEED_VISITS_OVER_84]
    = {.id = "85-days-or-more", .name = "last seen 85 days ago or more", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_NEED_VISITS_NONE]
    = {.id = "no-visit-recorded", .name = "no visit recorded", .is_reading = TRUE},
    [SAFEGUARD_MEASURE_CARE_STARTED]
    = {.id = "care-started",
       .name = "Children who started to be looked after",
       .of = "children who started to be looked after in the period"},
    [SAFEGUARD_MEASURE_CARE_ENDED] = {.id = "care-ended",
                                      .name = "Children who ceased to be looked after",
                                      .of = "children who ceased to be looked after in the period"},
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
