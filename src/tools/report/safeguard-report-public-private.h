/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <math.h>

#include "safeguard-disclosure-private.h"
#include "safeguard-report-labels-private.h"
#include "safeguard-year-position-private.h"

/* Suppresses small numbers in the public tables that count children. */

/* A count of a whole year, in a list: an indicator, a total of the returns, reviews, disputes. */
typedef struct
{
  double value; /* NAN: not known */
  gboolean is_last_year, is_hidden;
  gboolean is_activity; /* an indicator, or of the returns */
  gboolean is_indicator;
} SafeguardReportYearCount;

/* @tables are SafeguardReportTable, and @internal has the business unit's SafeguardListing. Adds
 * the label of each row with a hidden count to @labels. (transfer full): of
 * SafeguardReportYearCount */
GArray *safeguard_report_suppress_counts (const SafeguardYearlyReport *self,
                                          const GArray *tables,
                                          const GPtrArray *internal,
                                          GHashTable *labels);
/* Suppresses whole rows of @shares, the quarterly percentages, that could reveal a small number
 * together with @counts. */
void safeguard_report_suppress_shares (const SafeguardYearlyReport *self,
                                       SafeguardListing *shares,
                                       const GArray *counts);

static inline gboolean
safeguard_report_is_small (double number)
{
  return number > 0 && number <= SAFEGUARD_MAX_SMALL_COUNT;
}

static inline void
safeguard_report_hide (SafeguardListingCell *cell)
{
  *cell = (SafeguardListingCell){.text = SAFEGUARD_REPORT_SUPPRESSED};
}

static inline const SafeguardListingColumn *
safeguard_report_get_column (const SafeguardListing *listing, guint column)
{
  return &g_array_index (listing->columns, SafeguardListingColumn, column);
}

static inline gboolean
safeguard_report_is_change (const SafeguardListingColumn *column)
{
  return g_str_has_suffix (column->id, "change") || g_str_has_prefix (column->id, "change_");
}

/* Whether it is the count two columns before it, as a percentage of the count just before it. */
static inline gboolean
safeguard_report_is_share_of_counts (const SafeguardListingColumn *column)
{
  return g_str_equal (column->id, "percent") || g_str_equal (column->id, "percent_before");
}

/* The year of the quarters in the table of percentages. */
static inline guint
safeguard_report_get_shares_year (const SafeguardYearlyReport *self)
{
  return safeguard_report_is_board_paper (self) ? self->quarter.year : self->year;
}

static inline gboolean
safeguard_report_holds_counts (const SafeguardListingColumn *column)
{
  return (column->type == SAFEGUARD_COLUMN_COUNT || column->type == SAFEGUARD_COLUMN_NUMBER)
         && !safeguard_report_is_change (column);
}

/* @counts: of SafeguardReportYearCount */
static inline gboolean
safeguard_report_hides_activity (const GArray *counts)
{
  for (guint i = 0; i < counts->len; i++)
    if (g_array_index (counts, SafeguardReportYearCount, i).is_activity
        && g_array_index (counts, SafeguardReportYearCount, i).is_hidden)
      return TRUE;

  return FALSE;
}
