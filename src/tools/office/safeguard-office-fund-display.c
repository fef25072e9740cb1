/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Asks about money that a sheet shows in another unit, hides or marks as unpaid. */
#include "safeguard-office-budget-private.h"

#include "safeguard-office-copies-private.h"
#include "safeguard-office-doubts-private.h"

#include <string.h>

/* A longer text describes a payment. */
#define MAX_MARK_LENGTH 12

static gboolean
has_amount (const SafeguardOfficeRow *row, const SafeguardOfficeColumn *column)
{
  double pounds;

  return safeguard_office_read_pounds (safeguard_office_cell (row, column->index), &pounds)
         && ABS (pounds) > 0;
}

static gboolean
has_money (const SafeguardOfficeTable *table, const SafeguardOfficeRow *row)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    if ((safeguard_office_has_actuals (column) || safeguard_office_column_is (column, "budget")
         || safeguard_office_column_is (column, "invoiced"))
        && has_amount (row, column))
      return TRUE;

  return FALSE;
}

/* Lets finance's totals for the row's side and year end @question. */
static void
add_row (SafeguardYearQuestion *question, const SafeguardOfficeLine *line)
{
  SafeguardFundParts parts = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, line->table->columns)
    if (safeguard_office_has_actuals (column) && has_amount (line->row, column))
      parts |= safeguard_office_column_is (column, "in")    ? SAFEGUARD_PARTS_RECEIVED
               : safeguard_office_column_is (column, "out") ? SAFEGUARD_PARTS_SPENT
                                                            : SAFEGUARD_PARTS_SIDES_IN_USE;
  safeguard_question_add_row (question, parts, line);
}

/* --- units */

SafeguardMoneyUnit
safeguard_office_find_unit (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  const SafeguardOfficeColumn *labels = safeguard_office_find_column (table, "purpose");
  SafeguardMoneyUnit unit = safeguard_money_unit_read (column->heading);

  if (unit == SAFEGUARD_UNIT_POUNDS)
    unit = safeguard_money_unit_read (column->top);
  for (guint i = 0; unit == SAFEGUARD_UNIT_POUNDS && i < table->titles->len; i++)
    unit = safeguard_money_unit_read (table->titles->pdata[i]);
  if (unit == SAFEGUARD_UNIT_POUNDS && labels != NULL)
    unit = safeguard_money_unit_read (labels->heading);
  /* A note among a budget's lines, such as "All figures in £000", has no amount. */
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (unit == SAFEGUARD_UNIT_POUNDS && labels != NULL
        && *safeguard_office_cell (row, column->index) == '\0' && !has_money (table, row))
      unit = safeguard_money_unit_read (safeguard_office_cell (row, labels->index));

  return unit;
}

SafeguardMoneyUnit
safeguard_office_find_cell_unit (const SafeguardOfficeTable *table,
                                 const SafeguardOfficeRow *row,
                                 guint column,
                                 SafeguardMoneyUnit unit)
{
  /* "£12k" has its own. */
  if (strpbrk (safeguard_office_cell (row, column), "kK") != NULL)
    return SAFEGUARD_UNIT_POUNDS;

  return safeguard_money_unit_of_cell (
      unit, safeguard_sheet_display_get_style (table->sheet->display, row->number, column + 1));
}

static const char *
name_sheet (SafeguardOffice *self, const SafeguardOfficeSheet *sheet)
{
  return safeguard_office_key (
      self, sheet->is_alone || sheet->sheet == NULL
                ? sheet->stem
                : safeguard_office_print (self, "%s %s", sheet->stem, sheet->sheet));
}

static void
ask_unit (const SafeguardOfficeLine *line,
          const SafeguardOfficeColumn *column,
          SafeguardMoneyUnit unit)
{
  SafeguardOffice *self = line->office;
  const char *name = safeguard_money_unit_get_name (unit);
  const char *subject
      = safeguard_office_print (self, "%s in %s", name, name_sheet (self, line->table->sheet));
  SafeguardCellPlace at = safeguard_office_place_in (line, column);
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  if (g_strcmp0 (safeguard_office_get_mapped (self, "money", subject), "pounds") == 0)
    return;
  safeguard_office_add_answer (self, answers, "they are in pounds", "money %s = pounds", subject);
  safeguard_office_warn (
      self, at,
      safeguard_office_print (
          self, "a heading or format shows amounts in %s, but they are read as pounds", name));
  safeguard_office_ask_about_money (
      self, at,
      safeguard_office_print (
          self,
          "Amounts seem to be in %s, and I did not convert them. Change them "
          "and their heading or format to pounds. Or can you confirm that they are in pounds?",
          name),
      answers);
}

