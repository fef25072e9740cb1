/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A trend as a page to print. Each chart is drawn above a table with the same columns, so the
 * table's headings are the chart's axis, and a screen reader gets every figure. Coordinates are
 * whole numbers, because printf() would use the locale's decimal mark. */
#include "safeguard-case-trend-private.h"

#include <math.h>

#include "safeguard-case-activity-private.h"
#include "safeguard-markup-writer-private.h"
#include "safeguard-printed-page-private.h"

#define WIDTH 900
#define LEFT 144 /* 16% of the width, like the table's first column */
#define TOP 10
#define BOTTOM 140
#define N_STEPS 4
/* A period of a year can touch 13 months. Longer ones have a chart for every 12. */
#define MAX_MONTHS 13

static const char style[]
    = "<style>\n"
      "h1{font-size:1.35em}figure{margin:0 0 1.2em}h3{font-size:1.05em;margin:.9em 0 .2em}\n"
      ".chart{min-width:38rem}.chart>svg{display:block;width:100%}\n"
      ".chart table{table-layout:fixed;font-size:.85em}\n"
      ".chart th,.chart td{text-align:center;padding:.1em 0}\n"
      ".chart tr>:first-child{width:16%;text-align:left;overflow-wrap:anywhere}\n"
      ".chart thead th{border-bottom-width:1px}\n"
      "svg text{font-size:13px;fill:#444;text-anchor:end}\n"
      ".key,.note{font-size:.85em;margin:.2em 0}.key "
      "span{margin-right:1.5em;display:inline-block}\n"
      "@media print{.chart{min-width:0}}\n"
      "</style>\n";

/* The lines differ in pattern, so they also work in black and white. */
static const char *const comparison_strokes[] = {
    "stroke=\"#B34700\" stroke-width=\"2\" stroke-dasharray=\"10 5\"",
    "stroke=\"#00703C\" stroke-width=\"2\" stroke-dasharray=\"2 4\"",
    "stroke=\"#6B2C91\" stroke-width=\"2\" stroke-dasharray=\"10 4 2 4\"",
};

typedef struct
{
  const SafeguardTrend *trend;
  GString *page;
  const SafeguardTrendSeries *series;
  guint first_group, end_group; /* its groups, among the trend's series */
  guint step;                   /* between two grid lines */
  guint first, end;             /* the months of this chart */
} Chart;

static double
get_comparison (const Chart *self, guint i)
{
  return safeguard_trend_series_get_comparison (self->series, self->trend->comparisons->pdata[i]);
}

/* Counted from the end, so that England always has the same line. */
static const char *
get_stroke (const Chart *self, guint i)
{
  return comparison_strokes[(self->trend->comparisons->len - 1 - i)
                            % G_N_ELEMENTS (comparison_strokes)];
}

/* --- the chart */

/* The smallest round step that fits every value. fmax() ignores gaps. */
static guint
find_step (const Chart *self)
{
  static const guint tenths[] = {10, 20, 25, 50};
  double highest = 0;

  for (guint month = 0; month < self->trend->months->len; month++)
    highest = fmax (highest, safeguard_trend_series_get_value (self->series, month));
  for (guint i = 0; i < self->trend->comparisons->len; i++)
    highest = fmax (highest, get_comparison (self, i));
  for (guint power = 1;; power *= 10)
    for (guint i = 0; i < G_N_ELEMENTS (tenths); i++)
      {
        guint step = (guint)((guint64)power * tenths[i] / 10);

        if ((double)step * N_STEPS >= highest)
          return step;
      }
}

static long
find_y (const Chart *self, double value)
{
  return BOTTOM - lround ((BOTTOM - TOP) * value / ((double)self->step * N_STEPS));
}

static long
find_column_width (const Chart *self)
{
  return (WIDTH - LEFT) / (long)(self->end - self->first);
}

/* The middle of the month's column. */
static long
find_x (const Chart *self, guint month)
{
  return LEFT
         + (WIDTH - LEFT) * (2L * (month - self->first) + 1) / (2L * (self->end - self->first));
}

static void
draw_level (const Chart *self, double value, const char *stroke)
{
  g_string_append_printf (self->page, "<path d=\"M%d %ldH%d\" %s/>\n", LEFT, find_y (self, value),
                          WIDTH, stroke);
}

