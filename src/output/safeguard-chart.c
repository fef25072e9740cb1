/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-chart-private.h"

#include <math.h>

SafeguardChart *
safeguard_chart_new (const char *title,
                     const char *alt_text,
                     SafeguardColumnType format,
                     const char *const *categories)
{
  SafeguardChart *self = g_new0 (SafeguardChart, 1);

  self->format = format;
  self->title = g_strdup (title);
  self->alt_text = g_strdup (alt_text != NULL ? alt_text : title);
  self->categories = g_strdupv ((char **)categories);
  self->n_categories = g_strv_length (self->categories);

  return self;
}

void
safeguard_chart_free (SafeguardChart *self)
{
  for (guint i = 0; i < self->n_series; i++)
    {
      g_free (self->series[i].name);
      g_free (self->series[i].values);
    }
  g_strfreev (self->categories);
  g_free (self->alt_text);
  g_free (self->title);
  g_free (self);
}

void
safeguard_chart_add_series (SafeguardChart *self, const char *name, const double *values)
{
  g_return_if_fail (self->n_series < SAFEGUARD_CHART_MAX_SERIES);

  self->series[self->n_series++] = (SafeguardChartSeries){
      .name = g_strdup (name), .values = g_memdup2 (values, self->n_categories * sizeof *values)};
}

gboolean
safeguard_chart_get_range (const SafeguardChart *self, double *low, double *high)
{
  gboolean has_values = FALSE;

  *low = *high = 0;
  for (guint s = 0; s < self->n_series; s++)
    for (guint i = 0; i < self->n_categories; i++)
      if (isfinite (self->series[s].values[i]))
        {
          *low = MIN (*low, self->series[s].values[i]);
          *high = MAX (*high, self->series[s].values[i]);
          has_values = TRUE;
        }

  return has_values;
}

const char *
safeguard_chart_get_colour (guint series)
{
  static const char *const fills[] = {"1F3864", "B4C7E7", "C55A11", "FFFFFF"};

  return fills[series];
}
