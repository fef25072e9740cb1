/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the data errors that could change a report's figures, so that those are withheld. */
#include "safeguard-report-sections-private.h"

#include "safeguard-ledger-private.h"
#include "safeguard-office-row-dates-private.h"
#include "safeguard-office-typed-private.h"

typedef struct
{
  SafeguardYearRecords *records;
  SafeguardDayNumber first, last; /* of the financial years that the report shows */
} Search;

/* (transfer full) */
static char *
name_row (const SafeguardCellPlace *at)
{
  return g_strdup_printf ("%u %s\n%s", at->row, at->file, safeguard_year_name (at->sheet, ""));
}

/* The rows whose own dates put them in other years. (transfer full) */
static GHashTable *
find_other_years (const Search *self)
{
  GHashTable *rows = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (const SafeguardRowDates *dates = safeguard_row_dates; dates->start_field != NULL; dates++)
    for (guint i = 0; i < safeguard_row_dates_get_list (dates, self->records)->len; i++)
      {
        const SafeguardCellPlace *record = safeguard_row_dates_get_record (dates, self->records, i);
        SafeguardDayNumber start = G_STRUCT_MEMBER (SafeguardDayNumber, record, dates->start);
        SafeguardDayNumber end = G_STRUCT_MEMBER (SafeguardDayNumber, record, dates->end);

        if (record->file != NULL
            && (start > self->last || (end > SAFEGUARD_SOME_DAY && end < self->first)))
          g_hash_table_add (rows, name_row (record));
      }

  return rows;
}

/* Finance's totals show that every payment is in the right year. */
static gboolean
is_confirmed_money (const Search *self, const SafeguardYearColumn *column)
{
  if (!g_str_equal (column->kind, "fund") || self->records->finance_totals->len == 0)
    return FALSE;

  g_autoptr (SafeguardYearFund) fund = safeguard_year_fund_new (
      self->records, (guint)safeguard_day_number_get_financial_year (self->last), self->last);

  return (safeguard_fund_checks_get_unchecked (fund->checks) & SAFEGUARD_PARTS_BOTH_SIDES) == 0;
}

static void
add_error (const Search *self, SafeguardYearColumn *column, const SafeguardYearRemark *remark)
{
  if (column->error.says == NULL ? !is_confirmed_money (self, column) : remark->is_lost_row)
    column->error = *remark;
}

/* An indicator's figure, or an incident's step, is already left empty if its cell is unreadable. */
static gboolean
changes_other_figures (const SafeguardYearColumn *column, const SafeguardYearRemark *remark)
{
  if (g_str_equal (column->kind, "figures"))
    return FALSE;
  if (remark->is_lost_row)
    return TRUE;

  return safeguard_year_column_needs_every_cell (column)
         && !g_str_equal (column->kind, "incidents");
}

static void
mark_lost_data (const Search *self)
{
  g_autoptr (GHashTable) other_years = NULL;

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearRemark, remark, self->records->remarks)
    {
      SafeguardYearColumn *column
          = remark->is_lost_cell || remark->is_lost_row
                ? safeguard_year_records_find_column (self->records, &remark->at, NULL)
                : NULL;

      if (column == NULL || !changes_other_figures (column, remark))
        continue;
      if (other_years == NULL)
        other_years = find_other_years (self);

      g_autofree char *row = name_row (&remark->at);

      if (!g_hash_table_contains (other_years, row))
        add_error (self, column, remark);
    }
}

void
safeguard_report_mark_errors (SafeguardYearlyReport *self)
{
  SafeguardDayNumber first = safeguard_financial_year_begin ((gint)self->year);
  Search search
      = {self->records,
         safeguard_report_is_board_paper (self) ? MIN (first, self->previous.first) : first,
         safeguard_financial_year_end ((gint)self->year)};

  mark_lost_data (&search);
  safeguard_year_records_mark_second_sessions (self->records, search.first, search.last);
}

gboolean
safeguard_report_has_lost_row (const SafeguardYearlyReport *self, const char *kind)
{
  const SafeguardYearRecords *records = safeguard_report_get_full_records (self);

  SAFEGUARD_ARRAY_FOREACH (SafeguardYearRemark, remark, records->remarks)
    {
      const SafeguardYearColumn *column
          = remark->is_lost_row ? safeguard_year_records_find_column (records, &remark->at, NULL)
                                : NULL;

      if (column != NULL && g_str_equal (column->kind, kind))
        return TRUE;
    }

  return FALSE;
}

void
safeguard_report_blank_conflicts (SafeguardYearlyReport *self)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearIndicator, indicator, self->records->indicators)
    for (guint i = 0; indicator->figures != NULL && i < indicator->figures->len; i++)
      {
        SafeguardYearFigure *figure = &g_array_index (indicator->figures, SafeguardYearFigure, i);

        if (!figure->is_contradicted)
          continue;
        figure->state = SAFEGUARD_FIGURE_NOT_COLLECTED;
        safeguard_report_note_error (
            self, &(SafeguardYearRemark){figure->at, SAFEGUARD_YEAR_REMARK_FAULT,
                                         "another row has a different figure for this quarter"});
      }
}
