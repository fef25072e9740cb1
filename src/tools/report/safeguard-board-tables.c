/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A board paper's tables of meetings, training, indicators and measures. Each has the previous
 * period's figure and then this period's. */
#include "safeguard-board-private.h"

#include "safeguard-case-periods-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-caseload-scopes-private.h"
#include "safeguard-report-public-private.h"
#include "safeguard-report-sentences-private.h"

enum
{
  BEFORE,
  NOW,
  N_PERIODS
};

/* The yearly report's own tables, for the dates of one period. */
typedef struct
{
  const SafeguardReportPeriod *period;
  SafeguardYearlyReport report; /* it borrows everything but its sections */
} Counted;

static Counted
count_period (const SafeguardReportMaking *self, const SafeguardReportPeriod *period)
{
  Counted counted = {period, *self->report};
  SafeguardReportMaking making = *self;

  counted.report.sections = safeguard_report_sections_new ();
  counted.report.period = *period;
  making.report = &counted.report;
  making.first = period->first;
  making.last = period->last;
  safeguard_report_add_meetings (&making);
  safeguard_report_add_attendance (&making);
  safeguard_report_add_training (&making);

  return counted;
}

static const SafeguardListing *
get_table (const Counted *counted, const char *id)
{
  return safeguard_report_find_table (&counted->report, id)->listing;
}

static const char *
name_column (const SafeguardReportMaking *self, const char *what, const Counted *counted)
{
  return safeguard_report_print (self->report, "%s in %s", what, counted->period->heading);
}

/* Adds the labels of the rows that have a figure, without the total. */
static void
list_labels (const SafeguardListing *table, GPtrArray *labels)
{
  for (guint row = 0; row + 1 < safeguard_listing_get_n_rows (table); row++)
    if (safeguard_listing_get_cell (table, row, 1)->has_number)
      safeguard_texts_add_once (labels, safeguard_listing_get_cell (table, row, 0)->text);
}

/* Copies a figure from the row of @table with @label, or from its total if @label is NULL. Without
 * such a figure, the cell is 0 if @is_covered, and otherwise empty. */
static void
copy_figure (SafeguardListing *listing,
             const SafeguardListing *table,
             const char *label,
             const char *column,
             gboolean is_covered)
{
  const SafeguardPublicTable reader = {table};
  guint n_rows = safeguard_listing_get_n_rows (table);
  double figure = NAN;

  for (guint row = 0; row < n_rows; row++)
    if (row + 1 == n_rows
            ? label == NULL
            : g_strcmp0 (safeguard_listing_get_cell (table, row, 0)->text, label) == 0)
      figure = safeguard_public_table_get_figure (&reader, row, column);
  safeguard_listing_put_number (listing, is_covered || !isnan (figure),
                                isnan (figure) ? 0 : figure);
}

static void
add_meetings (const SafeguardReportMaking *self, const Counted *counted)
{
  const SafeguardListingColumn columns[] = {
      {"group", "Group"},
      SAFEGUARD_REPORT_COUNT ("held_before", name_column (self, "Held", &counted[BEFORE])),
      SAFEGUARD_REPORT_COUNT ("held", name_column (self, "Held", &counted[NOW])),
      SAFEGUARD_REPORT_COUNT ("cancelled_before",
                              name_column (self, "Cancelled", &counted[BEFORE])),
      SAFEGUARD_REPORT_COUNT ("cancelled", name_column (self, "Cancelled", &counted[NOW])),
      {NULL},
  };
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();
  gboolean is_covered[N_PERIODS];

  safeguard_report_begin_section (self->report, "meetings", "Meetings");

  SafeguardListing *listing = safeguard_report_begin_table (self->report, "meetings", "Meetings",
                                                            columns, SAFEGUARD_REPORT_PUBLIC);

  for (guint i = N_PERIODS; i-- > 0;)
    {
      list_labels (get_table (&counted[i], "meetings"), groups);
      is_covered[i] = safeguard_board_is_covered (
          self->records->meetings, offsetof (SafeguardYearMeeting, day), counted[i].period);
    }
  for (guint row = 0; row < groups->len; row++)
    {
      safeguard_listing_put_text (listing, groups->pdata[row]);
      for (guint i = 0; i < 2 * N_PERIODS; i++)
        copy_figure (listing, get_table (&counted[i % N_PERIODS], "meetings"), groups->pdata[row],
                     i < N_PERIODS ? "held" : "cancelled", is_covered[i % N_PERIODS]);
    }
  safeguard_report_add_total (self->report);
}

