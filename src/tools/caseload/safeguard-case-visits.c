/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The time since a child on a protection plan or a child in need plan was last visited. There is
 * no national interval for these visits, so they are duties only under a local timescale. */
#include "safeguard-case-care-private.h"

#include "safeguard-case-concerns-private.h"

/* The last day of each band that has one. */
static const guint band_ends[SAFEGUARD_CARE_N_BANDS - 2] = {14, 28, 42, 84};

#define FOUR_WEEKS 28

/* A child who has just stepped down was last seen on a protection plan or in care. */
static SafeguardDayNumber
find_other_visit (const SafeguardCareCounter *self)
{
  SafeguardDayNumber latest;

  safeguard_care_find_latest (self, SAFEGUARD_CARE_PLAN_VISIT, self->period.to, &latest);
  SAFEGUARD_FOREACH_CASE_ROW (visit, self->rows, SAFEGUARD_CASE_VISIT)
  latest = MAX (latest, visit->from);

  return latest;
}

static void
count_visit (SafeguardCareCounter *self,
             SafeguardMeasureKind kind,
             SafeguardCareTopic topic,
             SafeguardDayNumber start)
{
  SafeguardDayNumber visit;
  guint band = 0;

  if (!safeguard_care_find_latest (self, topic, self->period.to, &visit)
      || (self->all->concerns != NULL
          && !safeguard_case_concerns_know_visits (self->all->concerns, self->child,
                                                   self->period.to)
          && !safeguard_care_is_listed (self, topic)))
    {
      self->tally->left_out[kind]++;
      return;
    }
  if (topic == SAFEGUARD_CARE_NEED_VISIT)
    {
      SafeguardDayNumber other = find_other_visit (self);

      visit = MAX (visit, other);
    }
  if (self->evaluator != NULL)
    safeguard_case_evaluate_plan_visit (self->evaluator,
                                        topic == SAFEGUARD_CARE_NEED_VISIT
                                            ? SAFEGUARD_CASE_LIMIT_NEED_VISIT
                                            : SAFEGUARD_CASE_LIMIT_PLAN_VISIT,
                                        start, visit);

  guint days = visit != 0 ? self->period.to - visit : 0;

  while (band < G_N_ELEMENTS (band_ends) && days > band_ends[band])
    band++;
  if (visit == 0)
    band = SAFEGUARD_CARE_N_BANDS - 1;
  for (guint i = 0; i < SAFEGUARD_CARE_N_BANDS; i++)
    safeguard_tally_count (self->tally, kind + 1 + i, i == band);
  safeguard_care_add (
      self, kind,
      (SafeguardCaseCounted){
          .hit = visit != 0 && days <= FOUR_WEEKS, .from = start, .done = visit, .number = days});
}

/* The child's row in a list of children in need, if the case was open at the end of the period. */
static const SafeguardCareRecord *
find_status (const SafeguardCareCounter *self)
{
  SafeguardCareRange records = safeguard_care_get_records (
      self->all, self->child, SAFEGUARD_CARE_CASE_STATUS, SAFEGUARD_CARE_LATEST);
  const SafeguardCareRecord *found = NULL;

  SAFEGUARD_FOREACH_CARE_RECORD (record, records)
  if (record->from <= self->period.to && (record->to == 0 || record->to > self->period.to))
    found = record;

  return found;
}

static gboolean
is_child (const SafeguardCareCounter *self)
{
  const SafeguardCaseChild *child
      = &g_array_index (self->all->children, SafeguardCaseChild, self->child);

  return (child->death == 0 || child->death > self->period.to)
         && (child->birth == 0
             || safeguard_case_add_months (child->birth, 12 * 18) > self->period.to);
}

/* Whether only an earlier census has plans, and a list has each child's current status. */
static gboolean
has_newer_status (const SafeguardCareCounter *self)
{
  for (guint i = 0; i < self->all->files->len; i++)
    {
      const SafeguardCaseFile *file = self->all->files->pdata[i];

      if ((file->fields & SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_NEED_PLAN)) != 0
          && (!file->is_return || self->all->year_end >= self->period.to))
        return FALSE;
    }

  return safeguard_care_covered_since (self->all, SAFEGUARD_CARE_CASE_STATUS, SAFEGUARD_CARE_LATEST,
                                       self->period.to)
         != 0;
}

/* As in Annex A, care and a protection plan take priority over a child in need plan. */
static void
count_need_plan (SafeguardCareCounter *self)
{
  const SafeguardCareRecord *status = find_status (self);
  const SafeguardCaseRow *plan = safeguard_care_find_open (self, SAFEGUARD_CASE_NEED_PLAN);

  if (plan != NULL && has_newer_status (self))
    plan = NULL;
  if ((status == NULL && plan == NULL)
      || safeguard_care_find_open (self, SAFEGUARD_CASE_PLAN) != NULL
      || safeguard_care_find_open (self, SAFEGUARD_CASE_CARE) != NULL || !is_child (self))
    return;
  if (plan != NULL || status->value == SAFEGUARD_CARE_STATUS_NEED_PLAN)
    count_visit (self, SAFEGUARD_MEASURE_NEED_VISITS, SAFEGUARD_CARE_NEED_VISIT,
                 plan != NULL ? plan->from : status->from);
  else if (status->value == SAFEGUARD_CARE_STATUS_BLANK)
    self->tally->left_out[SAFEGUARD_MEASURE_NEED_VISITS]++;
}

void
safeguard_care_count_visits (SafeguardCareCounter *self)
{
  const SafeguardCaseRow *plan = safeguard_care_counts (self, SAFEGUARD_MEASURE_PLAN_VISITS)
                                     ? safeguard_care_find_open (self, SAFEGUARD_CASE_PLAN)
                                     : NULL;

  if (plan != NULL)
    count_visit (self, SAFEGUARD_MEASURE_PLAN_VISITS, SAFEGUARD_CARE_PLAN_VISIT, plan->from);
  if (safeguard_care_counts (self, SAFEGUARD_MEASURE_NEED_VISITS))
    count_need_plan (self);
}
