/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Counts a trend. Each month is evaluated as a period of its own, from rows that are already in
 * memory, so it has the same figures as a request for that month. */
#include "safeguard-case-trend-private.h"

#include <math.h>

#include "safeguard-case-gaps-private.h"
#include "safeguard-case-periods-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-list-private.h"

#define DEFAULT_MONTHS 12
#define MAX_GROUPS 200

#define NOT_COVERED "the files do not cover that time"
#define TOO_LOW "the files do not cover the previous 12 months, so the figure would be too low"

/* Every possible series, before the empty ones are left out. */
typedef struct
{
  SafeguardTrend *trend;
  guint n_groups;                  /* including the one for all children, which is first */
  SafeguardTrendSeries **measures; /* by measure and then group; NULL until it has a figure */
  SafeguardTrendSeries *activity[SAFEGUARD_ACTIVITY_N];
  GHashTable *group_numbers;
} Builder;

void
safeguard_trend_free (SafeguardTrend *self)
{
  g_object_unref (self->whole);
  g_ptr_array_unref (self->comparisons);
  g_array_unref (self->months);
  g_ptr_array_unref (self->series);
  g_string_chunk_free (self->texts);
  g_free (self);
}

double
safeguard_trend_series_get_value (const SafeguardTrendSeries *self, guint month)
{
  const SafeguardTrendPoint *point = &self->points[month];

  if (point->status != SAFEGUARD_TREND_KNOWN)
    return NAN;

  return safeguard_trend_series_is_measure (self)
             ? 100.0 * (double)point->number / (double)point->denominator
             : (double)point->number;
}

double
safeguard_trend_series_get_comparison (const SafeguardTrendSeries *self,
                                       const SafeguardPublished *published)
{
  const SafeguardTally *tally = &published->tally;

  if (!safeguard_trend_series_is_measure (self) || self->group != NULL
      || tally->denominators[self->kind] == 0)
    return NAN;

  return 100.0 * tally->numerators[self->kind] / tally->denominators[self->kind];
}

/* --- the months */

static SafeguardCaseYear
find_calendar_month (SafeguardDayNumber day)
{
  guint year, month, of_month;

  safeguard_day_number_to_ymd (day, &year, &month, &of_month);

  SafeguardDayNumber first = day - (of_month - 1);

  return (SafeguardCaseYear){first, safeguard_case_add_months (first, 1) - 1};
}

static GArray *
list_months (const SafeguardCaseYear *period, gboolean is_chosen)
{
  GArray *months = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseYear));
  SafeguardDayNumber from
      = is_chosen ? period->from
                  : safeguard_case_find_months_before (find_calendar_month (period->to).to + 1,
                                                       DEFAULT_MONTHS);

  while (from <= period->to)
    {
      SafeguardCaseYear month = {from, MIN (find_calendar_month (from).to, period->to)};

      g_array_append_val (months, month);
      from = month.to + 1;
    }

  return months;
}

static gboolean
is_part_month (const SafeguardCaseYear *days)
{
  SafeguardCaseYear month = find_calendar_month (days->to);

  return days->from != month.from || days->to != month.to;
}

/* The whole period, followed by each month. (transfer full) */
static GPtrArray *
evaluate_months (const SafeguardTrend *self, const SafeguardCaseOptions *said, GError **error)
{
  g_autoptr (GPtrArray) periods = g_ptr_array_new_with_free_func (g_object_unref);

  g_ptr_array_add (periods, g_object_ref (self->whole));
  for (guint i = 0; i < self->months->len; i++)
    {
      const SafeguardCaseOptions one = {.area = said->area,
                                        .catalogue = said->catalogue,
                                        .days = g_array_index (self->months, SafeguardCaseYear, i)};
      SafeguardCaseload *month = safeguard_caseload_count_period (self->whole, &one, error);

      if (month == NULL)
        return NULL;
      g_ptr_array_add (periods, month);
    }

  return g_steal_pointer (&periods);
}

/* --- the series */

static SafeguardTrendPoint
make_gap (const char *reason)
{
  return (SafeguardTrendPoint){SAFEGUARD_TREND_NOT_KNOWN, FALSE, SAFEGUARD_ACTIVITY_UNKNOWN,
                               SAFEGUARD_ACTIVITY_UNKNOWN, reason};
}

