/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-subjects-private.h"

G_BEGIN_DECLS

/* The status of one row of the table "late". */
typedef struct
{
  gboolean is_action;
  gboolean is_overdue;   /* otherwise it is due soon */
  gboolean is_uncertain; /* a guess decides this */
} SafeguardYearDueStatus;

/* One for each row of the table "late". (transfer full) */
GArray *safeguard_year_get_due_statuses (const SafeguardYearAsked *asked);
/* One for each row of the table "risks". (transfer full): of SafeguardYearScored */
GArray *safeguard_year_score_listed_risks (const SafeguardYearAsked *asked);

/* These add sentences that the summary and the overview share. */
void safeguard_year_add_unclear_dates (const SafeguardYearAsked *asked, GPtrArray *lines);
void safeguard_year_add_undated_ends (const SafeguardYearAsked *asked, GPtrArray *lines);
void safeguard_year_add_hidden_items (const SafeguardYearRecords *records, GPtrArray *lines);
void safeguard_year_add_lapsed_rules (const SafeguardYearAsked *asked, GPtrArray *lines);
void safeguard_year_add_table_summaries (const SafeguardYearAsked *asked, GPtrArray *lines);
/* Also returns a headline that counts the unsettled decisions, or NULL if there are none.
 * (transfer full) */
char *safeguard_year_report_unsettled (const SafeguardYearAsked *asked, GPtrArray *lines);

/* Adds the member "overview". */
void safeguard_year_write_overview (const SafeguardYearAsked *asked, SafeguardJson *builder);

G_END_DECLS
