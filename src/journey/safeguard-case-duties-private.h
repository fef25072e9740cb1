/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out the duties towards a child, their due dates and whether they were met. Caseloads use
 * this, and so do journeys that cover only part of a case. */
#pragma once

#include "safeguard-case-row-private.h"
#include "safeguard-timescales-private.h"

typedef enum
{
  SAFEGUARD_CASE_DUTY_ASSESSMENT,
  SAFEGUARD_CASE_DUTY_REASSESSMENT, /* began long after the referral, so has its own start */
  SAFEGUARD_CASE_DUTY_CONFERENCE,
  SAFEGUARD_CASE_DUTY_TRANSFER_CONFERENCE,
  SAFEGUARD_CASE_DUTY_PLAN_REVIEW,
  SAFEGUARD_CASE_DUTY_CARE_REVIEW,
  SAFEGUARD_CASE_DUTY_CARE_VISIT,
  /* These two need a local timescale. */
  SAFEGUARD_CASE_DUTY_PLAN_VISIT,
  SAFEGUARD_CASE_DUTY_NEED_VISIT,
  SAFEGUARD_CASE_DUTY_N,
} SafeguardCaseDutyKind;

/* The state at the end of the year. ENDED and MISSED mean that the duty stopped applying before it
 * was done. ENDED is by its due date, and MISSED is after it. */
typedef enum
{
  SAFEGUARD_CASE_STATE_MET,
  SAFEGUARD_CASE_STATE_LATE,
  SAFEGUARD_CASE_STATE_RUNNING,
  SAFEGUARD_CASE_STATE_OVERDUE,
  SAFEGUARD_CASE_STATE_ENDED,
  SAFEGUARD_CASE_STATE_MISSED,
  SAFEGUARD_CASE_STATE_NOT_REQUIRED,
  SAFEGUARD_CASE_STATE_NO_START, /* the file has no date to count from */
  SAFEGUARD_CASE_STATE_N,
} SafeguardCaseState;

typedef struct
{
  guint32 child;
  guint16 episode; /* the referral's number, from 1, or 0 for none */
  guint8 kind;
  guint8 state;
  SafeguardDayNumber from, due, done; /* 0 for none */
  SafeguardDayNumber begun;           /* set if the work began after @from */
  gint32 working_days;                /* from the start to completion, or -1 if not counted */
  /* The state if a start at the weekend or on a holiday counts from the next working day. */
  guint8 otherwise;
  guint8 limit; /* a SafeguardCaseLimit */
} SafeguardCaseDuty;

static inline gboolean
safeguard_case_duty_is_open (const SafeguardCaseDuty *self)
{
  return self->state == SAFEGUARD_CASE_STATE_RUNNING || self->state == SAFEGUARD_CASE_STATE_OVERDUE;
}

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
  /* A policy need not have the rest. */
  SAFEGUARD_CASE_LIMIT_LASTING_VISIT,
  SAFEGUARD_CASE_LIMIT_PLAN_VISIT,
  SAFEGUARD_CASE_LIMIT_NEED_VISIT,
  SAFEGUARD_CASE_LIMIT_N,
} SafeguardCaseLimit;

/* The timescale's id in the packs. */
const char *safeguard_case_limit_get_timescale (SafeguardCaseLimit limit);
/* Returns SAFEGUARD_CASE_LIMIT_N for any other timescale. */
SafeguardCaseLimit safeguard_case_limit_find (const char *timescale);
SafeguardCaseDutyKind safeguard_case_limit_get_duty (SafeguardCaseLimit limit);

/* A policy's timescales, prepared for counting. */
typedef struct _SafeguardCaseRules SafeguardCaseRules;
/* Returns NULL if the policy lacks one of the timescales. */
SafeguardCaseRules *safeguard_case_rules_new (SafeguardTimescales *timescales, GError **error);
void safeguard_case_rules_free (SafeguardCaseRules *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCaseRules, safeguard_case_rules_free)
/* The day @n working days after @day, as the policy counts them. */
SafeguardDayNumber safeguard_case_rules_add_working_days (const SafeguardCaseRules *self,
                                                          SafeguardDayNumber day,
                                                          int n);
/* Counts working days after @from, up to and including @to. Returns -1 outside the calendar. */
gint32 safeguard_case_rules_count_working_days (const SafeguardCaseRules *self,
                                                SafeguardDayNumber from,
                                                SafeguardDayNumber to);
/* The national due date counted from @day, or an overlay's if that is earlier. Returns 0 outside
 * the calendar. */
SafeguardDayNumber safeguard_case_rules_find_due (const SafeguardCaseRules *self,
                                                  SafeguardCaseLimit limit,
                                                  SafeguardDayNumber day);
/* The number of days or months in the limit. */
gint32 safeguard_case_rules_get_count (const SafeguardCaseRules *self, SafeguardCaseLimit limit);
/* The limit that safeguard_case_rules_find_due() uses. If an overlay's is in another unit, either
 * can end first, so @other gets it. Otherwise its unit is NONE. */
SafeguardLimit safeguard_case_rules_get_limit (const SafeguardCaseRules *self,
                                               SafeguardCaseLimit limit,
                                               SafeguardLimit *other);

/* Adds @n months. If the resulting month is too short, it uses that month's last day. */
SafeguardDayNumber safeguard_case_add_months (SafeguardDayNumber day, guint n);

/* The reporting period. Every duty is evaluated at the end of its last day. */
typedef struct
{
  SafeguardDayNumber from, to;
} SafeguardCaseYear;

static inline gboolean
safeguard_case_year_has (const SafeguardCaseYear *self, SafeguardDayNumber day)
{
  return day >= self->from && day <= self->to;
}

/* Called for each row. Its duties are in @duties, starting at index @first. */
typedef void (*SafeguardCaseRowFunc) (const SafeguardCaseRow *row, guint first, gpointer data);

typedef struct
{
  const SafeguardCaseRules *rules;
  const SafeguardCaseYear *year;
  guint32 knows;                    /* a bit for each SafeguardCaseKnows */
  SafeguardDayNumber reviews_since; /* care reviews are complete from this date */
  guint32 child;                    /* the child's index */
  GArray *rows;                     /* from safeguard_case_gather() */
  GArray *duties;                   /* the output, of SafeguardCaseDuty */
  SafeguardCaseRowFunc judged;
  gpointer data;
  SafeguardDayNumber since; /* assessments are recorded from this date. 0 means the year's start */
  gboolean has_reviews_of_years; /* a child with none since @reviews_since had none */
} SafeguardCaseEvaluator;

void safeguard_case_evaluate (SafeguardCaseEvaluator *self);
/* Adds the next visit under a plan that began on @start, if the policy has @limit. @latest is the
 * date of the last visit, or 0. */
void safeguard_case_evaluate_plan_visit (SafeguardCaseEvaluator *self,
                                         SafeguardCaseLimit limit,
                                         SafeguardDayNumber start,
                                         SafeguardDayNumber latest);
/* The type of the child's latest placement since @from. */
SafeguardCasePlacement safeguard_case_find_placement (const GArray *rows, SafeguardDayNumber from);
/* Loops over the rows of one kind. An empty array's data can be NULL. */
#define SAFEGUARD_FOREACH_CASE_ROW(row, rows, wanted)                                              \
  for (const SafeguardCaseRow *row = (const SafeguardCaseRow *)(rows)->data,                       \
                              *end_##row = row != NULL ? row + (rows)->len : NULL;                 \
       row != end_##row; row++)                                                                    \
    if (row->kind == (wanted))
