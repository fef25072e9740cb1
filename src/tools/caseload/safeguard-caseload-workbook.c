/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a caseload as a workbook, with the measures and the children in each. */
#include "safeguard-caseload-workbook-private.h"

#include <math.h>
#include <string.h>

#include "safeguard-caseload-care-private.h"
#include "safeguard-case-activity-private.h"
#include "safeguard-case-concerns-private.h"
#include "safeguard-case-listed-children-private.h"
#include "safeguard-case-periods-private.h"
#include "safeguard-caseload-publish-private.h"
#include "safeguard-caseload-scopes-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-ledger-private.h"
#include "safeguard-list-private.h"
#include "safeguard-listing-table-private.h"
#include "safeguard-workbook-writer-private.h"

typedef struct
{
  const GPtrArray *periods, *befores;
  SafeguardWorkbookWriter *book;
  SafeguardCaseload *caseload, *before; /* for the current rows */
} Writer;

/* Returns FALSE if there is no such period. */
static gboolean
select_period (Writer *self, guint period)
{
  if (period >= self->periods->len)
    return FALSE;
  self->caseload = self->periods->pdata[period];
  self->before = self->befores != NULL ? self->befores->pdata[period] : NULL;

  return TRUE;
}

/* Several periods share a sheet, so that they can be filtered and compared. */
static void
begin_sheet (Writer *self, const char *name, const SafeguardWorkbookHeading *headings)
{
  static const SafeguardWorkbookHeading days[] = {{"Period from", 14}, {"Period to", 14}};
  g_autoptr (GArray) all = g_array_new (TRUE, TRUE, sizeof *headings);

  if (self->periods->len > 1)
    g_array_append_vals (all, days, G_N_ELEMENTS (days));
  for (; headings->name != NULL; headings++)
    g_array_append_vals (all, headings, 1);
  safeguard_workbook_begin_sheet (self->book, name,
                                  &g_array_index (all, SafeguardWorkbookHeading, 0));
}

static void
begin_row (Writer *self)
{
  if (self->periods->len == 1)
    return;
  safeguard_workbook_put_day (self->book, self->caseload->year.from);
  safeguard_workbook_put_day (self->book, self->caseload->year.to);
}

static void
put_number (Writer *self, gboolean is_known, double number)
{
  safeguard_workbook_put_number (self->book, is_known ? number : NAN, SAFEGUARD_SHOWN_PLAIN);
}

static void
put_share (Writer *self, double numerator, double denominator)
{
  safeguard_workbook_put_number (self->book, denominator > 0 ? numerator / denominator : NAN,
                                 SAFEGUARD_SHOWN_SHARE);
}

/* --- figures */

static gboolean
is_counted (const SafeguardTally *tally, guint kind)
{
  return !safeguard_measure_entries[kind].is_reading && tally->denominators[kind] > 0;
}

static const SafeguardTally *
tally_at (const SafeguardCaseload *caseload, guint group)
{
  return &g_array_index (caseload->tallies, SafeguardTally, group);
}

static void
put_share_of (Writer *self, const SafeguardTally *tally, guint kind)
{
  put_share (self, tally != NULL ? tally->numerators[kind] : 0,
             tally != NULL ? tally->denominators[kind] : 0);
}

/* A figure that is too low or covers only some months would suggest a change that did not happen.
 */
static void
put_last_year (Writer *self, guint kind, guint group)
{
  if (self->before == NULL || group > 0)
    put_share_of (self, NULL, kind);
  else if (safeguard_caseload_find_scope (self->before, kind).status != SAFEGUARD_SCOPE_KNOWN)
    safeguard_workbook_put_text (self->book, "not known");
  else
    put_share_of (self, tally_at (self->before, 0), kind);
}

/* Ends a row of Measures with its note, after @n_empty empty cells. */
static void
end_measure_row (Writer *self, guint kind, guint n_empty)
{
  SafeguardMeasureScope scope = safeguard_caseload_find_scope (self->caseload, kind);
  g_autofree char *note = safeguard_scope_to_note (&scope);

  for (guint i = 0; i < n_empty; i++)
    safeguard_workbook_put_text (self->book, NULL);
  safeguard_workbook_put_text (self->book, note);
  safeguard_workbook_end_row (self->book);
}

