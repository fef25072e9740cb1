/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Applies merged cells and struck-out text to the rows of a table. */
#include "safeguard-office-formats-private.h"

#include <string.h>

/* Updates are joined up to this length. */
#define MAX_NOTES_LENGTH 4000
/* Struck-out rows that the summary lists by number. */
#define MAX_LISTED_ROWS 6

typedef struct
{
  gboolean is_struck, is_total;
  gboolean is_section;  /* its only cell is merged sideways */
  gboolean is_update;   /* it continues the record above */
  guint first;          /* of an update: the position of its record's first row */
  const char **covered; /* by column: the text that is merged from above. May be NULL */
} RowState;

typedef struct
{
  SafeguardOffice *office;
  SafeguardOfficeTable *table;
  RowState *states;
  guint width;
} Work;

static SafeguardOfficeRow *
get_row (const Work *self, guint i)
{
  return &g_array_index (self->table->rows, SafeguardOfficeRow, i);
}

static void
set_cell (const Work *self, SafeguardOfficeRow *row, guint column, const char *text)
{
  if (column >= row->n_cells)
    {
      const char **cells = safeguard_office_new_cells (self->office, self->width);

      for (guint i = 0; i < self->width; i++)
        cells[i] = safeguard_office_cell (row, i);
      row->cells = cells;
      row->n_cells = self->width;
    }
  row->cells[column] = text;
}

static const char *
get_field (const Work *self, guint i, const char *field)
{
  const SafeguardOfficeLine line = {self->office, self->table, get_row (self, i)};

  return safeguard_office_get (&line, field);
}

static guint
count_cells (const Work *self, guint i, const char **first)
{
  guint n = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    if (*safeguard_office_cell (get_row (self, i), column->index) != '\0' && n++ == 0)
      *first = get_row (self, i)->cells[column->index];

  return n;
}

/* --- struck-out text */

static gboolean
is_closing_column (const SafeguardOfficeColumn *column)
{
  return safeguard_office_column_is (column, "status")
         || safeguard_office_column_is (column, "finished")
         || safeguard_office_column_is (column, "closed")
         || safeguard_office_column_is (column, "revised")
         || safeguard_office_column_is (column, "notes");
}

/* The reference, and a note of why the row was struck out, are often left as they are. */
static gboolean
is_struck_row (const Work *self, guint i)
{
  const SafeguardOfficeRow *row = get_row (self, i);
  const SafeguardOfficeColumn *title = safeguard_office_find_column (self->table, "title");
  const char *first;
  guint n_struck = 0, n_plain = 0, n_needed = count_cells (self, i, &first) > 1 ? 2 : 1;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    {
      if (*safeguard_office_cell (row, column->index) == '\0')
        continue;
      if (safeguard_office_get_format (self->table->sheet, row, column->index).is_struck)
        n_struck++;
      else if (column == title)
        return FALSE;
      else
        n_plain += !is_closing_column (column) && !safeguard_office_column_is (column, "ref");
    }
  if (*get_field (self, i, "title") == '\0')
    return n_struck >= n_needed && n_plain == 0;

  return n_struck >= n_needed && n_struck > n_plain;
}

/* A struck-out "Complete" closes nothing. A struck-out due date still applies until it is replaced.
 */
static void
read_struck_cells (const Work *self, guint i)
{
  SafeguardOfficeLine line = {self->office, self->table, get_row (self, i)};

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    {
      if (*safeguard_office_cell (line.row, column->index) == '\0'
          || !safeguard_office_get_format (self->table->sheet, line.row, column->index).is_struck)
        continue;

      SafeguardCellPlace at = safeguard_office_place_in (&line, column);

      if (is_closing_column (column))
        set_cell (self, get_row (self, i), column->index, "");
      if (safeguard_office_column_is (column, "title"))
        safeguard_office_warn (self->office, at,
                               "this cell is struck out but the rest of its row is not, so the row "
                               "is still counted");
      else
        safeguard_office_remark (self->office, SAFEGUARD_YEAR_REMARK_READ_AS, at,
                                 "this cell is struck out but its row is not, so the cell is %s",
                                 is_closing_column (column) ? "treated as empty" : "still read");
    }
}

