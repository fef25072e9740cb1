/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"
#include "safeguard-listing-private.h"

/* The tables and the summary of a caseload. */

typedef struct
{
  guint threshold;              /* the smallest number to publish; 0 if not publishing */
  SafeguardMeasureKind measure; /* of the table "counted"; SAFEGUARD_MEASURE_N if there is none */
} SafeguardCaseTableOptions;

/* The tables that a caseload has with these options. Ends in NULL. (transfer container) */
const char **safeguard_caseload_list_table_ids (const SafeguardCaseTableOptions *options);
/* @id must be one of those. A list of children keeps a reference to @self and reads its cells from
 * it, so it needs only a few bytes for each row. (transfer full) */
SafeguardListing *safeguard_caseload_make_table (SafeguardCaseload *self,
                                                 const char *id,
                                                 const SafeguardCaseTableOptions *options);

/* Which rows of a list of duties to keep. A member that is NULL keeps them all. */
typedef struct
{
  const char *child; /* part of an ID, in any case */
  const char *team;  /* "" for the children with no team */
  const char *duty;  /* its id */
} SafeguardCaseFilter;

/* Whether the table @id lists duties that are overdue or due soon. */
gboolean safeguard_case_table_lists_duties (const char *id);
/* (transfer full) */
char *safeguard_case_table_to_csv (const SafeguardListing *table);
/* The table @id of each SafeguardCaseload in @periods, as one CSV file. If @name_periods is TRUE,
 * each row starts with the dates of its period. @filter applies only to a list of duties.
 * (transfer full) */
char *safeguard_case_periods_to_csv (const GPtrArray *periods,
                                     const char *id,
                                     const SafeguardCaseTableOptions *options,
                                     const SafeguardCaseFilter *filter,
                                     gboolean name_periods);

/* Adds the table @id as a member of an object, with at most @max_rows rows. It is "overdue",
 * "due_soon" or "counted". */
void safeguard_caseload_write_children (SafeguardCaseload *self,
                                        const char *id,
                                        const SafeguardCaseTableOptions *options,
                                        guint max_rows,
                                        SafeguardJson *builder);

/* An empty table of notes, each with a topic and a text. (transfer full) */
SafeguardListing *safeguard_caseload_begin_notes (const char *id);
/* Takes @text. Adds nothing if it is NULL. */
void safeguard_caseload_add_note (SafeguardListing *notes, const char *topic, char *text);

/* Adds the notes about stored records whose work may be missing, if there are any. */
void safeguard_caseload_add_omission_notes (SafeguardListing *notes, const SafeguardCaseRows *rows);

/* It names no child. With a @threshold, it has no numbers of children either. (transfer full) */
SafeguardSummary *safeguard_caseload_make_summary (SafeguardCaseload *self, guint threshold);

/* --- shared by the files that make the above */

typedef SafeguardListing *(*SafeguardCaseMakeTable) (SafeguardCaseload *self,
                                                     const SafeguardCaseTableOptions *options);

SafeguardListing *safeguard_caseload_make_overdue_table (SafeguardCaseload *self,
                                                         const SafeguardCaseTableOptions *options);
SafeguardListing *safeguard_caseload_make_due_soon_table (SafeguardCaseload *self,
                                                          const SafeguardCaseTableOptions *options);
SafeguardListing *safeguard_caseload_make_due_table (SafeguardCaseload *self,
                                                     const SafeguardCaseTableOptions *options);
SafeguardListing *safeguard_caseload_make_counted_table (SafeguardCaseload *self,
                                                         const SafeguardCaseTableOptions *options);
SafeguardListing *safeguard_caseload_make_notes_table (SafeguardCaseload *self,
                                                       const SafeguardCaseTableOptions *options);

/* "Children's social care, year to Sun 31 Mar 2024" (transfer full) */
char *safeguard_caseload_name_publication (const SafeguardCaseload *self);

typedef struct
{
  guint overdue, due_soon, late, met;
} SafeguardDutyCounts;

/* Counts each kind of duty. Returns the last date that counts as soon. */
SafeguardDayNumber
safeguard_caseload_count_duties (const SafeguardCaseload *self,
                                 SafeguardDutyCounts counts[SAFEGUARD_CASE_DUTY_N]);
