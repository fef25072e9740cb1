/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-extract-private.h"
#include "safeguard-holiday-heading-private.h"

/* A column heading in a table of bank holidays. */
typedef struct
{
  SafeguardHolidayHeading heading; /* SAFEGUARD_HOLIDAY_N_HEADINGS: none that is known */
  guint year;                      /* the year of its dates, or 0 */
  char *nation;                    /* the nation of its dates, or NULL */
} SafeguardHolidayColumn;

/* An empty array of SafeguardHolidayColumn. */
GArray *safeguard_holiday_columns_new (void);
/* Reads a heading row, such as "Date,Name" or "Holiday,2019,2020". Years can have their own row
 * above. Returns FALSE for any other row. */
gboolean safeguard_holiday_columns_read (GArray *self, const SafeguardExtractRow *row);
/* Call this when a title between the rows gives a new year. */
void safeguard_holiday_columns_forget_years (GArray *self);
/* The columns of that heading. (transfer full): GArray of guint. */
GArray *safeguard_holiday_columns_find (const GArray *self, SafeguardHolidayHeading heading);
