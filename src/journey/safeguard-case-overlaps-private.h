/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-row-private.h"

/* A child has at most one period of care, one child protection plan and one open case at a time.
 * These functions merge any overlaps in the files. */

/* Finds a start for each assessment that has only a completion date. It comes from an unfinished
 * assessment, or otherwise the referral. If there is neither, the row is removed. The rows must be
 * sorted by kind and date. */
void safeguard_case_find_starts (GArray *rows);
/* Unlinks the rows under a referral that appears twice in one return, so that they are merged as if
 * they came from another file. The rows must be sorted by kind and date. */
void safeguard_case_find_copies (GArray *rows);
/* Merges or ends overlapping cases, plans and periods of care. The rows must be sorted by kind and
 * date. */
void safeguard_case_join_overlaps (GArray *rows);
/* Joins each separately recorded conference to its enquiry. The rows must already be linked to
 * referrals. */
void safeguard_case_join_conferences (GArray *rows);
/* Whether the row starts after @day, which shows that work continued. Reviews and visits are
 * allowed some extra time. */
gboolean safeguard_case_row_outlasts (const SafeguardCaseRow *row, SafeguardDayNumber day);
/* Ends everything that is open on @day, or only care if @care is TRUE. Returns FALSE and ends
 * nothing if work continued, because the date must then be wrong. */
gboolean safeguard_case_end (GArray *rows, SafeguardDayNumber day, gboolean care);
/* Marks the open referrals that a later case has replaced. Call it on sorted rows, before those
 * with the same date are merged. */
void safeguard_case_mark_earlier_cases (GArray *rows);
