/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-measures-private.h"

#include <string.h>

const SafeguardMeasureEntry safeguard_measure_entries[SAFEGUARD_MEASURE_N] = {
    [SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME]
    = {"assessments-in-45-days", "Assessments within 45 working days",
       "assessments completed in the year", "overdue", FALSE, TRUE},
    [SAFEGUARD_MEASURE_ASSESSMENTS_FROM_REFERRAL]
    = {"from-referral", "counted from the referral", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_CONFERENCES_IN_TIME]
    = {"conferences-in-15-days", "Initial conferences within 15 working days",
       "initial child protection conferences of the year", "overdue", FALSE, TRUE},
    [SAFEGUARD_MEASURE_CONFERENCES_FROM_NEXT_WORKING_DAY]
    = {"counted-from-next-working-day", "a start at the weekend counts from the next working day",
       NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_PLANS_REVIEWED]
    = {"plans-reviewed-in-time", "Child protection plans reviewed in time",
       "plans open at the end of the year for three months or more", NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_PLANS_REVIEWED_SINCE_THEY_BEGAN]
    = {"since-the-plan-began", "all reviews since the plan began", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_SECOND_PLANS]
    = {"plans-second-or-later", "Second or later child protection plans",
       "plans that began in the year", "in files that do not number the plans of a child", FALSE,
       TRUE},
    [SAFEGUARD_MEASURE_ENDED_LONG_PLANS]
    = {"plans-ended-after-two-years", "Child protection plans of two years or more",
       "plans that ended in the year", NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_OPEN_LONG_PLANS]
    = {"plans-at-31-march-of-two-years", "Open child protection plans of two years or more",
       "plans open at the end of the year", NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_RE_REFERRALS] = {"re-referrals", "Referred again within 12 months",
                                        "referrals of the year", NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_RE_REFERRALS_WITHIN_LESS]
    = {"less-than-12-months", "the same day a year later does not count", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_RE_REFERRALS_OF_THIS_FILE]
    = {"this-census-file-only", "by the referrals in these files alone", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_NO_FURTHER_ACTION]
    = {"referrals-no-further-action", "Referrals with no further action", "referrals of the year",
       NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_CARE_REVIEWED]
    = {"looked-after-reviewed-in-time", "Looked-after children reviewed in time",
       "children looked after at the end of the year whose first review was due",
       "without a review in the files", FALSE, FALSE},
    [SAFEGUARD_MEASURE_CARE_VISITED]
    = {"looked-after-visits-not-overdue", "Looked-after children with no visit overdue",
       "children looked after at the end of the year", "in files without visits", FALSE, FALSE},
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
