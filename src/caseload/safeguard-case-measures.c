/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-measures-private.h"

#include <string.h>

const SafeguardMeasureEntry safeguard_measure_entries[SAFEGUARD_MEASURE_N] = {
    [SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME]
    = {"assessments-in-45-days", "Assessments within 45 working days",
       "assessments completed in the year", "overdue", FALSE, TRUE},
    [SAFEGUARD_MEASURE_ASSESSMENTS_FROM_REFERRAL]
    = {"from-referral", "counted from the referral date", NULL, NULL, TRUE, FALSE},
    [SAFEGUARD_MEASURE_CONFERENCES_IN_TIME]
    = {"conferences-in-15-days", "Initial conferences within 15 working days",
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
    [SAFEGUARD_MEASURE_SECOND_PLANS]
    = {"plans-second-or-later", "Second or later child protection plans",
       "plans that started in the year", "in files that do not give the number of previous plans",
       FALSE, TRUE},
    [SAFEGUARD_MEASURE_ENDED_LONG_PLANS]
    = {"plans-ended-after-two-years", "Child protection plans that lasted two years or more",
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
       "referrals received in the year", NULL, FALSE, TRUE},
    [SAFEGUARD_MEASURE_CARE_REVIEWED]
    = {"looked-after-reviewed-in-time", "Looked-after children reviewed in time",
       "children looked after at the end of the year whose first review was due",
       "missing a review date in the files", FALSE, FALSE},
    [SAFEGUARD_MEASURE_CARE_VISITED]
    = {"looked-after-visits-not-overdue", "Looked-after children with no visit overdue",
       "children looked after at the end of the year", "in files that do not record visits", FALSE,
       FALSE},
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
