/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Counts the measures, after each child has been evaluated. */
#include "safeguard-case-count-private.h"

#include <string.h>

#include "safeguard-case-unclear-private.h"
#include "safeguard-case-gaps-private.h"
#include "safeguard-case-care-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-case-concerns-private.h"
#include "safeguard-list-private.h"

typedef struct
{
  SafeguardCaseEvaluator judge;
  SafeguardTally *tally;
  SafeguardCaseCounting *counting; /* NULL if the lists are not wanted */
  /* For each kind of duty, the date from which it is not known for this child, or 0. */
  SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N];
  guint *n_uncovered;
  gboolean reviews_are_uncovered; /* of the row that is counted */
  SafeguardMeasureScope scopes[SAFEGUARD_MEASURE_N];
  const SafeguardCaseRows *all;
  gboolean is_unclear; /* the answer in the row that is counted could not be read */
  GArray *tasks;       /* those of the child's stored concern that no duty has used yet; or NULL */
} Counter;

static const SafeguardCaseDuty *
duty_at (const Counter *self, guint i)
{
  return &g_array_index (self->judge.duties, SafeguardCaseDuty, i);
}

/* Whether a date is in the part of the period that the files cover for a measure. */
static gboolean
is_in_scope (const Counter *self, SafeguardMeasureKind kind, SafeguardDayNumber day)
{
  return day != 0 && safeguard_case_year_has (&self->scopes[kind].dates, day);
}

/* Adds one item to a measure. If a list is wanted, its due date comes from @limit, which is
 * SAFEGUARD_CASE_LIMIT_N if nothing was due. */
static void
count_one (Counter *self,
           SafeguardMeasureKind kind,
           gboolean hit,
           SafeguardCaseLimit limit,
           SafeguardDayNumber from,
           SafeguardDayNumber done)
{
  SafeguardCaseCounted one = {self->judge.child, hit, from, 0, done};

  safeguard_tally_count (self->tally, kind, hit);
  if (self->counting == NULL || self->counting->found[kind] == NULL)
    return;
  if (limit != SAFEGUARD_CASE_LIMIT_N)
    one.due = safeguard_case_rules_find_due (self->judge.rules, limit, from);
  g_array_append_val (self->counting->found[kind], one);
}

/* Adds one item that is based on a duty. */
static void
count_duty (Counter *self, SafeguardMeasureKind kind, gboolean hit, const SafeguardCaseDuty *duty)
{
  const SafeguardCaseCounted one = {self->judge.child, hit, duty->from, duty->due, duty->done};

  safeguard_tally_count (self->tally, kind, hit);
  if (self->counting != NULL && self->counting->found[kind] != NULL)
    g_array_append_val (self->counting->found[kind], one);
}

static void
leave_out (Counter *self, SafeguardMeasureKind kind)
{
  self->tally->left_out[kind]++;
}

/* --- referrals, assessments and conferences */

static void
count_referral (Counter *self, const SafeguardCaseRow *referral)
{
  gboolean again = FALSE, within_less = FALSE;
  guint n_known = 0;

  if (is_in_scope (self, SAFEGUARD_MEASURE_NO_FURTHER_ACTION, referral->from) && self->is_unclear)
    leave_out (self, SAFEGUARD_MEASURE_NO_FURTHER_ACTION);
  else if (is_in_scope (self, SAFEGUARD_MEASURE_NO_FURTHER_ACTION, referral->from))
    count_one (self, SAFEGUARD_MEASURE_NO_FURTHER_ACTION,
               (referral->says & SAFEGUARD_CASE_NO_FURTHER_ACTION) != 0, SAFEGUARD_CASE_LIMIT_N,
               referral->from, 0);
  if (!is_in_scope (self, SAFEGUARD_MEASURE_RE_REFERRALS, referral->from))
    return;
  SAFEGUARD_FOREACH_CASE_ROW (earlier, self->judge.rows, SAFEGUARD_CASE_REFERRAL)
  {
    SafeguardDayNumber year_on
        = earlier->from < referral->from && safeguard_case_row_is_referral (earlier)
              ? safeguard_case_add_months (earlier->from, 12)
              : 0;

    again |= year_on >= referral->from;
    within_less |= year_on > referral->from;
    n_known += year_on >= referral->from ? 1 : 0;
  }
  safeguard_tally_count (self->tally, SAFEGUARD_MEASURE_RE_REFERRALS_OF_THIS_FILE, again);
  /* Earlier referrals that are given only as a number have no dates. */
  safeguard_tally_count (self->tally, SAFEGUARD_MEASURE_RE_REFERRALS_WITHIN_LESS,
                         within_less || referral->earlier > n_known);
  count_one (self, SAFEGUARD_MEASURE_RE_REFERRALS, again || referral->earlier > 0,
             SAFEGUARD_CASE_LIMIT_N, referral->from, 0);
}