/* Last year's figures and the published ones are only for all children. */
static void
write_measure (Writer *self, guint kind, guint group)
{
  const SafeguardTally *tally = tally_at (self->caseload, group);
  g_autofree char *sheet = safeguard_measure_name_sheet (kind, self->periods);
  guint n_figures = 0;

  while (safeguard_caseload_get_nth_comparison (self->caseload, n_figures) != NULL)
    n_figures++;

  guint n_shown = group == 0 ? n_figures : 0;

  begin_row (self);
  safeguard_workbook_put_link (self->book,
                               safeguard_caseload_get_measure_name (self->caseload, kind), sheet);
  safeguard_workbook_put_text (
      self->book, group > 0 ? g_ptr_array_index (self->caseload->groups, group) : "All");
  put_number (self, TRUE, tally->numerators[kind]);
  put_number (self, TRUE, tally->denominators[kind]);
  put_share_of (self, tally, kind);
  put_last_year (self, kind, group);
  for (guint i = 0; i < n_shown; i++)
    {
      const SafeguardPublished *figures = safeguard_caseload_get_nth_comparison (self->caseload, i);
      g_autofree char *name = safeguard_published_to_name (figures);

      if (self->periods->len > 1)
        safeguard_workbook_put_text (self->book, name);
      put_share_of (self, &figures->tally, kind);
    }
  end_measure_row (self, kind,
                   self->periods->len > 1 ? 2 * (SAFEGUARD_COMPARED_N - n_shown)
                                          : n_figures - n_shown);
}

/* NULL if there are no such figures. (transfer full) */
static char *
name_comparison (const Writer *self, guint n)
{
  const SafeguardPublished *figures = safeguard_caseload_get_nth_comparison (self->caseload, n);

  return figures != NULL ? safeguard_published_to_name (figures) : NULL;
}

static void
write_measures (Writer *self)
{
  g_autofree char *one = name_comparison (self, 0), *two = name_comparison (self, 1);
  g_autofree char *three = name_comparison (self, 2);
  SafeguardWorkbookHeading headings[]
      = {{"Measure", 52},    {"Group", 18},     {"Numerator", 13}, {"Denominator", 15},
         {"Percentage", 14}, {"Last year", 12}, {one, 24},         {two, 24},
         {three, 34},        {NULL, 0},         {NULL, 0}};
  /* Each period has the published figures of its own year. */
  static const SafeguardWorkbookHeading of_several[] = {{"Measure", 52},
                                                        {"Group", 18},
                                                        {"Numerator", 13},
                                                        {"Denominator", 15},
                                                        {"Percentage", 14},
                                                        {"Last year", 12},
                                                        {"Published for", 24},
                                                        {"Published", 12},
                                                        {"Also published for", 20},
                                                        {"Also published", 16},
                                                        {"Region and year", 34},
                                                        {"Region", 12},
                                                        {"Note", 80},
                                                        {NULL, 0}};
  guint end = 0;

  while (headings[end].name != NULL)
    end++;
  headings[end] = (SafeguardWorkbookHeading){"Note", 80};
  begin_sheet (self, "Measures", self->periods->len > 1 ? of_several : headings);
  for (guint period = 0; select_period (self, period); period++)
    for (guint group = 0; group < self->caseload->groups->len; group++)
      for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
        if (is_counted (tally_at (self->caseload, group), kind))
          write_measure (self, kind, group);
  safeguard_workbook_add_filter (self->book);
}

/* What the files do not cover stays empty. */
static void
put_count (Writer *self, double number, SafeguardShown shown)
{
  if (number == SAFEGUARD_ACTIVITY_SUPPRESSED)
    safeguard_workbook_put_text (self->book, "*");
  else
    safeguard_workbook_put_number (self->book, number >= 0 ? number : NAN, shown);
}

