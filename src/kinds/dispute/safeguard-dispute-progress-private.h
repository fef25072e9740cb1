/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-result-private.h"

/* The hooks add_findings(), add_checklist() and add_tables() of a dispute. */

void safeguard_dispute_add_date_findings (const SafeguardContext *context,
                                          SafeguardResult *result,
                                          GPtrArray *out);
void safeguard_dispute_add_checklist (const SafeguardContext *context,
                                      SafeguardResult *result,
                                      GPtrArray *out);
void safeguard_dispute_add_tables (const SafeguardContext *context,
                                   SafeguardResult *result,
                                   GPtrArray *out);