static void
report_struck_rows (SafeguardOffice *office, const SafeguardOfficeSheet *sheet, const GArray *rows)
{
  g_autoptr (GString) numbers = g_string_new (NULL);

  if (rows->len == 0)
    return;
  for (guint i = 0; i < MIN (rows->len, MAX_LISTED_ROWS); i++)
    g_string_append_printf (numbers, "%s%u", i > 0 ? ", " : "", g_array_index (rows, guint, i));
  if (rows->len > MAX_LISTED_ROWS)
    g_string_append_printf (numbers, " and %u more", rows->len - MAX_LISTED_ROWS);
  safeguard_office_omit_briefly (
      office, (SafeguardCellPlace){sheet->file, sheet->sheet},
      safeguard_office_print (office, "%u struck-out row%s", rows->len, rows->len > 1 ? "s" : ""),
      safeguard_office_print (office,
                              rows->len > 1 ? "%u struck-out rows are left out (rows %s)"
                                            : "%u struck-out row is left out (row %s)",
                              rows->len, numbers->str));
}

static gboolean
is_all_struck (const SafeguardOfficeSheet *sheet, const SafeguardOfficeRow *row)
{
  for (guint i = 0; i < row->n_cells; i++)
    if (*row->cells[i] != '\0' && !safeguard_office_get_format (sheet, row, i).is_struck)
      return FALSE;

  return TRUE;
}

void
safeguard_office_leave_out_struck_rows (SafeguardOffice *self, SafeguardOfficeSheet *sheet)
{
  if (!sheet->formatting->has_struck_cells)
    return;

  const GArray *merged = sheet->formatting->merged;
  g_autoptr (GArray) struck = g_array_new (FALSE, FALSE, sizeof (guint));
  guint next_range = 0, merged_to = 0, n_kept = 0, n_removed = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
    {
      for (; next_range < merged->len; next_range++)
        {
          const SafeguardCellRange *range = &g_array_index (merged, SafeguardCellRange, next_range);

          if (range->top > row->number)
            break;
          if (range->bottom > range->top)
            merged_to = MAX (merged_to, range->bottom);
        }
      if (row->number > merged_to && is_all_struck (sheet, row))
        {
          g_array_append_val (struck, row->number);
          g_array_append_val (sheet->struck_rows, *row);
          n_removed++;
          continue;
        }
      row->n_removed_above = n_removed;
      n_removed = 0;
      g_array_index (sheet->rows, SafeguardOfficeRow, n_kept++) = *row;
    }
  g_array_set_size (sheet->rows, n_kept);
  report_struck_rows (self, sheet, struck);
}

/* --- merged cells */

/* The position of the first row whose number is at least @number. */
static guint
find_row (const Work *self, guint number)
{
  guint low = 0;

  for (guint high = self->table->rows->len; low < high;)
    if (get_row (self, (low + high) / 2)->number < number)
      low = (low + high) / 2 + 1;
    else
      high = (low + high) / 2;

  return low;
}

static guint
find_first_range (const GArray *merged, guint top)
{
  guint low = 0;

  for (guint high = merged->len; low < high;)
    if (g_array_index (merged, SafeguardCellRange, (low + high) / 2).top < top)
      low = (low + high) / 2 + 1;
    else
      high = (low + high) / 2;

  return low;
}

/* An amount or a count that is shared by several rows must be added up only once. */
static gboolean
is_added_up (const Work *self, guint index, const char *text)
{
  static const char *const kinds[] = {"fund", "agencies", "training", "bookings", "feedback", NULL};
  const SafeguardOfficeTable *table = self->table;

  if (!g_strv_contains (kinds, table->kind->name) || strpbrk (text, "0123456789") == NULL)
    return FALSE;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if (column->index == index && column->field != NULL && !column->is_series
        && column->field->type != SAFEGUARD_OFFICE_FIELD_ANY)
      return column->field->type == SAFEGUARD_OFFICE_FIELD_NUMBER;

  return safeguard_office_is_number (text);
}

