/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-table-private.h"

/* The files in tests/lint/older-files.txt use these names for a decision table. They hide the
 * public SafeguardTable, so include this header last, and never in a header or a new file. */
#define SafeguardTable SafeguardDecisionTable
#define safeguard_table_get_n_rows safeguard_decision_table_get_n_rows