static void
count_assessment (Counter *self, const SafeguardCaseRow *assessment, const SafeguardCaseDuty *duty)
{
  gint32 limit
      = safeguard_case_rules_get_count (self->judge.rules, SAFEGUARD_CASE_LIMIT_ASSESSMENT);
  gint32 days = safeguard_case_rules_count_working_days (self->judge.rules, assessment->from,
                                                         assessment->to);
  /* A mistyped start can be outside the calendar, so its days cannot be counted. */
  gboolean has_days = days >= 0 || assessment->to < assessment->from;

  if (duty->state == SAFEGUARD_CASE_STATE_OVERDUE)
    leave_out (self, SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME);
  if (!is_in_scope (self, SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME, assessment->to))
    return;
  count_one (self, SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME, has_days && days <= limit,
             SAFEGUARD_CASE_LIMIT_ASSESSMENT, assessment->from, assessment->to);
  safeguard_tally_count (self->tally, SAFEGUARD_MEASURE_ASSESSMENTS_FROM_REFERRAL,
                         duty->state != SAFEGUARD_CASE_STATE_NO_START
                             && duty->working_days <= limit);
}

static void
count_conference (Counter *self, const SafeguardCaseRow *enquiry, const SafeguardCaseDuty *duty)
{
  /* A conference that is dated before its enquiry is counted, but not as on time. */
  gboolean follows = enquiry->to >= enquiry->from;

  if (duty->state == SAFEGUARD_CASE_STATE_OVERDUE)
    leave_out (self, SAFEGUARD_MEASURE_CONFERENCES_IN_TIME);
  if (!is_in_scope (self, SAFEGUARD_MEASURE_CONFERENCES_IN_TIME, enquiry->to))
    return;
  count_duty (self, SAFEGUARD_MEASURE_CONFERENCES_IN_TIME,
              duty->state == SAFEGUARD_CASE_STATE_MET && follows, duty);
  safeguard_tally_count (self->tally, SAFEGUARD_MEASURE_CONFERENCES_FROM_NEXT_WORKING_DAY,
                         duty->otherwise == SAFEGUARD_CASE_STATE_MET && follows);
}

/* --- plans and care */

/* The first late or missed review that fell due between that date and the end of the year, or NULL.
 * A review that is due on the last day and not yet held counts as late. */
static const SafeguardCaseDuty *
find_late (const Counter *self, guint first, SafeguardDayNumber from)
{
  for (guint i = first; i < self->judge.duties->len; i++)
    {
      const SafeguardCaseDuty *duty = duty_at (self, i);
      /* A return would show this review as due within the year. A record has its earlier date. */
      gboolean is_still_due = self->tasks != NULL && duty->kind == SAFEGUARD_CASE_DUTY_CARE_REVIEW
                              && duty->state == SAFEGUARD_CASE_STATE_OVERDUE;

      if (duty->kind != SAFEGUARD_CASE_DUTY_CARE_VISIT && (duty->due >= from || is_still_due)
          && duty->due <= self->judge.year->to && duty->state != SAFEGUARD_CASE_STATE_MET
          && duty->state != SAFEGUARD_CASE_STATE_ENDED)
        return duty;
    }

  return NULL;
}

/* Counts a plan or a period of care by its reviews, whose duties end before @end. If all were on
 * time, the list shows the last. */
static void
count_reviews (Counter *self, SafeguardMeasureKind kind, guint first, guint end)
{
  static const SafeguardCaseDuty none;
  const SafeguardCaseDuty *late = find_late (self, first, self->judge.year->from);

  count_duty (self, kind, late == NULL,
              late != NULL  ? late
              : end > first ? duty_at (self, end - 1)
                            : &none);
}

