/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Suppresses small numbers across several periods, so that comparing them reveals none. */
#include "safeguard-case-periods-private.h"

#include "safeguard-caseload-publish-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-private.h"

/* To find the sums that a reader knows, time is divided into stretches wherever a period, or its
 * previous year, begins or ends. Each stretch is counted too, because the difference between any
 * two periods is made of stretches. */

/* Each group has about 30 numbers in every period and stretch. */
#define MOST_GROUPS 1000

enum
{
  HIT,
  MISSED,
  ALL,
  N_COLUMNS,
};

/* The ids of one date range's numbers in the sums. */
typedef struct
{
  SafeguardCaseYear days;
  gboolean is_counted[SAFEGUARD_ACTIVITY_N];
  guint cells[SAFEGUARD_ACTIVITY_N][SAFEGUARD_ACTIVITY_N_CELLS];
  guint *measures; /* by group, measure and column; NULL if none is published */
} Span;

typedef struct
{
  const GPtrArray *periods;
  guint n_groups; /* including all children, which is first */
  SafeguardDisclosure *sums;
  GArray *shown;     /* of Span: each period, and its previous year */
  GArray *stretches; /* of Span, in order; only the last day of the first is used */
  guint threshold;
} Reader;

static Span *
span_at (const GArray *spans, guint i)
{
  return &g_array_index (spans, Span, i);
}

static void
span_clear (gpointer span)
{
  g_free (((Span *)span)->measures);
}

static guint
place_measure (guint group, guint kind, guint column)
{
  return (group * SAFEGUARD_MEASURE_N + kind) * N_COLUMNS + column;
}

static gboolean
is_of_last_day (guint measure)
{
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_alike); i++)
    if (safeguard_measures_alike[i].measure == measure)
      return safeguard_measures_alike[i].count >= SAFEGUARD_ACTIVITY_PLANS_OPEN;

  return FALSE;
}

static gboolean
holds (const SafeguardCaseYear *period, const SafeguardCaseYear *stretch)
{
  return period->from <= stretch->from && stretch->to <= period->to;
}

/* A reader may know of a 0 even where it is not published. */
static guint
add_count (Reader *self, guint32 value, guint series, SafeguardRank rank)
{
  if (value == 0)
    return 0;

  guint id = safeguard_disclosure_add_count (self->sums, value, rank);

  safeguard_disclosure_set_series (self->sums, id, series + 1);

  return id;
}

static void
differ (Reader *self, guint one, guint other)
{
  safeguard_disclosure_add_term (self->sums, one, 1);
  safeguard_disclosure_add_term (self->sums, other, -1);
  safeguard_disclosure_end_difference (self->sums);
}

/* --- within one date range */

static void
add_up_cells (Reader *self, const guint *cells, guint first, guint end)
{
  safeguard_disclosure_add_term (self->sums, cells[SAFEGUARD_ACTIVITY_TOTAL], -1);
  for (guint i = first; i < end; i++)
    safeguard_disclosure_add_term (self->sums, cells[i], 1);
  safeguard_disclosure_end_sum (self->sums);
}

