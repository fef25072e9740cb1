/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the data errors that could change a report's figures, so that those are withheld. */
#include "safeguard-report-sections-private.h"

#include "safeguard-ledger-private.h"

/* A date is probably mistyped if no other row of its kind is within this many years of it. */
constexpr int MAX_GAP_IN_YEARS = 5;

typedef struct
{
  SafeguardYearRecords *records;
  SafeguardDayNumber first, last; /* of the financial years that the report shows */
} Search;

/* The dates that show whether a row could count in a year. Every record begins with its place. */
typedef struct
{
  const char *kind;
  gsize list;       /* in the records */
  gsize start, end; /* in each record. They are the same for something that takes one day */
  const char *start_field, *end_field;
} Dates;

#define DATES(kind, list, Type, start, end, start_field, end_field)                                \
  {kind,                                                                                           \
   offsetof (SafeguardYearRecords, list),                                                          \
   offsetof (Type, start),                                                                         \
   offsetof (Type, end),                                                                           \
   start_field,                                                                                    \
   end_field}

/* Actions come first. */
static const Dates all_dates[] = {
    DATES ("actions", actions, SafeguardYearAction, raised, ended, "raised", "finished"),
    DATES ("risks", risks, SafeguardYearRisk, opened, closed, "opened", "closed"),
    DATES ("audits", audits, SafeguardYearAudit, done, reported, "done", "reported"),
    DATES ("disputes", disputes, SafeguardYearDispute, raised, settled, "raised", "settled"),
    DATES ("meetings", meetings, SafeguardYearMeeting, day, day, "day", "day"),
    DATES ("training", courses, SafeguardYearCourse, day, day, "day", "day"),
    DATES ("decisions", decisions, SafeguardYearDecision, day, day, "day", "day"),
    DATES ("feedback", feedback, SafeguardYearFeedback, day, day, "day", "day"),
    DATES ("fund", entries, SafeguardYearEntry, day, day, "day", "day"),
};

static const GArray *
get_list (const Search *self, const Dates *dates)
{
  return G_STRUCT_MEMBER (GArray *, self->records, dates->list);
}

static const SafeguardCellPlace *
get_record (const GArray *list, guint i)
{
  return (gconstpointer)(list->data + (gsize)i * g_array_get_element_size ((GArray *)list));
}

static SafeguardDayNumber
get_day (const SafeguardCellPlace *record, gsize offset)
{
  return G_STRUCT_MEMBER (SafeguardDayNumber, record, offset);
}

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

  for (const Dates *dates = all_dates; dates < all_dates + G_N_ELEMENTS (all_dates); dates++)
    for (guint i = 0; i < get_list (self, dates)->len; i++)
      {
        const SafeguardCellPlace *record = get_record (get_list (self, dates), i);
        SafeguardDayNumber end = get_day (record, dates->end);

        if (record->file != NULL
            && (get_day (record, dates->start) > self->last
                || (end > SAFEGUARD_SOME_DAY && end < self->first)))
          g_hash_table_add (rows, name_row (record));
      }

  return rows;
}

/* The column that contains @at, or the one for @field in that table. NULL if there is none. */
static SafeguardYearColumn *
find_column (const Search *self, const SafeguardCellPlace *at, const char *field)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardYearColumn, column, self->records->columns)
    if (at->row > column->at.row && at->row <= column->last_row
        && (field != NULL ? g_strcmp0 (column->field, field) == 0
                          : at->column == 0 || at->column == column->at.column)
        && g_strcmp0 (at->file, column->at.file) == 0
        && g_strcmp0 (at->sheet, column->at.sheet) == 0)
      return column;

  return NULL;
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
      SafeguardYearColumn *column = remark->is_lost_cell || remark->is_lost_row
                                        ? find_column (self, &remark->at, NULL)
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

static int
get_year (SafeguardDayNumber day)
{
  return day > SAFEGUARD_SOME_DAY ? safeguard_day_number_get_financial_year (day) : 0;
}

/* @counts has the number of records in each year. */
static gboolean
is_stray (GHashTable *counts, int year)
{
  guint n_near = 0;

  for (int near = year - MAX_GAP_IN_YEARS; near <= year + MAX_GAP_IN_YEARS; near++)
    n_near += GPOINTER_TO_UINT (g_hash_table_lookup (counts, GINT_TO_POINTER (near)));

  return n_near == 1;
}

/* Such as a payment in 2052, for 2025. Work that takes time can have started long ago. */
static void
mark_stray_dates (const Search *self, const Dates *dates, gsize offset, const char *field)
{
  const GArray *list = get_list (self, dates);
  g_autoptr (GHashTable) counts = g_hash_table_new (NULL, NULL);
  int usual = (int)self->records->year;

  for (guint i = 0; i < list->len; i++)
    {
      gpointer year = GINT_TO_POINTER (get_year (get_day (get_record (list, i), offset)));

      g_hash_table_insert (
          counts, year,
          GUINT_TO_POINTER (GPOINTER_TO_UINT (g_hash_table_lookup (counts, year)) + 1));
    }
  for (guint i = 0; i < list->len && usual != 0; i++)
    {
      const SafeguardCellPlace *record = get_record (list, i);
      SafeguardDayNumber day = get_day (record, offset);
      int year = get_year (day);
      gboolean is_far
          = year > usual + MAX_GAP_IN_YEARS
            || (dates->start == dates->end && year != 0 && year < usual - MAX_GAP_IN_YEARS);
      SafeguardYearColumn *column
          = is_far && (day < self->first || day > self->last) && is_stray (counts, year)
                ? find_column (self, record, field)
                : NULL;

      if (column != NULL)
        add_error (
            self, column,
            &(SafeguardYearRemark){{record->file, record->sheet, record->row, column->at.column},
                                   SAFEGUARD_YEAR_REMARK_FAULT,
                                   "this date is many years from the others, so check its year"});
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
  mark_stray_dates (&search, &all_dates[0], offsetof (SafeguardYearAction, due), "due");
  for (const Dates *dates = all_dates; dates < all_dates + G_N_ELEMENTS (all_dates); dates++)
    {
      mark_stray_dates (&search, dates, dates->start, dates->start_field);
      if (dates->end != dates->start)
        mark_stray_dates (&search, dates, dates->end, dates->end_field);
    }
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