static void
write_activity_rows (Writer *self, guint threshold)
{
  g_autoptr (GArray) rows = safeguard_caseload_list_activity (self->caseload, threshold);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardActivityRow, row, rows)
    {
      begin_row (self);
      safeguard_workbook_put_text (self->book, row->name);
      safeguard_workbook_put_text (self->book, row->by);
      safeguard_workbook_put_text (self->book, row->group != NULL ? row->group : "All");
      put_count (self, (double)row->number, SAFEGUARD_SHOWN_PLAIN);
      put_count (self, (double)row->last_year, SAFEGUARD_SHOWN_PLAIN);
      put_number (self, safeguard_activity_row_has_change (row),
                  (double)(row->number - row->last_year));
      put_count (self, row->rate, SAFEGUARD_SHOWN_TENTHS);
      safeguard_workbook_put_text (
          self->book,
          row->in_part ? "may be higher: the files seem to cover only part of this period" : NULL);
      safeguard_workbook_end_row (self->book);
    }
}

static void
write_activity (Writer *self, guint threshold)
{
  static const SafeguardWorkbookHeading headings[]
      = {{"Activity", 40}, {"Breakdown", 10},  {"Group", 22}, {"Number", 11}, {"Last year", 12},
         {"Change", 11},   {"Per 10,000", 13}, {"Note", 48},  {NULL, 0}};

  begin_sheet (self, "Activity", headings);
  for (guint period = 0; select_period (self, period); period++)
    write_activity_rows (self, threshold);
  safeguard_workbook_add_filter (self->book);
}

static void
write_visits (Writer *self)
{
  gboolean has_sheet = FALSE;

  for (guint period = 0; select_period (self, period); period++)
    {
      g_autoptr (SafeguardListing) table
          = safeguard_caseload_make_visits_table (self->caseload, NULL);
      SafeguardWorkbookHeading headings[SAFEGUARD_CARE_N_BANDS + 3] = {{NULL, 0}};

      /* The first column is the measure's id. */
      for (guint i = 1; i < table->columns->len; i++)
        headings[i - 1] = (SafeguardWorkbookHeading){
            g_array_index (table->columns, SafeguardListingColumn, i).heading, 20};
      for (guint row = 0; row < safeguard_listing_get_n_rows (table); row++)
        {
          const char *group = safeguard_listing_read_cell (table, row, 2).text;

          if (!has_sheet)
            begin_sheet (self, "Days since the last visit", headings);
          has_sheet = TRUE;
          begin_row (self);
          safeguard_workbook_put_text (self->book,
                                       safeguard_listing_read_cell (table, row, 1).text);
          safeguard_workbook_put_text (self->book, group != NULL ? group : "All");
          for (guint i = 3; i < table->columns->len; i++)
            put_number (self, TRUE, safeguard_listing_read_cell (table, row, i).number);
          safeguard_workbook_end_row (self->book);
        }
    }
}

/* --- for publication */

static void
put_comparisons (Writer *self, const SafeguardPublishedMeasure *row)
{
  for (guint i = 0; i < SAFEGUARD_COMPARED_N; i++)
    {
      const SafeguardPublished *figures = row->comparisons[i];
      g_autofree char *name = figures != NULL ? safeguard_published_to_name (figures) : NULL;

      safeguard_workbook_put_text (self->book, name);
      put_share_of (self, figures != NULL ? &figures->tally : NULL, row->kind);
    }
}

static void
write_published_rows (Writer *self, guint threshold)
{
  g_autoptr (GArray) rows = safeguard_caseload_list_published (self->caseload, threshold);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardPublishedMeasure, row, rows)
    {
      double numerator = (double)row->numerator, denominator = (double)row->denominator;

      begin_row (self);
      safeguard_workbook_put_text (self->book,
                                   safeguard_caseload_get_measure_name (self->caseload, row->kind));
      safeguard_workbook_put_text (self->book, row->group != NULL ? row->group : "All");
      put_count (self, numerator, SAFEGUARD_SHOWN_PLAIN);
      put_count (self, denominator, SAFEGUARD_SHOWN_PLAIN);
      put_share (self, numerator, numerator >= 0 ? denominator : 0);
      put_comparisons (self, row);
      end_measure_row (self, row->kind, 0);
    }
}