static void
add_activity (Reader *self, Span *span, const SafeguardActivityCount *counts, gboolean is_shown)
{
  for (guint kind = 0; kind < SAFEGUARD_ACTIVITY_N; kind++)
    {
      span->is_counted[kind] = counts[kind].covered != SAFEGUARD_COVERED_NOT;
      for (guint cell = 0; cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
        span->cells[kind][cell]
            = add_count (self, counts[kind].cells[cell], kind * SAFEGUARD_ACTIVITY_N_CELLS + cell,
                         !is_shown                          ? SAFEGUARD_RANK_UNPUBLISHED
                         : cell == SAFEGUARD_ACTIVITY_TOTAL ? SAFEGUARD_RANK_TOTAL
                                                            : SAFEGUARD_RANK_PART);
      if (is_shown && counts[kind].n_children > 0 && counts[kind].n_children < self->threshold)
        safeguard_disclosure_hide (self->sums, span->cells[kind][SAFEGUARD_ACTIVITY_TOTAL]);
      add_up_cells (self, span->cells[kind], SAFEGUARD_ACTIVITY_AGES,
                    SAFEGUARD_ACTIVITY_CATEGORIES);
      if (kind >= SAFEGUARD_ACTIVITY_PLANS_BEGUN && kind <= SAFEGUARD_ACTIVITY_PLANS_OPEN)
        add_up_cells (self, span->cells[kind], SAFEGUARD_ACTIVITY_CATEGORIES,
                      SAFEGUARD_ACTIVITY_N_CELLS);
    }
}

static void
add_measure (Reader *self, Span *span, const GArray *tallies, guint kind, gboolean is_shown)
{
  for (guint group = 0; group < self->n_groups; group++)
    {
      const SafeguardTally *tally = &g_array_index (tallies, SafeguardTally, group);
      const guint32 values[N_COLUMNS]
          = {tally->numerators[kind], tally->denominators[kind] - tally->numerators[kind],
             tally->denominators[kind]};

      for (guint column = 0; column < N_COLUMNS; column++)
        {
          guint place = place_measure (group, kind, column);

          span->measures[place] = add_count (
              self, values[column], SAFEGUARD_ACTIVITY_N * SAFEGUARD_ACTIVITY_N_CELLS + place,
              !is_shown || column == MISSED ? SAFEGUARD_RANK_UNPUBLISHED
              : group == 0                  ? SAFEGUARD_RANK_HEADLINE
                                            : SAFEGUARD_RANK_PART);
          safeguard_disclosure_add_term (self->sums, span->measures[place], column == ALL ? -1 : 1);
        }
      safeguard_disclosure_end_sum (self->sums);
    }
  for (guint column = 0; self->n_groups > 1 && column < N_COLUMNS; column++)
    {
      for (guint group = 0; group < self->n_groups; group++)
        safeguard_disclosure_add_term (
            self->sums, span->measures[place_measure (group, kind, column)], group == 0 ? -1 : 1);
      safeguard_disclosure_end_sum (self->sums);
    }
}

/* The children looked after at any time are about those at the end plus those who ceased. */
static void
relate_care (Reader *self, const Span *span)
{
  static const guint kinds[] = {SAFEGUARD_MEASURE_WENT_MISSING, SAFEGUARD_MEASURE_WENT_AWAY};

  for (guint i = 0; i < G_N_ELEMENTS (kinds); i++)
    {
      guint all = span->measures[place_measure (0, kinds[i], ALL)];

      if (all == 0)
        continue;
      safeguard_disclosure_add_term (self->sums, all, -1);
      safeguard_disclosure_add_term (
          self->sums, span->cells[SAFEGUARD_ACTIVITY_LOOKED_AFTER][SAFEGUARD_ACTIVITY_TOTAL], 1);
      safeguard_disclosure_add_term (
          self->sums, span->cells[SAFEGUARD_ACTIVITY_CARE_ENDED][SAFEGUARD_ACTIVITY_TOTAL], 1);
      safeguard_disclosure_end_difference (self->sums);
    }
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_alike); i++)
    for (guint j = 0; j < i; j++)
      for (guint group = 0; safeguard_measures_overlap (i, j) && group < self->n_groups; group++)
        {
          guint one
              = span->measures[place_measure (group, safeguard_measures_alike[i].measure, ALL)];
          guint other
              = span->measures[place_measure (group, safeguard_measures_alike[j].measure, ALL)];

          if (one != 0 && other != 0)
            differ (self, one, other);
        }
}

/* Call this after add_activity(). A stretch has no measures of its last day, because no sum reveals
 * them. */
