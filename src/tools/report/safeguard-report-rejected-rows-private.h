/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-records-private.h"

/* Puts in doubt each kind of table that a fed record with a rejected row adds to. Call it on the
 * first reading of the files, so that safeguard_year_records_withholds() applies to the second. */
void safeguard_report_mark_rejected_rows (SafeguardYearRecords *records);