/* Counts a plan or a period of care by its next review, which is the last duty before @end. */
static void
count_next_review (Counter *self, SafeguardMeasureKind kind, guint first, guint end)
{
  const SafeguardCaseDuty *next = end > first ? duty_at (self, end - 1) : NULL;

  if (next == NULL || self->reviews_are_uncovered)
    leave_out (self, kind);
  else
    count_duty (self, kind, next->state != SAFEGUARD_CASE_STATE_OVERDUE, next);
}

/* Whether the files have an earlier plan. */
static gboolean
follows_plan (const Counter *self, const SafeguardCaseRow *plan)
{
  SAFEGUARD_FOREACH_CASE_ROW (earlier, self->judge.rows, SAFEGUARD_CASE_PLAN)
  if (earlier->from != 0 && earlier->from < plan->from)
    return TRUE;

  return FALSE;
}

static void
count_plan (Counter *self, const SafeguardCaseRow *plan, guint first)
{
  SafeguardDayNumber end = self->judge.year->to;

  if (is_in_scope (self, SAFEGUARD_MEASURE_SECOND_PLANS, plan->from)
      && (plan->says & SAFEGUARD_CASE_COUNTED) != 0)
    count_one (self, SAFEGUARD_MEASURE_SECOND_PLANS, plan->earlier > 0 || follows_plan (self, plan),
               SAFEGUARD_CASE_LIMIT_N, plan->from, plan->to);
  else if (is_in_scope (self, SAFEGUARD_MEASURE_SECOND_PLANS, plan->from))
    leave_out (self, SAFEGUARD_MEASURE_SECOND_PLANS);
  if (plan->to != 0)
    {
      if (is_in_scope (self, SAFEGUARD_MEASURE_ENDED_LONG_PLANS, plan->to)
          && (plan->says & SAFEGUARD_CASE_LOST) == 0)
        count_one (self, SAFEGUARD_MEASURE_ENDED_LONG_PLANS,
                   safeguard_case_add_months (plan->from, 24) <= plan->to, SAFEGUARD_CASE_LIMIT_N,
                   plan->from, plan->to);
      return;
    }
  count_one (self, SAFEGUARD_MEASURE_OPEN_LONG_PLANS,
             safeguard_case_add_months (plan->from, 24) <= end, SAFEGUARD_CASE_LIMIT_N, plan->from,
             0);
  count_next_review (self, SAFEGUARD_MEASURE_PLAN_REVIEWS_NOT_OVERDUE, first,
                     self->judge.duties->len);
  if (safeguard_case_add_months (plan->from, 3) > end || self->reviews_are_uncovered
      || (self->judge.knows & (1u << SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS)) == 0)
    return;
  count_reviews (self, SAFEGUARD_MEASURE_PLANS_REVIEWED, first, self->judge.duties->len);
  safeguard_tally_count (self->tally, SAFEGUARD_MEASURE_PLANS_REVIEWED_SINCE_THEY_BEGAN,
                         find_late (self, first, plan->from) == NULL);
}

static void
count_care (Counter *self, const SafeguardCaseRow *care, guint first)
{
  guint n = self->judge.duties->len;
  const SafeguardCaseDuty *last = n > first ? duty_at (self, n - 1) : NULL;
  gboolean visits = last != NULL && last->kind == SAFEGUARD_CASE_DUTY_CARE_VISIT;

  /* The Department for Education leaves short breaks out of those looked after. */
  if (care->to != 0 || (care->says & SAFEGUARD_CASE_SHORT_BREAKS) != 0)
    return;

  guint end = n - (visits ? 1 : 0);

  count_next_review (self, SAFEGUARD_MEASURE_CARE_REVIEWS_NOT_OVERDUE, first, end);
  if (end == first || self->reviews_are_uncovered)
    leave_out (self, SAFEGUARD_MEASURE_CARE_REVIEWED);
  else if (safeguard_case_rules_find_due (self->judge.rules, SAFEGUARD_CASE_LIMIT_FIRST_CARE_REVIEW,
                                          care->from)
           <= self->judge.year->to)
    count_reviews (self, SAFEGUARD_MEASURE_CARE_REVIEWED, first, end);
  if (visits)
    count_duty (self, SAFEGUARD_MEASURE_CARE_VISITED, last->state == SAFEGUARD_CASE_STATE_RUNNING,
                last);
  else
    leave_out (self, SAFEGUARD_MEASURE_CARE_VISITED);
}