static gboolean
is_total (const Work *self, guint i)
{
  const char *first = "";

  count_cells (self, i, &first);

  return strlen (first) < 40
         && (safeguard_office_says ("total", first) || safeguard_office_begins ("sum-of", first));
}

/* Such tables have one row for each record, so a merged title is one record with updates. */
static gboolean
has_updates (const SafeguardOfficeTable *table)
{
  static const char *const kinds[]
      = {"actions", "risks", "audits", "disputes", "incidents", "policies", "decisions", NULL};

  return g_strv_contains (kinds, table->kind->name);
}

static gboolean
is_update (const Work *self, guint i, guint index)
{
  const SafeguardOfficeColumn *title = safeguard_office_find_column (self->table, "title");
  const SafeguardOfficeColumn *ref = safeguard_office_find_column (self->table, "ref");

  if (!has_updates (self->table)
      || !((title != NULL && title->index == index) || (ref != NULL && ref->index == index))
      || *get_field (self, i, "title") != '\0' || *get_field (self, i, "ref") != '\0')
    return FALSE;

  /* Where each owner has their own due date or status, one may be done and another overdue. */
  return *get_field (self, i, "owner") == '\0'
         || (*get_field (self, i, "due") == '\0' && *get_field (self, i, "status") == '\0'
             && *get_field (self, i, "finished") == '\0');
}

/* Only rows that have a cell of their own exist, so the size of a range costs nothing. */
static void
cover_rows (const Work *self, const SafeguardCellRange *range)
{
  guint first = find_row (self, range->top), index = range->left - 1;
  const char *text = safeguard_office_cell (get_row (self, first), index), *only;

  if (get_row (self, first)->number != range->top || *text == '\0' || index >= self->width
      || index < g_array_index (self->table->columns, SafeguardOfficeColumn, 0).index)
    return;
  if (range->right > range->left && count_cells (self, first, &only) == 1)
    self->states[first].is_section = TRUE;
  if (is_added_up (self, index, text))
    return;
  for (guint i = first + 1;
       i < self->table->rows->len && get_row (self, i)->number <= range->bottom; i++)
    {
      RowState *state = &self->states[i];

      self->office->n_cells += state->covered == NULL ? self->width : 1;
      if (self->office->n_cells > SAFEGUARD_OFFICE_MAX_CELLS)
        {
          safeguard_office_refuse (self->office, self->table->sheet->file, "cells",
                                   SAFEGUARD_OFFICE_MAX_CELLS);
          return;
        }
      if (state->covered == NULL)
        {
          state->covered = g_new0 (const char *, self->width);
          state->is_total = is_total (self, i);
        }
      state->covered[index] = text;
      /* A program may keep the value that a covered cell had before it was merged. */
      if (*safeguard_office_cell (get_row (self, i), index) != '\0')
        set_cell (self, get_row (self, i), index, "");
      if (is_update (self, i, index))
        {
          state->is_update = TRUE;
          state->first = MAX (state->first,
                              self->states[first].is_update ? self->states[first].first : first);
        }
    }
}

/* The latest date in the cells that describe an update, or 0. */
static SafeguardDayNumber
find_update_date (const Work *self, const SafeguardOfficeRow *row)
{
  const SafeguardOfficeSheet *sheet = self->table->sheet;
  SafeguardDayContext context
      = {sheet->month_first, self->office->records->year, .held = sheet->held};
  SafeguardDayNumber latest = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    if (safeguard_office_holds_notes (column) || safeguard_office_column_is (column, "raised"))
      {
        SafeguardDayNumber day = safeguard_office_find_day (
            safeguard_office_cell (row, column->index), NULL, &context);

        latest = MAX (latest, day);
      }

  return latest;
}