static void
add_attendance (const SafeguardReportMaking *self, const Counted *counted)
{
  static const char *const figures[] = {"present", "expected", "percent"};
  const SafeguardListingColumn columns[] = {
      {"agency", "Agency"},
      SAFEGUARD_REPORT_COUNT ("present_before", name_column (self, "Attended", &counted[BEFORE])),
      SAFEGUARD_REPORT_COUNT ("expected_before", name_column (self, "Expected", &counted[BEFORE])),
      {"percent_before", counted[BEFORE].period->name, SAFEGUARD_COLUMN_PERCENT},
      SAFEGUARD_REPORT_COUNT ("present", name_column (self, "Attended", &counted[NOW])),
      SAFEGUARD_REPORT_COUNT ("expected", name_column (self, "Expected", &counted[NOW])),
      {"percent", counted[NOW].period->name, SAFEGUARD_COLUMN_PERCENT},
      {NULL},
  };
  g_autoptr (GPtrArray) agencies = g_ptr_array_new ();
  GArray *tables
      = safeguard_report_begin_section (self->report, "attendance", "Attendance")->tables;
  SafeguardListing *listing = safeguard_report_begin_table (
      self->report, "attendance", get_table (&counted[NOW], "attendance")->title, columns,
      SAFEGUARD_REPORT_PUBLIC);

  for (guint i = N_PERIODS; i-- > 0;)
    list_labels (get_table (&counted[i], "attendance"), agencies);
  if (agencies->len == 0)
    return;
  g_array_index (tables, SafeguardReportTable, 0).ends_in_total = TRUE;
  g_ptr_array_add (agencies, NULL);
  for (guint row = 0; row < agencies->len; row++)
    {
      safeguard_listing_put_text (
          listing, safeguard_year_name (agencies->pdata[row], SAFEGUARD_REPORT_TOTAL));
      for (guint i = 0; i < N_PERIODS; i++)
        for (guint k = 0; k < G_N_ELEMENTS (figures); k++)
          copy_figure (listing, get_table (&counted[i], "attendance"), agencies->pdata[row],
                       figures[k], FALSE);
    }
}

static void
add_learners (const SafeguardReportMaking *self, const Counted *counted)
{
  const SafeguardListingColumn columns[]
      = {{"agency", "Agency"},
         SAFEGUARD_REPORT_COUNT ("came_before", counted[BEFORE].period->name),
         SAFEGUARD_REPORT_COUNT ("came", counted[NOW].period->name),
         {NULL}};
  g_autoptr (GPtrArray) agencies = g_ptr_array_new ();
  SafeguardListing *listing = safeguard_report_begin_table (self->report, "training_by_agency",
                                                            "Training attendance by agency",
                                                            columns, SAFEGUARD_REPORT_PUBLIC);

  for (guint i = N_PERIODS; i-- > 0;)
    list_labels (get_table (&counted[i], "training_by_agency"), agencies);
  for (guint row = 0; row < agencies->len; row++)
    {
      safeguard_listing_put_text (listing, agencies->pdata[row]);
      for (guint i = 0; i < N_PERIODS; i++)
        {
          const SafeguardListing *table = get_table (&counted[i], "training_by_agency");

          copy_figure (listing, table, agencies->pdata[row], "came",
                       safeguard_listing_get_n_rows (table) > 0);
        }
    }
  safeguard_report_add_total (self->report);
}

static void
add_training (const SafeguardReportMaking *self, const Counted *counted)
{
  static const struct
  {
    const char *label, *column;
    gboolean counts_courses;
  } rows[] = {{"Courses held", "held", TRUE},
              {"Courses cancelled", "cancelled", TRUE},
              {"Booked on the courses held", "booked"},
              {"Attended", "came"},
              {"Did not attend", "stayed_away"}};
  const SafeguardListingColumn columns[]
      = {{"what", "Measure"},
         SAFEGUARD_REPORT_COUNT ("previous", counted[BEFORE].period->name),
         SAFEGUARD_REPORT_COUNT ("current", counted[NOW].period->name),
         {NULL}};
  gboolean is_covered[N_PERIODS];

  safeguard_report_begin_section (self->report, "training", "Training");

  SafeguardListing *listing = safeguard_report_begin_table (self->report, "training", "Training",
                                                            columns, SAFEGUARD_REPORT_PUBLIC);

  for (guint i = 0; i < N_PERIODS; i++)
    is_covered[i] = safeguard_board_is_covered (
        self->records->courses, offsetof (SafeguardYearCourse, day), counted[i].period);
  for (guint row = 0; row < G_N_ELEMENTS (rows) && (is_covered[BEFORE] || is_covered[NOW]); row++)
    {
      safeguard_listing_put_text (listing, rows[row].label);
      for (guint i = 0; i < N_PERIODS; i++)
        {
          const SafeguardListing *held = get_table (&counted[i], "training");

          if (rows[row].counts_courses)
            safeguard_listing_put_number (
                listing, is_covered[i],
                safeguard_report_count_rows (&counted[i].report, "course_rows", rows[row].column));
          else
            copy_figure (listing, held, NULL, rows[row].column,
                         is_covered[i] && safeguard_listing_get_n_rows (held) == 0);
        }
    }
  add_learners (self, counted);
}