void
safeguard_office_check_unit (SafeguardOffice *self,
                             SafeguardOfficeTable *table,
                             const SafeguardOfficeColumn *column,
                             SafeguardMoneyUnit converted)
{
  SafeguardMoneyUnit usual = safeguard_office_find_unit (table, column);
  gboolean is_asked[SAFEGUARD_UNIT_FOREIGN + 1] = {[SAFEGUARD_UNIT_POUNDS] = TRUE};

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      SafeguardMoneyUnit unit = safeguard_office_find_cell_unit (table, row, column->index, usual);

      if (is_asked[unit] || (unit == converted && unit == usual) || !has_amount (row, column))
        continue;
      ask_unit (&(SafeguardOfficeLine){self, table, row}, column, unit);
      is_asked[unit] = TRUE;
    }
}

/* The number of digits after the point in an amount; 0 for any other text. */
static gsize
count_decimals (const char *text)
{
  const char *point = strchr (text, '.');
  double pounds;

  return point != NULL && safeguard_office_read_pounds (text, &pounds)
             ? strspn (point + 1, "0123456789")
             : 0;
}

/* Pounds have two decimal places. A calculated number may have more, but never ends in 0. So beside
 * such numbers, or in a workbook, only an amount such as 1.250 is in doubt. */
static const SafeguardOfficeRow *
find_doubtful_point (const SafeguardOfficeTable *table, const SafeguardOfficeColumn *column)
{
  const SafeguardOfficeRow *first = NULL, *first_with_zero = NULL;
  gboolean may_be_calculated = table->sheet->display != NULL;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      const char *text = safeguard_office_cell (row, column->index);
      gsize n = count_decimals (text);

      may_be_calculated |= n == 1 || n > 3;
      if (n != 3)
        continue;
      if (first == NULL)
        first = row;
      if (first_with_zero == NULL && strchr (text, '.')[3] == '0')
        first_with_zero = row;
    }

  return may_be_calculated ? first_with_zero : first;
}

/* "1,09" may be £1.09, or £1,090 with a digit missing. An answer covers only these amounts. */
static void
check_commas (SafeguardOffice *self,
              SafeguardOfficeTable *table,
              const SafeguardOfficeColumn *column)
{
  static const SafeguardOfficeChoice choices[] = {{"decimal", "it is a decimal comma"}, {NULL}};
  SafeguardOfficeLine first = {self, table};
  guint64 hash = 0;
  double pounds;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      const char *text = safeguard_office_cell (row, column->index);

      if (!safeguard_office_has_doubtful_comma (table->sheet, text)
          || !safeguard_office_read_pounds (text, &pounds))
        continue;
      first.row = first.row != NULL ? first.row : row;
      hash += safeguard_hash_text (text);
    }
  if (first.row != NULL)
    safeguard_office_decide (
        self,
        &(SafeguardOfficeDoubt){
            "fund", safeguard_office_place_in (&first, column),
            safeguard_office_print (self, "commas %s", safeguard_office_name_hash (self, hash)),
            "This amount has only one or two digits after a comma. If a digit is missing, "
            "correct the cell. Is it a decimal comma?",
            choices, .about = "the comma in amounts like it"});
}

void
safeguard_office_check_points (SafeguardOffice *self,
                               SafeguardOfficeTable *table,
                               const SafeguardOfficeColumn *column)
{
  static const SafeguardOfficeChoice choices[]
      = {{"thousands", "it separates thousands"}, {"decimal", "it is a decimal point"}, {NULL}};
  SafeguardOfficeLine line = {self, table, find_doubtful_point (table, column)};

  check_commas (self, table, column);
  if (line.row == NULL || safeguard_office_find_unit (table, column) != SAFEGUARD_UNIT_POUNDS)
    return;

  SafeguardOfficeDoubt doubt
      = {"fund",
         safeguard_office_place_in (&line, column),
         safeguard_office_print (self, "points in %s", safeguard_office_digest_table (self, table)),
         "This amount has three digits after a point. What does the point mean?",
         choices,
         .about = "the point in amounts like it"};

  if (safeguard_office_decide (self, &doubt) != 0)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      const char *text = safeguard_office_cell (row, column->index), *point = strchr (text, '.');

      if (count_decimals (text) == 3)
        row->cells[column->index]
            = safeguard_office_print (self, "%.*s%s", (int)(point - text), text, point + 1);
    }
}

/* --- hidden rows */

gboolean
safeguard_office_is_hidden (const SafeguardOfficeTable *table, const SafeguardOfficeRow *row)
{
  return table->sheet->display != NULL
         && safeguard_sheet_display_hides_row (table->sheet->display, row->number);
}