static void
write_published (Writer *self, guint threshold)
{
  static const SafeguardWorkbookHeading headings[]
      = {{"Measure", 52},    {"Group", 18},
         {"Numerator", 13},  {"Denominator", 15},
         {"Percentage", 14}, {"Country and year", 20},
         {"England", 12},    {"Region and year", 34},
         {"Region", 12},     {"Authority and year", 28},
         {"Authority", 12},  {"Note", 80},
         {NULL, 0}};

  begin_sheet (self, "Measures", headings);
  for (guint period = 0; select_period (self, period); period++)
    write_published_rows (self, threshold);
  safeguard_workbook_add_filter (self->book);
  write_activity (self, threshold);
}

/* --- children */

static void
put_child (Writer *self, const SafeguardListedChild *child)
{
  safeguard_workbook_put_text (self->book, child->id);
  safeguard_workbook_put_text (self->book, child->team);
  safeguard_workbook_put_text (self->book, child->worker);
}

static void
write_counted_rows (Writer *self, SafeguardMeasureKind kind, const GArray *counted)
{
  const SafeguardCareHeadings *care = safeguard_care_get_headings (kind);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseCounted, one, counted)
    {
      SafeguardListedChild child = safeguard_caseload_get_listed (self->caseload, one);

      begin_row (self);
      put_child (self, &child);
      safeguard_workbook_put_word (self->book, one->hit ? "yes" : "no");
      safeguard_workbook_put_day (self->book, one->from);
      if (care == NULL)
        safeguard_workbook_put_day (self->book, one->due);
      if (care == NULL || care->done != NULL)
        safeguard_workbook_put_day (self->book, one->done);
      if (care == NULL)
        put_number (self, one->due != 0, child.days_late);
      else if (care->number != NULL)
        put_number (self, safeguard_care_has_number (kind, one), one->number);
      if (self->caseload->rows->by != NULL)
        safeguard_workbook_put_text (self->book,
                                     safeguard_caseload_get_group_of (self->caseload, one->child));
      safeguard_workbook_end_row (self->book);
    }
}

static void
begin_care_sheet (Writer *self, const char *name, const SafeguardCareHeadings *care)
{
  const char *names[]
      = {"Child",    "Team",     "Worker",     care->hit,
         care->from, care->done, care->number, self->caseload->rows->by != NULL ? "Group" : NULL};
  SafeguardWorkbookHeading headings[G_N_ELEMENTS (names) + 1] = {{NULL, 0}};

  for (guint i = 0, n = 0; i < G_N_ELEMENTS (names); i++)
    if (names[i] != NULL)
      headings[n++] = (SafeguardWorkbookHeading){names[i], 22};
  begin_sheet (self, name, headings);
}

/* @countings has one for each period. */
static void
write_counted (Writer *self, SafeguardMeasureKind kind, SafeguardCaseCounting *countings)
{
  const SafeguardCaseRows *rows = self->caseload->rows;
  const SafeguardWorkbookHeading headings[] = {{"Child", 16},
                                               {"Team", 22},
                                               {"Worker", 20},
                                               {safeguard_measure_name_hit (kind), 20},
                                               {"Counted from", 12},
                                               {"Due", 12},
                                               {"Completed", 12},
                                               {"Days late", 12},
                                               {rows->by != NULL ? "Group" : NULL, 18},
                                               {NULL, 0}};
  g_autofree char *name = safeguard_measure_name_sheet (kind, self->periods);

  if (safeguard_care_get_headings (kind) != NULL)
    begin_care_sheet (self, name, safeguard_care_get_headings (kind));
  else
    begin_sheet (self, name, headings);
  for (guint period = 0; select_period (self, period); period++)
    {
      g_autoptr (GArray) counted = g_steal_pointer (&countings[period].found[kind]);

      if (counted != NULL)
        write_counted_rows (self, kind, counted);
    }
  safeguard_workbook_add_filter (self->book);
}

