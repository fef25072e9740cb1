/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads files into sheets of strings, and the text outside their tables. */
#include "safeguard-office-formats-private.h"

#include "safeguard-cell-private.h"
#include "safeguard-heading-private.h"
#include "safeguard-markup-private.h"
#include "safeguard-office-report-files-private.h"
#include "safeguard-office-unreadable-private.h"
#include "safeguard-seal-private.h"
#include "safeguard-timescale-rule-private.h"
#include "safeguard-xls-private.h"

#include <string.h>

/* How much of a file is sampled to find its delimiter. */
#define START_BYTES 65536
#define N_YEARS 128

void
safeguard_office_sheet_free (SafeguardOfficeSheet *sheet)
{
  g_array_unref (sheet->rows);
  g_array_unref (sheet->struck_rows);
  g_ptr_array_unref (sheet->notes);
  g_hash_table_unref (sheet->legend);
  g_hash_table_unref (sheet->held);
  g_hash_table_unref (sheet->times);
  g_clear_pointer (&sheet->formatting, safeguard_formatting_unref);
  g_clear_pointer (&sheet->display, safeguard_sheet_display_unref);
  g_free (sheet);
}

static const char *
read_cell (SafeguardOffice *self,
           SafeguardOfficeSheet *sheet,
           const SafeguardExtractRow *row,
           guint column,
           SafeguardCellPlace at)
{
  const char *field = safeguard_extract_field (row, column);

  if (*field == '\0')
    return "";

  SafeguardCellValue value = safeguard_extract_value (row, column);
  SafeguardCell cell = safeguard_cell_read (field);

  if (cell.text > field + 1)
    safeguard_office_set_trait (self, sheet, at.row, column, SAFEGUARD_TRAIT_INDENT,
                                (guint)(cell.text - field));
  /* A CSV file has no types, so its errors are known by their text. */
  if (value.type == SAFEGUARD_CELL_TYPE_UNREADABLE || cell.kind != SAFEGUARD_CELL_SAYS
      || (cell.length == 0 && *cell.text == '#'))
    safeguard_office_set_trait (self, sheet, at.row, column, SAFEGUARD_TRAIT_UNREADABLE, TRUE);
  if (value.day != 0)
    {
      guint year, month, day;

      safeguard_day_number_to_ymd (value.day, &year, &month, &day);
      /* A 4 in a cell that is formatted as a date is read as 4 January 1900. */
      if (year == 1900 && month <= 2)
        return safeguard_office_print (self, "%u", (month - 1) * 31 + day);
      if (value.type == SAFEGUARD_CELL_TYPE_MONTH)
        return safeguard_office_print (self, "%.3s %u", safeguard_months[month - 1], year);

      const char *text = safeguard_office_print (self, "%04u-%02u-%02u", year, month, day);

      if (value.seconds >= 60)
        {
          text = g_string_chunk_insert (self->texts, text);
          g_hash_table_insert (sheet->times, (gpointer)text, GUINT_TO_POINTER (value.seconds / 60));
        }
      safeguard_office_hold_day (sheet->held, text, value.day);
      return text;
    }
  /* A CSV file has no formulas, so a leading sign was typed. */
  if (cell.kind == SAFEGUARD_CELL_NOT_CALCULATED && !row->has_types)
    return g_string_chunk_insert (self->texts, field);
  if (cell.kind != SAFEGUARD_CELL_SAYS)
    {
      safeguard_office_report_lost_cell (
          self, at, FALSE, "this formula has no value, so the cell is treated as empty");
      return "";
    }
  /* Among figures "n/a" is not the same as nothing. */
  if (cell.length == 0 && strchr (field, '#') == NULL
      && safeguard_office_says ("not-collected", field))
    return "n/a";
  if (cell.length == 0 && *cell.text == '-')
    return safeguard_office_dash;

  return cell.length > 0 ? g_string_chunk_insert_len (self->texts, cell.text, (gssize)cell.length)
                         : "";
}

