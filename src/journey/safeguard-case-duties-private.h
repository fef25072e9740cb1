/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-row-private.h"
#include "safeguard-timescales-private.h"

/* What was owed to a child, by when, and whether it was done: by the limits of the policy. A
 * journey and a whole caseload are judged here alike. */

typedef enum
{
  SAFEGUARD_CASE_DUTY_ASSESSMENT,
  SAFEGUARD_CASE_DUTY_REASSESSMENT, /* one that began long after the referral: from its own start */
  SAFEGUARD_CASE_DUTY_CONFERENCE,
  SAFEGUARD_CASE_DUTY_TRANSFER_CONFERENCE,
  SAFEGUARD_CASE_DUTY_PLAN_REVIEW,
  SAFEGUARD_CASE_DUTY_CARE_REVIEW,
  SAFEGUARD_CASE_DUTY_CARE_VISIT,
  SAFEGUARD_CASE_DUTY_N,
} SafeguardCaseDutyKind;

/* At the end of the year. ENDED and MISSED: it fell away before it was done, by its day or after.
 */
typedef enum
{
  SAFEGUARD_CASE_STATE_MET,
  SAFEGUARD_CASE_STATE_LATE,
  SAFEGUARD_CASE_STATE_RUNNING,
  SAFEGUARD_CASE_STATE_OVERDUE,
  SAFEGUARD_CASE_STATE_ENDED,
  SAFEGUARD_CASE_STATE_MISSED,
  SAFEGUARD_CASE_STATE_NOT_REQUIRED,
  SAFEGUARD_CASE_STATE_NO_START, /* from no day in the file can it be counted */
  SAFEGUARD_CASE_STATE_N,
} SafeguardCaseState;

typedef struct
{
  guint32 child;
  guint16 episode; /* which referral of the child's, from 1; 0: it belongs to none */
  guint8 kind;
  guint8 state;
  SafeguardDayNumber from, due, done; /* 0: there is none */
  SafeguardDayNumber begun;           /* where the work began later than the count */
  gint32 working_days; /* from the start until it was done; -1 where they are not counted */
  /* The state if a start at the weekend or on a holiday counts from the next working day. */
  guint8 otherwise;
  guint8 limit; /* a SafeguardCaseLimit */
} SafeguardCaseDuty;

const char *safeguard_case_duty_get_id (SafeguardCaseDutyKind kind);
const char *safeguard_case_duty_get_name (SafeguardCaseDutyKind kind);
const char *safeguard_case_state_get_id (SafeguardCaseState state);

typedef enum
{
  SAFEGUARD_CASE_LIMIT_ASSESSMENT,
  SAFEGUARD_CASE_LIMIT_CONFERENCE,
  SAFEGUARD_CASE_LIMIT_FIRST_PLAN_REVIEW,
  SAFEGUARD_CASE_LIMIT_LATER_PLAN_REVIEW,
  SAFEGUARD_CASE_LIMIT_FIRST_CARE_REVIEW,
  SAFEGUARD_CASE_LIMIT_SECOND_CARE_REVIEW,
  SAFEGUARD_CASE_LIMIT_LATER_CARE_REVIEW,
  SAFEGUARD_CASE_LIMIT_FIRST_VISIT,
  SAFEGUARD_CASE_LIMIT_LATER_VISIT,
  SAFEGUARD_CASE_LIMIT_N,
} SafeguardCaseLimit;

/* The timescale of the packs that has it. */
const char *safeguard_case_limit_get_timescale (SafeguardCaseLimit limit);

/* The limits of a policy, ready to be counted with. */
typedef struct _SafeguardCaseRules SafeguardCaseRules;
/* NULL if the policy lacks one of them. */
SafeguardCaseRules *safeguard_case_rules_new (SafeguardTimescales *timescales, GError **error);
void safeguard_case_rules_free (SafeguardCaseRules *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCaseRules, safeguard_case_rules_free)
/* The day @n working days after @day, as the policy counts them. */
SafeguardDayNumber safeguard_case_rules_add_working_days (const SafeguardCaseRules *self,
                                                          SafeguardDayNumber day,
                                                          int n);
/* Working days after @from, up to and with @to; -1 where the calendar does not reach. */
gint32 safeguard_case_rules_count_working_days (const SafeguardCaseRules *self,
                                                SafeguardDayNumber from,
                                                SafeguardDayNumber to);
/* The last day in time of what is counted from @day; 0 where the calendar does not reach. */
SafeguardDayNumber safeguard_case_rules_find_due (const SafeguardCaseRules *self,
                                                  SafeguardCaseLimit limit,
                                                  SafeguardDayNumber day);
/* The same, ignoring any overlay. */
SafeguardDayNumber safeguard_case_rules_find_national_due (const SafeguardCaseRules *self,
                                                           SafeguardCaseLimit limit,
                                                           SafeguardDayNumber day);
/* How many days or months it has. */
gint32 safeguard_case_rules_get_count (const SafeguardCaseRules *self, SafeguardCaseLimit limit);

/* The same day so many months later, or the last of its month. */
SafeguardDayNumber safeguard_case_add_months (SafeguardDayNumber day, guint n);

/* What is looked at: every deadline is judged at the end of the last day. */
typedef struct
{
  SafeguardDayNumber from, to;
} SafeguardCaseYear;

static inline gboolean
safeguard_case_year_has (const SafeguardCaseYear *self, SafeguardDayNumber day)
{
  return day >= self->from && day <= self->to;
}

/* What follows from one of the rows is among @duties, from the place @first on. */
typedef void (*SafeguardCaseJudged) (const SafeguardCaseRow *row, guint first, gpointer data);

typedef struct
{
  const SafeguardCaseRules *rules;
  const SafeguardCaseYear *year;
  guint32 knows;                    /* a bit for each SafeguardCaseKnows */
  SafeguardDayNumber reviews_since; /* from which on all reviews of looked-after children are */
  guint32 child;                    /* its place among the children */
  GArray *rows;                     /* of this child, as safeguard_case_gather() leaves them */
  GArray *duties;                   /* of SafeguardCaseDuty; they are added */
  SafeguardCaseJudged judged;
  gpointer data;
  SafeguardDayNumber since; /* from which on assessments are recorded; 0: from that of the year */
  gboolean has_reviews_of_years; /* a child with none since @reviews_since had none */
  gboolean lists_lapsed; /* a review is listed as not required if its episode ended that day */
  gboolean is_complete;  /* no assessment is missing, so the first counts from its referral */
} SafeguardCaseJudge;

void safeguard_case_judge (SafeguardCaseJudge *self);
/* Of one kind of row. An array that never held one has no place in memory to count from. */
#define SAFEGUARD_FOREACH_CASE_ROW(row, rows, wanted)                                              \
  for (const SafeguardCaseRow *row = (const SafeguardCaseRow *)(rows)->data,                       \
                              *end_##row = row != NULL ? row + (rows)->len : NULL;                 \
       row != end_##row; row++)                                                                    \
    if (row->kind == (wanted))
