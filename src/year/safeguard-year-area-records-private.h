/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-dispute-log-private.h"
#include "safeguard-result-private.h"
#include "safeguard-year-rules-private.h"

/* A row of a sheet is evaluated as a SafeguardAreaRecord, so that it gets the same due dates and
 * statuses as it would from the API. */

typedef struct
{
  const char *type;
  SafeguardDayNumber day; /* the event is left out if this is unknown or has not come yet */
  const char *fields;     /* a JSON object, or NULL */
} SafeguardYearEvent;

/* What is kept from a result. */
typedef struct
{
  gboolean has_result;
  SafeguardYearStep steps[SAFEGUARD_INCIDENT_N_STEPS];
  int working_days[2];
  char *stage, *note;
} SafeguardYearEvaluation;

typedef struct
{
  const char *kind;         /* "incident" or "dispute" */
  SafeguardDayNumber first; /* the date whose rules apply */
  const SafeguardYearEvent *events;
  guint n_events;
  int detail; /* anything else that @read depends on */
  void (*read) (SafeguardResult *result, gconstpointer item, SafeguardYearEvaluation *out);
  gconstpointer item;
} SafeguardYearRow;

/* Evaluates @row at the end of the date that is asked for. If that fails, the note says why. Every
 * table and the summary ask for each row, so the answer is cached. The caller frees the texts. */
void safeguard_year_evaluate_row (const SafeguardYearAsked *asked,
                                  const SafeguardYearRow *row,
                                  SafeguardYearEvaluation *out);
/* Evaluates any record at the end of that date. (transfer full) */
SafeguardResult *safeguard_year_evaluate_record (const SafeguardYearAsked *asked,
                                                 SafeguardAreaRecord *record,
                                                 GError **error);
/* Corrects @step, which was read from @clock, if the checklist of @result has ended that item. */
void safeguard_year_step_follow_checklist (SafeguardYearStep *step,
                                           SafeguardResult *result,
                                           SafeguardClock *clock);
/* The timescale of a stage of a dispute, unless it is only a suggestion. */
SafeguardYearStep safeguard_year_step_of_stage (const SafeguardDisputeStage *stage);

/* For meetings, votes and the fund, which have no national rules: the area that was asked for, with
 * the end of @day as its current time. Fails with UNKNOWN_AREA if there is none. (transfer full) */
SafeguardArea *safeguard_year_open_local_area (const SafeguardYearAsked *asked,
                                               SafeguardDayNumber day,
                                               GError **error);
/* Evaluates @record at its area's current time. (transfer full) */
SafeguardResult *safeguard_year_evaluate_now (SafeguardAreaRecord *record, GError **error);