/* Returns the row at @position among those that @extract has in memory, and reads on when these run
 * out. Returns NULL at the end, or after setting the refusal. */
static const SafeguardExtractRow *
next_row (SafeguardOffice *self, SafeguardExtract *extract, guint *position)
{
  if (self->refusal != NULL)
    return NULL;
  if (*position == safeguard_extract_get_n_rows (extract))
    {
      *position = 0;
      if (!safeguard_extract_read_on (extract, &self->refusal)
          || safeguard_extract_get_n_rows (extract) == 0)
        return NULL;
    }

  return safeguard_extract_get_row (extract, (*position)++);
}

SafeguardOfficeSheet *
safeguard_office_new_sheet (SafeguardOffice *self, SafeguardCellPlace at, gboolean is_alone)
{
  SafeguardOfficeSheet *sheet = g_new (SafeguardOfficeSheet, 1);
  g_autofree char *stem = g_path_get_basename (at.file);
  char *ending = strrchr (stem, '.');

  if (ending != NULL)
    *ending = '\0';
  *sheet = (SafeguardOfficeSheet){at.file,
                                  at.sheet,
                                  safeguard_office_print (self, "%s", stem),
                                  is_alone,
                                  FALSE,
                                  g_array_new (FALSE, FALSE, sizeof (SafeguardOfficeRow)),
                                  g_ptr_array_new (),
                                  g_hash_table_new (NULL, NULL),
                                  g_hash_table_new (NULL, NULL),
                                  .times = g_hash_table_new (NULL, NULL)};
  sheet->struck_rows = g_array_new (FALSE, FALSE, sizeof (SafeguardOfficeRow));
  g_ptr_array_add (self->sheets, sheet);

  return sheet;
}

/* The CSV parser drops the spaces before a field, so they are counted in the row's own line. */
static guint
measure_indent (const SafeguardExtract *extract, const SafeguardExtractRow *row)
{
  gsize length;
  const char *text = safeguard_extract_get_text (extract, &length);
  gsize at = row->has_types ? 0 : MIN (row->below, length);
  guint indent = 0;

  while (at > 0 && (text[at - 1] == '\n' || text[at - 1] == '\r'))
    at--;
  for (; at > 0 && text[at - 1] != '\n' && text[at - 1] != '\r'; at--)
    indent = text[at - 1] == ' ' ? indent + 1 : 0;

  return indent;
}

static SafeguardOfficeSheet *
add_sheet (SafeguardOffice *self,
           SafeguardCellPlace at,
           SafeguardExtract *extract,
           gboolean is_alone)
{
  SafeguardOfficeSheet *sheet = safeguard_office_new_sheet (self, at, is_alone);
  guint next_line = 1, position = 0;
  const SafeguardExtractRow *from;

  while ((from = next_row (self, extract, &position)) != NULL)
    {
      guint n_held = MIN (from->n_held, SAFEGUARD_OFFICE_MAX_COLUMNS);

      /* Rows are counted as a spreadsheet shows them, however many lines a cell has. */
      at.row += 1 + (from->line > next_line ? from->line - next_line : 0);
      at.column = 0;
      next_line = from->line + MAX (from->n_lines, 1);
      if (from->fault != NULL)
        {
          safeguard_office_warn (
              self, at, safeguard_office_print (self, "this row is left out: %s", from->fault));
          continue;
        }
      if (n_held < from->n_held)
        safeguard_office_remark (
            self, SAFEGUARD_YEAR_REMARK_FAULT, (SafeguardCellPlace){at.file, at.sheet},
            "only the first %d columns are read", SAFEGUARD_OFFICE_MAX_COLUMNS);
      self->n_cells += n_held;
      if (self->n_cells > SAFEGUARD_OFFICE_MAX_CELLS)
        safeguard_office_refuse (self, at.file, "cells", SAFEGUARD_OFFICE_MAX_CELLS);

      SafeguardOfficeRow row = {at.row, 0, safeguard_office_new_cells (self, n_held), ""};
      guint indent = measure_indent (extract, from);

      if (indent > 1)
        safeguard_office_set_trait (self, sheet, at.row, 0, SAFEGUARD_TRAIT_INDENT, indent);
      for (at.column = 1; at.column <= n_held; at.column++)
        {
          row.cells[at.column - 1] = read_cell (self, sheet, from, at.column - 1, at);
          if (*row.cells[at.column - 1] != '\0'
              || (row.n_cells > 0 && row.cells[at.column - 1] == safeguard_office_dash))
            row.n_cells = at.column;
        }
      if (row.n_cells > 0)
        g_array_append_val (sheet->rows, row);
    }
  safeguard_office_unify_ticks (self, sheet);

  return sheet;
}

