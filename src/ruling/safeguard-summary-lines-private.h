/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-json-private.h"

/* Summaries that are a list of strings. The first is the headline, and the rest are notices. */

/* (transfer full) */
SafeguardSummary *safeguard_summary_new_for_lines (const GPtrArray *lines);
SafeguardSummary *safeguard_summary_new_for_provisional_lines (const GPtrArray *lines,
                                                               gboolean is_provisional);
/* Adds the member "summary". It has the notices under "lines" too. */
void safeguard_summary_add_lines_to_json (const GPtrArray *lines, SafeguardJson *builder);
/* The same for a summary that has been made already. */
void safeguard_summary_add_with_lines (SafeguardSummary *self, SafeguardJson *builder);
