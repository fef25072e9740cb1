/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* A child in a list. The strings are borrowed, and NULL if no file has them. */
typedef struct
{
  const char *id, *team, *worker;
  guint days_late;
} SafeguardListedChild;

SafeguardListedChild safeguard_caseload_get_listed (const SafeguardCaseload *caseload,
                                                    const SafeguardCaseCounted *counted);
/* A label for the items in the numerator, such as "Within timescale". */
const char *safeguard_measure_name_hit (SafeguardMeasureKind kind);