static void
report_failure (SafeguardOffice *self, SafeguardCellPlace at, const GError *error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error);

  if (g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE) && self->refusal == NULL)
    self->refusal = g_error_copy (error);
  safeguard_office_omit (self, at, TRUE,
                         safeguard_office_print (self, "the file cannot be read: %s",
                                                 issue != NULL ? safeguard_issue_get_message (issue)
                                                               : error->message));
}

static int
compare_ranges (gconstpointer one, gconstpointer other)
{
  const SafeguardCellRange *a = one, *b = other;

  return (a->top > b->top) - (a->top < b->top);
}

SafeguardOfficeSheet *
safeguard_office_add_packed_sheet (SafeguardOffice *self,
                                   const char *file,
                                   const SafeguardSheet *from,
                                   GBytes *cells,
                                   gboolean is_alone)
{
  SafeguardCellPlace at = {file, safeguard_office_keep (self, from->name)};
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read_sheet (file, cells, TRUE, &error);

  if (extract == NULL)
    {
      report_failure (self, at, error);
      return NULL;
    }

  SafeguardOfficeSheet *sheet = add_sheet (self, at, extract, is_alone);

  if (from->display != NULL)
    sheet->display = safeguard_sheet_display_ref (from->display);
  if (from->formatting != NULL)
    {
      sheet->formatting = safeguard_formatting_ref (from->formatting);
      g_array_sort (sheet->formatting->merged, compare_ranges);
      safeguard_office_leave_out_struck_rows (self, sheet);
    }

  return sheet;
}

static void
omit_hidden_sheet (SafeguardOffice *self, const char *file, const SafeguardSheet *sheet)
{
  /* The blank workbook keeps its drop-down lists on a hidden sheet of this name. */
  if (strcmp (sheet->name, "Choices") != 0)
    safeguard_office_omit (self,
                           (SafeguardCellPlace){file, safeguard_office_keep (self, sheet->name)},
                           FALSE, "this sheet is hidden, so it is left out");
}

static gboolean
add_workbook (SafeguardOffice *self, const char *name, GBytes *bytes, GError **error)
{
  g_autoptr (SafeguardWorkbook) workbook = safeguard_workbook_open_formatted (name, bytes, error);

  if (workbook == NULL)
    return FALSE;

  const GPtrArray *sheets = safeguard_workbook_get_sheets (workbook);
  guint n_visible = 0;

  for (guint i = 0; i < sheets->len; i++)
    n_visible += !((const SafeguardSheet *)sheets->pdata[i])->is_hidden;
  for (guint i = 0; i < sheets->len && self->refusal == NULL; i++)
    {
      SafeguardSheet *sheet = sheets->pdata[i];
      SafeguardCellPlace at = {name, safeguard_office_keep (self, sheet->name)};

      if (sheet->is_hidden)
        {
          omit_hidden_sheet (self, name, sheet);
          continue;
        }
      if (sheet->display == NULL)
        sheet->display = safeguard_sheet_display_new ();

      g_autoptr (GError) cause = NULL;
      g_autoptr (GBytes) cells = safeguard_workbook_read_sheet (workbook, sheet, &cause);

      if (cells != NULL)
        safeguard_office_add_packed_sheet (self, name, sheet, cells, n_visible == 1);
      else
        report_failure (self, at, cause);
    }

  return TRUE;
}

