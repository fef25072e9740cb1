/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-case-duties-private.h"

#include "safeguard-reckoning-private.h"

/* --- names */

static const struct
{
  const char *id, *name;
} duties_said[SAFEGUARD_CASE_DUTY_N] = {
    [SAFEGUARD_CASE_DUTY_ASSESSMENT] = {"assessment", "Assessment"},
    [SAFEGUARD_CASE_DUTY_REASSESSMENT] = {"reassessment", "Reassessment"},
    [SAFEGUARD_CASE_DUTY_CONFERENCE] = {"conference", "Initial conference"},
    [SAFEGUARD_CASE_DUTY_TRANSFER_CONFERENCE] = {"transfer-conference", "Transfer-in conference"},
    [SAFEGUARD_CASE_DUTY_PLAN_REVIEW] = {"plan-review", "Review conference"},
    [SAFEGUARD_CASE_DUTY_CARE_REVIEW] = {"looked-after-review", "Looked-after review"},
    [SAFEGUARD_CASE_DUTY_CARE_VISIT] = {"looked-after-visit", "Looked-after visit"},
    [SAFEGUARD_CASE_DUTY_PLAN_VISIT] = {"plan-visit", "Child protection visit"},
    [SAFEGUARD_CASE_DUTY_NEED_VISIT] = {"need-plan-visit", "Child in need visit"},
};

static const char *const states_said[SAFEGUARD_CASE_STATE_N]
    = {"met", "late", "running", "overdue", "ended", "missed", "not-required", "no-start"};

const char *
safeguard_case_duty_get_id (SafeguardCaseDutyKind kind)
{
  return duties_said[kind].id;
}

const char *
safeguard_case_duty_get_name (SafeguardCaseDutyKind kind)
{
  return duties_said[kind].name;
}

const char *
safeguard_case_state_get_id (SafeguardCaseState state)
{
  return states_said[state];
}

/* --- the limits */

static const struct
{
  const char *id;
  SafeguardCaseDutyKind duty;
} timescales_of[SAFEGUARD_CASE_LIMIT_N] = {
    [SAFEGUARD_CASE_LIMIT_ASSESSMENT] = {"assessment", SAFEGUARD_CASE_DUTY_ASSESSMENT},
    [SAFEGUARD_CASE_LIMIT_CONFERENCE] = {"initial-conference", SAFEGUARD_CASE_DUTY_CONFERENCE},
    [SAFEGUARD_CASE_LIMIT_FIRST_PLAN_REVIEW]
    = {"first-review-conference", SAFEGUARD_CASE_DUTY_PLAN_REVIEW},
    [SAFEGUARD_CASE_LIMIT_LATER_PLAN_REVIEW]
    = {"review-conference", SAFEGUARD_CASE_DUTY_PLAN_REVIEW},
    [SAFEGUARD_CASE_LIMIT_FIRST_CARE_REVIEW]
    = {"looked-after-first-review", SAFEGUARD_CASE_DUTY_CARE_REVIEW},
    [SAFEGUARD_CASE_LIMIT_SECOND_CARE_REVIEW]
    = {"looked-after-second-review", SAFEGUARD_CASE_DUTY_CARE_REVIEW},
    [SAFEGUARD_CASE_LIMIT_LATER_CARE_REVIEW]
    = {"looked-after-later-review", SAFEGUARD_CASE_DUTY_CARE_REVIEW},
    [SAFEGUARD_CASE_LIMIT_FIRST_VISIT]
    = {"looked-after-first-visit", SAFEGUARD_CASE_DUTY_CARE_VISIT},
    [SAFEGUARD_CASE_LIMIT_LATER_VISIT] = {"looked-after-visit", SAFEGUARD_CASE_DUTY_CARE_VISIT},
    [SAFEGUARD_CASE_LIMIT_LASTING_VISIT]
    = {"looked-after-visit-in-a-lasting-placement", SAFEGUARD_CASE_DUTY_CARE_VISIT},
    [SAFEGUARD_CASE_LIMIT_PLAN_VISIT] = {"plan-visit", SAFEGUARD_CASE_DUTY_PLAN_VISIT},
    [SAFEGUARD_CASE_LIMIT_NEED_VISIT] = {"need-plan-visit", SAFEGUARD_CASE_DUTY_NEED_VISIT},
};

