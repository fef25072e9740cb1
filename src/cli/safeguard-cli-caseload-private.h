/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-activity-private.h"
#include "safeguard-case-listed-private.h"
#include "safeguard-caseload-workbook-private.h"
#include "safeguard-cli-private.h"

/* What is overdue or falls due within @working_days, a child a row; (transfer full). */
char *safeguard_cli_caseload_deadlines_to_csv (SafeguardCaseload *caseload, guint working_days);
/* The measures of an answer in JSON; (transfer full). */
char *safeguard_cli_caseload_measures_to_csv (JsonObject *answer);
/* (transfer full) */
SafeguardDeadline *safeguard_cli_caseload_get_deadline (const SafeguardCaseload *caseload,
                                                        const SafeguardCaseDuty *duty);
/* Those that a measure counts, a row each; (transfer full). */
char *safeguard_cli_caseload_counted_to_csv (SafeguardCaseload *caseload,
                                             SafeguardMeasureKind kind);

/* Of SafeguardActivityRow, a row each; (transfer full). */
char *safeguard_cli_caseload_activity_to_csv (const GArray *activity);

/* The totals; with @in_full their age bands and categories too. */
void safeguard_cli_caseload_print_activity (SafeguardPage *page,
                                            const SafeguardCaseload *caseload,
                                            const GArray *activity,
                                            gboolean in_full);
/* The cells of a row as texts: a star where one is suppressed, NULL where it is not known. */
typedef struct
{
  char *number, *last_year, *change, *rate;
} SafeguardActivityCells;

SafeguardActivityCells safeguard_cli_activity_cells_new (const SafeguardActivityRow *row);
void safeguard_cli_activity_cells_clear (SafeguardActivityCells *self);

/* The measure that --list names; SAFEGUARD_MEASURE_N once it was said that none is. */
SafeguardMeasureKind safeguard_cli_caseload_find_measure (SafeguardCommand *command,
                                                          const char *name);
void safeguard_cli_caseload_print_counted (SafeguardPage *page,
                                           SafeguardCaseload *caseload,
                                           SafeguardMeasureKind kind);