static void
add_packed_sheets (SafeguardOffice *self, const char *name, const GPtrArray *sheets)
{
  for (guint i = 0; i < sheets->len && self->refusal == NULL; i++)
    {
      const SafeguardSheet *sheet = sheets->pdata[i];

      safeguard_office_add_packed_sheet (self, name, sheet, sheet->cells, sheets->len == 1);
    }
}

static gboolean
add_old_workbook (SafeguardOffice *self, const char *name, GBytes *bytes, GError **error)
{
  g_autoptr (GPtrArray) sheets = safeguard_xls_read (bytes, error);

  if (sheets == NULL)
    return FALSE;

  g_autoptr (GPtrArray) visible = g_ptr_array_new ();

  for (guint i = 0; i < sheets->len; i++)
    if (((const SafeguardSheet *)sheets->pdata[i])->display->is_hidden)
      omit_hidden_sheet (self, name, sheets->pdata[i]);
    else
      g_ptr_array_add (visible, sheets->pdata[i]);
  add_packed_sheets (self, name, visible);
  safeguard_office_omit (self, (SafeguardCellPlace){name}, FALSE,
                         "only its values are read. Formulas, colours and merged cells "
                         "cannot be seen in an .xls file. If it has any, save it as .xlsx");

  return TRUE;
}

/* Some systems export a web page and call it .xls. */
static gboolean
add_web_page (SafeguardOffice *self, const char *name, const char *html, GError **error)
{
  g_autoptr (SafeguardTextTables) tables = safeguard_text_tables_read_html (name, html, error);
  gboolean has_cells = FALSE;

  if (tables == NULL)
    return FALSE;
  for (guint i = 0; i < tables->sheets->len; i++)
    has_cells |= g_bytes_get_size (((const SafeguardSheet *)tables->sheets->pdata[i])->cells) > 0;
  if (has_cells)
    add_packed_sheets (self, name, tables->sheets);
  else
    safeguard_office_omit (self, (SafeguardCellPlace){name}, TRUE,
                           "this is XML or a web page without a table, so save this file as .xlsx");

  return TRUE;
}

/* An agenda or a report that libsafeguard wrote only repeats the records. */
static gboolean
add_word_document (SafeguardOffice *self, const char *name, GBytes *bytes, GError **error)
{
  if (safeguard_seal_verify (bytes) != SAFEGUARD_SEAL_NONE)
    return TRUE;

  g_autoptr (GError) cause = NULL;
  g_autoptr (SafeguardTextTables) tables = safeguard_text_tables_read_word (name, bytes, &cause);

  if (cause != NULL)
    {
      g_propagate_error (error, g_steal_pointer (&cause));
      return FALSE;
    }
  if (tables == NULL)
    return add_workbook (self, name, bytes, error);
  safeguard_office_add_minutes (self, name, tables);

  return TRUE;
}

/* Lists of names also have semicolons, so known headings count for more than the number of fields.
 */
static guint
fit_delimiter (const SafeguardExtract *extract, gpointer data)
{
  guint fit = 0;

  for (guint i = 0; i < MIN (safeguard_extract_get_n_rows (extract), SAFEGUARD_HEADING_MAX_ABOVE);
       i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (extract, i);

      if (row->fault != NULL || row->n_fields < 2)
        continue;
      fit += 2;
      if (i > 0 && row->n_fields == safeguard_extract_get_row (extract, i - 1)->n_fields)
        fit += MIN (row->n_fields, 8);
      for (guint k = 0; i < 10 && k < MIN (row->n_held, 20); k++)
        fit += safeguard_office_is_usual_heading (row->held[k]) ? 10 : 0;
    }

  return fit;
}

