/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the sheet of a workbook that has a ledger, and writes it as the same ledger in CSV would
 * be. So a row has one identity, whichever kind of file it comes in. */
#include "safeguard-mapped-private.h"

#include "safeguard-issue-remedy-private.h"
#include "safeguard-join-private.h"
#include "safeguard-xls-private.h"

#include <string.h>

#define MAX_SHEETS_NAMED 20

gboolean
safeguard_fund_mapping_is_workbook (GBytes *bytes)
{
  return safeguard_workbook_may_be (bytes) || safeguard_xls_may_be (bytes);
}

/* --- one sheet as CSV */

static void
append_day (GString *text, const char *format, SafeguardDayNumber number)
{
  guint year, month, day;

  safeguard_day_number_to_ymd (number, &year, &month, &day);
  for (gsize n; *format != '\0'; format += n)
    {
      n = strspn (format, (const char[]){*format, '\0'});
      if (*format == 'M' && n == 3)
        g_string_append_len (text, safeguard_months[month - 1], 3);
      else if (*format == 'Y')
        g_string_append_printf (text, "%02u", n == 2 ? year % 100 : year);
      else if (*format == 'D' || *format == 'M')
        g_string_append_printf (text, "%02u", *format == 'D' ? day : month);
      else
        g_string_append_len (text, format, (gssize)n);
    }
}

/* A workbook stores 9279.14 as 9279.1399999999994, and a long sum drifts further. A real fraction
 * of a penny is kept, so that its row is rejected. */
static void
append_number (GString *text, const char *digits)
{
  char buffer[G_ASCII_DTOSTR_BUF_SIZE];
  double number = g_ascii_strtod (digits, NULL);

  if (strpbrk (digits, ".eE") == NULL || !(ABS (number) < 1e15))
    {
      g_string_append (text, digits);
      return;
    }
  g_string_append (
      text, g_ascii_formatd (buffer, sizeof buffer, ABS (number) < 1e9 ? "%.6f" : "%.2f", number));
  while (text->str[text->len - 1] == '0')
    g_string_truncate (text, text->len - 1);
  if (text->str[text->len - 1] == '.')
    g_string_truncate (text, text->len - 1);
}

/* A line break would give the later rows the wrong numbers. */
static void
append_words (GString *text, const char *words)
{
  for (; *words != '\0'; words++)
    {
      if (*words == '"')
        g_string_append_c (text, '"');
      g_string_append_c (text, *words == '\n' || *words == '\r' ? ' ' : *words);
    }
}

static void
append_cell (GString *text, const char *date_format, const SafeguardExtractRow *row, guint column)
{
  const char *field = safeguard_extract_field (row, column);

  if (*field == '\0')
    return;

  SafeguardCellValue value = safeguard_extract_value (row, column);

  g_string_append_c (text, '"');
  if (value.type == SAFEGUARD_CELL_TYPE_DAY || value.type == SAFEGUARD_CELL_TYPE_MOMENT)
    append_day (text, date_format, value.day);
  else if (value.type == SAFEGUARD_CELL_TYPE_NUMBER)
    append_number (text, field);
  else
    append_words (text, field);
  g_string_append_c (text, '"');
}

/* Each row is on the line with its own number, and has every column. */
static SafeguardExtract *
write_as_csv (const SafeguardFundMapping *mapping, const SafeguardExtract *sheet, GError **error)
{
  g_autoptr (GString) text = g_string_new (NULL);
  guint n_rows = safeguard_extract_get_n_rows (sheet), width = 0, line = 1;

  for (guint i = 0; i < n_rows; i++)
    width = MAX (width, safeguard_extract_get_row (sheet, i)->n_held);
  for (guint i = 0; i < n_rows && text->len <= SAFEGUARD_EXTRACT_MAX_BYTES; i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (sheet, i);

      for (; line < row->line; line++)
        g_string_append_c (text, '\n');
      for (guint column = 0; column < width; column++)
        {
          if (column > 0)
            g_string_append_c (text, ',');
          append_cell (text, mapping->date_format, row, column);
        }
    }

  return safeguard_extract_read (safeguard_extract_get_name (sheet), text->str, text->len, "UTF-8",
                                 ',', error);
}

/* --- choosing the sheet */

