/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the charts of the published report. */
#include "safeguard-report-sentences-private.h"

#include <math.h>

#include "safeguard-year-fund-check-private.h"

/* Fewer bars are read as quickly in the table, and more do not fit on a page with it. */
#define MIN_BARS 3
#define MAX_BARS 14
/* A change from a smaller figure is a large percentage that would hide all the others. */
#define MIN_BASE 20

typedef struct
{
  const char *table, *title;
  SafeguardColumnType format;
  struct
  {
    const char *name;
    const char *column; /* NULL for the change since last year */
  } series[2];
} Design;

static const Design designs[] = {
    {"attendance",
     "Share of meetings that each agency attended",
     SAFEGUARD_COLUMN_PERCENT,
     {{"Attendance", "percent"}}},
    {"spending", "How the money was spent", SAFEGUARD_COLUMN_PENCE, {{"Spent", "spent"}}},
    {"activity", "Change in activity since last year", SAFEGUARD_COLUMN_PERCENT, {{"Change"}}},
    {"actions_by_priority",
     "Actions completed and still open, by priority",
     SAFEGUARD_COLUMN_COUNT,
     {{"Completed", "done"}, {"Open at year end", "open_at_the_end"}}},
    {"training_by_agency", "Who attended training", SAFEGUARD_COLUMN_COUNT, {{"Attended", "came"}}},
};

typedef struct
{
  const char *label;
  double values[2];
} Bar;

static double
get_value (const SafeguardPublicTable *table, guint row, const char *column)
{
  if (column != NULL)
    return safeguard_public_table_get_figure (table, row, column);

  return safeguard_public_table_get_figure (table, row, "last_year") >= MIN_BASE
             ? round (10 * safeguard_public_table_get_change (table, row)) / 10 + 0.0
             : NAN;
}

static int
compare_bars (gconstpointer a, gconstpointer b)
{
  double first = ((const Bar *)a)->values[0], second = ((const Bar *)b)->values[0];

  return (first < second) - (first > second);
}

/* The rows that have a figure, largest first. (transfer full) */
static GArray *
list_bars (const SafeguardPublicTable *table, const Design *design, guint n_series)
{
  GArray *bars = g_array_new (FALSE, FALSE, sizeof (Bar));

  for (guint row = 0; row < safeguard_public_table_count_rows (table); row++)
    {
      Bar bar = {safeguard_public_table_get_label (table, row)};

      for (guint i = 0; i < n_series; i++)
        bar.values[i] = get_value (table, row, design->series[i].column);
      if (!isnan (bar.values[0]))
        g_array_append_val (bars, bar);
    }
  g_array_sort (bars, compare_bars);

  return bars;
}

static SafeguardChart *
draw (const SafeguardPublicTable *table, const Design *design)
{
  guint n_series = design->series[1].name != NULL ? 2 : 1;
  g_autoptr (GArray) listed = list_bars (table, design, n_series);
  const Bar *bars = (const Bar *)(gconstpointer)listed->data;
  const char *labels[MAX_BARS + 1] = {NULL};
  double values[MAX_BARS];

  if (listed->len < MIN_BARS || listed->len > MAX_BARS
      || bars[0].values[0] == bars[listed->len - 1].values[0])
    return NULL;
  for (guint i = 0; i < listed->len; i++)
    labels[i] = bars[i].label;

  g_autofree char *title
      = g_strconcat (design->title, table->is_unchecked ? SAFEGUARD_NOT_CHECKED : "", (char *)NULL);
  g_autofree char *alt_text = g_strdup_printf ("Bar chart. %s. It is drawn from the table “%s”.",
                                               design->title, table->listing->title);
  SafeguardChart *chart = safeguard_chart_new (title, alt_text, design->format, labels);

  for (guint series = 0; series < n_series; series++)
    {
      for (guint i = 0; i < listed->len; i++)
        values[i] = bars[i].values[series];
      safeguard_chart_add_series (chart, design->series[series].name, values);
    }

  return chart;
}

SafeguardChart *
safeguard_public_table_draw (const SafeguardPublicTable *self)
{
  for (guint i = 0; i < G_N_ELEMENTS (designs); i++)
    if (g_str_equal (designs[i].table, self->listing->id))
      return draw (self, &designs[i]);

  return NULL;
}