static void
draw_background (const Chart *self)
{
  for (guint month = self->first; month < self->end; month++)
    if (self->series->points[month].status == SAFEGUARD_TREND_NOT_KNOWN)
      g_string_append_printf (
          self->page, "<rect x=\"%ld\" y=\"%d\" width=\"%ld\" height=\"%d\" fill=\"#EEE\"/>\n",
          find_x (self, month) - find_column_width (self) / 2, TOP, find_column_width (self) + 1,
          BOTTOM - TOP);
  for (guint i = 0; i <= N_STEPS; i++)
    {
      draw_level (self, i * self->step, i == 0 ? "stroke=\"#555\"" : "stroke=\"#CCC\"");
      g_string_append_printf (self->page, "<text x=\"%d\" y=\"%ld\">%u%s</text>\n", LEFT - 8,
                              find_y (self, i * self->step) + 4, i * self->step,
                              safeguard_trend_series_is_measure (self->series) ? "%" : "");
    }
  for (guint i = 0; i < self->trend->comparisons->len; i++)
    if (!isnan (get_comparison (self, i)))
      draw_level (self, get_comparison (self, i), get_stroke (self, i));
}

/* The line breaks at a gap. Part of a month has a hollow point, and the line leaves it out,
 * because a count for fewer days would look like a fall. */
static void
draw_values (const Chart *self)
{
  g_autoptr (GString) line = g_string_new (NULL);
  g_autoptr (GString) points = g_string_new (NULL);
  gboolean follows = FALSE;

  for (guint month = self->first; month < self->end; month++)
    {
      double value = safeguard_trend_series_get_value (self->series, month);
      gboolean in_part = self->series->points[month].in_part;

      if (!isnan (value))
        {
          follows = follows && !in_part;
          g_string_append_printf (line, "%c%ld %ld", follows ? 'L' : 'M', find_x (self, month),
                                  find_y (self, value));
          g_string_append_printf (points, "<circle cx=\"%ld\" cy=\"%ld\" r=\"4\" fill=\"%s\"/>",
                                  find_x (self, month), find_y (self, value),
                                  in_part ? "#FFF" : "#1F3864");
        }
      follows = !isnan (value) && !in_part;
    }
  g_string_append_printf (
      self->page, "<g stroke=\"#1F3864\" stroke-width=\"2\"><path d=\"%s\" fill=\"none\"/>%s</g>\n",
      line->str, points->str);
}

/* --- its table */

static void
add_row_heading (const Chart *self, const char *text)
{
  g_string_append (self->page, "<tr><th scope=\"row\">");
  safeguard_markup_add_text (self->page, text);
  g_string_append (self->page, "</th>");
}

static void
add_values (const Chart *self, const char *heading, const SafeguardTrendSeries *series)
{
  add_row_heading (self, heading);
  for (guint month = self->first; month < self->end; month++)
    {
      g_autofree char *text = safeguard_trend_series_format (series, month);

      g_string_append_printf (self->page, "<td>%s</td>", text);
    }
  g_string_append (self->page, "</tr>\n");
}

static void
add_denominators (const Chart *self)
{
  add_row_heading (self, "Out of");
  for (guint month = self->first; month < self->end; month++)
    {
      gint64 number = self->series->points[month].denominator;

      if (number >= 0)
        g_string_append_printf (self->page, "<td>%" G_GINT64_FORMAT "</td>", number);
      else
        g_string_append_printf (self->page, "<td>%s</td>",
                                number == SAFEGUARD_ACTIVITY_SUPPRESSED ? "*" : "?");
    }
  g_string_append (self->page, "</tr>\n");
}

static void
add_table (const Chart *self)
{
  gboolean is_measure = safeguard_trend_series_is_measure (self->series);

  g_string_append (self->page, "<table>\n<thead><tr><th scope=\"col\">Month</th>");
  for (guint month = self->first; month < self->end; month++)
    {
      g_autofree char *name = safeguard_trend_name_month (self->trend, month, TRUE);

      g_string_append_printf (self->page, "<th scope=\"col\">%.3s<br>%s</th>", name, name + 3);
    }
  g_string_append (self->page, "</tr></thead>\n<tbody>\n");
  add_values (self, is_measure ? "Percentage" : "Number", self->series);
  if (is_measure)
    add_denominators (self);
  for (guint i = self->first_group; i < self->end_group; i++)
    {
      const SafeguardTrendSeries *group = self->trend->series->pdata[i];

      add_values (self, group->group, group);
    }
  g_string_append (self->page, "</tbody>\n</table>\n");
}

/* --- the words below it */