const char *
safeguard_case_limit_get_timescale (SafeguardCaseLimit limit)
{
  return timescales_of[limit].id;
}

SafeguardCaseLimit
safeguard_case_limit_find (const char *timescale)
{
  SafeguardCaseLimit limit = 0;

  while (limit < SAFEGUARD_CASE_LIMIT_N && !g_str_equal (timescales_of[limit].id, timescale))
    limit++;

  return limit;
}

SafeguardCaseDutyKind
safeguard_case_limit_get_duty (SafeguardCaseLimit limit)
{
  return timescales_of[limit].duty;
}

struct _SafeguardCaseRules
{
  SafeguardTimescales *timescales; /* owns the calendar */
  const SafeguardWorkingDays *days;
  SafeguardLimit limits[SAFEGUARD_CASE_LIMIT_N];
  SafeguardLimit overlays[SAFEGUARD_CASE_LIMIT_N]; /* these also apply, unless NONE */
  SafeguardLimit repeats[SAFEGUARD_CASE_LIMIT_N];  /* NONE unless later rounds differ */
};

/* A caseload has only dates, so it can use only a limit that counts forwards in days. */
static SafeguardLimit
get_usable_limit (const SafeguardTimescaleRule *rule, SafeguardLimit limit)
{
  SafeguardUnit unit = limit.unit;

  if (rule->before || rule->proposed || rule->kind != SAFEGUARD_TIMESCALE_KIND_DUTY
      || unit == SAFEGUARD_UNIT_SCHOOL_DAYS || unit == SAFEGUARD_UNIT_PERIOD
      || unit == SAFEGUARD_UNIT_DAY)
    return (SafeguardLimit){SAFEGUARD_UNIT_NONE, 0};

  return unit == SAFEGUARD_UNIT_HOURS
             ? (SafeguardLimit){SAFEGUARD_UNIT_DAYS, (limit.count + 23) / 24}
             : limit;
}

SafeguardCaseRules *
safeguard_case_rules_new (SafeguardTimescales *timescales, GError **error)
{
  g_autoptr (SafeguardCaseRules) self = g_new0 (SafeguardCaseRules, 1);

  self->timescales = safeguard_timescales_ref (timescales);
  self->days
      = safeguard_calendar_peek_working_days (safeguard_timescales_peek_calendar (timescales));
  for (guint i = 0; i < SAFEGUARD_CASE_LIMIT_N; i++)
    {
      gboolean is_optional = i >= SAFEGUARD_CASE_LIMIT_LASTING_VISIT;
      const SafeguardTimescaleRule *rule
          = safeguard_timescales_find (timescales, timescales_of[i].id, is_optional ? NULL : error);

      if (rule == NULL && is_optional)
        continue;
      if (rule == NULL)
        return NULL;
      self->limits[i] = rule->national != NULL ? rule->national->limit
                        : is_optional          ? get_usable_limit (rule, rule->limit)
                                               : rule->limit;
      if (rule->national != NULL)
        self->overlays[i] = get_usable_limit (rule, rule->limit);
      if (rule->repeats.kind == SAFEGUARD_REPEATS_EVERY
          && (rule->repeats.every.unit != rule->limit.unit
              || rule->repeats.every.count != rule->limit.count))
        self->repeats[i] = get_usable_limit (rule, rule->repeats.every);
    }

  return g_steal_pointer (&self);
}

void
safeguard_case_rules_free (SafeguardCaseRules *self)
{
  if (self == NULL)
    return;

  safeguard_timescales_unref (self->timescales);
  g_free (self);
}

SafeguardDayNumber
safeguard_case_rules_add_working_days (const SafeguardCaseRules *self,
                                       SafeguardDayNumber day,
                                       int n)
{
  return safeguard_working_days_add (self->days, day, n);
}

