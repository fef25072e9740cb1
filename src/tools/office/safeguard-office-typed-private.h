/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-records-private.h"

/* What the year takes from the fields and processes that packs declare. */

/* Adds the courses, feedback and figures of every stored record that has a result. It includes
 * entries up to @today, because the last quarter's figures and a course's follow-up arrive after
 * the year ends. */
void safeguard_year_records_add_typed (SafeguardYearRecords *self, SafeguardDayNumber today);
/* Puts the training figures in doubt if a stored course has several sessions, and any of them is
 * from @first to @last. Call it on the first reading of the files, so that
 * safeguard_year_records_withholds() applies to the second. */
void safeguard_year_records_mark_second_sessions (SafeguardYearRecords *self,
                                                  SafeguardDayNumber first,
                                                  SafeguardDayNumber last);
/* @result may be NULL. */
gboolean safeguard_stored_has_typed_fields (SafeguardResult *result);
/* Sets the numbers of cases that @result gives. */
void safeguard_year_audit_read_typed (SafeguardYearAudit *audit, SafeguardResult *result);

typedef struct
{
  SafeguardCellPlace at;
  const char *name, *aim, *lead;
} SafeguardYearPriority;

/* The recorded priorities that applied at any time since @from. (transfer full) */
GArray *safeguard_year_records_list_priorities (const SafeguardYearRecords *self,
                                                SafeguardDayNumber from);
/* Gives each priority one spelling in all actions, preferring that of the partnership's record.
 * If that record has priorities, any other name is a fault. */
void safeguard_year_records_match_priorities (SafeguardYearRecords *self);
