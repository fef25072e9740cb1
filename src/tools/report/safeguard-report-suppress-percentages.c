/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Suppresses the percentages that could reveal a small count.
 *
 * The records do not give a percentage's denominator, so it is tested against every possible count.
 * A row is suppressed in full, including empty cells, because one mark would reveal the quarter. */
#include "safeguard-report-public-private.h"

/* Last year's final quarter, and this year's four. */
#define N_QUARTERS 5
#define LAST_QUARTER (N_QUARTERS - 1)
/* A yearly count is assumed to be at most this many times the count for any of its quarters. */
#define MIN_PART_OF_A_YEAR 8
/* With this many counts, every percentage fits one of them. */
#define MAX_COUNTS 2000

typedef struct
{
  double percents[N_QUARTERS]; /* NAN: not given */
  double slack;                /* their rounding error */
} Row;

typedef struct
{
  const SafeguardYearlyReport *report;
  const GArray *counts; /* of SafeguardReportYearCount */
  GArray *rows;         /* of Row */
  gboolean hides_activity;
} Shares;

static Row
read_row (const SafeguardListing *listing, guint row)
{
  Row read = {.slack = 0.5};

  for (guint i = 0; i < N_QUARTERS; i++)
    {
      const SafeguardListingCell *cell = safeguard_listing_get_cell (listing, row, i + 1);

      read.percents[i] = cell->has_number ? cell->number : NAN;
      if (cell->has_number && fabs (cell->number - round (cell->number)) > 1e-6)
        read.slack = 0.05;
    }

  return read;
}

static gboolean
fits (const Row *row, guint quarter, double part, double whole)
{
  return whole > 0 && fabs (100 * part / whole - row->percents[quarter]) <= row->slack + 1e-9;
}

/* Returns NAN if no count out of @whole gives that percentage. */
static double
find_part (const Row *row, guint quarter, double whole)
{
  double part = round (row->percents[quarter] * whole / 100);

  return fits (row, quarter, part, whole) ? part : NAN;
}

static gboolean
is_of_few (const Row *row, guint quarter, double whole)
{
  for (guint few = 1; few <= SAFEGUARD_MAX_SMALL_COUNT && few <= whole; few++)
    if (fits (row, quarter, few, whole) || fits (row, quarter, whole - few, whole))
      return TRUE;

  return FALSE;
}

/* The largest denominator for which the part or the remainder is small, or 0. */
static double
find_whole_of_few (const Row *row, guint quarter)
{
  double least = MIN (row->percents[quarter], fabs (100 - row->percents[quarter])) - row->slack;

  if (!(least > 0))
    return isnan (least) ? 0 : SAFEGUARD_MAX_SMALL_COUNT;
  for (guint few = SAFEGUARD_MAX_SMALL_COUNT; few > 0; few--)
    if (is_of_few (row, quarter, floor (100 * few / least + 1e-6)))
      return floor (100 * few / least + 1e-6);

  return 0;
}

/* The denominator may not be in the records. 0% or 100% all year reveals no count or date. */
static gboolean
is_all_of_few (const Row *row)
{
  gboolean has_any = FALSE, is_even = row->percents[1] == 0 || row->percents[1] == 100;

  for (guint i = 1; i < N_QUARTERS; i++)
    {
      is_even &= row->percents[i] == row->percents[1];
      if (!isnan (row->percents[i]) && find_whole_of_few (row, i) == 0)
        return FALSE;
      has_any |= !isnan (row->percents[i]);
    }
  if (!has_any || is_even)
    return !isnan (row->percents[0]) && row->percents[0] != row->percents[1]
           && find_whole_of_few (row, 0) > 0;

  return TRUE;
}

/* Whether someone who knows the denominator could work out the exact part. */
static gboolean
reveals_exact_part (const Row *row, double whole)
{
  return 2 * row->slack * whole / 100 < 2;
}

/* The quarter of the earlier column in the table of counts. */
static guint
get_earlier_quarter (const SafeguardYearlyReport *report)
{
  return safeguard_report_is_board_paper (report) ? report->quarter.number - 1 : 0;
}

/* Whether the table of counts shows the figure of @whole for @quarter. */
static gboolean
is_shown (const SafeguardYearlyReport *report, const SafeguardYearIndicator *whole, guint quarter)
{
  if (safeguard_report_is_board_paper (report))
    return quarter == get_earlier_quarter (report) || quarter == report->quarter.number;

  return whole->kind == SAFEGUARD_INDICATOR_ON_THE_DAY && quarter % LAST_QUARTER == 0;
}

