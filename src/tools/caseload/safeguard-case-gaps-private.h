/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-rows-private.h"

/* Applies the files' coverage to one child's records, and reports the gaps. */

/* --- safeguard-case-earlier-counts.c */

/* Annex A counts back from a child's latest record, and repeats that number in the child's other
 * rows. This gives each row of @file its own number. */
void safeguard_case_rows_share_out_counts (SafeguardCaseRows *self, SafeguardCaseFile *file);

/* --- safeguard-case-unlisted-records.c */

/* Finds the records that are in an older file, but not in a later list that would have them. */
void safeguard_case_rows_find_dropped (SafeguardCaseRows *self);
/* Marks those of a child's gathered @rows as lost. Returns TRUE if there are any. */
gboolean safeguard_case_rows_end_dropped (const SafeguardCaseRows *self,
                                          GArray *rows,
                                          SafeguardDayNumber until);

/* --- safeguard-case-gaps.c */

/* Marks the referrals and enquiries in a child's gathered @rows that have no duty, or whose outcome
 * the files cannot show. */
void safeguard_case_rows_mark_gaps (const SafeguardCaseRows *self,
                                    GArray *rows,
                                    SafeguardDayNumber until);
/* Adds the gaps that are marked in @rows to @counts. */
void safeguard_case_count_gaps (const GArray *rows,
                                const SafeguardCaseYear *period,
                                guint counts[SAFEGUARD_CASE_GAP_N]);

/* --- safeguard-case-gap-notes.c. Each adds phrases that name data missing from the files. */

/* These two return a whole sentence that can be published, or NULL if it does not apply. */
const char *safeguard_case_rows_describe_latest_only (const SafeguardCaseRows *self);
const char *safeguard_case_rows_describe_repeats (const SafeguardCaseRows *self);
/* These have no numbers of children or file names, so they can be published. */
void safeguard_case_rows_list_limits (const SafeguardCaseRows *self,
                                      const SafeguardCaseYear *period,
                                      GPtrArray *phrases);
/* @duties is of SafeguardCaseDuty. */
void safeguard_case_rows_list_gaps (const SafeguardCaseRows *self,
                                    const GArray *duties,
                                    GPtrArray *phrases);
