/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A trend as tables, notes and JSON. */
#include "safeguard-case-trend-private.h"

#include <math.h>

#include "safeguard-case-gaps-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-caseload-tables-private.h"
#include "safeguard-caseload-workbook-private.h"
#include "safeguard-ledger-private.h"

const char *const safeguard_trend_table_ids[]
    = {"trend", "trend_by_month", "trend_comparisons", "trend_notes", NULL};

static const SafeguardCaseYear *
get_month (const SafeguardTrend *self, guint month)
{
  return &g_array_index (self->months, SafeguardCaseYear, month);
}

char *
safeguard_trend_name_month (const SafeguardTrend *self, guint month, gboolean with_year)
{
  guint year, number, day;

  safeguard_day_number_to_ymd (get_month (self, month)->to, &year, &number, &day);

  return with_year ? g_strdup_printf ("%.3s %u", safeguard_months[number - 1], year)
                   : g_strndup (safeguard_months[number - 1], 3);
}

char *
safeguard_trend_make_title (const SafeguardTrend *self, const char *subject)
{
  g_autofree char *from = safeguard_day_number_to_text (get_month (self, 0)->from);
  g_autofree char *to = safeguard_day_number_to_text (get_month (self, self->months->len - 1)->to);

  return g_strdup_printf ("%s by month, %s to %s", subject, from, to);
}

char *
safeguard_trend_series_format (const SafeguardTrendSeries *self, guint month)
{
  static const char *const symbols[] = {[SAFEGUARD_TREND_NONE] = "n/a",
                                        [SAFEGUARD_TREND_SUPPRESSED] = "*",
                                        [SAFEGUARD_TREND_NOT_KNOWN] = "?"};
  const SafeguardTrendPoint *point = &self->points[month];
  double value = safeguard_trend_series_get_value (self, month);
  gboolean is_measure = safeguard_trend_series_is_measure (self);

  if (point->status != SAFEGUARD_TREND_KNOWN)
    return g_strdup (symbols[point->status]);
  /* Rounding must not turn one child into 0%, or hide one in 100%. */
  if (is_measure && value > 0 && value < 100)
    value = CLAMP (value, 1, 99);

  return g_strdup_printf ("%s%ld%s%s", point->in_part ? "(" : "", lround (value),
                          is_measure ? "%" : "", point->in_part ? ")" : "");
}

static const char *
name_type (const SafeguardTrendSeries *series)
{
  return safeguard_trend_series_is_measure (series) ? "measure" : "activity";
}

/* --- one row for each series and month */

static void
put_figure (SafeguardListing *table, gint64 number, const char *suppressed)
{
  if (number == SAFEGUARD_ACTIVITY_SUPPRESSED)
    safeguard_listing_put_text (table, suppressed);
  else
    safeguard_listing_put_count (table, number);
}

static void
put_percent (SafeguardListing *table, double percent)
{
  safeguard_listing_put_number (table, !isnan (percent), isnan (percent) ? 0 : percent);
}

/* The columns for the published figures, each named after its area and year. */
static void
add_comparison_columns (const SafeguardTrend *self, GArray *columns, GPtrArray *texts)
{
  for (guint i = 0; i < self->comparisons->len; i++)
    {
      char *id = g_strdup_printf ("published_%u", i + 1);
      char *heading = safeguard_published_to_name (self->comparisons->pdata[i]);
      SafeguardListingColumn column = {id, heading, SAFEGUARD_COLUMN_PERCENT};

      g_ptr_array_add (texts, id);
      g_ptr_array_add (texts, heading);
      g_array_append_val (columns, column);
    }
}

/* @suppressed replaces a suppressed number, and may be NULL. */
static SafeguardListing *
make_points (const SafeguardTrend *self, const char *suppressed)
{
  static const char *const statuses[] = {"known", "none", "suppressed", "not-known"};
  static const SafeguardListingColumn columns[] = {
      {"type", "Type"},
      {"id", "ID", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"name", "Name"},
      {"group", "Group"},
      {"from", "From", SAFEGUARD_COLUMN_DAY},
      {"to", "To", SAFEGUARD_COLUMN_DAY},
      {"number", "Number", SAFEGUARD_COLUMN_COUNT},
      {"denominator", "Out of", SAFEGUARD_COLUMN_COUNT},
      {"percent", "Percentage", SAFEGUARD_COLUMN_PERCENT},
      {"status", "Status"},
      {"in_part", "Part of the month", SAFEGUARD_COLUMN_BOOLEAN},
      {"reason", "Why it is not known"},
      {NULL},
  };
  g_autofree char *title = safeguard_trend_make_title (self, "Measures and activity");
  SafeguardListing *table = safeguard_listing_new ("trend", title, columns);

  for (guint i = 0; i < self->series->len; i++)
    for (guint month = 0; month < self->months->len; month++)
      {
        const SafeguardTrendSeries *series = self->series->pdata[i];
        const SafeguardTrendPoint *point = &series->points[month];

        safeguard_listing_put_text (table, name_type (series));
        safeguard_listing_put_text (table, series->id);
        safeguard_listing_put_text (table, series->name);
        safeguard_listing_put_text (table, series->group);
        safeguard_listing_put_day (table, get_month (self, month)->from);
        safeguard_listing_put_day (table, get_month (self, month)->to);
        put_figure (table, point->number, suppressed);
        put_figure (table, point->denominator, suppressed);
        put_percent (table, safeguard_trend_series_is_measure (series)
                                ? safeguard_trend_series_get_value (series, month)
                                : NAN);
        safeguard_listing_put_text (table, statuses[point->status]);
        safeguard_listing_put_number (table, TRUE, point->in_part ? 1 : 0);
        safeguard_listing_put_text (table, point->reason);
      }

  return table;
}

