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
                          safeguard_chart_get_colour (series));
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

/* One row for each value. */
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

void
safeguard_chart_append_html (const SafeguardChart *self, GString *page)
{
  Plot plot = {.chart = self, .page = page};

  safeguard_chart_get_range (self, &plot.low, &plot.high);
  if (plot.high <= plot.low)
    plot.high = plot.low + 1;
  g_string_append (page, "<figure class=\"chart bars\" tabindex=\"0\" aria-label=\"");
  safeguard_markup_add_text (page, self->alt_text);
  g_string_append (page, "\">\n<table width=\"100%\">\n");
  safeguard_markup_add_element (page, "caption", self->title);
  add_bar_rows (&plot);
  g_string_append (page, "</table>\n</figure>\n");
}
