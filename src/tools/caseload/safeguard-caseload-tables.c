/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The list of a caseload's tables, and the tables that name no child. */
#include "safeguard-caseload-tables-private.h"

#include "safeguard-caseload-care-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-caseload-scopes-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-list-private.h"

/* A suppressed number is a star, as in the Department for Education's tables. */
static void
put_figure (SafeguardListing *table, double number)
{
  if (number == SAFEGUARD_ACTIVITY_SUPPRESSED)
    safeguard_listing_put_text (table, "*");
  else
    safeguard_listing_put_number (table, number >= 0, number);
}

/* --- the period and its duties */

static SafeguardListing *
make_period (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  static const SafeguardListingColumn columns[] = {
      {"from", "From", SAFEGUARD_COLUMN_DAY},
      {"to", "To", SAFEGUARD_COLUMN_DAY},
      {"children", "Children", SAFEGUARD_COLUMN_COUNT},
      {"last_day_in_files", "Latest date in the files", SAFEGUARD_COLUMN_DAY},
      {NULL},
  };
  guint n = self->rows->ids->len;
  g_autofree char *day = safeguard_day_number_to_text (self->year.to);
  g_autofree char *title
      = g_strdup_printf ("%u %s, as at %s", n, n == 1 ? "child" : "children", day);
  SafeguardListing *table = safeguard_listing_new ("period", title, columns);

  safeguard_listing_put_day (table, self->year.from);
  safeguard_listing_put_day (table, self->year.to);
  safeguard_listing_put_count (table, n);
  safeguard_listing_put_day (table, self->year_is_guessed ? self->last_told : 0);

  return table;
}

SafeguardDayNumber
safeguard_caseload_count_duties (const SafeguardCaseload *self,
                                 SafeguardDutyCounts counts[SAFEGUARD_CASE_DUTY_N])
{
  SafeguardDayNumber soon
      = safeguard_case_rules_add_working_days (self->rules, self->year.to, SAFEGUARD_CASE_SOON);

  for (guint i = 0; i < SAFEGUARD_CASE_DUTY_N; i++)
    counts[i] = (SafeguardDutyCounts){0};
  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseDuty, duty, self->duties)
    {
      SafeguardDutyCounts *count = &counts[duty->kind];

      count->overdue += duty->state == SAFEGUARD_CASE_STATE_OVERDUE;
      count->due_soon += duty->state == SAFEGUARD_CASE_STATE_RUNNING && duty->due <= soon;
      count->late += duty->state == SAFEGUARD_CASE_STATE_LATE;
      count->met += duty->state == SAFEGUARD_CASE_STATE_MET;
    }

  return soon;
}

static SafeguardListing *
make_duties (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  SafeguardDutyCounts counts[SAFEGUARD_CASE_DUTY_N];
  g_autofree char *soon
      = safeguard_day_number_to_text (safeguard_caseload_count_duties (self, counts));
  g_autofree char *due_by = g_strdup_printf ("Due by %s", soon);
  const SafeguardListingColumn columns[] = {
      {"duty", "Duty", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"name", "Duty"},
      {"overdue", "Overdue", SAFEGUARD_COLUMN_COUNT},
      {"due_soon", due_by, SAFEGUARD_COLUMN_COUNT},
      {"late", "Completed late", SAFEGUARD_COLUMN_COUNT},
      {"met", "Completed on time", SAFEGUARD_COLUMN_COUNT},
      {NULL},
  };
  SafeguardListing *table = safeguard_listing_new ("duties", "Duties", columns);

  for (guint i = 0; i < SAFEGUARD_CASE_DUTY_N; i++)
    {
      if (counts[i].overdue + counts[i].due_soon + counts[i].late + counts[i].met == 0)
        continue;
      safeguard_listing_put_text (table, safeguard_case_duty_get_id (i));
      safeguard_listing_put_text (table, safeguard_case_duty_get_name (i));
      safeguard_listing_put_count (table, counts[i].overdue);
      safeguard_listing_put_count (table, counts[i].due_soon);
      safeguard_listing_put_count (table, counts[i].late);
      safeguard_listing_put_count (table, counts[i].met);
    }

  return table;
}

/* --- measures */

#define MEASURE_COLUMNS                                                                            \
  {"id", "ID", SAFEGUARD_COLUMN_TEXT, TRUE}, {"name", "Measure"}, {"group", "Group"},              \
      {"numerator", "Number", SAFEGUARD_COLUMN_COUNT},                                             \
  {                                                                                                \
    "denominator", "Out of", SAFEGUARD_COLUMN_COUNT                                                \
  }

static const SafeguardListingColumn status_column
    = {"status", "Status", SAFEGUARD_COLUMN_TEXT, TRUE};