static SafeguardDayNumber
add_limit (const SafeguardCaseRules *self, const SafeguardLimit *limit, SafeguardDayNumber day)
{
  return limit->unit == SAFEGUARD_UNIT_WORKING_DAYS
             ? safeguard_working_days_add (self->days, day, (gint32)limit->count)
             : safeguard_reckon_add_calendar (day, limit, 1);
}

static SafeguardDayNumber
find_national_due (const SafeguardCaseRules *self, SafeguardCaseLimit limit, SafeguardDayNumber day)
{
  return add_limit (self, &self->limits[limit], day);
}

SafeguardDayNumber
safeguard_case_rules_find_due (const SafeguardCaseRules *self,
                               SafeguardCaseLimit limit,
                               SafeguardDayNumber day)
{
  const SafeguardLimit *overlay = &self->overlays[limit];
  SafeguardDayNumber due = add_limit (self, &self->limits[limit], day);
  SafeguardDayNumber local
      = overlay->unit != SAFEGUARD_UNIT_NONE ? add_limit (self, overlay, day) : 0;

  return local != 0 ? MIN (local, due) : due;
}

gint32
safeguard_case_rules_count_working_days (const SafeguardCaseRules *self,
                                         SafeguardDayNumber from,
                                         SafeguardDayNumber to)
{
  guint32 a = from - self->days->first, b = to - self->days->first;

  if (a >= self->days->n_days || b >= self->days->n_days)
    return -1;

  return (gint32)self->days->before[b + 1] - (gint32)self->days->before[a + 1];
}

static gboolean
is_working_day (const SafeguardCaseRules *self, SafeguardDayNumber day)
{
  return safeguard_case_rules_count_working_days (self, day - 1, day) == 1;
}

gint32
safeguard_case_rules_get_count (const SafeguardCaseRules *self, SafeguardCaseLimit limit)
{
  const SafeguardLimit *stated = &self->limits[limit], *overlay = &self->overlays[limit];

  return (gint32)(overlay->unit == stated->unit ? MIN (overlay->count, stated->count)
                                                : stated->count);
}

SafeguardLimit
safeguard_case_rules_get_limit (const SafeguardCaseRules *self,
                                SafeguardCaseLimit limit,
                                SafeguardLimit *other)
{
  SafeguardUnit unit = self->limits[limit].unit;

  *other = self->overlays[limit].unit != unit ? self->overlays[limit]
                                              : (SafeguardLimit){SAFEGUARD_UNIT_NONE, 0};

  return (SafeguardLimit){unit, (guint)safeguard_case_rules_get_count (self, limit)};
}

SafeguardDayNumber
safeguard_case_add_months (SafeguardDayNumber day, guint n)
{
  SafeguardLimit months = {SAFEGUARD_UNIT_MONTHS, n};

  return safeguard_reckon_add_calendar (day, &months, 1);
}

/* --- one child */

#define FOREACH_ROW(row, judge, wanted) SAFEGUARD_FOREACH_CASE_ROW (row, (judge)->rows, wanted)

static gboolean
knows (const SafeguardCaseEvaluator *judge, SafeguardCaseKnows what)
{
  return (judge->knows & (1u << what)) != 0;
}

/* A duty cannot be late if its due date is outside the calendar. */
static SafeguardCaseState
find_state (const SafeguardCaseEvaluator *judge,
            SafeguardDayNumber due,
            SafeguardDayNumber done,
            SafeguardDayNumber ended)
{
  if (due == 0)
    return SAFEGUARD_CASE_STATE_NO_START;
  if (done != 0)
    return done <= due ? SAFEGUARD_CASE_STATE_MET : SAFEGUARD_CASE_STATE_LATE;
  if (ended != 0)
    return ended <= due ? SAFEGUARD_CASE_STATE_ENDED : SAFEGUARD_CASE_STATE_MISSED;

  return judge->year->to <= due ? SAFEGUARD_CASE_STATE_RUNNING : SAFEGUARD_CASE_STATE_OVERDUE;
}

