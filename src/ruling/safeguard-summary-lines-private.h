/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-json-private.h"

/* Summaries that are a list of strings. The first is the headline, and the rest are notices. */

/* (transfer full) */
SafeguardSummary *safeguard_summary_new_for_lines (const GPtrArray *lines);
/* Adds the member "summary". It has the notices under "lines" too. */
void safeguard_summary_add_lines_to_json (const GPtrArray *lines, SafeguardJson *builder);