/* --- one row for each series, to be read by people */

static gboolean
is_known_in_any_month (const SafeguardTrend *self, const SafeguardTrendSeries *series)
{
  for (guint month = 0; month < self->months->len; month++)
    if (series->points[month].status != SAFEGUARD_TREND_NOT_KNOWN)
      return TRUE;

  return FALSE;
}

static SafeguardListing *
make_by_month (const SafeguardTrend *self)
{
  static const SafeguardListingColumn first[]
      = {{"type", "Type", SAFEGUARD_COLUMN_TEXT, TRUE},
         {"is_known", "Known in any month", SAFEGUARD_COLUMN_BOOLEAN, TRUE},
         {"name", "Name"},
         {"group", "Group"}};
  g_autoptr (GArray) columns = g_array_new (TRUE, TRUE, sizeof (SafeguardListingColumn));
  g_autoptr (GPtrArray) texts = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *title = safeguard_trend_make_title (self, "Trend");

  g_array_append_vals (columns, first, G_N_ELEMENTS (first));
  for (guint month = 0; month < self->months->len; month++)
    {
      char *id = g_strdup_printf ("month_%u", month + 1);
      char *heading = safeguard_trend_name_month (self, month, self->months->len > 12);
      SafeguardListingColumn column = {id, heading};

      g_ptr_array_add (texts, id);
      g_ptr_array_add (texts, heading);
      g_array_append_val (columns, column);
    }
  add_comparison_columns (self, columns, texts);

  SafeguardListing *table = safeguard_listing_new (
      "trend_by_month", title, &g_array_index (columns, SafeguardListingColumn, 0));

  for (guint i = 0; i < self->series->len; i++)
    {
      const SafeguardTrendSeries *series = self->series->pdata[i];

      safeguard_listing_put_text (table, name_type (series));
      safeguard_listing_put_number (table, TRUE, is_known_in_any_month (self, series) ? 1 : 0);
      safeguard_listing_put_text (table, series->name);
      safeguard_listing_put_text (table, series->group);
      for (guint month = 0; month < self->months->len; month++)
        {
          g_autofree char *text = safeguard_trend_series_format (series, month);

          safeguard_listing_put_text (table, text);
        }
      for (guint j = 0; j < self->comparisons->len; j++)
        put_percent (table,
                     safeguard_trend_series_get_comparison (series, self->comparisons->pdata[j]));
    }

  return table;
}

/* --- comparisons and notes */

static SafeguardListing *
make_comparisons (const SafeguardTrend *self)
{
  static const SafeguardListingColumn columns[] = {
      {"id", "ID", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"name", "Measure"},
      {"of", "Area"},
      {"year", "Whole year"},
      {"percent", "Percentage", SAFEGUARD_COLUMN_PERCENT},
      {NULL},
  };
  SafeguardListing *table
      = safeguard_listing_new ("trend_comparisons", "Published figures for a whole year", columns);

  for (guint i = 0; i < self->series->len; i++)
    for (guint j = 0; j < self->comparisons->len; j++)
      {
        const SafeguardTrendSeries *series = self->series->pdata[i];
        const SafeguardPublished *published = self->comparisons->pdata[j];
        double percent = safeguard_trend_series_get_comparison (series, published);
        g_autofree char *year = safeguard_financial_year_to_text (published->year);

        if (isnan (percent))
          continue;
        safeguard_listing_put_text (table, series->id);
        safeguard_listing_put_text (table, series->name);
        safeguard_listing_put_text (table, published->name);
        safeguard_listing_put_text (table, year);
        put_percent (table, percent);
      }

  return table;
}