/* Removes open duties that fell due after the files end. Returns TRUE if any duty is left. */
static gboolean
remove_uncovered (Counter *self, const SafeguardCaseRow *row, guint first)
{
  gboolean is_stored
      = self->tasks != NULL
        && (self->all->files->len == 1
            || safeguard_case_concerns_have_row (self->all->concerns, row, &self->judge, first));

  self->reviews_are_uncovered
      = is_stored
        && !safeguard_case_tasks_apply (self->tasks, &self->judge, first, self->n_uncovered);
  for (guint i = self->judge.duties->len; !is_stored && i > first; i--)
    {
      const SafeguardCaseDuty *duty = duty_at (self, i - 1);

      if ((!self->is_unclear
           && (self->reach[duty->kind] == 0 || duty->due < self->reach[duty->kind]))
          || (duty->state != SAFEGUARD_CASE_STATE_RUNNING
              && duty->state != SAFEGUARD_CASE_STATE_OVERDUE))
        continue;
      self->n_uncovered[duty->kind]++;
      self->reviews_are_uncovered |= duty->kind != SAFEGUARD_CASE_DUTY_CARE_VISIT;
      g_array_remove_index (self->judge.duties, i - 1);
    }

  return first < self->judge.duties->len;
}

static void
count (const SafeguardCaseRow *row, guint first, gpointer data)
{
  Counter *self = data;

  self->is_unclear = safeguard_case_rows_is_unclear (self->all, row);

  gboolean judged = remove_uncovered (self, row, first);

  switch ((SafeguardCaseKind)row->kind)
    {
    case SAFEGUARD_CASE_REFERRAL:
      if (safeguard_case_row_is_referral (row))
        count_referral (self, row);
      /* An assessment that should have followed. */
      if (judged && duty_at (self, first)->state == SAFEGUARD_CASE_STATE_OVERDUE)
        leave_out (self, SAFEGUARD_MEASURE_ASSESSMENTS_IN_TIME);
      break;
    case SAFEGUARD_CASE_ASSESSMENT:
      if (judged)
        count_assessment (self, row, duty_at (self, first));
      break;
    case SAFEGUARD_CASE_ENQUIRY:
      if (judged)
        count_conference (self, row, duty_at (self, first));
      break;
    case SAFEGUARD_CASE_PLAN:
      count_plan (self, row, first);
      break;
    case SAFEGUARD_CASE_CARE:
      count_care (self, row, first);
      break;
    default:
      break;
    }
}

/* --- all children */

guint32 *
safeguard_case_rows_order (const SafeguardCaseRows *self, guint32 **starts)
{
  const SafeguardCaseRow *rows = (const SafeguardCaseRow *)(void *)self->rows->data;
  guint32 n_children = self->ids->len;
  gboolean in_order = TRUE;

  *starts = g_new0 (guint32, (gsize)n_children + 2);
  for (guint i = 0; i < self->rows->len; i++)
    {
      (*starts)[rows[i].child + 1]++;
      in_order = in_order && (i == 0 || rows[i - 1].child <= rows[i].child);
    }
  for (guint i = 0; i < n_children; i++)
    (*starts)[i + 1] += (*starts)[i];
  if (in_order)
    return NULL;

  guint32 *order = g_new (guint32, self->rows->len);
  g_autofree guint32 *next = g_memdup2 (*starts, sizeof (guint32) * n_children);

  for (guint i = 0; i < self->rows->len; i++)
    order[next[rows[i].child]++] = i;

  return order;
}

/* A return has only its own year's reviews, although care may have begun years earlier. If no care
 * began long before the first review, the files have every review. The years must be consecutive,
 * so an isolated year is taken to be a typo. */
#define DAYS_BEFORE 92

SafeguardDayNumber
safeguard_case_rows_find_reviews (const SafeguardCaseRows *self)
{
  gboolean held[SAFEGUARD_LEDGER_LAST_YEAR + 1] = {FALSE};
  gint last = 0, year;
  SafeguardDayNumber care = G_MAXUINT32, begin;

  if (self->concerns != NULL && self->concerns->has_every_review && self->files->len == 1)
    return 1;

  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseRow, row, self->rows)
    {
      gboolean reviewed
          = row->kind == SAFEGUARD_CASE_CARE_REVIEW && (row->says & SAFEGUARD_CASE_LATEST) == 0;
      gint of = reviewed ? safeguard_day_number_get_financial_year (row->from) : 0;

      if (row->kind == SAFEGUARD_CASE_CARE || row->kind == SAFEGUARD_CASE_CARE_EPISODE)
        care = MIN (care, row->from);
      if (of <= 0 || of > SAFEGUARD_LEDGER_LAST_YEAR)
        continue;
      held[of] = TRUE;
      last = MAX (last, of);
    }
  if (last == 0)
    return G_MAXUINT32;
  for (year = last; year > 1 && held[year - 1];)
    year--;
  begin = safeguard_financial_year_begin (year);

  return year < last && care + DAYS_BEFORE >= begin ? MIN (care, begin) : begin;
}