static SafeguardCaseDuty *
add_duty (SafeguardCaseEvaluator *judge,
          SafeguardCaseDutyKind kind,
          SafeguardCaseLimit limit,
          guint16 episode,
          SafeguardDayNumber from,
          SafeguardDayNumber done,
          SafeguardDayNumber ended)
{
  SafeguardDayNumber due
      = from != 0 ? safeguard_case_rules_find_due (judge->rules, limit, from) : 0;
  guint8 state = (guint8)find_state (judge, due, done, ended);
  SafeguardCaseDuty duty = {.child = judge->child,
                            .episode = episode,
                            .kind = (guint8)kind,
                            .state = state,
                            .from = from,
                            .due = due,
                            .done = done,
                            .begun = 0,
                            .working_days = -1,
                            .otherwise = state,
                            .limit = (guint8)limit};

  g_array_append_val (judge->duties, duty);

  return &g_array_index (judge->duties, SafeguardCaseDuty, judge->duties->len - 1);
}

static void
set_due (const SafeguardCaseEvaluator *judge,
         SafeguardCaseDuty *duty,
         SafeguardDayNumber due,
         SafeguardDayNumber ended)
{
  duty->due = due;
  duty->state = duty->otherwise = (guint8)find_state (judge, due, duty->done, ended);
}

/* An area can give the later rounds of a timescale their own interval. */
static void
repeat (const SafeguardCaseEvaluator *judge, SafeguardCaseDuty *duty, SafeguardDayNumber ended)
{
  const SafeguardCaseRules *rules = judge->rules;

  if (rules->repeats[duty->limit].unit == SAFEGUARD_UNIT_NONE)
    return;

  SafeguardDayNumber due = add_limit (rules, &rules->repeats[duty->limit], duty->from);

  if (rules->overlays[duty->limit].unit != SAFEGUARD_UNIT_NONE)
    due = MIN (due, find_national_due (rules, duty->limit, duty->from));
  set_due (judge, duty, due, ended);
}

/* Adds a duty whose limit is in working days. */
static SafeguardCaseDuty *
add_counted (SafeguardCaseEvaluator *judge,
             SafeguardCaseDutyKind kind,
             SafeguardCaseLimit limit,
             guint16 episode,
             SafeguardDayNumber from,
             SafeguardDayNumber done,
             SafeguardDayNumber ended)
{
  SafeguardCaseDuty *duty = add_duty (judge, kind, limit, episode, from, done, ended);

  if (done != 0)
    duty->working_days = safeguard_case_rules_count_working_days (judge->rules, from, done);
  if (!is_working_day (judge->rules, from))
    {
      SafeguardDayNumber next = safeguard_working_days_add (judge->rules->days, from, 1);

      duty->otherwise = (guint8)find_state (
          judge, safeguard_case_rules_find_due (judge->rules, limit, next), done, ended);
    }

  return duty;
}

static void
report_row (const SafeguardCaseEvaluator *judge, const SafeguardCaseRow *row, guint first)
{
  if (judge->judged != NULL)
    judge->judged (row, first, judge->data);
}

/* --- assessments and conferences */

static void
evaluate_assessment (SafeguardCaseEvaluator *judge,
                     const SafeguardCaseRow *referral,
                     const SafeguardCaseRow *assessment,
                     gboolean first)
{
  if (assessment->to == 0
      && (!knows (judge, SAFEGUARD_CASE_KNOWS_COMPLETIONS)
          || (assessment->says & SAFEGUARD_CASE_LOST) != 0))
    return;

  gboolean follows
      = first && referral != NULL
        && safeguard_case_rules_count_working_days (judge->rules, referral->from, assessment->from)
               <= (gint32)judge->rules->limits[SAFEGUARD_CASE_LIMIT_ASSESSMENT].count;
  SafeguardCaseDuty *duty = add_counted (
      judge, follows ? SAFEGUARD_CASE_DUTY_ASSESSMENT : SAFEGUARD_CASE_DUTY_REASSESSMENT,
      SAFEGUARD_CASE_LIMIT_ASSESSMENT, assessment->episode,
      follows ? referral->from : assessment->from, assessment->to,
      referral != NULL ? referral->to : 0);

  if (follows && referral->from != assessment->from)
    duty->begun = assessment->from;
}