static void
write_all_counted (Writer *self)
{
  g_autofree SafeguardCaseCounting *countings = g_new0 (SafeguardCaseCounting, self->periods->len);
  gboolean has_sheet[SAFEGUARD_MEASURE_N] = {FALSE};

  for (guint period = 0; select_period (self, period); period++)
    {
      for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
        if (is_counted (tally_at (self->caseload, 0), kind)
            || (safeguard_care_is_list (kind)
                && safeguard_caseload_find_scope (self->caseload, kind).status
                       != SAFEGUARD_SCOPE_NOT_KNOWN))
          {
            countings[period].found[kind]
                = g_array_new (FALSE, FALSE, sizeof (SafeguardCaseCounted));
            has_sheet[kind] = TRUE;
          }
      safeguard_caseload_fill_counting (self->caseload, &countings[period]);
    }
  for (guint kind = 0; kind < SAFEGUARD_MEASURE_N; kind++)
    if (has_sheet[kind])
      write_counted (self, (SafeguardMeasureKind)kind, countings);
}

static SafeguardListedChild
get_owed_child (const SafeguardCaseload *caseload, const SafeguardCaseDuty *duty)
{
  return safeguard_caseload_get_listed (
      caseload, &(SafeguardCaseCounted){.child = duty->child, .due = duty->due});
}

/* Children without a team come first: nobody else will look for them. */
static int
compare_teams (gconstpointer a, gconstpointer b, gpointer caseload)
{
  return g_strcmp0 (get_owed_child (caseload, *(const SafeguardCaseDuty *const *)a).team,
                    get_owed_child (caseload, *(const SafeguardCaseDuty *const *)b).team);
}

static void
write_incomplete_row (Writer *self, SafeguardListedChild child, const char *text)
{
  begin_row (self);
  put_child (self, &child);
  safeguard_workbook_put_word (self->book, text);
  safeguard_workbook_put_word (self->book, "incomplete");
  safeguard_workbook_end_row (self->book);
}

static void
write_unknown_work (Writer *self)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardUnknownWork, work, self->caseload->unknown_work)
    {
      g_autofree char *text = safeguard_unknown_work_describe (work);

      write_incomplete_row (
          self,
          safeguard_caseload_get_listed (self->caseload, &(SafeguardCaseCounted){work->child}),
          text);
    }
}

static void
write_owed (Writer *self)
{
  static const SafeguardWorkbookHeading headings[]
      = {{"Child", 16},        {"Team", 22}, {"Worker", 20},    {"Duty", 24}, {"Status", 12},
         {"Counted from", 12}, {"Due", 12},  {"Days late", 12}, {NULL, 0}};
  g_autoptr (GPtrArray) owed = safeguard_caseload_find_overdue (self->caseload);
  g_autofree char *omissions = safeguard_caseload_describe_missing_work (self->caseload);

  g_ptr_array_extend_and_steal (
      owed, safeguard_caseload_find_due_within (self->caseload, SAFEGUARD_CASE_SOON));
  /* The sort keeps the date order within each team. */
  g_ptr_array_sort_with_data (owed, compare_teams, self->caseload);
  begin_sheet (self, "Overdue and due soon", headings);
  if (omissions != NULL)
    write_incomplete_row (self, (SafeguardListedChild){}, omissions);
  for (guint i = 0; i < owed->len; i++)
    {
      const SafeguardCaseDuty *duty = g_ptr_array_index (owed, i);
      SafeguardListedChild child = get_owed_child (self->caseload, duty);

      begin_row (self);
      put_child (self, &child);
      safeguard_workbook_put_word (self->book, safeguard_case_duty_get_name (duty->kind));
      safeguard_workbook_put_word (
          self->book, duty->state == SAFEGUARD_CASE_STATE_OVERDUE ? "overdue" : "due soon");
      safeguard_workbook_put_day (self->book, duty->from);
      safeguard_workbook_put_day (self->book, duty->due);
      put_number (self, TRUE, child.days_late);
      safeguard_workbook_end_row (self->book);
    }
  write_unknown_work (self);
  safeguard_workbook_add_filter (self->book);
}

/* --- data errors and notes */

