/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-row-private.h"

/* A council sends one return each year, and each numbers a child's referrals from 1. When several
 * are read together, the upper bits of a referral's number identify its return. */
#define SAFEGUARD_CASE_RETURN_SHIFT 12
#define SAFEGUARD_CASE_MAX_RETURNS 16
#define SAFEGUARD_CASE_MAX_REFERRALS ((1 << SAFEGUARD_CASE_RETURN_SHIFT) - 1)

/* Merges one child's rows from several returns with safeguard_case_row_merge(), and gives each
 * referral a unique number. */
void safeguard_case_join_returns (GArray *rows);
/* Merges a duplicate from another return or file into @row. It combines their flags and keeps the
 * later end date. */
void safeguard_case_row_merge (SafeguardCaseRow *row, const SafeguardCaseRow *other);
