/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Compares two rows that look like one item, and asks which counts if they disagree. */
#include "safeguard-office-doubts-private.h"

#include <string.h>

static gboolean
is_compared (const SafeguardOfficeColumn *column)
{
  const SafeguardOfficeField *field = column->field;

  return field != NULL && !field->has_many && field->importance != SAFEGUARD_FIELD_HARMLESS
         && (field->type == SAFEGUARD_OFFICE_FIELD_DAY
             || field->type == SAFEGUARD_OFFICE_FIELD_NUMBER
             || safeguard_office_column_is (column, "decision"));
}

/* Returns FALSE if the row has no value for @field. */
static gboolean
read_value (const SafeguardOfficeLine *line, const SafeguardOfficeField *field, double *value)
{
  const char *text = safeguard_office_get (line, field->name);

  if (*text == '\0')
    return FALSE;
  if (field->type == SAFEGUARD_OFFICE_FIELD_NUMBER)
    return safeguard_office_find_numbers (text, value, 1) == 1;
  if (field->type == SAFEGUARD_OFFICE_FIELD_DAY)
    return (*value = safeguard_office_read_day (text, &line->days, NULL)) > 0;

  return (*value = safeguard_office_read_review_decision (text)) > SAFEGUARD_DECISION_AWAITED;
}

static gboolean
are_different (double a, double b)
{
  return ABS (a - b) > 1e-9;
}

const char *
safeguard_office_find_conflict (const SafeguardOfficeLine *one, const SafeguardOfficeLine *other)
{
  double a, b;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, one->table->columns)
    if (is_compared (column) && read_value (one, column->field, &a)
        && read_value (other, column->field, &b) && are_different (a, b))
      return column->field->meaning;

  return NULL;
}

gboolean
safeguard_office_is_row_number (const SafeguardOfficeLine *line,
                                const SafeguardOfficeColumn *column)
{
  const char *text = safeguard_office_cell (line->row, column->index);
  const SafeguardOfficeRow *first = &g_array_index (line->table->rows, SafeguardOfficeRow, 0);

  return strchr (safeguard_office_key (line->office, column->heading), ' ') == NULL
         && safeguard_office_is_number (text)
         && safeguard_office_read_count (text) == line->row - first + 1;
}

static gboolean
read_unused_number (const SafeguardOfficeLine *line,
                    const SafeguardOfficeColumn *column,
                    double *number)
{
  const char *text = safeguard_office_cell (line->row, column->index);
  gboolean is_unused
      = column->field == NULL ? !column->is_mapped : safeguard_office_column_is (column, "other");

  return is_unused && *text != '\0' && safeguard_office_is_number (text)
         && !safeguard_office_mentions ("session-heading", column->heading)
         && safeguard_office_find_numbers (text, number, 1) == 1;
}

const char *
safeguard_office_find_unused_conflict (const SafeguardOfficeLine *one,
                                       const SafeguardOfficeLine *other)
{
  SafeguardOffice *self = one->office;
  double a, b;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, one->table->columns)
    {
      if (!read_unused_number (one, column, &a))
        continue;

      const char *key = safeguard_office_key (self, column->heading);
      const SafeguardOfficeColumn *same = one->table == other->table ? column : NULL;

      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, its, other->table->columns)
        if (same == NULL && safeguard_office_key (self, its->heading) == key)
          same = its;
      if (same != NULL && read_unused_number (other, same, &b) && are_different (a, b)
          && !(safeguard_office_is_row_number (one, column)
               && safeguard_office_is_row_number (other, same)))
        return *key != '\0' ? safeguard_office_print (self, "the number under '%s'", key)
                            : "a number";
    }

  return NULL;
}

static gboolean
is_gap (const SafeguardOfficeLine *line,
        const SafeguardOfficeLine *other,
        const SafeguardOfficeColumn *column)
{
  double value;

  return is_compared (column) && !read_value (line, column->field, &value)
         && read_value (other, column->field, &value);
}