/* --- indicators */

gboolean
safeguard_board_find_quarter (const SafeguardReportMaking *self, SafeguardQuarter *out)
{
  gboolean has_begun = safeguard_year_find_quarter (self->records, self->asked.on, out);

  *out = safeguard_quarter_from_count (
      safeguard_quarter_to_count (safeguard_quarter_from_day (self->asked.on + 1)) - 1);

  return has_begun;
}

static void
put_figure (SafeguardListing *listing, const SafeguardYearIndicator *indicator, int quarter)
{
  SafeguardYearFigure figure
      = safeguard_year_indicator_get_figure (indicator, safeguard_quarter_from_count (quarter));

  if (figure.state == SAFEGUARD_FIGURE_TOO_SMALL)
    safeguard_listing_put_text (listing, SAFEGUARD_REPORT_SUPPRESSED);
  else
    safeguard_listing_put_number (listing, figure.state == SAFEGUARD_FIGURE_GIVEN, figure.value);
}

static const char *
name_quarter (SafeguardYearlyReport *report, int count)
{
  g_autofree char *name = safeguard_quarter_to_text (safeguard_quarter_from_count (count));

  return safeguard_report_print (report, "%s", name);
}

/* The rules for small numbers test a percentage in each quarter of its year, so that table has the
 * yearly report's columns. */
static void
add_indicators (const SafeguardReportMaking *self)
{
  SafeguardYearlyReport *report = self->report;

  safeguard_report_begin_section (report, "activity", "Indicators");
  if (!safeguard_board_find_quarter (self, &report->quarter))
    return;

  int now = safeguard_quarter_to_count (report->quarter), q4 = now - (int)report->quarter.number;
  const SafeguardListingColumn counts[]
      = {{"indicator", "Indicator"},
         {"previous", name_quarter (report, now - 1), SAFEGUARD_COLUMN_NUMBER},
         {"current", name_quarter (report, now), SAFEGUARD_COLUMN_NUMBER},
         {"change", "Change"},
         {NULL}};
  const SafeguardListingColumn quarters[]
      = {counts[0],
         {"last_q4", name_quarter (report, q4), SAFEGUARD_COLUMN_PERCENT},
         {"q1", name_quarter (report, q4 + 1), SAFEGUARD_COLUMN_PERCENT},
         {"q2", name_quarter (report, q4 + 2), SAFEGUARD_COLUMN_PERCENT},
         {"q3", name_quarter (report, q4 + 3), SAFEGUARD_COLUMN_PERCENT},
         {"q4", name_quarter (report, q4 + 4), SAFEGUARD_COLUMN_PERCENT},
         counts[3],
         {NULL}};
  SafeguardListing *numbers = safeguard_report_begin_table (report, "activity", "Activity", counts,
                                                            SAFEGUARD_REPORT_CHILDREN);
  SafeguardListing *shares = safeguard_report_begin_table (
      report, "activity_by_quarter", "Percentages", quarters, SAFEGUARD_REPORT_PUBLIC);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearIndicator, one, self->records->indicators)
    {
      gboolean is_share = one->kind == SAFEGUARD_INDICATOR_PERCENT;
      SafeguardListing *listing = is_share ? shares : numbers;
      g_autofree char *change = safeguard_year_indicator_describe_change (one, report->quarter, 1);

      safeguard_listing_put_text (listing, safeguard_year_name (one->title, one->ref));
      for (int quarter = is_share ? q4 : now - 1; quarter <= now; quarter++)
        put_figure (listing, one, quarter);
      for (int later = now + 1; is_share && later <= q4 + 4; later++)
        safeguard_listing_put_text (listing, NULL);
      safeguard_listing_put_text (listing, change);
    }
}

/* --- the council's returns */