static void
write_faults (Writer *self)
{
  static const SafeguardWorkbookHeading headings[]
      = {{"Left out", 12}, {"File", 28},        {"Row or line", 14},
         {"Column", 24},   {"Data error", 110}, {NULL, 0}};
  static const struct
  {
    guint cost;
    const char *name;
  } costs[] = {{SAFEGUARD_CASE_COSTS_ROW, "the row"},
               {SAFEGUARD_CASE_COSTS_VALUE, "the value"},
               {SAFEGUARD_CASE_COSTS_NOTHING, "nothing"}};
  const GArray *faults = self->caseload->rows->faults;

  safeguard_workbook_begin_sheet (self->book, "Faults", headings);
  for (guint i = 0; i < G_N_ELEMENTS (costs); i++)
    SAFEGUARD_ARRAY_FOREACH (const SafeguardCaseFault, fault, faults)
      {
        guint place = fault->row != 0 ? fault->row : safeguard_issue_get_line (fault->issue);

        if (fault->cost != costs[i].cost)
          continue;
        safeguard_workbook_put_text (self->book, costs[i].name);
        safeguard_workbook_put_text (self->book, safeguard_issue_get_source (fault->issue));
        put_number (self, place != 0, place);
        safeguard_workbook_put_text (self->book, safeguard_issue_get_path (fault->issue));
        safeguard_workbook_put_text (self->book, safeguard_issue_get_message (fault->issue));
        safeguard_workbook_end_row (self->book);
      }
  safeguard_workbook_add_filter (self->book);
}

static void write_line (Writer *self, const char *format, ...) G_GNUC_PRINTF (2, 3);

static void
write_line (Writer *self, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_autofree char *line = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  safeguard_workbook_put_text (self->book, line);
  safeguard_workbook_end_row (self->book);
}

static void
write_scope_notes (Writer *self)
{
  g_autoptr (GPtrArray) sentences = safeguard_caseload_describe_scopes (self->caseload);

  for (guint i = 0; i < sentences->len; i++)
    write_line (self, "%s", (const char *)sentences->pdata[i]);
  for (guint kind = 0; self->before != NULL && kind < SAFEGUARD_MEASURE_N; kind++)
    {
      SafeguardMeasureScope scope = safeguard_caseload_find_scope (self->before, kind);

      if (is_counted (tally_at (self->caseload, 0), kind) && scope.status != SAFEGUARD_SCOPE_KNOWN)
        write_line (self, "%s: this cannot be compared with last year, because %s.",
                    safeguard_caseload_get_measure_name (self->caseload, kind), scope.reason);
    }
}

static void
write_period_notes (Writer *self, guint threshold)
{
  const SafeguardCaseload *caseload = self->caseload;
  g_autofree char *from = safeguard_day_number_to_text (caseload->year.from);
  g_autofree char *to = safeguard_day_number_to_text (caseload->year.to);
  g_autofree char *population = safeguard_caseload_tell_population (caseload);
  g_autoptr (GPtrArray) unknown = threshold > 0 ? safeguard_caseload_list_uncovered (caseload)
                                                : safeguard_caseload_list_unknown (caseload);
  g_autofree char *omissions = safeguard_case_rows_describe_omissions (caseload->rows);

  if (omissions != NULL)
    write_line (self, "%s", omissions);
  write_line (self, "The figures cover %s to %s, and show the position at the end of that period.",
              from, to);
  for (guint i = 0; i < unknown->len; i++)
    write_line (self, "Missing from the files, so not checked: %s.",
                (const char *)unknown->pdata[i]);
  write_scope_notes (self);
  if (population != NULL)
    write_line (self, "%s", population);
}

/* Each once, however many periods have the figure. */
static void
write_definitions (Writer *self)
{
  g_autoptr (GHashTable) written = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint period = 0; select_period (self, period); period++)
    {
      g_autoptr (GPtrArray) lines = safeguard_caseload_list_definitions (self->caseload);

      if (safeguard_caseload_describe_health (self->caseload) != NULL)
        g_ptr_array_add (lines, g_strdup (safeguard_caseload_describe_health (self->caseload)));
      for (guint i = 0; i < lines->len; i++)
        if (g_hash_table_add (written, g_strdup (lines->pdata[i])))
          write_line (self, "%s", (const char *)lines->pdata[i]);
    }
}