typedef struct
{
  const SafeguardFundMapping *mapping;
  const char *name;
  GPtrArray *fitting;     /* the names of the sheets that have the columns, and rows under them */
  SafeguardExtract *best; /* the first of those, or otherwise the likeliest sheet */
  guint best_score;
  SafeguardMappedSheet *chosen; /* describes @best */
} Choice;

enum
{
  SCORE_EMPTY = 1,
  SCORE_HAS_ROWS,
  SCORE_HAS_SOME_COLUMNS,
  SCORE_HAS_MOST_COLUMNS,
  SCORE_HAS_COLUMNS,
  SCORE_FITS,
};

static guint
score (const SafeguardFundMapping *mapping, const SafeguardExtract *extract)
{
  SafeguardMappedColumns columns;
  g_autoptr (GError) error = NULL;
  guint n_rows = safeguard_extract_get_n_rows (extract);
  gboolean has_columns = safeguard_mapped_columns_find (&columns, mapping, extract, &error);

  safeguard_mapped_columns_clear (&columns);
  if (has_columns)
    return columns.first < n_rows ? SCORE_FITS : SCORE_HAS_COLUMNS;
  if (safeguard_issue_get_path (safeguard_error_peek_issue (error)) != NULL)
    return 2 * columns.n_found > mapping->columns->len ? SCORE_HAS_MOST_COLUMNS
                                                       : SCORE_HAS_SOME_COLUMNS;

  return n_rows > 0 ? SCORE_HAS_ROWS : SCORE_EMPTY;
}

/* @workbook is NULL if the sheet already has its cells. */
static gboolean
try_sheet (Choice *self, SafeguardWorkbook *workbook, SafeguardSheet *sheet, GError **error)
{
  if (sheet->display == NULL)
    sheet->display = safeguard_sheet_display_new ();
  sheet->display->is_hidden |= sheet->is_hidden;

  g_autoptr (GBytes) cells = workbook != NULL
                                 ? safeguard_workbook_read_sheet (workbook, sheet, error)
                                 : g_bytes_ref (sheet->cells);
  g_autoptr (SafeguardExtract) extract
      = cells != NULL ? safeguard_extract_read_sheet (self->name, cells, FALSE, error) : NULL;

  if (extract == NULL)
    return FALSE;

  guint own = score (self->mapping, extract);
  /* A sheet that the mapping names is read even if it is hidden. */
  gboolean leaves_out_hidden
      = self->mapping->hidden == SAFEGUARD_HIDDEN_LEAVE_OUT && self->mapping->sheet == NULL;

  if (leaves_out_hidden && sheet->display->is_hidden)
    {
      if (own == SCORE_FITS)
        g_ptr_array_add (self->chosen->left_out, g_strdup (sheet->name));
      return TRUE;
    }
  if (own == SCORE_HAS_MOST_COLUMNS)
    g_ptr_array_add (self->chosen->incomplete, g_strdup (sheet->name));
  if (own == SCORE_FITS)
    g_ptr_array_add (self->fitting, sheet->name);
  if (own > self->best_score)
    {
      g_clear_pointer (&self->best, safeguard_extract_free);
      self->best = g_steal_pointer (&extract);
      self->best_score = own;
      g_free (self->chosen->name);
      self->chosen->name = g_strdup (sheet->name);
      g_clear_pointer (&self->chosen->display, safeguard_sheet_display_unref);
      self->chosen->display = safeguard_sheet_display_ref (sheet->display);
      g_clear_pointer (&self->chosen->formatting, safeguard_formatting_unref);
      if (sheet->formatting != NULL)
        self->chosen->formatting = safeguard_formatting_ref (sheet->formatting);
    }

  return TRUE;
}

static gboolean
is_wanted (const SafeguardFundMapping *mapping, const SafeguardSheet *sheet)
{
  g_autofree char *wanted = mapping->sheet != NULL ? safeguard_text_fold (mapping->sheet) : NULL;
  g_autofree char *own = safeguard_text_fold (sheet->name);

  return wanted == NULL || g_str_equal (wanted, own);
}