static SafeguardTrendSeries *
make_series (const SafeguardTrend *trend,
             const char *id,
             const char *name,
             SafeguardMeasureKind kind)
{
  SafeguardTrendSeries *series
      = g_malloc0 (sizeof *series + trend->months->len * sizeof series->points[0]);

  series->id = id;
  series->name = name;
  series->kind = kind;
  for (guint i = 0; i < trend->months->len; i++)
    series->points[i] = make_gap (NOT_COVERED);

  return series;
}

static void
add_activity (Builder *self, const SafeguardCaseload *month, guint index)
{
  g_autoptr (GArray) rows = safeguard_caseload_list_activity (month, self->trend->threshold);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardActivityRow, row, rows)
    {
      if (row->by != NULL || row->number == SAFEGUARD_ACTIVITY_UNKNOWN)
        continue;
      if (self->activity[row->kind] == NULL)
        self->activity[row->kind]
            = make_series (self->trend, row->id, row->name, SAFEGUARD_MEASURE_N);

      /* Nothing in the little that a file covers does not show that the month had nothing. */
      self->activity[row->kind]->points[index]
          = row->in_part && row->number == 0
                ? make_gap (NOT_COVERED)
                : (SafeguardTrendPoint){row->number >= 0 ? SAFEGUARD_TREND_KNOWN
                                                         : SAFEGUARD_TREND_SUPPRESSED,
                                        row->in_part || is_part_month (&month->year), row->number,
                                        SAFEGUARD_ACTIVITY_UNKNOWN};
    }
}

static SafeguardTrendSeries *
get_series (Builder *self, SafeguardMeasureKind kind, guint group)
{
  SafeguardTrendSeries **series = &self->measures[kind * self->n_groups + group];

  if (*series == NULL)
    {
      *series = make_series (self->trend, safeguard_measure_entries[kind].id,
                             safeguard_caseload_get_measure_name (self->trend->whole, kind), kind);
      (*series)->group = self->trend->whole->groups->pdata[group];
    }

  return *series;
}

static void
set_figures (Builder *self, guint index, const SafeguardPublishedMeasure *figures)
{
  guint group = figures->group != NULL
                    ? GPOINTER_TO_UINT (g_hash_table_lookup (self->group_numbers, figures->group))
                    : 0;

  if (figures->group != NULL && group == 0)
    return;
  get_series (self, figures->kind, group)->points[index] = (SafeguardTrendPoint){
      figures->numerator >= 0 && figures->denominator >= 0 ? SAFEGUARD_TREND_KNOWN
                                                           : SAFEGUARD_TREND_SUPPRESSED,
      FALSE, figures->numerator, figures->denominator};
}

static void
add_measures (Builder *self, const SafeguardCaseload *month, guint index)
{
  if (self->trend->threshold > 0)
    {
      g_autoptr (GArray) rows = safeguard_caseload_list_published (month, self->trend->threshold);

      for (guint i = 0; i < rows->len; i++)
        set_figures (self, index, &g_array_index (rows, SafeguardPublishedMeasure, i));
      return;
    }
  for (guint group = 0; group < self->n_groups; group++)
    for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
      {
        const SafeguardTally *tally = &g_array_index (month->tallies, SafeguardTally, group);

        if (!safeguard_measure_entries[kind].is_reading && tally->denominators[kind] > 0)
          set_figures (
              self, index,
              &(SafeguardPublishedMeasure){(SafeguardMeasureKind)kind, month->groups->pdata[group],
                                           tally->numerators[kind], tally->denominators[kind]});
      }
}

/* A short list may not reach the months before its first event or after its last. */
static void
remove_doubtful_zeros (Builder *self, SafeguardActivityKind kind, gboolean from_end)
{
  const GArray *months = self->trend->months;

  for (guint n = 0; self->activity[kind] != NULL && n < months->len; n++)
    {
      guint i = from_end ? months->len - 1 - n : n;
      SafeguardTrendPoint *point = &self->activity[kind]->points[i];

      if (point->status == SAFEGUARD_TREND_NOT_KNOWN)
        continue;
      if (point->number != 0
          || safeguard_activity_cover (self->trend->whole->rows, kind,
                                       &g_array_index (months, SafeguardCaseYear, i))
                 == SAFEGUARD_COVERED_SURELY)
        return;
      *point = make_gap ("the files have too few dates to show that they cover that time");
    }
}

