/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-row-private.h"

/* A child is looked after once at a time, and has one child protection plan and one open case.
 * Where the files have two, they are made one here. Rows of a journey that says which strand they
 * are of stay as they are. */

/* Gives an assessment of which only the completion is recorded the start that it can have: that of
 * one that has no end, else the referral. Without either it is left out. Rows are in the order of
 * kinds and days. */
void safeguard_case_find_starts (GArray *rows);
/* Takes the number of its referral from all that stands under one which the same return has twice:
 * it is then put together as if another file had it. Rows are in the order of kinds and days. */
void safeguard_case_find_copies (GArray *rows);
/* Rows are in the order of kinds and days. */
void safeguard_case_join_overlaps (GArray *rows);
/* A conference that is recorded beside its enquiry and not under it. Rows know their referral. */
void safeguard_case_join_conferences (GArray *rows);
/* Whether it shows that not everything ended on @day. */
gboolean safeguard_case_row_outlasts (const SafeguardCaseRow *row, SafeguardDayNumber day);
/* Ends on @day what is still open then, of all kinds or of care alone. FALSE if something
 * outlasts it: then the day is wrong, and everything goes on. */
gboolean safeguard_case_end (GArray *rows, SafeguardDayNumber day, gboolean care);
/* Marks the open referrals that a later case has replaced. Call it on sorted rows, before those
 * with the same date are merged. */
void safeguard_case_mark_earlier_cases (GArray *rows);
