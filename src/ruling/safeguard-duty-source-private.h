/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Cites a duty separately from its due date, using `duty-sources` in the packs. */
#pragma once

#include "safeguard-summary-private.h"

/* @id is that of a timescale or a fund's step. @dated_by has the citations of its timescale, or is
 * NULL if the date is only libsafeguard's suggestion. */

/* The duty's citations, followed by @dated_by. Returns NULL if the packs give the duty no source of
 * its own, or if the area has set the date. (transfer full) */
GListModel *
safeguard_duty_source_cite (const SafeguardLayers *layers, const char *id, GListModel *dated_by);
/* Returns @dated_by, or NULL if it cites a law that creates the duty but does not set the date. */
GListModel *safeguard_duty_source_cite_date (const SafeguardLayers *layers,
                                             const char *id,
                                             GListModel *dated_by);
/* Sets the rule to the duty's source, and says where its date comes from. @name says which duty is
 * meant, and may be NULL. Returns FALSE if safeguard_duty_source_cite() would return NULL. */
gboolean safeguard_summary_set_duty_source (SafeguardSummaryParts *self,
                                            const SafeguardLayers *layers,
                                            const char *id,
                                            GListModel *dated_by,
                                            const char *name);
/* Adds to the rule that the date is only guidance or a suggestion. */
void safeguard_summary_add_date_source (SafeguardSummaryParts *self, GListModel *dated_by);
void safeguard_duty_sources_check (const SafeguardLayers *layers, SafeguardIssueLog *log);