static gboolean
add_text (SafeguardOffice *self, const char *name, GBytes *bytes, GError **error)
{
  g_autoptr (GBytes) decoded = safeguard_extract_decode (name, bytes, "UTF-8", error);

  if (decoded == NULL)
    return FALSE;

  gsize length;
  const char *text = g_bytes_get_data (decoded, &length);

  text = text != NULL ? text : "";

  char delimiter = safeguard_delimiter_find (text, MIN (length, START_BYTES), fit_delimiter, NULL);
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read_part (
      name, decoded, "UTF-8", delimiter != '\0' ? delimiter : ',', error);

  if (extract != NULL)
    add_sheet (self, (SafeguardCellPlace){name}, extract, TRUE)->has_decimal_commas
        = delimiter != '\0' && delimiter != ',';

  return extract != NULL;
}

static gboolean
add_any (SafeguardOffice *self, const char *name, GBytes *bytes, GError **error)
{
  gsize length;
  const char *data = g_bytes_get_data (bytes, &length), *ending = strrchr (name, '.');
  gboolean is_called_xls = ending != NULL && g_ascii_strcasecmp (ending, ".xls") == 0;
  gboolean is_word = safeguard_office_is_word_file (name);

  if (safeguard_workbook_may_be (bytes))
    return (is_word ? add_word_document : add_workbook) (self, name, bytes, error);
  if (safeguard_office_is_document (name))
    {
      safeguard_office_omit (
          self, (SafeguardCellPlace){name}, safeguard_office_may_have_actions (name),
          is_word ? "this document is damaged or has a password, so it is not read"
                  : safeguard_office_explain_unread (name));
      return TRUE;
    }
  if (length >= 4 && memcmp (data, "\xd0\xcf\x11\xe0", 4) == 0
      && !safeguard_extract_is_encrypted (data, length))
    return add_old_workbook (self, name, bytes, error);

  g_autofree char *html = is_called_xls ? safeguard_markup_decode_page (bytes) : NULL;

  return html != NULL && *html == '<' ? add_web_page (self, name, html, error)
                                      : add_text (self, name, bytes, error);
}

/* A workbook often has a blank "Sheet2", but an empty "Actions" has lost its data. */
static gboolean
is_named_as_table (SafeguardOffice *self, const SafeguardOfficeSheet *sheet)
{
  const GPtrArray *kinds = safeguard_office_get_kinds ();

  for (guint i = 0; sheet->sheet != NULL && i < kinds->len; i++)
    if (safeguard_office_fits (self, sheet->sheet)[((SafeguardOfficeKind *)kinds->pdata[i])->index]
        > 0)
      return TRUE;

  return FALSE;
}

/* The file's sheets start at @first. */
static void
check_empty (SafeguardOffice *self, const char *name, guint first)
{
  guint n_blank = 0;

  for (guint i = first; i < self->sheets->len; i++)
    {
      const SafeguardOfficeSheet *sheet = self->sheets->pdata[i];

      if (sheet->rows->len > 0 || sheet->minutes != NULL)
        continue;
      if (is_named_as_table (self, sheet))
        safeguard_office_omit (self, (SafeguardCellPlace){name, sheet->sheet}, TRUE,
                               "the sheet is empty");
      else
        n_blank++;
    }
  if (n_blank > 0 && first + n_blank == self->sheets->len)
    safeguard_office_omit (self, (SafeguardCellPlace){name}, TRUE, "the file is empty");
}

void
safeguard_office_add_file (SafeguardOffice *self, const char *name, GBytes *bytes)
{
  g_autoptr (GError) error = NULL;
  guint first = self->sheets->len;

  if (add_any (self, name, bytes, &error))
    check_empty (self, name, first);
  else
    report_failure (self, (SafeguardCellPlace){name}, error);
}