static void
put_measure (SafeguardListing *table,
             const SafeguardCaseload *self,
             const SafeguardPublishedMeasure *measure)
{
  safeguard_listing_put_text (table, safeguard_measure_entries[measure->kind].id);
  safeguard_listing_put_text (table, safeguard_caseload_get_measure_name (self, measure->kind));
  safeguard_listing_put_text (table, measure->group);
  put_figure (table, (double)measure->numerator);
  put_figure (table, (double)measure->denominator);
}

/* @tally may be NULL. */
static void
put_percent (SafeguardListing *table, const SafeguardTally *tally, SafeguardMeasureKind kind)
{
  gboolean is_known = tally != NULL && tally->denominators[kind] > 0;

  safeguard_listing_put_number (
      table, is_known, is_known ? 100.0 * tally->numerators[kind] / tally->denominators[kind] : 0);
}

/* "England 2023-24", or a copy of @fallback if @figures is NULL. (transfer full) */
static char *
name_figures (const SafeguardPublished *figures, const char *fallback)
{
  return figures != NULL ? safeguard_published_to_name (figures) : g_strdup (fallback);
}

static void
put_comparisons (SafeguardListing *table, const SafeguardPublishedMeasure *measure)
{
  gboolean is_shown = measure->numerator >= 0 && measure->denominator > 0;

  safeguard_listing_put_number (
      table, is_shown,
      is_shown ? 100.0 * (double)measure->numerator / (double)measure->denominator : 0);
  for (guint i = 0; i < SAFEGUARD_COMPARED_N; i++)
    {
      const SafeguardPublished *figures = measure->comparisons[i];
      g_autofree char *name = name_figures (figures, NULL);

      safeguard_listing_put_text (table, name);
      put_percent (table, figures != NULL ? &figures->tally : NULL, measure->kind);
    }
}

static SafeguardListing *
make_published_measures (SafeguardCaseload *self, guint threshold)
{
  g_autofree char *england = name_figures (
      safeguard_caseload_get_comparison (self, SAFEGUARD_COMPARED_ENGLAND), "England");
  g_autofree char *region = name_figures (self->region, "Region");
  g_autofree char *authority = name_figures (
      safeguard_caseload_get_comparison (self, SAFEGUARD_COMPARED_AUTHORITY), "Authority");
  const SafeguardListingColumn columns[] = {
      MEASURE_COLUMNS,
      {"percent", "Percentage", SAFEGUARD_COLUMN_PERCENT},
      {"england", "Country and year", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"england_percent", england, SAFEGUARD_COLUMN_PERCENT},
      {"region", "Region and year", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"region_percent", region, SAFEGUARD_COLUMN_PERCENT},
      {"authority", "Authority and year", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"authority_percent", authority, SAFEGUARD_COLUMN_PERCENT},
      status_column,
      {NULL},
  };
  g_autoptr (GArray) rows = safeguard_caseload_list_published (self, threshold);
  g_autofree char *title = safeguard_caseload_name_publication (self);
  SafeguardListing *table = safeguard_listing_new ("measures", title, columns);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardPublishedMeasure, row, rows)
    {
      put_measure (table, self, row);
      put_comparisons (table, row);
      safeguard_listing_put_text (
          table,
          safeguard_scope_status_get_id (safeguard_caseload_find_scope (self, row->kind).status));
    }

  return table;
}

static void
add_measure (SafeguardListing *table,
             SafeguardCaseload *self,
             guint group,
             SafeguardMeasureKind kind,
             SafeguardScopeStatus status)
{
  const SafeguardTally *tally = &g_array_index (self->tallies, SafeguardTally, group);
  const SafeguardMeasureEntry *entry = &safeguard_measure_entries[kind];

  put_measure (table, self,
               &(SafeguardPublishedMeasure){kind, self->groups->pdata[group],
                                            tally->numerators[kind], tally->denominators[kind]});
  put_percent (table, tally, kind);
  safeguard_listing_put_count (table, tally->left_out[kind]);
  safeguard_listing_put_text (table, tally->left_out[kind] > 0 ? entry->without : NULL);
  safeguard_listing_put_number (table, TRUE, entry->is_reading ? 1 : 0);
  for (guint i = 0; safeguard_caseload_get_nth_comparison (self, i) != NULL; i++)
    {
      const SafeguardPublished *published = safeguard_caseload_get_nth_comparison (self, i);

      put_percent (table, group == 0 && !entry->is_reading ? &published->tally : NULL, kind);
    }
  safeguard_listing_put_text (table, safeguard_scope_status_get_id (status));
}