static void
add_measures (Reader *self, Span *span, const GArray *tallies, gboolean is_shown)
{
  span->measures = g_new0 (guint, place_measure (self->n_groups, 0, 0));
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_alike); i++)
    {
      guint kind = safeguard_measures_alike[i].measure, count = safeguard_measures_alike[i].count;
      const guint *all = &span->measures[place_measure (0, kind, ALL)];

      if (is_shown || !is_of_last_day (kind))
        add_measure (self, span, tallies, kind, is_shown);
      if (*all != 0 && span->is_counted[count])
        differ (self, span->cells[count][SAFEGUARD_ACTIVITY_TOTAL], *all);
    }
  relate_care (self, span);
  for (guint i = 0; i < G_N_ELEMENTS (safeguard_measures_related); i++)
    for (guint group = 0; group < self->n_groups; group++)
      differ (self, span->measures[place_measure (group, safeguard_measures_related[i][0], ALL)],
              span->measures[place_measure (group, safeguard_measures_related[i][1], ALL)]);
}

/* --- periods and stretches */

static void
add_period (Reader *self, const SafeguardCaseload *period, SafeguardActivity *activity)
{
  Span now = {.days = period->year};
  Span before = {.days = safeguard_case_year_find_before (&period->year)};

  safeguard_activity_count (activity, period);
  add_activity (self, &now, activity->now, TRUE);
  add_measures (self, &now, period->tallies, TRUE);
  add_activity (self, &before, activity->before, TRUE);
  g_array_append_val (self->shown, now);
  g_array_append_val (self->shown, before);
}

static gboolean
has_any_count (const Span *span)
{
  gboolean any = span->measures != NULL;

  for (guint kind = 0; kind < SAFEGUARD_ACTIVITY_N; kind++)
    any |= span->is_counted[kind];

  return any;
}

/* The first date after @day on which a stretch ends, or 0. */
static SafeguardDayNumber
find_cut (const Reader *self, SafeguardDayNumber day)
{
  SafeguardDayNumber next = 0;

  for (guint i = 0; i < self->shown->len; i++)
    {
      const Span *span = span_at (self->shown, i);
      SafeguardDayNumber cut = span->days.from - 1 > day ? span->days.from - 1 : span->days.to;

      if (cut > day && (next == 0 || cut < next) && has_any_count (span))
        next = cut;
    }

  return next;
}

static void
add_stretch (Reader *self, SafeguardCaseYear days)
{
  SafeguardActivityCount counts[SAFEGUARD_ACTIVITY_N];
  Span span = {.days = days};

  safeguard_activity_count_all (counts, self->periods->pdata[0], &days);
  add_activity (self, &span, counts, FALSE);
  for (guint i = 0; i < self->periods->len && span.measures == NULL; i++)
    if (holds (&((const SafeguardCaseload *)self->periods->pdata[i])->year, &days))
      {
        g_autoptr (GArray) tallies = safeguard_caseload_tally (self->periods->pdata[i], &days);

        add_measures (self, &span, tallies, FALSE);
      }
  g_array_append_val (self->stretches, span);
}

static void
add_stretches (Reader *self)
{
  SafeguardDayNumber first = find_cut (self, 0);

  for (SafeguardCaseYear days = {first, first}; days.to != 0;
       days = (SafeguardCaseYear){days.to + 1, find_cut (self, days.to)})
    add_stretch (self, days);
}

/* --- over time */

static void
add_up_activity (Reader *self, const Span *span, guint kind, guint cell)
{
  safeguard_disclosure_add_term (self->sums, span->cells[kind][cell], -1);
  for (guint i = 0; i < self->stretches->len; i++)
    {
      const Span *stretch = span_at (self->stretches, i);

      if (kind >= SAFEGUARD_ACTIVITY_PLANS_OPEN ? stretch->days.to == span->days.to
                                                : holds (&span->days, &stretch->days))
        safeguard_disclosure_add_term (self->sums, stretch->cells[kind][cell], 1);
    }
  safeguard_disclosure_end_sum (self->sums);
}