/* A list has only the latest review or visit. In an earlier month, it can show only the children
 * who have not been seen since, and they are not typical. So a measure of the last day needs at
 * least nine in ten of its children. */
static gboolean
leaves_out_too_many (const SafeguardCaseload *month, SafeguardMeasureKind kind)
{
  const SafeguardTally *all = &g_array_index (month->tallies, SafeguardTally, 0);
  guint64 n_unknown = 0;

  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_alike); i++)
    if (safeguard_measures_alike[i].measure == kind
        && safeguard_measures_alike[i].count >= SAFEGUARD_ACTIVITY_PLANS_OPEN)
      n_unknown = all->left_out[kind];
  if (kind == SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE)
    n_unknown = MAX (n_unknown, month->rows->n_uncovered[SAFEGUARD_CASE_DUTY_PLAN_REVIEW]);

  return 9 * n_unknown > all->denominators[kind];
}

/* Returns the reason why a measure is not known in a month, or NULL. */
static const char *
find_reason (Builder *self,
             const SafeguardCaseload *month,
             guint index,
             SafeguardMeasureKind kind,
             const SafeguardMeasureScope *scope)
{
  /* A figure that is too low only at first would show a rise that never happened. */
  if (scope->status == SAFEGUARD_SCOPE_TOO_LOW)
    return TOO_LOW;
  if (scope->status == SAFEGUARD_SCOPE_NOT_KNOWN)
    return scope->lacks_dates ? NOT_COVERED
                              : g_string_chunk_insert_const (self->trend->texts, scope->reason);
  if (leaves_out_too_many (month, kind))
    return "the files cannot show the position at that time for more than one child in ten";
  if (g_array_index (month->tallies, SafeguardTally, 0).denominators[kind] > 0)
    return NULL;
  /* There was nobody to count only if the matching activity is known. */
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_alike); i++)
    if (safeguard_measures_alike[i].measure == kind
        && self->activity[safeguard_measures_alike[i].count] != NULL)
      return self->activity[safeguard_measures_alike[i].count]->points[index].reason;

  return NULL;
}

/* Whether a reader will look for a measure that the files cannot give in any month. */
static gboolean
is_missed (const GPtrArray *periods, SafeguardMeasureKind kind)
{
  if (safeguard_measure_entries[kind].is_reading)
    return FALSE;
  for (guint i = 1; i < periods->len; i++)
    {
      SafeguardMeasureScope scope = safeguard_caseload_find_scope (periods->pdata[i], kind);

      if (scope.status != SAFEGUARD_SCOPE_NOT_KNOWN || !scope.is_expected)
        return FALSE;
    }

  return TRUE;
}

/* Decides what a month without figures means, and removes figures that cannot be relied on. */
static void
check_measure (Builder *self,
               const SafeguardCaseload *month,
               guint index,
               SafeguardMeasureKind kind)
{
  SafeguardMeasureScope scope = safeguard_caseload_find_scope (month, kind);
  const char *reason = find_reason (self, month, index, kind, &scope);

  for (guint group = 0; group < self->n_groups; group++)
    {
      SafeguardTrendSeries *series = self->measures[kind * self->n_groups + group];

      if (series == NULL)
        continue;

      SafeguardTrendPoint *point = &series->points[index];

      if (reason != NULL)
        *point = make_gap (reason);
      else if (g_array_index (month->tallies, SafeguardTally, group).denominators[kind] == 0)
        *point = (SafeguardTrendPoint){SAFEGUARD_TREND_NONE, FALSE, SAFEGUARD_ACTIVITY_UNKNOWN, 0};
      else if (point->status == SAFEGUARD_TREND_NOT_KNOWN)
        *point
            = (SafeguardTrendPoint){SAFEGUARD_TREND_SUPPRESSED, FALSE,
                                    SAFEGUARD_ACTIVITY_SUPPRESSED, SAFEGUARD_ACTIVITY_SUPPRESSED};
      if (group == 0 && reason == NULL && scope.status == SAFEGUARD_SCOPE_TOO_HIGH)
        series->too_high = g_string_chunk_insert_const (self->trend->texts, scope.reason);
      point->in_part = reason == NULL
                       && (scope.status != SAFEGUARD_SCOPE_KNOWN || is_part_month (&month->year));
    }
}