static void
add_comparisons (const Chart *self)
{
  g_string_append (self->page, "<p class=\"key\">");
  for (guint i = 0; i < self->trend->comparisons->len; i++)
    {
      if (isnan (get_comparison (self, i)))
        continue;

      g_autofree char *name = safeguard_published_to_name (self->trend->comparisons->pdata[i]);
      long tenths = lround (10 * get_comparison (self, i));

      g_string_append_printf (self->page,
                              "<span><svg width=\"30\" height=\"8\" viewBox=\"0 0 30 8\" "
                              "aria-hidden=\"true\"><path d=\"M0 4H30\" %s/></svg> ",
                              get_stroke (self, i));
      safeguard_markup_add_text (self->page, name);
      g_string_append_printf (self->page, ", whole year: %ld.%ld%%</span> ", tenths / 10,
                              tenths % 10);
    }
  g_string_append (self->page, "</p>\n");
}

static void
add_note (GString *page, const char *text)
{
  g_string_append (page, "<p class=\"note\">");
  safeguard_markup_add_text (page, text);
  g_string_append (page, "</p>\n");
}

/* One note for each run of months that have the same reason. */
static void
add_reasons (const Chart *self)
{
  const SafeguardTrendPoint *points = self->series->points;

  for (guint first = self->first, last; first < self->end; first = last + 1)
    {
      last = first;
      while (last + 1 < self->end && g_strcmp0 (points[last + 1].reason, points[first].reason) == 0)
        last++;
      if (points[first].reason == NULL)
        continue;

      g_autofree char *from = safeguard_trend_name_month (self->trend, first, TRUE);
      g_autofree char *to = safeguard_trend_name_month (self->trend, last, TRUE);
      g_autofree char *text
          = g_strdup_printf ("%s%s%s: not known, because %s.", from, last > first ? " to " : "",
                             last > first ? to : "", points[first].reason);

      add_note (self->page, text);
    }
}

static gboolean
has_figures (const Chart *self)
{
  for (guint month = self->first; month < self->end; month++)
    if (self->series->points[month].status != SAFEGUARD_TREND_NOT_KNOWN)
      return TRUE;

  return FALSE;
}

static void
add_figure (const Chart *self)
{
  g_string_append (self->page, "<figure>\n");
  safeguard_markup_add_element (self->page, "h3", self->series->name);
  if (has_figures (self))
    {
      g_string_append_printf (self->page,
                              "<div class=\"table\" tabindex=\"0\"><div class=\"chart\">\n"
                              "<svg viewBox=\"0 0 %d %d\" aria-hidden=\"true\">\n",
                              WIDTH, BOTTOM + 8);
      draw_background (self);
      draw_values (self);
      g_string_append (self->page, "</svg>\n");
      add_table (self);
      g_string_append (self->page, "</div></div>\n");
      add_comparisons (self);
    }
  add_reasons (self);
  g_string_append (self->page, "</figure>\n");
}

/* --- the page */

static void
add_section (const SafeguardTrend *trend, GString *page, const char *heading, gboolean of_measures)
{
  guint n_months = trend->months->len, per_chart = n_months <= MAX_MONTHS ? n_months : 12;

  for (guint i = 0; i < trend->series->len; i++)
    {
      Chart chart = {trend, page, trend->series->pdata[i], i + 1, i + 1};

      if (chart.series->group != NULL
          || safeguard_trend_series_is_measure (chart.series) != of_measures)
        continue;
      if (heading != NULL)
        safeguard_markup_add_element (page, "h2", g_steal_pointer (&heading));
      while (chart.end_group < trend->series->len
             && ((const SafeguardTrendSeries *)trend->series->pdata[chart.end_group])->group
                    != NULL)
        chart.end_group++;
      chart.step = find_step (&chart);
      for (; chart.first < n_months; chart.first = chart.end)
        {
          chart.end = MIN (chart.first + per_chart, n_months);
          add_figure (&chart);
        }
    }
}

char *
safeguard_trend_to_html (const SafeguardTrend *self)
{
  g_autofree char *title = safeguard_trend_make_title (self, "Children's social care");
  g_autoptr (SafeguardListing) notes = safeguard_trend_make_table (self, "trend_notes");
  GString *page = safeguard_printed_page_begin_styled (title, style);

  safeguard_markup_add_element (page, "h1", title);
  if (self->threshold == 0)
    safeguard_markup_add_element (page, "p",
                                  "Do not publish this page. Small numbers are not suppressed.");
  /* Each chart gives the reasons for its own gaps. */
  for (guint i = 0; i < safeguard_listing_get_n_rows (notes); i++)
    if (!g_str_equal (safeguard_listing_read_cell (notes, i, 0).text, "reason"))
      add_note (page, safeguard_listing_read_cell (notes, i, 1).text);
  add_section (self, page, "Measures", TRUE);
  add_section (self, page, "Activity", FALSE);

  return safeguard_printed_page_end (page, self->threshold > 0, NULL);
}