char *
safeguard_mapped_join_sheets (const GPtrArray *sheets)
{
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < MIN (sheets->len, MAX_SHEETS_NAMED); i++)
    {
      g_autofree char *quoted = g_strdup_printf ("'%s'", (const char *)sheets->pdata[i]);

      safeguard_join_append (names, i, i + 1 == sheets->len, quoted);
    }
  if (sheets->len > MAX_SHEETS_NAMED)
    g_string_append_printf (names, " and %u more", sheets->len - MAX_SHEETS_NAMED);

  return g_string_free (names, FALSE);
}

static void
ask_which (const char *name, const char *problem, const GPtrArray *sheets, GError **error)
{
  g_autofree char *names = safeguard_mapped_join_sheets (sheets);

  safeguard_error_set_with_remedy (
      error, SAFEGUARD_ERROR_WRONG_VALUE, &(SafeguardPlace){name, 0, 0, NULL},
      "Which sheet should be imported? Give its name as 'sheet' in the mapping.", "%s %s", problem,
      sheets->len > 0 ? names : "missing");
}

static GPtrArray *
read_old_workbook (const char *name, GBytes *bytes, GError **error)
{
  g_autoptr (GError) failure = NULL;
  GPtrArray *sheets = safeguard_xls_read (bytes, &failure);

  if (g_error_matches (failure, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE))
    g_propagate_error (error, g_steal_pointer (&failure));
  else if (sheets == NULL)
    safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_NOT_UTF8,
                                     &(SafeguardPlace){name, 0, 0, NULL},
                                     "Save it as .xlsx or CSV, and import that file.",
                                     "this old Excel workbook (.xls) cannot be read");

  return sheets;
}

SafeguardExtract *
safeguard_fund_mapping_read_workbook (const SafeguardFundMapping *self,
                                      const char *name,
                                      GBytes *bytes,
                                      SafeguardMappedSheet *chosen,
                                      GError **error)
{
  gboolean is_old = safeguard_xls_may_be (bytes);
  g_autoptr (SafeguardWorkbook) workbook
      = is_old ? NULL : safeguard_workbook_open_formatted (name, bytes, error);
  g_autoptr (GPtrArray) old = is_old ? read_old_workbook (name, bytes, error) : NULL;
  const GPtrArray *sheets = workbook != NULL ? safeguard_workbook_get_sheets (workbook) : old;
  g_autoptr (GPtrArray) all = g_ptr_array_new ();
  g_autoptr (GPtrArray) fitting = g_ptr_array_new ();
  Choice choice = {self, name, fitting, .chosen = chosen};
  gboolean is_read = sheets != NULL;

  chosen->incomplete = g_ptr_array_new_with_free_func (g_free);
  chosen->left_out = g_ptr_array_new_with_free_func (g_free);
  for (guint i = 0; is_read && i < sheets->len; i++)
    {
      SafeguardSheet *sheet = sheets->pdata[i];

      g_ptr_array_add (all, sheet->name);
      is_read = !is_wanted (self, sheet) || try_sheet (&choice, workbook, sheet, error);
    }

  g_autoptr (SafeguardExtract) best = choice.best;

  if (!is_read)
    return NULL;
  if (fitting->len == 0 && chosen->left_out->len > 0)
    ask_which (name, "the mapping leaves out hidden sheets, but only these have its columns:",
               chosen->left_out, error);
  else if (best == NULL)
    ask_which (name, "the workbook does not have the sheet to import. Its sheets are", all, error);
  else if (fitting->len > 1)
    ask_which (name, "several sheets have the mapping's columns:", fitting, error);
  else if (fitting->len == 1 && chosen->display->is_hidden && self->sheet == NULL
           && self->hidden == SAFEGUARD_HIDDEN_NOT_SAID)
    ask_which (name, "only a hidden sheet has the mapping's columns:", fitting, error);
  else
    return write_as_csv (self, best, error);

  return NULL;
}

void
safeguard_mapped_sheet_clear (SafeguardMappedSheet *self)
{
  g_clear_pointer (&self->name, g_free);
  g_clear_pointer (&self->display, safeguard_sheet_display_unref);
  g_clear_pointer (&self->formatting, safeguard_formatting_unref);
  g_clear_pointer (&self->incomplete, g_ptr_array_unref);
  g_clear_pointer (&self->left_out, g_ptr_array_unref);
}
