/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-case-row-private.h"

/* Merges one child's rows from any number of files, leaving one row for each thing that happened up
 * to @until. Links each to its referral, and sorts by kind, referral and date. */
void safeguard_case_gather (GArray *rows, SafeguardDayNumber until);
