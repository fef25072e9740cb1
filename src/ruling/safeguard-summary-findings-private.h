/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* The findings that a summary needs, in their usual order: the first one, and those that
 * safeguard_summary_add_finding_caveats() shows. Others may be missing. (transfer full) */
GListModel *safeguard_ruling_list_summary_findings (SafeguardRuling *self);
/* That part of safeguard_ruling_add_common_findings(). */
void safeguard_ruling_add_caveat_findings (const SafeguardLayers *layers,
                                           GListModel *clocks,
                                           GPtrArray *findings);
void safeguard_clock_add_assumed_start (SafeguardClock *clock, GPtrArray *findings);