const char *
safeguard_office_find_gap (const SafeguardOfficeLine *line, const SafeguardOfficeLine *other)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    if (is_gap (line, other, column))
      return column->field->meaning;

  return NULL;
}

/* A date is written out, because the other sheet may hold it as a number or put the month first. */
static const char *
copy_cell (const SafeguardOfficeLine *from, const SafeguardOfficeField *field)
{
  const char *text = safeguard_office_get (from, field->name);
  SafeguardDayNumber day = field->type == SAFEGUARD_OFFICE_FIELD_DAY
                               ? safeguard_office_read_day (text, &from->days, NULL)
                               : 0;
  g_autofree char *written = day != 0 ? safeguard_day_number_to_iso (day) : NULL;

  return written != NULL ? safeguard_office_print (from->office, "%s", written) : text;
}

void
safeguard_office_complete_row (const SafeguardOfficeLine *line,
                               const SafeguardOfficeLine *other,
                               const char *field)
{
  SafeguardOfficeRow *row = (SafeguardOfficeRow *)line->row;
  guint n_cells = row->n_cells;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    n_cells = MAX (n_cells, column->index + 1);

  const char **cells = safeguard_office_new_cells (line->office, n_cells);

  for (guint i = 0; i < n_cells; i++)
    cells[i] = safeguard_office_cell (row, i);
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    if (field != NULL ? safeguard_office_column_is (column, field) : is_gap (line, other, column))
      cells[column->index] = copy_cell (other, column->field);
  row->cells = cells;
  row->n_cells = n_cells;
}

static const char *
describe_other (const SafeguardRowPair *pair)
{
  SafeguardCellPlace at = safeguard_office_place (pair->other, NULL);
  g_autofree char *place = pair->other->table->sheet == pair->line->table->sheet
                               ? g_strdup_printf ("row %u", at.row)
                               : safeguard_cell_place_to_text (&at);

  return safeguard_office_print (pair->line->office, "%s", place);
}

SafeguardPairAnswer
safeguard_office_choose_row (const SafeguardRowPair *pair)
{
  SafeguardOffice *self = pair->line->office;
  const char *own = safeguard_office_name_hash (self, safeguard_office_hash_row (pair->line));
  const char *other = safeguard_office_name_hash (self, safeguard_office_hash_row (pair->other)
                                                            + pair->other_total);
  /* The answer stays the same if the rows are sorted. */
  gboolean is_first = strcmp (own, other) < 0;
  const char *where = describe_other (pair);
  const SafeguardOfficeChoice choices[] = {
      [SAFEGUARD_PAIR_BOTH] = {"both", "both, because they are separate"},
      [SAFEGUARD_PAIR_THIS] = {is_first ? "first" : "second", "only this row"},
      [SAFEGUARD_PAIR_OTHER]
      = {is_first ? "second" : "first", safeguard_office_print (self, "only %s", where)},
      [SAFEGUARD_PAIR_COMBINED]
      = {"combined", pair->can_combine ? "one item, with details from each row" : NULL},
      {NULL},
  };
  SafeguardOfficeDoubt doubt
      = {pair->line->table->kind->name,
         safeguard_office_place (pair->line, NULL),
         safeguard_office_print (self, "%s and %s", is_first ? own : other, is_first ? other : own),
         safeguard_office_print (self, "%s looks like %s, but they differ in %s. Which counts?",
                                 safeguard_office_add_ref (pair->line, "This row"), where,
                                 pair->difference),
         choices,
         .only_after = pair->day,
         .about = safeguard_office_print (self, "which looks like %s, where '%s' means this row",
                                          where, is_first ? "first" : "second"),
         .is_about_rows = !safeguard_office_table_is (pair->line->table, "training")
                          && !safeguard_office_table_is (pair->line->table, "meetings")};

  return (SafeguardPairAnswer)safeguard_office_decide (self, &doubt);
}