static void
evaluate_enquiry (SafeguardCaseEvaluator *judge,
                  const SafeguardCaseRow *referral,
                  const SafeguardCaseRow *enquiry)
{
  SafeguardCaseDuty *duty;

  if (enquiry->to == 0
      && (!knows (judge, SAFEGUARD_CASE_KNOWS_CONFERENCES)
          || (enquiry->says & SAFEGUARD_CASE_LOST) != 0))
    return;
  duty = add_counted (judge, SAFEGUARD_CASE_DUTY_CONFERENCE, SAFEGUARD_CASE_LIMIT_CONFERENCE,
                      enquiry->episode, enquiry->from, enquiry->to,
                      referral != NULL ? referral->to : 0);
  if ((enquiry->says & SAFEGUARD_CASE_NOT_REQUIRED) != 0 && enquiry->to == 0)
    {
      duty->due = 0;
      duty->state = duty->otherwise = SAFEGUARD_CASE_STATE_NOT_REQUIRED;
    }
}

static void
evaluate_moved_in (SafeguardCaseEvaluator *judge, const SafeguardCaseRow *conference)
{
  add_duty (judge, SAFEGUARD_CASE_DUTY_TRANSFER_CONFERENCE, SAFEGUARD_CASE_LIMIT_CONFERENCE,
            conference->episode, 0, conference->from, 0);
}

/* --- referrals */

static const SafeguardCaseRow *
find_referral (const SafeguardCaseEvaluator *judge, guint16 episode)
{
  FOREACH_ROW (referral, judge, SAFEGUARD_CASE_REFERRAL)
  if (referral->episode == episode)
    return referral;

  return NULL;
}

static gboolean
has_assessment (const SafeguardCaseEvaluator *judge, guint16 episode)
{
  FOREACH_ROW (assessment, judge, SAFEGUARD_CASE_ASSESSMENT)
  if (assessment->episode == episode)
    return TRUE;

  return FALSE;
}

/* A referral may be recorded a few days after work on it began. */
#define DAYS_BEFORE_REFERRAL 7

/* Whether an assessment that is not linked to @referral still answers it. It must have begun within
 * the referral's timescale, or just before it if it has no referral of its own. */
static gboolean
is_answered (const SafeguardCaseEvaluator *judge, const SafeguardCaseRow *referral)
{
  SafeguardDayNumber due = safeguard_case_rules_find_due (
      judge->rules, SAFEGUARD_CASE_LIMIT_ASSESSMENT, referral->from);

  FOREACH_ROW (assessment, judge, SAFEGUARD_CASE_ASSESSMENT)
  if (assessment->to > referral->from && assessment->from <= due
      && assessment->from + (assessment->episode == 0 ? DAYS_BEFORE_REFERRAL : 0) >= referral->from)
    return TRUE;

  return FALSE;
}

/* Adds the duty to assess, if no assessment has begun. */
static void
evaluate_referral (SafeguardCaseEvaluator *judge, const SafeguardCaseRow *referral)
{
  SafeguardDayNumber since = judge->since != 0 ? judge->since : judge->year->from;
  const guint8 unknown = SAFEGUARD_CASE_LOST | SAFEGUARD_CASE_NOT_A_REFERRAL;
  gboolean is_told = (referral->from >= since && (referral->says & unknown) == 0)
                     || (referral->says & SAFEGUARD_CASE_NOT_ASSESSED) != 0;

  if (is_told && referral->from <= judge->year->to && referral->to == 0
      && (referral->says & SAFEGUARD_CASE_NO_FURTHER_ACTION) == 0
      && knows (judge, SAFEGUARD_CASE_KNOWS_ASSESSMENTS)
      && !has_assessment (judge, referral->episode) && !is_answered (judge, referral))
    add_counted (judge, SAFEGUARD_CASE_DUTY_ASSESSMENT, SAFEGUARD_CASE_LIMIT_ASSESSMENT,
                 referral->episode, referral->from, 0, 0);
}

/* --- recurring reviews */

typedef struct
{
  SafeguardCaseDutyKind duty;
  SafeguardCaseKind review;
  guint16 episode;
  SafeguardDayNumber from, to;      /* the period under review. @to is 0 while it is open */
  const SafeguardCaseLimit *limits; /* one for each review. The last one repeats */
  guint n_limits;
  gboolean start_unknown; /* the period began on or before @from */
} Reviewed;