static void
count_year (guint *years, guint year, guint month, guint n_cells)
{
  year -= month != 0 && month < 4 ? 1 : 0;
  if (year >= 2000 && year < 2000 + N_YEARS)
    years[year - 2000] += n_cells;
}

/* A text that may have a typed date, and how many cells have it. */
typedef struct
{
  const char *text;
  guint n_cells;
} Tally;

/* Counts a date cell's year, or any other cell in @tallies. @places gives the position of each
 * text's tally, from 1. */
static void
survey_cell (const SafeguardOfficeSheet *sheet,
             const char *text,
             GHashTable *places,
             GArray *tallies,
             guint *years)
{
  SafeguardDayNumber held = safeguard_office_get_held_day (sheet->held, text);

  if (held != 0)
    {
      guint year, month, day;

      safeguard_day_number_to_ymd (held, &year, &month, &day);
      count_year (years, year, month, 1);
    }
  else if (strpbrk (text, "0123456789") != NULL)
    {
      guint place = GPOINTER_TO_UINT (g_hash_table_lookup (places, text));

      if (place == 0)
        {
          place = g_array_append_vals (tallies, &(Tally){text}, 1)->len;
          g_hash_table_insert (places, (gpointer)text, GUINT_TO_POINTER (place));
        }
      g_array_index (tallies, Tally, place - 1).n_cells++;
    }
}

/* Counts the typed dates in a text that @n_cells have. */
static void
survey_text (const char *text, guint n_cells, guint *proofs, guint *years)
{
  g_auto (SafeguardTokens) tokens;

  safeguard_office_split_into (text, &tokens);

  SafeguardTypedDay typed;

  for (guint i = 0; i < tokens.len; i++)
    if (safeguard_office_spot_day (tokens.data, i, FALSE, &typed))
      {
        proofs[typed.proves] += n_cells;
        if (typed.year != 0 && typed.two_digits == 0)
          count_year (years, typed.year, typed.month, n_cells);
        i += typed.n_tokens - 1;
      }
}

void
safeguard_office_survey_days (SafeguardOffice *self)
{
  guint years[N_YEARS] = {0};
  guint most = 0;

  for (guint i = 0; i < self->sheets->len; i++)
    {
      SafeguardOfficeSheet *sheet = self->sheets->pdata[i];
      g_autoptr (GHashTable) places = g_hash_table_new (g_str_hash, g_str_equal);
      g_autoptr (GArray) tallies = g_array_new (FALSE, FALSE, sizeof (Tally));
      guint proofs[3] = {0};
      guint named = MAX (safeguard_office_find_year (sheet->stem),
                         safeguard_office_find_year (sheet->sheet != NULL ? sheet->sheet : ""));

      SAFEGUARD_ARRAY_FOREACH (SafeguardOfficeRow, row, sheet->rows)
        for (guint k = 0; k < row->n_cells; k++)
          {
            survey_cell (sheet, row->cells[k], places, tallies, years);
            if (named == 0 && row->number <= 3)
              named = safeguard_office_find_year (row->cells[k]);
          }
      SAFEGUARD_ARRAY_FOREACH (Tally, tally, tallies)
        survey_text (tally->text, tally->n_cells, proofs, years);
      if (named >= 2000)
        years[named - 2000]++;
      sheet->month_first = proofs[2] > proofs[1];
      if (proofs[2] > 0)
        safeguard_office_remark (
            self, proofs[1] > 0 ? SAFEGUARD_YEAR_REMARK_FAULT : SAFEGUARD_YEAR_REMARK_READ_AS,
            (SafeguardCellPlace){sheet->file, sheet->sheet}, "%sdates are read with the %s first",
            proofs[1] > 0 ? "some dates have the day first and others have the month first. Where "
                            "either is possible, "
                          : "",
            sheet->month_first ? "month" : "day");
    }
  for (guint i = 0; i < N_YEARS; i++)
    if (years[i] > 0 && years[i] >= most)
      {
        most = years[i];
        self->records->year = 2000 + i;
      }
}