/* A published denominator reveals the part, which can then be subtracted from other counts. */
static gboolean
leaves_few (const Shares *self, const Row *row, guint quarter, double whole)
{
  double part = find_part (row, quarter, whole);

  if (isnan (part) || !reveals_exact_part (row, whole))
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardReportYearCount, other, self->counts)
    if (other->is_activity && other->is_last_year == (quarter == get_earlier_quarter (self->report))
        && (safeguard_report_is_small (fabs (part - other->value))
            || safeguard_report_is_small (whole - part - other->value)))
      return TRUE;
  SAFEGUARD_ARRAY_FOREACH (const Row, other, self->rows)
    {
      double second = other != row ? find_part (other, quarter, whole) : NAN;

      if (safeguard_report_is_small (fabs (part - second))
          || safeguard_report_is_small (whole - part - second))
        return TRUE;
    }

  return FALSE;
}

/* An indicator can be the denominator only if it fits in every quarter. */
static gboolean
reveals_with_indicator (const Shares *self, const Row *row, const SafeguardYearIndicator *whole)
{
  guint year = safeguard_report_get_shares_year (self->report);
  gboolean tells = FALSE;

  for (guint i = 0; i < N_QUARTERS && whole->kind != SAFEGUARD_INDICATOR_PERCENT; i++)
    {
      SafeguardYearFigure figure = safeguard_year_indicator_get_figure (
          whole, i == 0 ? (SafeguardQuarter){year - 1, 4} : (SafeguardQuarter){year, i});
      gboolean is_few = FALSE;

      if (isnan (row->percents[i]))
        continue;
      if (figure.state == SAFEGUARD_FIGURE_TOO_SMALL)
        {
          for (guint n = 1; n <= SAFEGUARD_MAX_SMALL_COUNT; n++)
            is_few |= is_of_few (row, i, n);
          if (!is_few)
            return FALSE;
        }
      else if (figure.state != SAFEGUARD_FIGURE_GIVEN
               || (figure.value == 0 && row->percents[i] == 0))
        continue;
      else if (isnan (find_part (row, i, figure.value)))
        return FALSE;

      gboolean is_on_the_day = whole->kind == SAFEGUARD_INDICATOR_ON_THE_DAY;
      gboolean has_column = is_shown (self->report, whole, i);

      /* The quarters of a yearly sum are not published, so one can be found only if few
       * denominators fit. */
      tells = tells || is_few || is_of_few (row, i, figure.value)
              || (self->hides_activity && (has_column || !is_on_the_day)
                  && reveals_exact_part (row, figure.value * (has_column ? 1 : 4)))
              || (has_column && leaves_few (self, row, i, figure.value));
    }

  return tells;
}

/* Returns, reviews and disputes have only a yearly figure: the count at year end, or the sum of
 * four quarters. */
static gboolean
reveals_with_year (const Shares *self, const Row *row, const SafeguardReportYearCount *whole)
{
  guint end = whole->is_last_year ? 0 : LAST_QUARTER;
  double least = 0, most_of_few = 0;

  if (whole->is_activity && !isnan (find_part (row, end, whole->value))
      && (is_of_few (row, end, whole->value)
          || (self->hides_activity && reveals_exact_part (row, whole->value))
          || leaves_few (self, row, end, whole->value)))
    return TRUE;
  for (guint i = MIN (end, 1); i <= end; i++)
    {
      double n = 1;

      if (isnan (row->percents[i]))
        continue;
      while (n <= 1000 && isnan (find_part (row, i, n)))
        n++;
      least += row->percents[i] != 0 ? n : 0;
      if (whole->is_hidden || (row->percents[i] != 0 && row->percents[i] != 100))
        most_of_few = MAX (most_of_few, find_whole_of_few (row, i));
    }

  return least <= whole->value && whole->value <= MIN_PART_OF_A_YEAR * most_of_few;
}

static gboolean
reveals_small_number (const Shares *self, const Row *row)
{
  const GArray *indicators = self->report->records->indicators;

  if (indicators->len > MAX_COUNTS || is_all_of_few (row))
    return TRUE;
  for (guint i = 0; i < indicators->len; i++)
    if (reveals_with_indicator (self, row, &g_array_index (indicators, SafeguardYearIndicator, i)))
      return TRUE;
  SAFEGUARD_ARRAY_FOREACH (const SafeguardReportYearCount, count, self->counts)
    if (!count->is_indicator && reveals_with_year (self, row, count))
      return TRUE;

  return FALSE;
}

void
safeguard_report_suppress_shares (const SafeguardYearlyReport *self,
                                  SafeguardListing *shares,
                                  const GArray *counts)
{
  g_autoptr (GArray) rows = g_array_new (FALSE, FALSE, sizeof (Row));
  Shares all = {self, counts, rows, safeguard_report_hides_activity (counts)};

  for (guint i = 0; i < safeguard_listing_get_n_rows (shares); i++)
    {
      Row row = read_row (shares, i);

      g_array_append_val (rows, row);
    }
  for (guint i = 0; i < rows->len; i++)
    if (reveals_small_number (&all, &g_array_index (rows, Row, i)))
      for (guint column = 1; column < shares->columns->len; column++)
        safeguard_report_hide (safeguard_listing_get_cell (shares, i, column));
}