static gboolean
has_review (const Reviewed *self, const SafeguardCaseRow *review)
{
  return (self->to == 0 || review->from <= self->to) && review->from > self->from;
}

/* A review counts as the first if it was held by the first review's due date. */
static gboolean
is_first_review (const SafeguardCaseEvaluator *judge, const Reviewed *self, SafeguardDayNumber day)
{
  return !self->start_unknown
         && day <= find_national_due (judge->rules, self->limits[0], self->from);
}

/* @n is the number of earlier reviews. */
static void
add_review (SafeguardCaseEvaluator *judge,
            const Reviewed *self,
            guint n,
            SafeguardDayNumber from,
            SafeguardDayNumber done,
            SafeguardDayNumber ended)
{
  SafeguardCaseDuty *duty = add_duty (judge, self->duty, self->limits[MIN (n, self->n_limits - 1)],
                                      self->episode, from, done, ended);

  if (n >= self->n_limits)
    repeat (judge, duty, ended);
}

/* Adds a duty for each review that was held, and for the next one. If the files start later than
 * the period, any earlier reviews are unknown. */
static void
evaluate_reviews (SafeguardCaseEvaluator *judge, const Reviewed *self, gboolean whole)
{
  SafeguardDayNumber last = whole ? self->from : 0;
  guint n = 0;

  FOREACH_ROW (review, judge, self->review)
  {
    if (!has_review (self, review))
      continue;
    if ((review->says & SAFEGUARD_CASE_LATEST) != 0)
      last = 0;
    if (last == 0 && is_first_review (judge, self, review->from))
      {
        last = self->from;
        n = 0;
      }
    if (last != 0)
      add_review (judge, self, n, last, review->from, 0);
    else
      n = self->n_limits; /* its number is unknown */
    last = review->from;
    n++;
  }
  if (last != 0 && (self->to == 0 || self->to > last))
    add_review (judge, self, n, last, 0, self->to);
}

/* Returns 0 if there is none. */
static SafeguardDayNumber
find_first_review (const SafeguardCaseEvaluator *judge, const Reviewed *self)
{
  FOREACH_ROW (review, judge, self->review)
  if (has_review (self, review))
    return review->from;

  return 0;
}

/* A census may list only its own year's reviews. Assume so if the first review was due before that
 * year, and the second was due before the earliest one listed. */
static gboolean
lacks_earlier_reviews (const SafeguardCaseEvaluator *judge, const Reviewed *self)
{
  SafeguardDayNumber held = find_first_review (judge, self);
  SafeguardDayNumber due = find_national_due (judge->rules, self->limits[0], self->from);

  return due != 0 && due < judge->since && held >= judge->since
         && held > find_national_due (judge->rules, self->limits[1], due);
}

static void
evaluate_plan (SafeguardCaseEvaluator *judge, const SafeguardCaseRow *plan)
{
  static const SafeguardCaseLimit limits[]
      = {SAFEGUARD_CASE_LIMIT_FIRST_PLAN_REVIEW, SAFEGUARD_CASE_LIMIT_LATER_PLAN_REVIEW};
  Reviewed reviewed = {
      .duty = SAFEGUARD_CASE_DUTY_PLAN_REVIEW,
      .review = SAFEGUARD_CASE_PLAN_REVIEW,
      .episode = plan->episode,
      .from = plan->from,
      .to = plan->to,
      .limits = limits,
      .n_limits = G_N_ELEMENTS (limits),
      .start_unknown = FALSE,
  };

  if (knows (judge, SAFEGUARD_CASE_KNOWS_PLAN_REVIEWS))
    evaluate_reviews (judge, &reviewed, !lacks_earlier_reviews (judge, &reviewed));
}

/* --- looked-after children */

static SafeguardDayNumber
find_latest (const SafeguardCaseEvaluator *judge, SafeguardCaseKind kind, SafeguardDayNumber from)
{
  SafeguardDayNumber latest = 0;

  FOREACH_ROW (row, judge, kind)
  if (row->from >= from)
    latest = MAX (latest, row->from);

  return latest;
}