void
safeguard_case_rows_find_hidden (const SafeguardCaseRows *self,
                                 const GArray *rows,
                                 SafeguardDayNumber until,
                                 SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N])
{
  static const struct
  {
    SafeguardCaseKind kind;
    SafeguardCaseDutyKind duty;
    guint64 all; /* the field that has every such event */
  } latest[] = {
      {SAFEGUARD_CASE_VISIT, SAFEGUARD_CASE_DUTY_CARE_VISIT, 0},
      {SAFEGUARD_CASE_PLAN_REVIEW, SAFEGUARD_CASE_DUTY_PLAN_REVIEW,
       SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_PLAN_REVIEW)},
      {SAFEGUARD_CASE_CARE_REVIEW, SAFEGUARD_CASE_DUTY_CARE_REVIEW,
       SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE_REVIEW)},
  };

  for (guint i = 0; i < G_N_ELEMENTS (latest); i++)
    {
      if ((self->fields & latest[i].all) != 0
          || (latest[i].kind == SAFEGUARD_CASE_VISIT && self->has_every_visit))
        continue;
      SAFEGUARD_FOREACH_CASE_ROW (row, rows, latest[i].kind)
      if (row->from > until)
        reach[latest[i].duty] = 1;
    }
}

static guint32
find_known (const SafeguardCaseRows *self)
{
  guint32 known = 0;

  for (guint i = 0; i < SAFEGUARD_CASE_KNOWS_N; i++)
    if (safeguard_case_rows_has_fields_for (self, (SafeguardCaseKnows)i))
      known |= 1u << i;

  return known;
}

/* A measure that is not known must have no figure and no children. */
static void
clear_unknown (const Counter *self, GArray *tallies)
{
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    {
      if (self->scopes[kind].status != SAFEGUARD_SCOPE_NOT_KNOWN)
        continue;
      SAFEGUARD_ARRAY_FOREACH (SafeguardTally, tally, tallies)
        tally->numerators[kind] = tally->denominators[kind] = tally->left_out[kind] = 0;
      if (self->counting != NULL && self->counting->found[kind] != NULL)
        g_array_set_size (self->counting->found[kind], 0);
    }
}

/* The amounts of work that the files cannot show. */
typedef struct
{
  guint uncovered[SAFEGUARD_CASE_DUTY_N], gaps[SAFEGUARD_CASE_GAP_N];
} Unknown;

/* Lists the work that @child has added since @before, and then updates @before. */
static void
list_unknown (Unknown *before, const Unknown *after, guint32 child, GArray *list)
{
  static const struct
  {
    SafeguardCaseGap gap;
    SafeguardCaseDutyKind duty;
  } gaps[] = {
      {SAFEGUARD_CASE_GAP_ASSESSMENT, SAFEGUARD_CASE_DUTY_ASSESSMENT},
      {SAFEGUARD_CASE_GAP_REFERRAL, SAFEGUARD_CASE_DUTY_ASSESSMENT},
      {SAFEGUARD_CASE_GAP_PLAN_STATUS, SAFEGUARD_CASE_DUTY_CONFERENCE},
  };

  if (memcmp (before, after, sizeof *after) == 0)
    return;
  for (SafeguardCaseDutyKind duty = 0; duty < SAFEGUARD_CASE_DUTY_N; duty++)
    if (after->uncovered[duty] > before->uncovered[duty])
      safeguard_unknown_work_add (list, child, duty, SAFEGUARD_UNKNOWN_NOT_COVERED);
  for (guint i = 0; i < G_N_ELEMENTS (gaps); i++)
    if (after->gaps[gaps[i].gap] > before->gaps[gaps[i].gap])
      safeguard_unknown_work_add (list, child, gaps[i].duty, SAFEGUARD_UNKNOWN_NOT_COVERED);
  *before = *after;
}