static void
remove_hidden_rows (SafeguardOffice *self, SafeguardOfficeTable *table, guint n_with_money)
{
  const char *rows
      = safeguard_office_print (self, "%u hidden row%s", n_with_money, n_with_money > 1 ? "s" : "");
  guint n_kept = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (!safeguard_office_is_hidden (table, row) || !has_money (table, row))
      g_array_index (table->rows, SafeguardOfficeRow, n_kept++) = *row;
  g_array_set_size (table->rows, n_kept);
  safeguard_office_omit_briefly (
      self, safeguard_office_table_place (table, NULL), rows,
      safeguard_office_print (self, "%s %s left out, as your saved answers say", rows,
                              n_with_money > 1 ? "are" : "is"));
}

void
safeguard_office_check_hidden_rows (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  SafeguardCellPlace at = safeguard_office_table_place (table, NULL);
  guint n = 0;

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (safeguard_office_is_hidden (table, row) && has_money (table, row) && n++ == 0)
      at.row = row->number;
  if (n == 0)
    return;

  const char *subject
      = safeguard_office_print (self, "hidden rows in %s", name_sheet (self, table->sheet));
  const char *answer = safeguard_office_get_mapped (self, "money", subject);
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  if (g_strcmp0 (answer, "read") == 0)
    return;
  if (g_strcmp0 (answer, "leave out") == 0)
    {
      remove_hidden_rows (self, table, n);
      return;
    }
  safeguard_office_add_answer (self, answers, "yes, count them: they are only folded away",
                               "money %s = read", subject);
  safeguard_office_add_answer (self, answers, "no, count only the rows that are shown",
                               "money %s = leave-out", subject);

  SafeguardYearQuestion *question
      = safeguard_office_ask_about_money (self, at,
                                          "Some rows with money are hidden or filtered out, and I "
                                          "counted them. Do they belong to the fund?",
                                          answers);

  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    if (safeguard_office_is_hidden (table, row) && has_money (table, row))
      add_row (question, &(SafeguardOfficeLine){self, table, row});
}

/* --- unpaid rows */

static gboolean
is_unpaid_mark (const char *text, gboolean is_status)
{
  /* Every cell is tried, and most are amounts, dates or longer text. */
  if (!g_ascii_isalpha (*text))
    return FALSE;

  return is_status
             ? safeguard_office_begins ("unpaid-mark", text)
             : strlen (text) <= MAX_MARK_LENGTH && safeguard_office_says ("unpaid-mark", text);
}

void
safeguard_office_mark_unpaid_rows (SafeguardOfficeTable *table)
{
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    row->is_unpaid = is_unpaid_mark (row->section, FALSE);
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeColumn, column, table->columns)
    {
      gboolean is_status = safeguard_office_column_is (column, "kind")
                           || safeguard_office_mentions ("status-heading", column->heading);

      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
        row->is_unpaid |= is_unpaid_mark (safeguard_office_cell (row, column->index), is_status);
    }
}

static SafeguardYearQuestion *
ask_about_unpaid_rows (SafeguardOffice *self, SafeguardCellPlace at, const char *subject)
{
  g_autoptr (GPtrArray) answers = g_ptr_array_new ();

  safeguard_office_add_answer (self, answers, "no, leave them out", "money %s = leave-out",
                               subject);
  safeguard_office_add_answer (self, answers, "yes, count them", "money %s = read", subject);

  return safeguard_office_ask_about_money (
      self, at,
      "Some rows are marked as committed, budgeted or cancelled, and "
      "I left them out. Was that money paid?",
      answers);
}

void
safeguard_office_check_unpaid_rows (SafeguardOffice *self, SafeguardOfficeTable *table)
{
  const char *subject
      = safeguard_office_print (self, "unpaid rows in %s", name_sheet (self, table->sheet));
  const char *answer = safeguard_office_get_mapped (self, "money", subject);
  gboolean needs_question = g_strcmp0 (answer, "leave out") != 0;
  SafeguardYearQuestion *question = NULL;
  guint n_kept = 0;

  if (g_strcmp0 (answer, "read") == 0)
    return;
  SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, table->rows)
    {
      SafeguardCellPlace at = {table->sheet->file, table->sheet->sheet, row->number};

      if (!row->is_unpaid || !has_money (table, row))
        {
          g_array_index (table->rows, SafeguardOfficeRow, n_kept++) = *row;
          continue;
        }
      safeguard_office_remark (
          self, SAFEGUARD_YEAR_REMARK_READ_AS, at,
          "this row is marked as committed, budgeted or cancelled, so it is not counted");
      if (needs_question && question == NULL)
        question = ask_about_unpaid_rows (self, at, subject);
      if (question != NULL)
        add_row (question, &(SafeguardOfficeLine){self, table, row});
    }
  g_array_set_size (table->rows, n_kept);
}
