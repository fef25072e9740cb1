/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Draws a caseload's measures as an SVG chart, compared with the previous year. */
#include <string.h>

#include "safeguard-caseload-tables-private.h"
#include "safeguard-list-private.h"
#include "safeguard-moment-private.h"
#include "safeguard-not-used-private.h"
#include "safeguard-svg-private.h"

/* The most groups that can be compared at a glance. */
#define MAX_GROUPS 20

/* --- the year before */

/* A measure and its group, as a key. */
static guint
hash_measure (gconstpointer measure)
{
  const char *group = safeguard_measure_get_group ((SafeguardMeasure *)measure);

  return g_str_hash (safeguard_measure_get_id ((SafeguardMeasure *)measure))
         ^ (group != NULL ? g_str_hash (group) : 0);
}

static gboolean
is_same_measure (gconstpointer a, gconstpointer b)
{
  return g_str_equal (safeguard_measure_get_id ((SafeguardMeasure *)a),
                      safeguard_measure_get_id ((SafeguardMeasure *)b))
         && g_strcmp0 (safeguard_measure_get_group ((SafeguardMeasure *)a),
                       safeguard_measure_get_group ((SafeguardMeasure *)b))
                == 0;
}

/* (transfer full): borrows the measures of the list. */
static GHashTable *
index_measures (GListModel *measures)
{
  GHashTable *index = g_hash_table_new (hash_measure, is_same_measure);

  for (guint i = 0; measures != NULL && i < g_list_model_get_n_items (measures); i++)
    g_hash_table_add (index, safeguard_list_peek (measures, i));

  return index;
}

/* One year's files include the previous year only for children whose cases stayed open, which gives
 * a misleading figure. A real count does not rise by more than half from one year to the next. */
static gboolean
is_comparable (SafeguardMeasure *before, SafeguardMeasure *now)
{
  return before != NULL && safeguard_measure_peek_scope (before)->status == SAFEGUARD_SCOPE_KNOWN
         && 3 * (guint64)safeguard_measure_get_denominator (before)
                >= 2 * (guint64)safeguard_measure_get_denominator (now);
}

static gboolean
has_comparable (GListModel *measures, GHashTable *earlier)
{
  for (guint i = 0; i < g_list_model_get_n_items (measures); i++)
    {
      SafeguardMeasure *measure = safeguard_list_peek (measures, i);

      if (is_comparable (g_hash_table_lookup (earlier, measure), measure))
        return TRUE;
    }

  return FALSE;
}

/* --- a row */

/* "82.3 %, 410 of 498" */
static char *
format_measure (SafeguardMeasure *measure)
{
  guint64 hit = safeguard_measure_get_numerator (measure);
  guint64 all = safeguard_measure_get_denominator (measure);
  guint64 per_mille = all > 0 ? (hit * 2000 + all) / (2 * all) : 0;
  gboolean is_too_low = safeguard_measure_peek_scope (measure)->status == SAFEGUARD_SCOPE_TOO_LOW;

  return g_strdup_printf ("%s%" G_GUINT64_FORMAT ".%" G_GUINT64_FORMAT " %%, %" G_GUINT64_FORMAT
                          " of %" G_GUINT64_FORMAT,
                          is_too_low ? "at least " : "", per_mille / 10, per_mille % 10, hit, all);
}

static void
draw_measure (SafeguardSvg *svg, SafeguardMeasure *measure, SafeguardMark mark, guint line)
{
  if (safeguard_measure_get_numerator (measure) == 0)
    return;
  safeguard_svg_draw (svg, mark, SAFEGUARD_SVG_LEFT,
                      safeguard_svg_scale (safeguard_measure_get_numerator (measure), 0,
                                           safeguard_measure_get_denominator (measure)),
                      line);
}

