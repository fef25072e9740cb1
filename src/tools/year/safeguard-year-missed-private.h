/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The timescales that incidents, reviews and disputes have missed. */
#pragma once

#include "safeguard-year-rules-private.h"

typedef enum
{
  SAFEGUARD_TIMED_NOTIFICATION,
  SAFEGUARD_TIMED_RAPID_REVIEW,
  SAFEGUARD_TIMED_LOCAL_REVIEW,
  SAFEGUARD_TIMED_DISPUTE,
  SAFEGUARD_N_TIMED_STEPS,
} SafeguardTimedStep;

typedef struct
{
  SafeguardTimedStep step;
  SafeguardYearTiming timing; /* overdue, done late, or not known */
  SafeguardDayNumber due, done;
  const char *ref; /* may be NULL */
  const SafeguardCellPlace *at;
} SafeguardYearMissed;

/* Such as "rapid review". */
const char *safeguard_timed_step_get_name (SafeguardTimedStep step);
/* The steps that are overdue on the date, that were done late from @first to that date, or that may
 * be either. (transfer full): of SafeguardYearMissed */
GArray *safeguard_year_find_missed (const SafeguardYearAsked *asked, SafeguardDayNumber first);
/* Adds a sentence about the steps of incidents that were done late since 1 April. */
void safeguard_year_report_done_late (const SafeguardYearAsked *asked, GPtrArray *lines);
