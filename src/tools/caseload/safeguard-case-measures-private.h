/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A caseload's measures, which follow the Department for Education's definitions where it has them.
 * A reading is another way of counting a measure that the rules allow. */
typedef enum
{
  SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME,
  SAFEGUARD_MEASURE_ASSESSMENTS_FROM_REFERRAL,
  SAFEGUARD_MEASURE_CONFERENCES_IN_TIME,
  SAFEGUARD_MEASURE_CONFERENCES_FROM_NEXT_WORKING_DAY,
  SAFEGUARD_MEASURE_PLANS_REVIEWED,
  SAFEGUARD_MEASURE_PLANS_REVIEWED_SINCE_THEY_BEGAN,
  SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE,
  SAFEGUARD_MEASURE_SECOND_PLANS,
  SAFEGUARD_MEASURE_ENDED_LONG_PLANS,
  SAFEGUARD_MEASURE_OPEN_LONG_PLANS,
  SAFEGUARD_MEASURE_RE_REFERRALS,
  SAFEGUARD_MEASURE_RE_REFERRALS_WITHIN_LESS,
  SAFEGUARD_MEASURE_RE_REFERRALS_OF_THIS_FILE,
  SAFEGUARD_MEASURE_NO_FURTHER_ACTION,
  SAFEGUARD_MEASURE_CARE_REVIEWED,
  SAFEGUARD_MEASURE_CARE_REVIEWS_NOT_OVERDUE,
  SAFEGUARD_MEASURE_CARE_VISITED,
  SAFEGUARD_MEASURE_THREE_PLACEMENTS,
  SAFEGUARD_MEASURE_STABLE_PLACEMENTS,
  SAFEGUARD_MEASURE_HEALTH_ASSESSED,
  SAFEGUARD_MEASURE_TEETH_CHECKED,
  SAFEGUARD_MEASURE_WENT_MISSING,
  SAFEGUARD_MEASURE_WENT_AWAY,
  SAFEGUARD_MEASURE_RECENTLY_MISSING,
  SAFEGUARD_MEASURE_RECENTLY_AWAY,
  SAFEGUARD_MEASURE_PLAN_VISITS, /* followed by its bands, as readings */
  SAFEGUARD_MEASURE_PLAN_VISITS_0_TO_14,
  SAFEGUARD_MEASURE_PLAN_VISITS_15_TO_28,
  SAFEGUARD_MEASURE_PLAN_VISITS_29_TO_42,
  SAFEGUARD_MEASURE_PLAN_VISITS_43_TO_84,
  SAFEGUARD_MEASURE_PLAN_VISITS_OVER_84,
  SAFEGUARD_MEASURE_PLAN_VISITS_NONE,
  SAFEGUARD_MEASURE_NEED_VISITS, /* followed by its bands, as readings */
  SAFEGUARD_MEASURE_NEED_VISITS_0_TO_14,
  SAFEGUARD_MEASURE_NEED_VISITS_15_TO_28,
  SAFEGUARD_MEASURE_NEED_VISITS_29_TO_42,
  SAFEGUARD_MEASURE_NEED_VISITS_43_TO_84,
  SAFEGUARD_MEASURE_NEED_VISITS_OVER_84,
  SAFEGUARD_MEASURE_NEED_VISITS_NONE,
  /* Never tallied: these two only list the children in the activity of the same id. */
  SAFEGUARD_MEASURE_CARE_STARTED,
  SAFEGUARD_MEASURE_CARE_ENDED,
  SAFEGUARD_MEASURE_N,
} SafeguardMeasureKind;

typedef struct
{
  guint32 numerators[SAFEGUARD_MEASURE_N];
  guint32 denominators[SAFEGUARD_MEASURE_N];
  guint32 left_out[SAFEGUARD_MEASURE_N]; /* items that a reader might expect to be counted */
} SafeguardTally;

static inline void
safeguard_tally_count (SafeguardTally *self, SafeguardMeasureKind kind, gboolean hit)
{
  self->denominators[kind]++;
  if (hit)
    self->numerators[kind]++;
}

typedef struct
{
  const char *id;      /* "assessments-in-45-days"; a reading's id is relative to its measure */
  const char *name;    /* without any time limit. Show safeguard_caseload_get_measure_name() */
  const char *of;      /* what is counted, in words */
  const char *without; /* what is left out, as in "5 more are overdue"; or NULL */
  gboolean is_reading; /* of the nearest measure above it */
  gboolean published;  /* the Department for Education publishes the same measure */
} SafeguardMeasureEntry;

/* SAFEGUARD_MEASURE_N if no measure has this id. */
SafeguardMeasureKind safeguard_measure_find (const char *id);

extern const SafeguardMeasureEntry safeguard_measure_entries[SAFEGUARD_MEASURE_N];