/* Two periods that end together count the same children on that date, but more of them were late in
 * the longer period. */
static void
add_up_measure (Reader *self, const Span *span, guint place)
{
  guint kind = place / N_COLUMNS % SAFEGUARD_MEASURE_N;
  /* Two periods that start together differ by the children who were added in the longer one. */
  gboolean is_cumulative
      = kind == SAFEGUARD_MEASURE_WENT_MISSING || kind == SAFEGUARD_MEASURE_WENT_AWAY;

  if (is_of_last_day (kind))
    {
      for (const Span *other = span_at (self->shown, 0); other != span; other++)
        if (other->measures != NULL
            && (other->days.to == span->days.to
                || (is_cumulative && other->days.from == span->days.from)))
          differ (self, span->measures[place], other->measures[place]);
      return;
    }
  safeguard_disclosure_add_term (self->sums, span->measures[place], -1);
  for (guint i = 0; i < self->stretches->len; i++)
    if (holds (&span->days, &span_at (self->stretches, i)->days))
      safeguard_disclosure_add_term (self->sums, span_at (self->stretches, i)->measures[place], 1);
  safeguard_disclosure_end_sum (self->sums);
}

static void
add_up_stretches (Reader *self, const Span *span)
{
  for (guint kind = 0; kind < SAFEGUARD_ACTIVITY_N; kind++)
    for (guint cell = 0; span->is_counted[kind] && cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
      add_up_activity (self, span, kind, cell);
  for (guint i = 0; span->measures != NULL && i < place_measure (self->n_groups, 0, 0); i++)
    add_up_measure (self, span, i);
}

/* The plans open at the end of a stretch equal those open earlier, plus those begun, less those
 * ended. A plan can change category, so this uses the latest earlier stretch for which the sum is
 * true. */
static void
add_turnover (Reader *self, guint last, guint cell)
{
  SafeguardDisclosure *sums = self->sums;

  safeguard_disclosure_add_term (
      sums, span_at (self->stretches, last)->cells[SAFEGUARD_ACTIVITY_PLANS_OPEN][cell], -1);
  for (guint i = last; i > 0; i--)
    {
      const Span *stretch = span_at (self->stretches, i);
      guint open = span_at (self->stretches, i - 1)->cells[SAFEGUARD_ACTIVITY_PLANS_OPEN][cell];

      safeguard_disclosure_add_term (sums, stretch->cells[SAFEGUARD_ACTIVITY_PLANS_BEGUN][cell], 1);
      safeguard_disclosure_add_term (sums, stretch->cells[SAFEGUARD_ACTIVITY_PLANS_ENDED][cell],
                                     -1);
      if (safeguard_disclosure_add_term (sums, open, 1) == 0)
        {
          safeguard_disclosure_end_sum (sums);
          return;
        }
      safeguard_disclosure_add_term (sums, open, -1);
    }
  safeguard_disclosure_cancel_sum (sums);
}

/* The same for the children looked after. The sum can be a little out, as it counts children. */
static void
add_care_turnover (Reader *self, guint last)
{
  const Span *stretch = span_at (self->stretches, last), *before = stretch - 1;
  const guint total = SAFEGUARD_ACTIVITY_TOTAL;

  safeguard_disclosure_add_term (self->sums, before->cells[SAFEGUARD_ACTIVITY_LOOKED_AFTER][total],
                                 1);
  safeguard_disclosure_add_term (self->sums, stretch->cells[SAFEGUARD_ACTIVITY_CARE_STARTED][total],
                                 1);
  safeguard_disclosure_add_term (self->sums, stretch->cells[SAFEGUARD_ACTIVITY_CARE_ENDED][total],
                                 -1);
  safeguard_disclosure_add_term (self->sums, stretch->cells[SAFEGUARD_ACTIVITY_LOOKED_AFTER][total],
                                 -1);
  safeguard_disclosure_end_difference (self->sums);
}

/* --- suppressing */

static void
copy_suppressed_counts (const Reader *self, const Span *span, SafeguardActivityCount *counts)
{
  for (guint kind = 0; kind < SAFEGUARD_ACTIVITY_N; kind++)
    for (guint cell = 0; cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
      counts[kind].suppressed[cell]
          = safeguard_disclosure_is_hidden (self->sums, span->cells[kind][cell]);
}

static void
copy_suppression (const Reader *self, guint period, SafeguardSuppressedFigures *kept)
{
  const Span *now = span_at (self->shown, 2 * period);

  copy_suppressed_counts (self, now, kept->activity.now);
  copy_suppressed_counts (self, now + 1, kept->activity.before);
  for (guint group = 0; group < self->n_groups; group++)
    for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
      {
        const guint *columns = &now->measures[place_measure (group, kind, 0)];

        kept->groups[group].numerators[kind]
            = safeguard_disclosure_is_hidden (self->sums, columns[HIT]);
        kept->groups[group].denominators[kind]
            = safeguard_disclosure_is_hidden (self->sums, columns[ALL]);
      }
}

static void
suppress (const GPtrArray *periods, guint n_groups, guint threshold)
{
  g_autoptr (SafeguardDisclosure) sums = safeguard_disclosure_new (threshold);
  g_autoptr (GArray) shown = g_array_new (FALSE, FALSE, sizeof (Span));
  g_autoptr (GArray) stretches = g_array_new (FALSE, FALSE, sizeof (Span));
  Reader self = {.periods = periods,
                 .n_groups = n_groups,
                 .sums = sums,
                 .shown = shown,
                 .stretches = stretches,
                 .threshold = threshold};

  g_array_set_clear_func (shown, span_clear);
  g_array_set_clear_func (stretches, span_clear);
  for (guint i = 0; i < periods->len; i++)
    {
      SafeguardCaseload *period = periods->pdata[i];

      g_free (period->kept_back);
      period->kept_back
          = g_malloc0 (sizeof *period->kept_back + n_groups * sizeof period->kept_back->groups[0]);
      period->kept_back->threshold = threshold;
      add_period (&self, period, &period->kept_back->activity);
    }
  add_stretches (&self);
  for (guint i = 0; i < shown->len; i++)
    add_up_stretches (&self, span_at (shown, i));
  for (guint i = 1; i < stretches->len; i++)
    for (guint cell = 0; cell < SAFEGUARD_ACTIVITY_N_CELLS; cell++)
      if (cell == SAFEGUARD_ACTIVITY_TOTAL || cell >= SAFEGUARD_ACTIVITY_CATEGORIES)
        add_turnover (&self, i, cell);
  for (guint i = 1; i < stretches->len; i++)
    add_care_turnover (&self, i);
  safeguard_disclosure_suppress (sums);
  for (guint i = 0; i < periods->len; i++)
    copy_suppression (&self, i, ((SafeguardCaseload *)periods->pdata[i])->kept_back);
}

gboolean
safeguard_case_periods_suppress (const GPtrArray *self, guint threshold, GError **error)
{
  guint n_groups = ((const SafeguardCaseload *)self->pdata[0])->groups->len;
  const SafeguardCaseYear *first = &((const SafeguardCaseload *)self->pdata[0])->year;

  /* A period of more than a year overlaps the same dates last year, which are published with it. */
  if (self->len == 1 && safeguard_case_year_find_before (first).to < first->from)
    return TRUE;
  if (n_groups - 1 > MOST_GROUPS)
    {
      g_autofree char *message = g_strdup_printf ("there are %u groups of children, but the limit "
                                                  "is %d when publishing more than one period",
                                                  n_groups - 1, MOST_GROUPS);
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_TOO_LARGE, NULL, message,
          "Group by a column with fewer values, or publish one period at a time.");

      safeguard_error_set_issue (error, issue);
      return FALSE;
    }
  suppress (self, n_groups, threshold);

  return TRUE;
}
