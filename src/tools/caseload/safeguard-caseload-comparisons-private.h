/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The Department for Education's figures that are shown beside a caseload's measures. */
#pragma once

#include "safeguard-caseload-private.h"

typedef enum
{
  SAFEGUARD_COMPARED_ENGLAND,
  SAFEGUARD_COMPARED_REGION,
  SAFEGUARD_COMPARED_AUTHORITY,
  SAFEGUARD_COMPARED_N,
} SafeguardComparedArea;

/* NULL if there are no such figures. The authority's figures can reveal suppressed numbers, so
 * output for publication must take them from SafeguardPublishedMeasure instead. */
const SafeguardPublished *safeguard_caseload_get_comparison (const SafeguardCaseload *self,
                                                             SafeguardComparedArea which);
/* The same, but also NULL if there is no figure for @kind. */
const SafeguardPublished *safeguard_caseload_find_comparison (const SafeguardCaseload *self,
                                                              SafeguardComparedArea which,
                                                              SafeguardMeasureKind kind);
/* The figures in the order of their columns: the authority, England and the region, leaving out any
 * that are missing. NULL after the last. */
const SafeguardPublished *safeguard_caseload_get_nth_comparison (const SafeguardCaseload *self,
                                                                 guint n);
/* Writes one figure as a JSON object. */
void safeguard_published_write_figure (const SafeguardPublished *figures,
                                       SafeguardMeasureKind kind,
                                       SafeguardJson *builder);
/* Adds `region_figure` to the current object, unless @region is NULL. */
void safeguard_published_add_region_figure (const SafeguardPublished *region,
                                            SafeguardMeasureKind kind,
                                            SafeguardJson *builder);