static const SafeguardPublishedMeasure *
find_measure (const GArray *measures, SafeguardMeasureKind kind)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardPublishedMeasure, measure, measures)
    if (measure->kind == kind)
      return measure;

  return NULL;
}

/* @measure may be NULL. */
static void
put_measure (SafeguardListing *listing, const SafeguardPublishedMeasure *measure)
{
  gint64 met = measure != NULL ? measure->numerator : SAFEGUARD_NOT_COUNTED;
  gint64 counted = measure != NULL ? measure->denominator : SAFEGUARD_NOT_COUNTED;

  safeguard_report_put_suppressed (listing, met);
  safeguard_report_put_suppressed (listing, counted);
  safeguard_report_put_suppressed (listing, MIN (met, counted) < 0
                                                ? MIN (met, counted)
                                                : safeguard_year_find_percent (met, counted));
}

/* The caseloads have suppressed their own small numbers, across both periods. */
static void
list_measures (SafeguardYearlyReport *report, SafeguardCaseload *now, SafeguardCaseload *before)
{
  const SafeguardListingColumn columns[] = {
      {"what", "Measure"},
      SAFEGUARD_REPORT_COUNT ("number_before", "Previous number"),
      SAFEGUARD_REPORT_COUNT ("out_of_before", "Previously out of"),
      {"percent_before", report->previous.name, SAFEGUARD_COLUMN_PERCENT},
      SAFEGUARD_REPORT_COUNT ("number", "Number"),
      SAFEGUARD_REPORT_COUNT ("out_of", "Out of"),
      {"percent", report->period.name, SAFEGUARD_COLUMN_PERCENT},
      {"caveat", "Note"},
      {NULL},
  };
  g_autoptr (GArray) measures
      = safeguard_caseload_list_published (now, SAFEGUARD_DEFAULT_THRESHOLD);
  g_autoptr (GArray) earlier
      = safeguard_caseload_list_published (before, SAFEGUARD_DEFAULT_THRESHOLD);
  SafeguardListing *listing = safeguard_report_begin_table (
      report, "measures", "Measures from the local authority's returns", columns,
      SAFEGUARD_REPORT_PUBLIC);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardPublishedMeasure, measure, measures)
    {
      if (safeguard_measure_entries[measure->kind].is_reading)
        continue;

      SafeguardMeasureScope scope = safeguard_caseload_find_scope (now, measure->kind);
      SafeguardScopeStatus status = safeguard_caseload_find_scope (before, measure->kind).status;
      g_autofree char *caveat = safeguard_scope_to_note (&scope);
      /* The note is about this period, so an earlier figure with another limit is left out. */
      gboolean is_comparable = status == SAFEGUARD_SCOPE_KNOWN
                               || (status == scope.status && status != SAFEGUARD_SCOPE_IN_PART);

      safeguard_listing_put_text (listing,
                                  safeguard_caseload_get_measure_name (now, measure->kind));
      put_measure (listing, is_comparable ? find_measure (earlier, measure->kind) : NULL);
      put_measure (listing, measure);
      safeguard_listing_put_text (listing, caveat);
    }
}

static gboolean
add_returns (SafeguardYearlyReport *report, const SafeguardReportAsked *asked, GError **error)
{
  const SafeguardCaseOptions options
      = {.area = asked->area, .catalogue = asked->catalogue, .today = report->today};
  const char *const names[] = {report->period.name, report->previous.name, NULL};
  g_autoptr (GPtrArray) periods = safeguard_case_periods_read (
      asked->returns, &options, names, safeguard_monitor_advance, asked->monitor, error);

  if (periods == NULL
      || !safeguard_case_periods_suppress (periods, SAFEGUARD_DEFAULT_THRESHOLD, error))
    return FALSE;
  safeguard_report_begin_section (report, "returns", "Children's social care");
  list_measures (report, periods->pdata[0], periods->pdata[1]);
  safeguard_report_note_errors_in_returns (report, periods->pdata[0]);

  return TRUE;
}

gboolean
safeguard_board_add_work (const SafeguardReportMaking *self,
                          const SafeguardReportAsked *asked,
                          GError **error)
{
  Counted counted[N_PERIODS]
      = {count_period (self, &self->report->previous), count_period (self, &self->report->period)};

  add_meetings (self, counted);
  add_attendance (self, counted);
  add_training (self, counted);
  for (guint i = 0; i < N_PERIODS; i++)
    g_array_unref (counted[i].report.sections);
  add_indicators (self);

  return asked->returns[0] == NULL || add_returns (self->report, asked, error);
}