SafeguardCasePlacement
safeguard_case_find_placement (const GArray *rows, SafeguardDayNumber from)
{
  SafeguardCasePlacement type = SAFEGUARD_CASE_PLACED_AS_USUAL;

  for (guint i = 0; i < rows->len; i++)
    {
      const SafeguardCaseRow *row = &g_array_index (rows, SafeguardCaseRow, i);

      if (row->from < from
          || (row->kind != SAFEGUARD_CASE_CARE && row->kind != SAFEGUARD_CASE_CARE_EPISODE
              && row->kind != SAFEGUARD_CASE_PLACEMENT))
        continue;
      type = row->from > from ? row->placement : MAX (type, row->placement);
      from = row->from;
    }

  return type;
}

/* Regulation 28(3), as in the casework rules: weekly until the placement's first review, and then
 * every four weeks. Files with no reviews cannot show that the shorter one applies. */
static guint
find_days_with_parent (const SafeguardCaseEvaluator *judge, SafeguardDayNumber placed)
{
  return knows (judge, SAFEGUARD_CASE_KNOWS_CARE_REVIEWS)
                 && find_latest (judge, SAFEGUARD_CASE_CARE_REVIEW, placed) == 0
             ? 7
             : 28;
}

static void
evaluate_latest_visit (SafeguardCaseEvaluator *judge, const SafeguardCaseRow *care)
{
  if ((care->says & SAFEGUARD_CASE_SHORT_BREAKS) != 0)
    return;

  SafeguardDayNumber placed
      = MAX (find_latest (judge, SAFEGUARD_CASE_PLACEMENT, care->from), care->from);
  SafeguardDayNumber visited = find_latest (judge, SAFEGUARD_CASE_VISIT, placed);
  SafeguardCasePlacement type = safeguard_case_find_placement (judge->rows, placed);
  SafeguardCaseLimit limit
      = visited != 0 ? SAFEGUARD_CASE_LIMIT_LATER_VISIT : SAFEGUARD_CASE_LIMIT_FIRST_VISIT;

  if (type == SAFEGUARD_CASE_PLACED_LONG_TERM && visited >= safeguard_case_add_months (placed, 12)
      && judge->rules->limits[SAFEGUARD_CASE_LIMIT_LASTING_VISIT].unit != SAFEGUARD_UNIT_NONE)
    limit = SAFEGUARD_CASE_LIMIT_LASTING_VISIT;

  SafeguardCaseDuty *duty
      = add_duty (judge, SAFEGUARD_CASE_DUTY_CARE_VISIT, limit, 0, MAX (visited, placed), 0, 0);

  /* A visit after the first one was due is taken not to be the first. */
  if (visited > find_national_due (judge->rules, SAFEGUARD_CASE_LIMIT_FIRST_VISIT, placed))
    repeat (judge, duty, 0);
  if (visited != 0 && type == SAFEGUARD_CASE_PLACED_WITH_PARENT)
    set_due (judge, duty, MIN (duty->due, visited + find_days_with_parent (judge, placed)), 0);
}

void
safeguard_case_evaluate_plan_visit (SafeguardCaseEvaluator *self,
                                    SafeguardCaseLimit limit,
                                    SafeguardDayNumber start,
                                    SafeguardDayNumber latest)
{
  if (self->rules->limits[limit].unit == SAFEGUARD_UNIT_NONE)
    return;

  SafeguardCaseDuty *duty
      = add_duty (self, timescales_of[limit].duty, limit, 0, MAX (start, latest), 0, 0);

  if (latest >= start)
    repeat (self, duty, 0);
}

/* The looked-after return omits reviews for children in short breaks, so having none proves
 * nothing. A list with a column for the latest review would show it. */
static gboolean
knows_reviews (const SafeguardCaseEvaluator *judge, const SafeguardCaseRow *care)
{
  if (!knows (judge, SAFEGUARD_CASE_KNOWS_CARE_REVIEWS))
    return FALSE;

  return (care->says & SAFEGUARD_CASE_SHORT_BREAKS) == 0
         || (care->says & (SAFEGUARD_CASE_VISITS_KNOWN | SAFEGUARD_CASE_NOT_REVIEWED)) != 0
         || find_latest (judge, SAFEGUARD_CASE_CARE_REVIEW, care->from) != 0;
}

