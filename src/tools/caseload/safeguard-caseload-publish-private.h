/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-activity-private.h"
#include "safeguard-case-care-private.h"
#include "safeguard-caseload-comparisons-private.h"
#include "safeguard-disclosure-private.h"

/* Pairs of measures that count the same children. The wider one is second. */
static const SafeguardMeasureKind safeguard_measures_related[][2] = {
    {SAFEGUARD_MEASURE_PLANS_REVIEWED, SAFEGUARD_MEASURE_OPEN_LONG_PLANS},
    {SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE, SAFEGUARD_MEASURE_OPEN_LONG_PLANS},
    {SAFEGUARD_MEASURE_CARE_REVIEWS_NOT_OVERDUE, SAFEGUARD_MEASURE_CARE_VISITED},
    {SAFEGUARD_MEASURE_RE_REFERRALS, SAFEGUARD_MEASURE_NO_FURTHER_ACTION},
    {SAFEGUARD_MEASURE_CARE_REVIEWED, SAFEGUARD_MEASURE_CARE_VISITED},
};

/* Each measure, with the activity count that covers all or most of the same items. */
static const struct
{
  SafeguardMeasureKind measure;
  SafeguardActivityKind count;
} safeguard_measures_alike[] = {
    {SAFEGUARD_MEASURE_RE_REFERRALS, SAFEGUARD_ACTIVITY_REFERRALS},
    {SAFEGUARD_MEASURE_NO_FURTHER_ACTION, SAFEGUARD_ACTIVITY_REFERRALS},
    {SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME, SAFEGUARD_ACTIVITY_ASSESSMENTS},
    {SAFEGUARD_MEASURE_CONFERENCES_IN_TIME, SAFEGUARD_ACTIVITY_CONFERENCES},
    {SAFEGUARD_MEASURE_SECOND_PLANS, SAFEGUARD_ACTIVITY_PLANS_BEGUN},
    {SAFEGUARD_MEASURE_ENDED_LONG_PLANS, SAFEGUARD_ACTIVITY_PLANS_ENDED},
    {SAFEGUARD_MEASURE_OPEN_LONG_PLANS, SAFEGUARD_ACTIVITY_PLANS_OPEN},
    {SAFEGUARD_MEASURE_PLANS_REVIEWED, SAFEGUARD_ACTIVITY_PLANS_OPEN},
    {SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE, SAFEGUARD_ACTIVITY_PLANS_OPEN},
    {SAFEGUARD_MEASURE_CARE_REVIEWS_NOT_OVERDUE, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_CARE_REVIEWED, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_CARE_VISITED, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_THREE_PLACEMENTS, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_STABLE_PLACEMENTS, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_HEALTH_ASSESSED, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_TEETH_CHECKED, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_WENT_MISSING, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_WENT_AWAY, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_RECENTLY_MISSING, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_RECENTLY_AWAY, SAFEGUARD_ACTIVITY_LOOKED_AFTER},
    {SAFEGUARD_MEASURE_PLAN_VISITS, SAFEGUARD_ACTIVITY_PLANS_OPEN},
    {SAFEGUARD_MEASURE_NEED_VISITS, SAFEGUARD_ACTIVITY_IN_NEED},
};

/* Whether the denominators of two entries in that list count mostly the same children, although
 * they are not in safeguard_measures_related. Their difference is then a number of children too. */
static inline gboolean
safeguard_measures_overlap (guint one, guint other)
{
  return one != other
         && safeguard_measures_alike[one].count == safeguard_measures_alike[other].count
         && safeguard_care_is_measure (safeguard_measures_alike[one].measure);
}

/* The suppressed figures of a period that is published with others. */
struct _SafeguardSuppressedFigures
{
  guint threshold;
  SafeguardActivity activity;
  struct
  {
    gboolean numerators[SAFEGUARD_MEASURE_N], denominators[SAFEGUARD_MEASURE_N];
  } groups[]; /* in the order of its tallies */
};

typedef struct
{
  SafeguardMeasureKind kind;
  const char *group;             /* NULL: all children */
  gint64 numerator, denominator; /* or SAFEGUARD_ACTIVITY_SUPPRESSED */
  /* The Department's figures; NULL if there is none, or it could reveal a suppressed number. */
  const SafeguardPublished *comparisons[SAFEGUARD_COMPARED_N];
} SafeguardPublishedMeasure;

/* The measures of safeguard_caseload_publish(), as SafeguardPublishedMeasure; (transfer full). */
GArray *safeguard_caseload_list_published (const SafeguardCaseload *self, guint threshold);
/* What safeguard_caseload_publish() gives, as one object. */
void safeguard_caseload_write_published (const SafeguardCaseload *self,
                                         guint threshold,
                                         SafeguardJson *builder);
/* A sentence if the published measures leave out any group; otherwise NULL. (transfer full) */
char *safeguard_caseload_tell_unnamed (const SafeguardCaseload *self, guint threshold);
