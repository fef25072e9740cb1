/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-activity-private.h"
#include "safeguard-cli-private.h"

/* Takes the greatest number that is. */
#define SAFEGUARD_CLI_SUPPRESSED                                                                   \
  "* stands for a number that is suppressed: one from 1 to %" G_GINT64_FORMAT                      \
  ", or one from which such a number could be worked out."

/* What is overdue or falls due within @working_days, a child a row; (transfer full). */
char *safeguard_cli_caseload_deadlines_to_csv (SafeguardCaseload *caseload, guint working_days);
/* The measures of an answer in JSON; (transfer full). */
char *safeguard_cli_caseload_measures_to_csv (JsonObject *answer);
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

/* A child in a list; the texts are borrowed, and NULL where no file tells. */
typedef struct
{
  const char *id, *team, *worker;
  guint days_late;
} SafeguardListedChild;

SafeguardListedChild safeguard_cli_caseload_get_listed (const SafeguardCaseload *caseload,
                                                        const SafeguardCaseCounted *counted);
/* The measure that --list names; SAFEGUARD_MEASURE_N once it was said that none is. */
SafeguardMeasureKind safeguard_cli_caseload_find_measure (SafeguardCommand *command);
/* What those have in common that stand in its numerator: "In time". */
const char *safeguard_cli_caseload_name_hit (SafeguardMeasureKind kind);
void safeguard_cli_caseload_print_counted (SafeguardPage *page,
                                           SafeguardCaseload *caseload,
                                           SafeguardMeasureKind kind);

/* Writes a workbook, in the place of none but its like. @before is the same of last year, or NULL.
 * With @published, what safeguard_caseload_publish() gives, it has those measures alone. */
gboolean safeguard_cli_caseload_write_workbook (const char *path,
                                                SafeguardCaseload *caseload,
                                                const SafeguardCaseload *before,
                                                JsonObject *published,
                                                GError **error);
