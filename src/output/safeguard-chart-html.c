/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a chart as a table of its figures, with shapes in some cells. The SVG contains no text, so
 * a screen reader, or a word processor that ignores SVG, gets an ordinary table. */
#include "safeguard-chart-writers-private.h"

#include <math.h>

#include "safeguard-listing-private.h"
#include "safeguard-markup-writer-private.h"

/* Positions are in hundredths of a percent, because printf() would use the locale's decimal mark.
 */
#define FULL 10000
#define MARGIN 400

typedef struct
{
  const SafeguardChart *chart;
  GString *page;
  double low, high;
} Plot;

static guint
scale (const Plot *plot, double value)
{
  return (guint)lround ((FULL - 2 * MARGIN) * (value - plot->low) / (plot->high - plot->low));
}

static guint
get_y (const Plot *plot, double value)
{
  return FULL - MARGIN - scale (plot, value);
}

static void
add_position (GString *page, const char *name, guint position)
{
  g_string_append_printf (page, " %s=\"%u.%02u%%\"", name, position / 100, position % 100);
}

static void
add_rectangle (const Plot *plot, guint series, guint x, guint y, guint width, guint height)
{
  g_string_append (plot->page, "<rect");
  add_position (plot->page, "x", x);
  add_position (plot->page, "y", y);
  add_position (plot->page, "width", width);
  add_position (plot->page, "height", height);
  g_string_append_printf (plot->page, " fill=\"#%s\" stroke=\"#1F3864\"/>",
                          safeguard_chart_get_colour (plot->chart, series));
}

static void
add_line (const Plot *plot, guint series, guint x1, guint y1, guint x2, guint y2)
{
  static const char *const dashes[] = {"none", "8 5", "2 3", "8 3 2 3"};

  g_string_append (plot->page, "<line");
  add_position (plot->page, "x1", x1);
  add_position (plot->page, "y1", y1);
  add_position (plot->page, "x2", x2);
  add_position (plot->page, "y2", y2);
  g_string_append_printf (plot->page,
                          " stroke=\"#%s\" stroke-width=\"2\" stroke-dasharray=\"%s\"/>",
                          safeguard_chart_get_colour (plot->chart, series), dashes[series]);
}

static void
add_figure_cell (const Plot *plot, double value)
{
  g_autofree char *text = isfinite (value)
                              ? safeguard_listing_say_number (value, plot->chart->format)
                              : g_strdup ("Not shown");

  g_string_append_printf (plot->page, "<td class=\"number\">%s</td>", text);
}

static void
add_heading (GString *page, const char *attributes, const char *text)
{
  g_string_append_printf (page, "<th %s>", attributes);
  safeguard_markup_add_text (page, text);
  g_string_append (page, "</th>");
}

/* --- bars: one row for each value */

static void
add_bar_rows (const Plot *plot)
{
  const SafeguardChart *chart = plot->chart;

  for (guint i = 0; i < chart->n_categories; i++)
    for (guint s = 0; s < chart->n_series; s++)
      {
        double value = chart->series[s].values[i];
        g_autofree char *label
            = g_strconcat (chart->categories[i], chart->n_series > 1 ? ": " : NULL,
                           chart->series[s].name, (char *)NULL);

        g_string_append (plot->page, "<tr>");
        add_heading (plot->page, "scope=\"row\"", label);
        add_figure_cell (plot, value);
        g_string_append (plot->page, "<td class=\"bar\" aria-hidden=\"true\"><svg>");
        if (isfinite (value))
          add_rectangle (plot, s, scale (plot, MIN (value, 0)), 1000,
                         scale (plot, MAX (value, 0)) - scale (plot, MIN (value, 0)), 8000);
        g_string_append (plot->page, "</svg></td></tr>\n");
      }
}

/* --- columns and lines: the plot is above the figures, and in line with them */

static void
add_point (const Plot *plot, guint series, guint category)
{
  const SafeguardChart *chart = plot->chart;
  const double *value = &chart->series[series].values[category];
  guint step = FULL / chart->n_categories, x = category * step + step / 2;

  if (chart->type == SAFEGUARD_CHART_COLUMN)
    {
      guint width = step * 6 / 10 / chart->n_series, top = get_y (plot, MAX (*value, 0));

      add_rectangle (plot, series, x - step * 3 / 10 + series * width, top, width,
                     get_y (plot, MIN (*value, 0)) - top);
      return;
    }
  if (category > 0 && isfinite (value[-1]))
    add_line (plot, series, x - step, get_y (plot, value[-1]), x, get_y (plot, *value));
  g_string_append (plot->page, "<circle");
  add_position (plot->page, "cx", x);
  add_position (plot->page, "cy", get_y (plot, *value));
  g_string_append_printf (plot->page, " r=\"4\" fill=\"#%s\"/>",
                          safeguard_chart_get_colour (chart, series));
}

static void
add_series_row (const Plot *plot, guint series)
{
  const SafeguardChart *chart = plot->chart;

  g_string_append (plot->page, "<tr><th scope=\"row\"><svg class=\"key\" aria-hidden=\"true\">");
  if (chart->type == SAFEGUARD_CHART_LINE)
    add_line (plot, series, 0, FULL / 2, FULL, FULL / 2);
  else
    add_rectangle (plot, series, 500, 500, 9000, 9000);
  g_string_append (plot->page, "</svg>");
  safeguard_markup_add_text (plot->page, chart->series[series].name);
  g_string_append (plot->page, "</th>");
  for (guint i = 0; i < chart->n_categories; i++)
    add_figure_cell (plot, chart->series[series].values[i]);
  g_string_append (plot->page, "</tr>\n");
}

static void
add_plot_rows (const Plot *plot)
{
  const SafeguardChart *chart = plot->chart;

  g_string_append_printf (plot->page,
                          "<tr aria-hidden=\"true\"><td class=\"corner\"></td>"
                          "<td class=\"plot\" colspan=\"%u\"><svg>",
                          chart->n_categories);
  for (guint s = 0; s < chart->n_series; s++)
    for (guint i = 0; i < chart->n_categories; i++)
      if (isfinite (chart->series[s].values[i]))
        add_point (plot, s, i);
  g_string_append (plot->page, "</svg></td></tr>\n<tr><td></td>");
  for (guint i = 0; i < chart->n_categories; i++)
    add_heading (plot->page, "scope=\"col\" class=\"number\"", chart->categories[i]);
  g_string_append (plot->page, "</tr>\n");
  for (guint s = 0; s < chart->n_series; s++)
    add_series_row (plot, s);
}

void
safeguard_chart_append_html (const SafeguardChart *self, GString *page)
{
  Plot plot = {.chart = self, .page = page};

  safeguard_chart_get_range (self, &plot.low, &plot.high);
  if (plot.high <= plot.low)
    plot.high = plot.low + 1;
  g_string_append_printf (page, "<figure class=\"chart %s\" tabindex=\"0\" aria-label=\"",
                          self->type == SAFEGUARD_CHART_BAR ? "bars" : "columns");
  safeguard_markup_add_text (page, self->alt_text);
  g_string_append (page, "\">\n<table width=\"100%\">\n");
  safeguard_markup_add_element (page, "caption", self->title);
  if (self->type == SAFEGUARD_CHART_BAR)
    add_bar_rows (&plot);
  else
    add_plot_rows (&plot);
  g_string_append (page, "</table>\n</figure>\n");
}
