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
  gboolean is_undated; /* it was done, but the row does not say when */
} SafeguardYearMissed;

/* Such as "rapid review". */
const char *safeguard_timed_step_get_name (SafeguardTimedStep step);
/* The steps that are overdue on the date, that were done late from @first to that date, or that may
 * be either. (transfer full): of SafeguardYearMissed */
GArray *safeguard_year_find_missed (const SafeguardYearAsked *asked, SafeguardDayNumber first);
/* The last of a stored dispute's earlier stages that ended late. Its timing is NONE if there is no
 * such stage. */
SafeguardYearStep safeguard_year_find_late_stage (const SafeguardYearAsked *asked,
                                                  const SafeguardYearDispute *dispute);

typedef struct
{
  gboolean is_policy; /* its review is overdue. Otherwise it is an audit, or the audit's report */
  SafeguardDayNumber due;
  const SafeguardCellPlace *at;
} SafeguardYearOverdueRow;

/* The audits and policies in sheets that are overdue, or may be. The oldest is first.
 * (transfer full): of SafeguardYearOverdueRow */
GArray *safeguard_year_find_overdue_rows (const SafeguardYearAsked *asked);
/* Whether the audit or its report was due before the date, and was finished on an unknown date. */
gboolean safeguard_year_audit_may_have_been_late (const SafeguardYearAsked *asked,
                                                  const SafeguardYearAudit *audit);
/* Adds the names of the steps that ended on an unknown date, and so may have been overdue on a past
 * date. */
void safeguard_year_name_undated_steps (const SafeguardYearAsked *asked, GPtrArray *names);
/* Adds a sentence about the steps of incidents that were done late since 1 April. */
void safeguard_year_report_done_late (const SafeguardYearAsked *asked, GPtrArray *lines);