/* For a child who has no reviews in the files, and was looked after before their reviews start. */
static void
evaluate_unreviewed (SafeguardCaseEvaluator *judge,
                     const SafeguardCaseRow *care,
                     const Reviewed *reviewed)
{
  SafeguardDayNumber latest = MAX (judge->reviews_since - 1, care->from);

  if (!reviewed->start_unknown && (care->says & SAFEGUARD_CASE_NOT_REVIEWED) != 0)
    evaluate_reviews (judge, reviewed, TRUE);
  /* However late the previous review was, the next was due by this date. */
  else if (judge->has_reviews_of_years
           && safeguard_case_rules_find_due (judge->rules, SAFEGUARD_CASE_LIMIT_LATER_CARE_REVIEW,
                                             latest)
                  < judge->year->to)
    add_duty (judge, SAFEGUARD_CASE_DUTY_CARE_REVIEW, SAFEGUARD_CASE_LIMIT_LATER_CARE_REVIEW, 0,
              latest, 0, 0);
}

static void
evaluate_care (SafeguardCaseEvaluator *judge, const SafeguardCaseRow *care)
{
  static const SafeguardCaseLimit limits[]
      = {SAFEGUARD_CASE_LIMIT_FIRST_CARE_REVIEW, SAFEGUARD_CASE_LIMIT_SECOND_CARE_REVIEW,
         SAFEGUARD_CASE_LIMIT_LATER_CARE_REVIEW};
  /* A series of short breaks is reviewed within three months, and then every six: regulation 48 of
   * the Care Planning, Placement and Case Review (England) Regulations 2010. */
  guint skipped = (care->says & SAFEGUARD_CASE_SHORT_BREAKS) != 0 ? 1 : 0;
  Reviewed reviewed = {
      .duty = SAFEGUARD_CASE_DUTY_CARE_REVIEW,
      .review = SAFEGUARD_CASE_CARE_REVIEW,
      .episode = 0,
      .from = care->from,
      .to = care->to,
      .limits = limits + skipped,
      .n_limits = G_N_ELEMENTS (limits) - skipped,
      .start_unknown = (care->says & SAFEGUARD_CASE_LATEST) != 0,
  };
  gboolean whole = !reviewed.start_unknown && care->from >= judge->reviews_since;

  if (knows_reviews (judge, care))
    {
      if (!whole && care->to == 0 && find_first_review (judge, &reviewed) == 0)
        evaluate_unreviewed (judge, care, &reviewed);
      else
        evaluate_reviews (judge, &reviewed, whole);
    }
  if (care->to == 0 && (care->says & SAFEGUARD_CASE_VISITS_KNOWN) != 0)
    evaluate_latest_visit (judge, care);
}

/* --- all duties */

#define JUDGE_EACH(judge, kind, function)                                                          \
  FOREACH_ROW (row, judge, kind)                                                                   \
  {                                                                                                \
    guint first = (judge)->duties->len;                                                            \
    function;                                                                                      \
    report_row (judge, row, first);                                                                \
  }

void
safeguard_case_evaluate (SafeguardCaseEvaluator *self)
{
  guint16 last = G_MAXUINT16;

  JUDGE_EACH (self, SAFEGUARD_CASE_REFERRAL, evaluate_referral (self, row))
  JUDGE_EACH (
      self, SAFEGUARD_CASE_ASSESSMENT,
      evaluate_assessment (self, find_referral (self, row->episode), row, row->episode != last);
      last = row->episode)
  JUDGE_EACH (self, SAFEGUARD_CASE_ENQUIRY,
              evaluate_enquiry (self, find_referral (self, row->episode), row))
  JUDGE_EACH (self, SAFEGUARD_CASE_MOVED_IN, evaluate_moved_in (self, row))
  JUDGE_EACH (self, SAFEGUARD_CASE_PLAN, evaluate_plan (self, row))
  JUDGE_EACH (self, SAFEGUARD_CASE_CARE, evaluate_care (self, row))
}
