/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-area-private.h"
#include "safeguard-area-record-private.h"
#include "safeguard-year-rules-private.h"

/* Meetings, votes and the fund are evaluated as records of the area, so that a sheet gets the same
 * result as a program that stores the same facts. */

/* The area that was asked for, with the end of @day as its current time. Fails with UNKNOWN_AREA if
 * none was given. (transfer full) */
SafeguardArea *safeguard_year_open_local_area (const SafeguardYearAsked *asked,
                                               SafeguardDayNumber day,
                                               GError **error);
/* Evaluates @record at its area's current time. (transfer full) */
SafeguardResult *safeguard_year_evaluate_now (SafeguardAreaRecord *record, GError **error);
