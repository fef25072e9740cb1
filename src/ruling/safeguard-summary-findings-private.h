/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* The findings that a summary needs, in their usual order: those that
 * safeguard_summary_add_finding_caveats() shows and, if @with_own is set, the first one. Others may
 * be missing. (transfer full) */
GPtrArray *safeguard_ruling_list_summary_findings (SafeguardRuling *self, gboolean with_own);
/* That part of safeguard_ruling_add_common_findings(). */
void safeguard_ruling_add_caveat_findings (const SafeguardLayers *layers,
                                           GListModel *clocks,
                                           GPtrArray *findings);
void safeguard_clock_add_assumed_start (SafeguardClock *clock, GPtrArray *findings);