/* Explains only the symbols that are used. */
static char *
make_key (const SafeguardTrend *self)
{
  gboolean has_status[SAFEGUARD_TREND_NOT_KNOWN + 1] = {FALSE}, has_part = FALSE;

  for (guint i = 0; i < self->series->len; i++)
    for (guint month = 0; month < self->months->len; month++)
      {
        const SafeguardTrendSeries *series = self->series->pdata[i];

        has_status[series->points[month].status] = TRUE;
        has_part |= series->points[month].in_part;
      }

  char *key = g_strconcat (has_status[SAFEGUARD_TREND_NOT_KNOWN] ? "? means not known. " : "",
                           has_status[SAFEGUARD_TREND_NONE] ? "n/a means nobody to count. " : "",
                           has_part ? "Brackets mark an incomplete month." : "", (char *)NULL);

  if (*g_strchomp (key) == '\0')
    g_clear_pointer (&key, g_free);

  return key;
}

static void
add_reasons (const SafeguardTrend *self, SafeguardListing *notes)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < self->series->len; i++)
    for (guint month = 0; month < self->months->len; month++)
      {
        const SafeguardTrendSeries *series = self->series->pdata[i];
        const char *reason = series->points[month].reason;

        if (reason != NULL && g_hash_table_add (seen, (gpointer)reason))
          safeguard_caseload_add_note (
              notes, "reason", g_strdup_printf ("Some months are not known, because %s.", reason));
      }
}

static SafeguardListing *
make_notes (const SafeguardTrend *self)
{
  SafeguardListing *notes = safeguard_caseload_begin_notes ("trend_notes");
  g_autoptr (SafeguardListing) comparisons = make_comparisons (self);

  safeguard_caseload_add_omission_notes (notes, self->whole->rows);
  if (self->series->len == 0)
    safeguard_caseload_add_note (
        notes, "key", g_strdup ("There is no trend, because the files do not cover these months."));
  safeguard_caseload_add_note (notes, "key", make_key (self));
  safeguard_caseload_add_note (notes, "too-low", g_strdup (self->too_low));
  safeguard_caseload_add_note (
      notes, "latest-only",
      g_strdup (safeguard_case_rows_describe_latest_only (self->whole->rows)));
  for (guint i = 0; i < self->series->len; i++)
    {
      const SafeguardTrendSeries *series = self->series->pdata[i];

      if (series->too_high != NULL)
        safeguard_caseload_add_note (
            notes, "too-high",
            g_strdup_printf ("%s: the first months may be too high, because %s.", series->name,
                             series->too_high));
    }
  add_reasons (self, notes);
  if (self->threshold > 0)
    safeguard_caseload_add_note (
        notes, "suppressed",
        g_strdup_printf (SAFEGUARD_CASE_SUPPRESSED, (gint64)self->threshold - 1));
  safeguard_caseload_add_note (notes, "unnamed-groups",
                               safeguard_caseload_tell_unnamed (self->whole, self->threshold));
  safeguard_caseload_add_note (
      notes, "method",
      g_strdup ("Each month shows the position on its last day. Measures of reviews count only the "
                "reviews due in that month, so they are usually higher than for a whole year."));
  if (safeguard_listing_get_n_rows (comparisons) > 0)
    safeguard_caseload_add_note (
        notes, "source",
        g_strdup ("Published figures are for a whole year (" SAFEGUARD_PUBLISHED_CREDIT ")."));

  return notes;
}

SafeguardListing *
safeguard_trend_make_table (const SafeguardTrend *self, const char *id)
{
  if (g_str_equal (id, "trend"))
    return make_points (self, "*");
  if (g_str_equal (id, "trend_by_month"))
    return make_by_month (self);

  return g_str_equal (id, "trend_comparisons") ? make_comparisons (self) : make_notes (self);
}

GPtrArray *
safeguard_trend_make_sheets (const SafeguardTrend *self)
{
  GPtrArray *sheets = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_listing_free);

  g_ptr_array_add (sheets, make_points (self, "*"));
  g_ptr_array_add (sheets, make_comparisons (self));

  return sheets;
}

void
safeguard_trend_write (const SafeguardTrend *self, SafeguardJson *json)
{
  g_autoptr (SafeguardListing) points = make_points (self, NULL);
  g_autoptr (SafeguardListing) comparisons = make_comparisons (self);
  g_autoptr (SafeguardListing) notes = make_notes (self);

  safeguard_json_set_name (json, "trend");
  safeguard_listing_write (points, json);
  safeguard_json_set_name (json, "trend_comparisons");
  safeguard_listing_write (comparisons, json);
  safeguard_json_set_name (json, "trend_notes");
  safeguard_listing_write (notes, json);
}