/* The column of the @n-th published figures, or the end of the columns if there are none. */
static SafeguardListingColumn
make_comparison_column (const SafeguardCaseload *self, guint n, GPtrArray *headings)
{
  const SafeguardPublished *figures = safeguard_caseload_get_nth_comparison (self, n);

  if (figures == NULL)
    return (SafeguardListingColumn){NULL};

  char *heading = safeguard_published_to_name (figures);
  const char *id = figures == self->region ? "published_region"
                   : n == 0                ? "published_1"
                                           : "published_2";

  g_ptr_array_add (headings, heading);

  return (SafeguardListingColumn){id, heading, SAFEGUARD_COLUMN_PERCENT};
}

static SafeguardListing *
make_measure_table (SafeguardCaseload *self, const char *id, const char *title, gboolean readings)
{
  g_autoptr (GPtrArray) headings = g_ptr_array_new_with_free_func (g_free);
  SafeguardListingColumn columns[] = {
      MEASURE_COLUMNS,
      {"percent", "Percentage", SAFEGUARD_COLUMN_PERCENT},
      {"left_out", "Not counted", SAFEGUARD_COLUMN_COUNT, TRUE},
      {"left_out_reason", "Reason not counted", SAFEGUARD_COLUMN_TEXT, TRUE},
      {"is_reading", "Alternative method", SAFEGUARD_COLUMN_BOOLEAN, TRUE},
      make_comparison_column (self, 0, headings),
      make_comparison_column (self, 1, headings),
      make_comparison_column (self, 2, headings),
      {NULL},
      {NULL},
  };
  guint end = 0;

  /* The status comes last, so that the released columns keep their positions. */
  while (columns[end].id != NULL)
    end++;
  columns[end] = status_column;

  SafeguardListing *table = safeguard_listing_new (id, title, columns);
  SafeguardScopeStatus statuses[SAFEGUARD_MEASURE_N];

  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    statuses[kind] = safeguard_caseload_find_scope (self, kind).status;
  for (guint group = 0; group < self->groups->len; group++)
    {
      const SafeguardTally *tally = &g_array_index (self->tallies, SafeguardTally, group);
      gboolean is_counted = FALSE;

      for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
        {
          gboolean is_reading = safeguard_measure_entries[kind].is_reading;

          if (!is_reading)
            is_counted = tally->denominators[kind] > 0;
          if (is_counted && (readings || !is_reading) && !safeguard_care_is_band (kind))
            add_measure (table, self, group, (SafeguardMeasureKind)kind, statuses[kind]);
        }
    }

  return table;
}

static SafeguardListing *
make_measures (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  return options->threshold > 0 ? make_published_measures (self, options->threshold)
                                : make_measure_table (self, "measures", "Measures", FALSE);
}

static SafeguardListing *
make_readings (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  return make_measure_table (self, "readings", "Measures, with alternative counting methods", TRUE);
}

static SafeguardListing *
make_measure_status (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  return safeguard_caseload_list_scopes (self);
}

/* --- activity */

static SafeguardListing *
make_activity (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  g_autoptr (GArray) rows = safeguard_caseload_list_activity (self, options->threshold);
  g_autofree char *from = safeguard_day_number_to_text (self->year.from);
  g_autofree char *to = safeguard_day_number_to_text (self->year.to);
  g_autofree char *title = g_strdup_printf ("Activity, %s to %s", from, to);
  SafeguardListing *table = safeguard_listing_new ("activity", title, safeguard_activity_columns);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardActivityRow, row, rows)
    {
      safeguard_listing_put_text (table, row->id);
      safeguard_listing_put_text (table, row->name);
      safeguard_listing_put_text (table, row->by);
      safeguard_listing_put_text (table, row->group);
      put_figure (table, (double)row->number);
      put_figure (table, (double)row->last_year);
      if (safeguard_activity_row_has_change (row))
        safeguard_listing_put_number (table, TRUE, (double)(row->number - row->last_year));
      else
        put_figure (table, safeguard_activity_row_hides_change (row) ? SAFEGUARD_ACTIVITY_SUPPRESSED
                                                                     : SAFEGUARD_ACTIVITY_UNKNOWN);
      put_figure (table, row->rate);
      safeguard_listing_put_number (table, TRUE, row->in_part ? 1 : 0);
    }

  return table;
}

/* --- the files and their data errors */

static SafeguardListing *
make_files (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  static const SafeguardListingColumn columns[] = {
      {"name", "File"}, {"kind", "Type"}, {"children", "Children", SAFEGUARD_COLUMN_COUNT}, {NULL}};
  SafeguardListing *table = safeguard_listing_new ("files", "Files", columns);

  for (guint i = 0; i < self->rows->files->len; i++)
    {
      const SafeguardCaseFile *file = self->rows->files->pdata[i];

      safeguard_listing_put_text (table, file->name);
      safeguard_listing_put_text (table, file->kind);
      safeguard_listing_put_count (table, file->n_children);
    }

  return table;
}

