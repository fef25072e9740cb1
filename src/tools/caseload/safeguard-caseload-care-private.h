/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How the measures of looked-after children and visits are presented. */
#pragma once

#include "safeguard-case-care-private.h"
#include "safeguard-caseload-tables-private.h"

/* The headings of a list of the children in a measure. */
typedef struct
{
  const char *hit, *from, *done;
  const char *number; /* NULL if the list has no such column */
} SafeguardCareHeadings;

/* NULL for any other measure. */
const SafeguardCareHeadings *safeguard_care_get_headings (SafeguardMeasureKind kind);
/* Whether the list shows a number for this child. */
gboolean safeguard_care_has_number (SafeguardMeasureKind kind, const SafeguardCaseCounted *counted);
/* Sorts a list so that the children who most need attention come first. */
void safeguard_care_sort_counted (GArray *counted, SafeguardMeasureKind kind);

/* The definition of a measure or activity count, with its source; NULL if it has none here. */
const char *safeguard_care_get_definition (const char *id);
/* A sentence or two for each of these figures that the caseload has. (transfer full) */
GPtrArray *safeguard_caseload_list_definitions (const SafeguardCaseload *self);
/* A warning if the files have only the latest health assessment; otherwise NULL. */
const char *safeguard_caseload_describe_health (const SafeguardCaseload *self);

/* The table "visits": the children on each kind of plan, by the time since their last visit. */
SafeguardListing *safeguard_caseload_make_visits_table (SafeguardCaseload *self,
                                                        const SafeguardCaseTableOptions *options);
