/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-office-private.h"

/* The dates that show whether a row could count in a year. Every record begins with its place. */
typedef struct
{
  gsize list;       /* in the records */
  gsize start, end; /* in each record. They are the same for something that takes one day */
  const char *start_field, *end_field;
} SafeguardRowDates;

/* Ends with one that has no fields. */
extern const SafeguardRowDates safeguard_row_dates[];

const GArray *safeguard_row_dates_get_list (const SafeguardRowDates *self,
                                            const SafeguardYearRecords *records);
const SafeguardCellPlace *safeguard_row_dates_get_record (const SafeguardRowDates *self,
                                                          const SafeguardYearRecords *records,
                                                          guint i);
/* The column that contains @at, or the one for @field in that table. NULL if there is none. */
SafeguardYearColumn *safeguard_year_records_find_column (const SafeguardYearRecords *self,
                                                         const SafeguardCellPlace *at,
                                                         const char *field);
/* Asks about an incident that cannot be placed in any year. */
void safeguard_office_check_incident_date (const SafeguardOfficeLine *line,
                                           const SafeguardYearIncident *incident);
/* Call this after the columns have been recorded. */
void safeguard_office_ask_about_dates (SafeguardOffice *self);
