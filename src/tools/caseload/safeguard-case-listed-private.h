/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"

/* A child in a list; the texts are borrowed, and NULL where no file tells. */
typedef struct
{
  const char *id, *team, *worker;
  guint days_late;
} SafeguardListedChild;

SafeguardListedChild safeguard_caseload_get_listed (const SafeguardCaseload *caseload,
                                                    const SafeguardCaseCounted *counted);
/* What those have in common that stand in its numerator: "In time". */
const char *safeguard_measure_name_hit (SafeguardMeasureKind kind);