void
safeguard_case_rows_judge (SafeguardCaseRows *self,
                           const SafeguardCaseRules *rules,
                           const SafeguardCaseYear *year,
                           GArray *duties,
                           GArray *tallies,
                           const guint32 *group_of,
                           SafeguardCaseCounting *counting,
                           GArray *unknown)
{
  /* Allocated at once, so that it can be iterated even for a child with no rows. */
  g_autoptr (GArray) rows = g_array_sized_new (FALSE, FALSE, sizeof (SafeguardCaseRow), 64);
  g_autofree guint32 *starts = NULL;
  g_autofree guint32 *order = safeguard_case_rows_order (self, &starts);
  /* The duties do not depend on the period that is counted. */
  SafeguardDayNumber april = safeguard_case_year_find_april (year);
  Counter counter = {
      {rules, year, find_known (self), MIN (safeguard_case_rows_find_reviews (self), april), 0,
       rows, duties, count, &counter},
      NULL,
      counting,
  };
  SafeguardDayNumber reach[SAFEGUARD_CASE_DUTY_N];
  guint n_lost[SAFEGUARD_CASE_LOST_WHOLLY + 1] = {0};
  Unknown found = {}, listed = {};

  SafeguardCareCounter care;

  safeguard_care_counter_init (&care, self, year, counting);
  care.rows = rows;
  counter.n_uncovered = found.uncovered;
  counter.all = self;
  for (guint i = 0; i < SAFEGUARD_MEASURE_N; i++)
    counter.scopes[i] = safeguard_case_rows_find_scope (self, (SafeguardMeasureKind)i, year);
  counter.judge.has_reviews_of_years
      = (self->fields & SAFEGUARD_CASE_BIT (SAFEGUARD_CASE_FIELD_CARE_REVIEW)) != 0;
  safeguard_case_rows_find_reach (self, year->to, self->is_undated, reach);
  counter.judge.since = self->since != 0 ? MIN (self->since, april) : april;
  for (guint32 child = 0; child < self->ids->len; child++)
    {
      g_array_set_size (rows, 0);
      for (guint32 i = starts[child]; i < starts[child + 1]; i++)
        g_array_append_vals (
            rows,
            &g_array_index (self->rows, SafeguardCaseRow, safeguard_case_order_get (order, i)), 1);
      memcpy (counter.reach, reach, sizeof reach);
      safeguard_case_rows_find_hidden (self, rows, year->to, counter.reach);

      SafeguardCaseLost lost = safeguard_case_rows_gather (self, child, rows, year->to);

      n_lost[lost]++;
      if (lost != SAFEGUARD_CASE_LOST_NOTHING)
        safeguard_unknown_work_add (unknown, child, SAFEGUARD_CASE_DUTY_N, SAFEGUARD_UNKNOWN_LOST);
      safeguard_case_count_gaps (rows, year, found.gaps);
      counter.judge.child = child;
      counter.tally
          = &g_array_index (tallies, SafeguardTally, group_of != NULL ? group_of[child] : 0);
      counter.tasks = self->concerns != NULL
                          ? safeguard_case_concerns_dup_tasks (self->concerns, child)
                          : NULL;
      care.evaluator = counter.tasks == NULL ? &counter.judge : NULL;
      safeguard_case_evaluate (&counter.judge);
      if (counter.tasks != NULL)
        safeguard_case_tasks_finish (counter.tasks, &counter.judge);
      care.child = child;
      care.is_lost = lost == SAFEGUARD_CASE_LOST_WHOLLY;
      care.tally = counter.tally;
      safeguard_care_count_child (&care);
      list_unknown (&listed, &found, child, unknown);
    }
  clear_unknown (&counter, tallies);

  guint64 unreliable = safeguard_care_clear_unreliable (tallies, counting);

  /* Threads may share a caseload while they list a measure's children, so it must not change. */
  if (counting != NULL)
    return;
  self->unreliable = unreliable;
  self->n_lost = n_lost[SAFEGUARD_CASE_LOST_WHOLLY];
  self->n_partly_lost = n_lost[SAFEGUARD_CASE_LOST_PARTLY];
  memcpy (self->n_gaps, found.gaps, sizeof found.gaps);
  memcpy (self->n_uncovered, found.uncovered, sizeof found.uncovered);
}
