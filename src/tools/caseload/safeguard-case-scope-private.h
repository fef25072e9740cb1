/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How much of a measure the files can show in a period.
 *
 * Each measure declares the data that it needs in safeguard-case-scope.c. A measure that is not
 * known has an empty tally, so no output has a figure for it. */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-case-measures-private.h"
#include "safeguard-case-rows-private.h"

typedef enum
{
  SAFEGUARD_SCOPE_KNOWN,
  SAFEGUARD_SCOPE_IN_PART,  /* the files cover only some of the period */
  SAFEGUARD_SCOPE_TOO_LOW,  /* they do not reach back far enough. It may also be in part */
  SAFEGUARD_SCOPE_TOO_HIGH, /* they omit some late work. It may also be in part */
  SAFEGUARD_SCOPE_NOT_KNOWN,
} SafeguardScopeStatus;

typedef struct
{
  SafeguardScopeStatus status;
  SafeguardCaseYear dates; /* the part of the period to count; 0 to 0 if it is not known */
  gboolean is_expected;    /* the files are about its subject, so a reader will look for it */
  char reason[256];        /* a clause, such as "the files have no ..."; empty if it is known */
  gboolean lacks_dates;    /* it is not known only because no file covers the period */
} SafeguardMeasureScope;

/* The scope of a measure in any period. It does not go through the children, so it is cheap. An
 * alternative reading has the scope of its measure. */
SafeguardMeasureScope safeguard_case_rows_find_scope (const SafeguardCaseRows *self,
                                                      SafeguardMeasureKind kind,
                                                      const SafeguardCaseYear *period);
/* The same for the caseload's own period. */
SafeguardMeasureScope safeguard_caseload_find_scope (const SafeguardCaseload *self,
                                                     SafeguardMeasureKind kind);
/* "known", "in-part", "too-low", "too-high" or "not-known" */
const char *safeguard_scope_status_get_id (SafeguardScopeStatus status);