static void
write_notes (Writer *self, guint threshold)
{
  static const SafeguardWorkbookHeading headings[] = {{"Notes", 140}, {NULL, 0}};
  const SafeguardCaseRows *rows = self->caseload->rows;
  gboolean lacks_last_year = FALSE, has_published = FALSE;

  safeguard_workbook_begin_sheet (self->book, "Notes", headings);
  for (guint period = 0; select_period (self, period); period++)
    {
      write_period_notes (self, threshold);
      lacks_last_year |= self->before == NULL;
      has_published |= self->caseload->published->len > 0;
    }
  if (threshold > 1)
    write_line (self, SAFEGUARD_CASE_SUPPRESSED, (gint64)threshold - 1);

  g_autofree char *unnamed = safeguard_caseload_tell_unnamed (self->caseload, threshold);

  if (unnamed != NULL)
    write_line (self, "%s", unnamed);
  if (has_published)
    write_line (self, "Source of published figures: " SAFEGUARD_PUBLISHED_CREDIT ".");
  write_definitions (self);
  if (threshold > 0)
    return;
  write_line (self, "Do not publish this workbook. It identifies children by their IDs.");
  if (lacks_last_year)
    write_line (self,
                "To see last year's figures, include last year's return as well as this one.");
  if (rows->n_told > rows->faults->len)
    write_line (self, "The first %u of %" G_GUINT64_FORMAT " data errors are listed.",
                rows->faults->len, rows->n_told);
}

/* --- the workbook */

GBytes *
safeguard_case_periods_to_workbook (const GPtrArray *periods,
                                    const GPtrArray *befores,
                                    const GPtrArray *sheets,
                                    guint threshold,
                                    GError **error)
{
  Writer writer = {periods, befores, safeguard_workbook_writer_new (error), periods->pdata[0]};

  if (writer.book == NULL)
    return NULL;
  for (guint i = 0; sheets != NULL && i < sheets->len; i++)
    safeguard_listing_write_sheet (sheets->pdata[i], writer.book);
  if (threshold == 0)
    {
      write_measures (&writer);
      write_activity (&writer, 1);
      write_visits (&writer);
      select_period (&writer, safeguard_case_periods_find_latest (periods));
      write_owed (&writer);
      write_all_counted (&writer);
      write_faults (&writer);
    }
  else
    write_published (&writer, threshold);
  write_notes (&writer, threshold);
  if (threshold > 1)
    safeguard_workbook_mark_public (writer.book);

  return safeguard_workbook_writer_finish (writer.book, error);
}

/**
 * safeguard_caseload_to_workbook:
 * @self: a caseload
 * @before: (nullable): the same period a year earlier, for the measures' "Last year" column
 * @threshold: the smallest number to publish, as for [method@Caseload.publish], or 0 for the full
 *   workbook, which identifies children
 * @error: return location for an error
 *
 * Exports the caseload as an Excel workbook (.xlsx).
 *
 * The full workbook contains the measures, the activity, the duties that are overdue or due soon,
 * the children counted in each measure and the data errors. If @threshold is not 0, the workbook
 * contains only the measures and activity, and does not identify any child. Text from the files is
 * never written as a formula.
 *
 * The workbook is built in a temporary folder that only the user can open. The folder is deleted
 * before the function returns.
 *
 * Returns: (transfer full): the contents of the workbook, or %NULL with %SAFEGUARD_ERROR_TOO_LARGE
 *   if a sheet has too many rows, or with %SAFEGUARD_ERROR_FILE_UNWRITABLE if writing fails or the
 *   library was built without libxlsxwriter
 *
 * Since: 1.2
 */
GBytes *
safeguard_caseload_to_workbook (SafeguardCaseload *self,
                                SafeguardCaseload *before,
                                guint threshold,
                                GError **error)
{
  g_return_val_if_fail (SAFEGUARD_IS_CASELOAD (self) && self->rules != NULL, NULL);
  g_return_val_if_fail (before == NULL || (SAFEGUARD_IS_CASELOAD (before) && before->rules != NULL),
                        NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  g_autoptr (GPtrArray) periods = g_ptr_array_new ();
  g_autoptr (GPtrArray) befores = g_ptr_array_new ();

  g_ptr_array_add (periods, self);
  g_ptr_array_add (befores, before);

  return safeguard_case_periods_to_workbook (periods, befores, NULL, threshold, error);
}