/* Notes and owners are joined. In other columns the latest update applies, which is the lowest
 * unless the updates are dated. */
static void
join_update (const Work *self, SafeguardOfficeRow *record, const SafeguardOfficeRow *update)
{
  SafeguardDayNumber date = find_update_date (self, update);
  gboolean is_later = date == 0 || date >= find_update_date (self, record);

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, self->table->columns)
    {
      const char *before = safeguard_office_cell (record, column->index);
      const char *text = safeguard_office_cell (update, column->index);
      gboolean is_list = safeguard_office_column_is (column, "notes")
                         || safeguard_office_column_is (column, "owner")
                         || safeguard_office_column_is (column, "mitigation");

      if (*text == '\0' || strcmp (text, before) == 0)
        continue;
      if (*before != '\0' && is_list && strlen (before) < MAX_NOTES_LENGTH)
        set_cell (self, record, column->index,
                  safeguard_office_print (self->office, "%s\n%s", is_later ? before : text,
                                          is_later ? text : before));
      else if (*before == '\0' || (is_later && !safeguard_office_column_is (column, "raised")))
        set_cell (self, record, column->index, text);
    }
}

static void
apply_merges (const Work *self)
{
  const GArray *merged = self->table->sheet->formatting->merged;
  guint last = get_row (self, self->table->rows->len - 1)->number;

  for (guint i = find_first_range (merged, get_row (self, 0)->number);
       i < merged->len && g_array_index (merged, SafeguardCellRange, i).top <= last
       && self->office->refusal == NULL;
       i++)
    cover_rows (self, &g_array_index (merged, SafeguardCellRange, i));
}

static void
fill_row (const Work *self, guint i)
{
  const RowState *state = &self->states[i];

  if (state->is_update && !state->is_struck)
    join_update (self, get_row (self, state->first), get_row (self, i));
  else if (!state->is_update && state->covered != NULL && !state->is_total && !state->is_section)
    for (guint column = 0; column < self->width; column++)
      if (state->covered[column] != NULL)
        set_cell (self, get_row (self, i), column, state->covered[column]);
}

void
safeguard_office_apply_formatting (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  const SafeguardFormatting *formatting = table->sheet->formatting;
  GArray *rows = table->rows;

  if (formatting == NULL || rows->len == 0 || table->columns->len == 0
      || (formatting->merged->len == 0 && !formatting->has_struck_cells))
    return;

  g_autofree RowState *states = g_new0 (RowState, rows->len);
  guint last = g_array_index (table->columns, SafeguardOfficeColumn, table->columns->len - 1).index;
  Work work = {self, table, states, last + 1};
  g_autoptr (GArray) struck = g_array_new (FALSE, FALSE, sizeof (guint));
  guint n_kept = 0, n_removed = 0;

  apply_merges (&work);
  for (guint i = 0; i < rows->len; i++)
    {
      if (formatting->has_struck_cells)
        states[i].is_struck = is_struck_row (&work, i);
      if (formatting->has_struck_cells && !states[i].is_struck)
        read_struck_cells (&work, i);
      fill_row (&work, i);
    }
  for (guint i = 0; i < rows->len; i++)
    {
      n_removed += get_row (&work, i)->n_removed_above;
      if (states[i].is_struck && !states[i].is_update)
        {
          g_array_append_val (struck, get_row (&work, i)->number);
          g_array_append_vals (table->sheet->struck_rows, get_row (&work, i), 1);
        }
      if (states[i].is_struck || states[i].is_update)
        n_removed++;
      else
        {
          *get_row (&work, n_kept) = *get_row (&work, i);
          get_row (&work, n_kept++)->n_removed_above = n_removed;
          n_removed = 0;
        }
      g_free (states[i].covered);
    }
  g_array_set_size (rows, n_kept);
  report_struck_rows (self, table->sheet, struck);
}