/* @compared is TRUE if other rows have a previous year. */
static void
add_measure (SafeguardSvg *svg,
             SafeguardMeasure *measure,
             SafeguardMeasure *before,
             gboolean compared)
{
  gboolean held = is_comparable (before, measure);
  g_autofree char *says = format_measure (measure);
  g_autofree char *said = held ? format_measure (before) : NULL;
  g_autofree char *more = held       ? g_strdup_printf ("previous year: %s", said)
                          : compared ? g_strdup (before != NULL ? "previous year: not known"
                                                                : "no data for the previous year")
                                     : NULL;
  const char *group = safeguard_measure_get_group (measure);
  SafeguardSvgRow row = {.name = group != NULL ? group : safeguard_measure_get_name (measure),
                         .says = says,
                         .more = more,
                         .alarm = FALSE,
                         .n_lines = held ? 2 : 1};

  safeguard_svg_begin_row (svg, &row);
  draw_measure (svg, measure, SAFEGUARD_MARK_FULL, 0);
  if (held)
    draw_measure (svg, before, SAFEGUARD_MARK_OPEN, 1);
  safeguard_svg_end_row (svg);
}

/* The measures for all children, and each measure's groups. */
typedef struct
{
  GPtrArray *all;        /* borrowed */
  GHashTable *groups_of; /* id -> GPtrArray, borrowed */
  GHashTable *earlier;
  gboolean compared;
} Measures;

static void
group_measures (Measures *self, GListModel *measures)
{
  self->all = g_ptr_array_new ();
  self->groups_of
      = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify)g_ptr_array_unref);
  for (guint i = 0; i < g_list_model_get_n_items (measures); i++)
    {
      SafeguardMeasure *measure = safeguard_list_peek (measures, i);
      const char *id = safeguard_measure_get_id (measure);
      GPtrArray *groups = g_hash_table_lookup (self->groups_of, id);

      if (groups == NULL)
        {
          groups = g_ptr_array_new ();
          g_hash_table_insert (self->groups_of, (gpointer)id, groups);
        }
      g_ptr_array_add (safeguard_measure_get_group (measure) == NULL ? self->all : groups, measure);
    }
}

static int
compare_sizes (gconstpointer a, gconstpointer b)
{
  SafeguardMeasure *first = *(SafeguardMeasure *const *)a, *second = *(SafeguardMeasure *const *)b;
  guint sizes[]
      = {safeguard_measure_get_denominator (first), safeguard_measure_get_denominator (second)};

  return sizes[0] != sizes[1]
             ? (sizes[0] < sizes[1] ? 1 : -1)
             : strcmp (safeguard_measure_get_group (first), safeguard_measure_get_group (second));
}

static void
add_rows (SafeguardSvg *svg, const Measures *self, const char *heading, GPtrArray *rows, guint most)
{
  if (rows->len == 0)
    return;
  safeguard_svg_begin_rows (svg, heading);
  for (guint i = 0; i < MIN (rows->len, most); i++)
    {
      SafeguardMeasure *measure = g_ptr_array_index (rows, i);

      add_measure (svg, measure, g_hash_table_lookup (self->earlier, measure), self->compared);
    }
  safeguard_svg_add_left_out (svg, rows->len > most ? rows->len - most : 0, "the smaller groups");
  safeguard_svg_end_rows (svg);
}

static void
add_measures (SafeguardSvg *svg, GListModel *measures, GHashTable *earlier, gboolean compared)
{
  Measures self = {.earlier = earlier, .compared = compared};

  group_measures (&self, measures);
  add_rows (svg, &self, NULL, self.all, G_MAXUINT);
  for (guint i = 0; i < self.all->len; i++)
    {
      SafeguardMeasure *measure = g_ptr_array_index (self.all, i);
      GPtrArray *groups = g_hash_table_lookup (self.groups_of, safeguard_measure_get_id (measure));

      g_ptr_array_sort (groups, compare_sizes);
      add_rows (svg, &self, safeguard_measure_get_name (measure), groups, MAX_GROUPS);
    }
  g_ptr_array_unref (self.all);
  g_hash_table_unref (self.groups_of);
}

/* --- warnings */

