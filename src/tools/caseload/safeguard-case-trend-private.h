/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-caseload-private.h"
#include "safeguard-listing-private.h"

/* Each measure and activity count of a caseload, by calendar month. */

typedef enum
{
  SAFEGUARD_TREND_KNOWN,
  SAFEGUARD_TREND_NONE,       /* a measure had nobody to count, so it has no percentage */
  SAFEGUARD_TREND_SUPPRESSED, /* at least one of the two numbers is */
  SAFEGUARD_TREND_NOT_KNOWN,
} SafeguardTrendStatus;

typedef struct
{
  SafeguardTrendStatus status;
  gboolean in_part;           /* it covers only part of the month */
  gint64 number, denominator; /* or SAFEGUARD_ACTIVITY_UNKNOWN or SAFEGUARD_ACTIVITY_SUPPRESSED */
  const char *reason;         /* why it is not known */
} SafeguardTrendPoint;

typedef struct
{
  const char *id, *name;
  const char *group;            /* NULL for all children */
  SafeguardMeasureKind kind;    /* SAFEGUARD_MEASURE_N for an activity count */
  const char *too_high;         /* why some months may be too high, or NULL */
  SafeguardTrendPoint points[]; /* one for each month */
} SafeguardTrendSeries;

typedef struct
{
  SafeguardCaseload *whole;
  GPtrArray *comparisons; /* of its SafeguardPublished: the authority, the region and England */
  guint threshold;        /* 0 if not publishing */
  GArray *months;         /* of SafeguardCaseYear */
  GPtrArray *series;      /* each measure followed by its groups, and then the activity */
  GStringChunk *texts;
  const char *too_low; /* a warning about re-referrals, or NULL */
} SafeguardTrend;

/* Counts the months of @whole if @is_chosen, and otherwise the 12 months up to its last day. With a
 * @threshold, it also suppresses the figures of @whole, because they are the months' totals.
 * (transfer full) */
SafeguardTrend *safeguard_trend_new (SafeguardCaseload *whole,
                                     const SafeguardCaseOptions *said,
                                     gboolean is_chosen,
                                     guint threshold,
                                     GError **error);
void safeguard_trend_free (SafeguardTrend *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardTrend, safeguard_trend_free)

static inline gboolean
safeguard_trend_series_is_measure (const SafeguardTrendSeries *self)
{
  return self->kind != SAFEGUARD_MEASURE_N;
}

/* A percentage for a measure, and otherwise a count. NAN for a gap. */
double safeguard_trend_series_get_value (const SafeguardTrendSeries *self, guint month);
/* The published percentage, or NAN if there is none. */
double safeguard_trend_series_get_comparison (const SafeguardTrendSeries *self,
                                              const SafeguardPublished *published);

/* --- words and tables; all are (transfer full) */

/* "Oct 2025", or "Oct" without the year. */
char *safeguard_trend_name_month (const SafeguardTrend *self, guint month, gboolean with_year);
/* "by month, Apr 2025 to Mar 2026", after @subject. */
char *safeguard_trend_make_title (const SafeguardTrend *self, const char *subject);
/* "84%", "(84%)" for part of a month, or a symbol that the notes explain. */
char *safeguard_trend_series_format (const SafeguardTrendSeries *self, guint month);

/* Ends in NULL. */
extern const char *const safeguard_trend_table_ids[];
SafeguardListing *safeguard_trend_make_table (const SafeguardTrend *self, const char *id);
/* The tables for a workbook, as SafeguardListing. */
GPtrArray *safeguard_trend_make_sheets (const SafeguardTrend *self);
/* Adds the members "trend", "trend_comparisons" and "trend_notes" to an object. */
void safeguard_trend_write (const SafeguardTrend *self, SafeguardJson *json);
/* A page to print, with a chart for each series. */
char *safeguard_trend_to_html (const SafeguardTrend *self);
