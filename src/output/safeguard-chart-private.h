/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The data of a horizontal bar chart in a paper. Every string is copied. */
#pragma once

#include <safeguard/safeguard.h>

/* No more series than this can be distinguished in black and white. */
#define SAFEGUARD_CHART_MAX_SERIES 4

typedef struct
{
  char *name;
  double *values; /* one for each category */
} SafeguardChartSeries;

typedef struct
{
  SafeguardColumnType format;
  char *title, *alt_text;
  char **categories;
  guint n_categories, n_series;
  SafeguardChartSeries series[SAFEGUARD_CHART_MAX_SERIES];
} SafeguardChart;

/* @format is a type of number, and the values are in the same unit as in a table's column of that
 * type. @alt_text says what the chart shows, for people who cannot see it. @categories ends in
 * NULL. */
SafeguardChart *safeguard_chart_new (const char *title,
                                     const char *alt_text,
                                     SafeguardColumnType format,
                                     const char *const *categories);
void safeguard_chart_free (SafeguardChart *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardChart, safeguard_chart_free)

/* @values has one value for each category. Give NAN for a missing or suppressed value, which is
 * drawn as a gap. */
void safeguard_chart_add_series (SafeguardChart *self, const char *name, const double *values);

/* Gets the lowest and highest values, widened to include 0. Returns FALSE if all are missing. */
gboolean safeguard_chart_get_range (const SafeguardChart *self, double *low, double *high);
/* The colour of a series as RRGGBB. The colours differ in lightness. */
const char *safeguard_chart_get_colour (guint series);