/* The notes that the text shows with the measures, in order. */
static const struct
{
  const char *topic;
  gboolean is_alarm;
} warnings[] = {
    {"danger", TRUE},      {"urgent", TRUE},  {"unreadable", TRUE},   {"missing-overlay", TRUE},
    {"not-listed", FALSE}, {"period", FALSE}, {"unknown", FALSE},     {"measure-status", FALSE},
    {"left-out", FALSE},   {"health", FALSE}, {"data-errors", FALSE},
};

static void
add_warnings (SafeguardSvg *svg, SafeguardCaseload *self)
{
  enum
  {
    COLUMN_TOPIC,
    COLUMN_TEXT
  };
  const SafeguardCaseTableOptions options = {.measure = SAFEGUARD_MEASURE_N};
  g_autoptr (SafeguardListing) notes = safeguard_caseload_make_notes_table (self, &options);
  /* The topic "not-used" also names copies of records, and a file's name may identify a child. */
  g_autofree char *unused_columns = safeguard_not_used_describe (self->rows->not_used);

  for (guint i = 0; i < G_N_ELEMENTS (warnings); i++)
    for (guint row = 0; row < safeguard_listing_get_n_rows (notes); row++)
      if (g_str_equal (safeguard_listing_read_cell (notes, row, COLUMN_TOPIC).text,
                       warnings[i].topic))
        safeguard_svg_add_text (
            svg, warnings[i].is_alarm ? SAFEGUARD_TEXT_STYLE_ALARM : SAFEGUARD_TEXT_STYLE_PLAIN,
            safeguard_listing_read_cell (notes, row, COLUMN_TEXT).text);
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, unused_columns);
}

/**
 * safeguard_caseload_to_svg:
 * @self: a caseload
 * @before: (nullable): the previous year's caseload, often read from the same files, or %NULL
 *
 * Draws a chart of the measures, compared with the previous year.
 *
 * A measure is compared only if the files of @before cover all of its year, and any earlier dates
 * that the measure needs. If @before has fewer than two thirds as many children for a measure, its
 * files are assumed not to cover that year. The row then says that there is no comparison.
 *
 * The chart shows totals only, but does not suppress small numbers. Use [method@Caseload.publish]
 * for figures that will be published.
 *
 * Returns: (transfer full): the SVG, as described for [method@Ruling.to_svg]
 *
 * Since: 1.1
 */
char *
safeguard_caseload_to_svg (SafeguardCaseload *self, SafeguardCaseload *before)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);
  g_return_val_if_fail (before == NULL || SAFEGUARD_IS_CASELOAD (before), NULL);

  static const char *const words[SAFEGUARD_N_MARKS]
      = {[SAFEGUARD_MARK_FULL] = "this year", [SAFEGUARD_MARK_OPEN] = "previous year"};
  g_autoptr (GListModel) measures = safeguard_caseload_get_measures (self);
  g_autoptr (GListModel) others = before != NULL ? safeguard_caseload_get_measures (before) : NULL;
  g_autoptr (GHashTable) earlier = index_measures (others);
  g_autoptr (GDate) last = safeguard_caseload_get_last_day (self);
  g_autofree char *day = safeguard_day_number_to_text (safeguard_day_number_from_date (last));
  g_autofree char *answer = g_strdup_printf ("Children's social care, year to %s", day);
  guint n = safeguard_caseload_get_n_children (self);
  g_autofree char *says = g_strdup_printf ("%u %s in the files", n, n == 1 ? "child" : "children");
  SafeguardSvg *svg = safeguard_svg_new (answer, says);

  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_ALARM,
                          "Do not publish this chart. Small numbers are not suppressed.");
  safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN, says);
  add_warnings (svg, self);
  if (before != NULL && !has_comparable (measures, earlier))
    safeguard_svg_add_text (svg, SAFEGUARD_TEXT_STYLE_PLAIN,
                            "The files do not include the previous year.");
  safeguard_svg_add_per_cents (svg);
  add_measures (svg, measures, earlier, has_comparable (measures, earlier));
  safeguard_svg_add_key (svg, words);

  return safeguard_svg_finish (svg);
}