static SafeguardListing *
make_columns (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  static const SafeguardListingColumn columns[] = {{"file", "File number", SAFEGUARD_COLUMN_COUNT},
                                                   {"name", "Column"},
                                                   {"meaning", "Read as"},
                                                   {NULL}};
  SafeguardListing *table = safeguard_listing_new ("columns", "Columns read", columns);

  for (guint i = 0; i < self->rows->files->len; i++)
    {
      const SafeguardCaseFile *file = self->rows->files->pdata[i];

      for (guint j = 0; j < file->understood->len; j += 2)
        {
          safeguard_listing_put_count (table, i + 1);
          safeguard_listing_put_text (table, file->understood->pdata[j]);
          safeguard_listing_put_text (table, file->understood->pdata[j + 1]);
        }
    }

  return table;
}

static SafeguardListing *
make_faults (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  static const SafeguardListingColumn columns[] = {{"file", "File"},
                                                   {"line", "Line", SAFEGUARD_COLUMN_COUNT},
                                                   {"column", "Column"},
                                                   {"message", "Data error"},
                                                   {NULL}};
  g_autofree char *title = safeguard_case_rows_count_errors (self->rows);
  SafeguardListing *table = safeguard_listing_new ("faults", title, columns);

  for (guint i = 0; i < self->rows->faults->len; i++)
    {
      SafeguardIssue *issue = g_array_index (self->rows->faults, SafeguardCaseFault, i).issue;

      safeguard_listing_put_text (table, safeguard_issue_get_source (issue));
      safeguard_listing_put_count (table, safeguard_issue_get_line (issue));
      safeguard_listing_put_text (table, safeguard_issue_get_path (issue));
      safeguard_listing_put_text (table, safeguard_issue_get_message (issue));
    }

  return table;
}

static SafeguardListing *
make_fault_rules (SafeguardCaseload *self, const SafeguardCaseTableOptions *options)
{
  static const SafeguardListingColumn columns[] = {{"rule", "Rule"},
                                                   {"children", "Children", SAFEGUARD_COLUMN_COUNT},
                                                   {"message", "Data error"},
                                                   {NULL}};
  SafeguardListing *table = safeguard_listing_new (
      "fault_rules", "Errors by Department for Education validation rule", columns);

  for (guint i = 0; i < self->rows->broken->len; i++)
    {
      const SafeguardCaseBroken *broken = self->rows->broken->pdata[i];

      safeguard_listing_put_text (table, broken->rule);
      safeguard_listing_put_count (table, g_hash_table_size (broken->children));
      safeguard_listing_put_text (table, broken->message);
    }

  return table;
}

/* --- all tables */

static const struct
{
  const char *id;
  SafeguardCaseMakeTable make;
  gboolean can_publish;
  gboolean needs_measure;
} tables[] = {
    {"period", make_period},
    {"notes", safeguard_caseload_make_notes_table, .can_publish = TRUE},
    {"duties", make_duties},
    {"overdue", safeguard_caseload_make_overdue_table},
    {"due_soon", safeguard_caseload_make_due_soon_table},
    {"due", safeguard_caseload_make_due_table},
    {"measures", make_measures, .can_publish = TRUE},
    {"readings", make_readings},
    {"counted", safeguard_caseload_make_counted_table, .needs_measure = TRUE},
    {"activity", make_activity, .can_publish = TRUE},
    {"files", make_files},
    {"columns", make_columns},
    {"faults", make_faults},
    {"fault_rules", make_fault_rules},
    {"visits", safeguard_caseload_make_visits_table},
    {"measure_status", make_measure_status, .can_publish = TRUE},
};

static gboolean
has_table (guint i, const SafeguardCaseTableOptions *options)
{
  return (options->threshold == 0 || tables[i].can_publish)
         && (options->measure != SAFEGUARD_MEASURE_N || !tables[i].needs_measure);
}

const char **
safeguard_caseload_list_table_ids (const SafeguardCaseTableOptions *options)
{
  const char **ids = g_new0 (const char *, G_N_ELEMENTS (tables) + 1);

  for (guint i = 0, n = 0; i < G_N_ELEMENTS (tables); i++)
    if (has_table (i, options))
      ids[n++] = tables[i].id;

  return ids;
}

SafeguardListing *
safeguard_caseload_make_table (SafeguardCaseload *self,
                               const char *id,
                               const SafeguardCaseTableOptions *options)
{
  for (guint i = 0; i < G_N_ELEMENTS (tables); i++)
    if (g_str_equal (id, tables[i].id) && has_table (i, options))
      return tables[i].make (self, options);

  g_return_val_if_reached (NULL);
}