static void
build_series (SafeguardTrend *trend, const GPtrArray *periods)
{
  const GPtrArray *groups = trend->whole->groups;
  g_autoptr (GHashTable) group_numbers = g_hash_table_new (g_str_hash, g_str_equal);
  g_autofree SafeguardTrendSeries **measures
      = g_new0 (SafeguardTrendSeries *, (gsize)SAFEGUARD_MEASURE_N * groups->len);
  Builder self = {trend, groups->len, measures, {NULL}, group_numbers};

  for (guint i = 1; i < groups->len; i++)
    g_hash_table_insert (group_numbers, groups->pdata[i], GUINT_TO_POINTER (i));
  for (guint i = 0; i < trend->months->len; i++)
    {
      add_activity (&self, periods->pdata[i + 1], i);
      add_measures (&self, periods->pdata[i + 1], i);
      if (trend->too_low == NULL)
        trend->too_low = safeguard_case_rows_describe_repeats (
            ((const SafeguardCaseload *)periods->pdata[i + 1])->rows);
    }
  for (SafeguardActivityKind kind = 0; kind < SAFEGUARD_ACTIVITY_N; kind++)
    {
      remove_doubtful_zeros (&self, kind, FALSE);
      remove_doubtful_zeros (&self, kind, TRUE);
    }
  for (SafeguardMeasureKind kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    {
      if (is_missed (periods, kind))
        get_series (&self, kind, 0);
      for (guint i = 0; i < trend->months->len; i++)
        check_measure (&self, periods->pdata[i + 1], i, kind);
    }
  for (guint i = 0; i < SAFEGUARD_MEASURE_N * groups->len; i++)
    if (measures[i] != NULL)
      g_ptr_array_add (trend->series, measures[i]);
  for (guint i = 0; i < SAFEGUARD_ACTIVITY_N; i++)
    if (self.activity[i] != NULL)
      g_ptr_array_add (trend->series, self.activity[i]);
}

/* The authority's yearly figure is another total of its months, so it could reveal a suppressed
 * one. (transfer container) */
static GPtrArray *
list_comparisons (const SafeguardCaseload *whole, guint threshold)
{
  GPtrArray *comparisons = g_ptr_array_new ();

  for (guint i = SAFEGUARD_COMPARED_N; i > 0; i--)
    {
      const SafeguardPublished *figures = safeguard_caseload_get_comparison (whole, i - 1);

      if (figures != NULL && (threshold == 0 || i - 1 != SAFEGUARD_COMPARED_AUTHORITY))
        g_ptr_array_add (comparisons, (gpointer)figures);
    }

  return comparisons;
}

SafeguardTrend *
safeguard_trend_new (SafeguardCaseload *whole,
                     const SafeguardCaseOptions *said,
                     gboolean is_chosen,
                     guint threshold,
                     GError **error)
{
  if (whole->groups->len - 1 > MAX_GROUPS)
    {
      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_TOO_LARGE, NULL, "Group by a column with fewer values.",
          "there are %u groups of children, but the limit for a trend is %d",
          whole->groups->len - 1, MAX_GROUPS);
      return NULL;
    }

  g_autoptr (SafeguardTrend) self = g_new (SafeguardTrend, 1);

  *self = (SafeguardTrend){g_object_ref (whole),
                           list_comparisons (whole, threshold),
                           threshold,
                           list_months (&whole->year, is_chosen),
                           g_ptr_array_new_with_free_func (g_free),
                           g_string_chunk_new (256)};

  g_autoptr (GPtrArray) periods = evaluate_months (self, said, error);

  if (periods == NULL
      || (threshold > 0 && !safeguard_case_periods_suppress (periods, threshold, error)))
    return NULL;
  build_series (self, periods);

  return g_steal_pointer (&self);
}
