/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads a CSV file or a workbook of many records' rows. Each line of headings starts a table. */
#include "safeguard-row-file-internal.h"

#include <glib/gstdio.h>

#include "feed/safeguard-feed-private.h"
#include "safeguard-cell-private.h"
#include "safeguard-file-whole-private.h"
#include "safeguard-heading-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-typed-pounds-private.h"
#include "safeguard-xls-private.h"

#define DIGITS "0123456789"
/* No event has this field, so the row is rejected, and the rest of it is searched for danger. */
#define UNREADABLE "unreadable-cells"

static constexpr gsize SAMPLE_BYTES = 64 * 1024;
static constexpr guint SAMPLE_LINES = 100;

static const char *const required[N_REQUIRED] = {"record", "id", "type", "at"};

/* --- headings */

/* (transfer full) */
static char *
read_heading (const SafeguardExtractRow *row, guint column)
{
  SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, column));
  /* Where files were joined, a byte order mark can hide the quotation marks from the parser. */
  gsize quotes = cell.length >= 2 && cell.text[0] == '"' && cell.text[cell.length - 1] == '"';
  g_autofree char *text = g_strndup (cell.text + quotes, cell.length - 2 * quotes);

  return g_str_has_prefix (text, "x-") ? g_steal_pointer (&text) : safeguard_name_to_id (text);
}

/* Returns how many of the required headings @row has. */
static guint
find_headings (const SafeguardExtractRow *row, guint *columns)
{
  guint found = 0;

  for (guint i = 0; i < row->n_held; i++)
    {
      g_autofree char *name = read_heading (row, i);

      for (SafeguardRowFileColumn column = 0; column < N_REQUIRED; column++)
        if (g_str_equal (name, required[column]))
          {
            found |= 1u << column;
            columns[column] = i;
          }
    }

  return (guint)__builtin_popcount (found);
}

static guint
fit_headings (const SafeguardExtractRow *row, gpointer data)
{
  return find_headings (row, (guint[N_REQUIRED]){0}) == N_REQUIRED ? SAFEGUARD_HEADING_FITS_WHOLLY
                                                                   : 0;
}

static guint
fit_delimiter (const SafeguardExtract *extract, gpointer data)
{
  return safeguard_heading_find (extract, 0, fit_headings, NULL) >= 0;
}

static void
end_table (SafeguardRowFileReader *self)
{
  SafeguardRowFileTable *table = &self->table;

  for (guint i = 0; table->names != NULL && !(self->sheet != NULL && self->sheet->is_hidden)
                    && i < table->names->len;
       i++)
    {
      const char *name = table->names->pdata[i];
      guint n_before = GPOINTER_TO_UINT (g_hash_table_lookup (self->whole->columns, name));

      if (*name != '\0')
        g_hash_table_insert (self->whole->columns, g_strdup (name),
                             GUINT_TO_POINTER (n_before + table->n_values[i]));
    }
  g_clear_pointer (&table->names, g_ptr_array_unref);
  g_clear_pointer (&table->types, g_hash_table_unref);
  g_free (table->n_values);
  *table = (SafeguardRowFileTable){NULL};
}

/* Some programs end every line but the headings with a delimiter. */
static guint
find_width (const SafeguardRowFileReader *self, const SafeguardExtractRow *headings)
{
  guint n_lines = 0, least = G_MAXUINT;

  for (guint i = 0; i < safeguard_extract_get_n_rows (self->extract) && n_lines < SAMPLE_LINES; i++)
    {
      const SafeguardExtractRow *row = safeguard_extract_get_row (self->extract, i);

      if (row->line <= headings->line || row->n_held < N_REQUIRED)
        continue;
      least = MIN (least, row->n_fields);
      n_lines += row->n_held <= headings->n_held;
    }

  return n_lines > 1 ? MAX (least, headings->n_fields) : headings->n_fields;
}

static gboolean
begin_table (SafeguardRowFileReader *self, const SafeguardExtractRow *row, GError **error)
{
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);
  SafeguardRowFileTable *table = &self->table;

  end_table (self);
  *table = (SafeguardRowFileTable){
      .names = g_ptr_array_new_with_free_func (g_free),
      .types = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free),
      .n_values = g_new0 (guint, row->n_held),
      .width = find_width (self, row)};
  find_headings (row, table->columns);
  self->has_table = TRUE;
  for (guint i = 0; i < row->n_held; i++)
    {
      char *name = read_heading (row, i);

      /* pandas gives this heading to an index that it has read back. */
      if (g_str_has_prefix (name, "unnamed:-"))
        *name = '\0';
      g_ptr_array_add (table->names, name);
      if (*name == '\0' || g_hash_table_add (seen, name))
        continue;
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_DUPLICATE_KEY,
                                       &(SafeguardPlace){self->name, row->line},
                                       "Give each column its own heading.",
                                       "column %u has the same heading as an earlier one", i + 1);
      return FALSE;
    }

  return TRUE;
}

/* --- types of event */

/* (transfer full) */
static SafeguardFields *
find_fields (const SafeguardRowFileReader *self, const char *type)
{
  return *type != '\0' ? safeguard_area_record_get_fields (self->trial, type, NULL) : NULL;
}

/* @fields and @facts may be NULL. */
static SafeguardRowCellUse
find_use (const char *name, const SafeguardFields *fields, const SafeguardFields *facts)
{
  static const struct
  {
    const char *name;
    SafeguardRowCellUse use;
  } general[] = {
      {"record", SAFEGUARD_ROW_CELL_ID},
      {"id", SAFEGUARD_ROW_CELL_ID},
      {"type", SAFEGUARD_ROW_CELL_WORD},
      {"at", SAFEGUARD_ROW_CELL_DATE},
      {"recorded", SAFEGUARD_ROW_CELL_DATE},
      {"sequence", SAFEGUARD_ROW_CELL_WORD},
      {SAFEGUARD_FIELD_TIME, SAFEGUARD_ROW_CELL_TIME},
      {SAFEGUARD_FIELD_NAME_POUNDS, SAFEGUARD_ROW_CELL_NUMBER},
  };

  for (guint i = 0; i < G_N_ELEMENTS (general); i++)
    if (g_str_equal (name, general[i].name))
      return general[i].use;

  const SafeguardField *field = fields != NULL ? safeguard_fields_find (fields, name) : NULL;

  /* A fact can still count in a row that is rejected. */
  if (field == NULL && facts != NULL)
    field = safeguard_fields_find (facts, name);

  return field != NULL ? safeguard_field_get_cell_use (field) : SAFEGUARD_ROW_CELL_PROSE;
}

const SafeguardRowFileType *
safeguard_row_file_find_type (SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  const SafeguardRowFileTable *table = &self->table;

  safeguard_row_cells_read (&self->cells, row, table->columns[TYPE], SAFEGUARD_ROW_CELL_WORD,
                            self->cell);

  SafeguardRowFileType *type = g_hash_table_lookup (table->types, self->cell->str);

  if (type != NULL)
    return type;

  g_autoptr (SafeguardFields) fields = find_fields (self, self->cell->str);
  /* All the unknown types are read in the same way. */
  const char *key = fields != NULL ? self->cell->str : "";

  if ((type = g_hash_table_lookup (table->types, key)) != NULL)
    return type;

  g_autoptr (SafeguardFields) facts = find_fields (self, SAFEGUARD_EVENT_FACTS);

  type = g_malloc (sizeof *type + table->names->len * sizeof *type->uses);
  type->is_known = fields != NULL;
  for (guint i = 0; i < table->names->len; i++)
    type->uses[i] = find_use (table->names->pdata[i], fields, facts);
  g_hash_table_insert (table->types, g_strdup (key), type);

  return type;
}

/* --- recognising a line */

gboolean
safeguard_row_file_has_date (const SafeguardExtractRow *row, guint column)
{
  SafeguardCell cell = safeguard_cell_read (safeguard_extract_field (row, column));
  SafeguardDayNumber day;

  return safeguard_cell_read_day (cell.text, cell.length, FALSE, &day)
         || safeguard_cell_read_day (cell.text, cell.length, TRUE, &day);
}

/* For a line with no headings above it. */
static gboolean
looks_like_row (const SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  gboolean has_date = FALSE, has_type = FALSE;

  for (guint i = 0; row->n_held >= N_REQUIRED && !has_date && i < row->n_held; i++)
    has_date = safeguard_row_file_has_date (row, i);
  for (guint i = 0; has_date && !has_type && i < row->n_held; i++)
    {
      g_autoptr (SafeguardFields) fields = find_fields (self, row->held[i]);

      has_type = fields != NULL;
    }

  return has_type;
}

/* An empty line, or the dashes that sqlcmd puts below its headings. */
static gboolean
is_blank (const SafeguardExtractRow *row)
{
  for (guint i = 0; i < row->n_held; i++)
    if (row->held[i][strspn (row->held[i], "-+ ")] != '\0'
        && safeguard_cell_read (row->held[i]).length > 0)
      return FALSE;

  return row->fault == NULL;
}

/* Reads a database's count of its rows, such as "(5 rows affected)". */
static gboolean
read_footer (const SafeguardExtractRow *row, guint64 *count)
{
  static const char *const endings[]
      = {" rows affected)", " row affected)",  " row(s) affected)", " rows)",
         " row)",           " rows selected.", " row selected.",    NULL};
  const char *text = row->n_held == 1 ? row->held[0] + (row->held[0][0] == '(') : "";
  gsize n_digits = strspn (text, DIGITS);

  *count = g_ascii_strtoull (text, NULL, 10);

  return n_digits > 0 && g_strv_contains (endings, text + n_digits);
}

/* --- rows */

/* pandas and R number the rows in a first column that has no heading. */
static gboolean
is_index (const SafeguardRowFileReader *self, guint column)
{
  return column < self->table.columns[RECORD]
         && self->cell->str[strspn (self->cell->str, DIGITS)] == '\0';
}

/* A note can say only "None", but a failed join puts such a word in every row. */
static gboolean
is_missing_text (SafeguardRowCellUse use, const char *text)
{
  return (use == SAFEGUARD_ROW_CELL_NOTE || use == SAFEGUARD_ROW_CELL_PROSE)
         && safeguard_feed_is_missing_mark (text);
}

static gboolean
is_prose (const SafeguardRowFileReader *self, const SafeguardRowFileType *type, guint column)
{
  return column < self->table.names->len
         && (type->uses[column] == SAFEGUARD_ROW_CELL_PROSE
             || type->uses[column] == SAFEGUARD_ROW_CELL_NOTE);
}

/* An unquoted comma moves every later cell. Returns the first cell that may have had one, or
 * G_MAXUINT if no value can have moved. */
static guint
find_split (const SafeguardRowFileReader *self,
            const SafeguardExtractRow *row,
            const SafeguardRowFileType *type)
{
  const SafeguardRowFileTable *table = &self->table;

  if (self->sheet != NULL || row->n_fields <= table->width)
    return G_MAXUINT;
  for (guint i = 0; i < MIN (row->n_held, table->names->len); i++)
    if (*row->held[i] != '\0' && *(const char *)table->names->pdata[i] != '\0'
        && (is_prose (self, type, i) || type->uses[i] == SAFEGUARD_ROW_CELL_NUMBER
            || type->uses[i] == SAFEGUARD_ROW_CELL_PENCE
            || (type->uses[i] == SAFEGUARD_ROW_CELL_WORD && i != table->columns[TYPE])))
      return i + 1 < row->n_held ? i : G_MAXUINT;

  return G_MAXUINT;
}

static gboolean
moves_required (const SafeguardRowFileTable *table, guint split)
{
  for (SafeguardRowFileColumn column = 0; column < N_REQUIRED; column++)
    if (table->columns[column] >= split)
      return TRUE;

  return FALSE;
}

/* The row as a JSON object. @bad_column gets the first, from 1, whose cell cannot be used.
 * (transfer full) */
static char *
write_row (SafeguardRowFileReader *self,
           const SafeguardExtractRow *row,
           const SafeguardRowFileType *type,
           guint split,
           guint *bad_column)
{
  const SafeguardRowFileTable *table = &self->table;
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
  g_autoptr (GString) unreadable = NULL;

  safeguard_json_begin_object (json);
  for (guint i = 0; i < row->n_held; i++)
    {
      if (*row->held[i] == '\0' || i == table->columns[RECORD])
        continue;

      const char *name = i < MIN (table->names->len, split) ? table->names->pdata[i] : "";
      gboolean is_read = safeguard_row_cells_read (
          &self->cells, row, i, *name != '\0' ? type->uses[i] : SAFEGUARD_ROW_CELL_PROSE,
          self->cell);

      if (self->cell->len == 0 || (*name == '\0' && is_index (self, i)))
        continue;
      if (is_read && *name != '\0' && !g_str_equal (name, UNREADABLE))
        {
          safeguard_json_add_text (json, name, self->cell->str);
          table->n_values[i] += !is_missing_text (type->uses[i], self->cell->str);
          continue;
        }
      if (unreadable == NULL)
        {
          unreadable = g_string_new (NULL);
          *bad_column = i + 1;
        }
      g_string_append_printf (unreadable, " %s.", self->cell->str);
    }
  if (unreadable != NULL)
    safeguard_json_add_text (json, UNREADABLE, unreadable->str);
  safeguard_json_end_object (json);

  return safeguard_json_to_text (json);
}

/* Returns NULL if the cell is empty or cannot be read. (transfer full) */
static char *
read_id (SafeguardRowFileReader *self,
         const SafeguardExtractRow *row,
         SafeguardRowFileColumn column)
{
  return safeguard_row_cells_read (&self->cells, row, self->table.columns[column],
                                   SAFEGUARD_ROW_CELL_ID, self->cell)
                 && self->cell->len > 0
             ? g_strdup (self->cell->str)
             : NULL;
}

static void
explain_cell (SafeguardRowFileReader *self,
              SafeguardSourceRecord *record,
              const SafeguardExtractRow *row,
              guint column,
              gboolean is_split)
{
  const GPtrArray *names = self->table.names;
  gboolean has_heading = column <= names->len && *(const char *)names->pdata[column - 1] != '\0';
  g_autofree char *place = safeguard_row_file_name_line (self, row->line);
  g_autofree char *id = read_id (self, row, ID);

  if (id != NULL && is_split)
    safeguard_source_record_explain (record, id,
                                     g_strdup_printf ("in %s, " TOO_MANY_CELLS ".", place));
  else if (id != NULL)
    safeguard_source_record_explain (
        record, id,
        g_strdup_printf ("in %s, column %u %s.", place, column,
                         has_heading ? "has an error or a formula with no result. Give its value"
                                     : "has a value but no heading. Give it one, or put text that "
                                       "has commas in quotation marks"));
}

/* Some programs leave out the empty cells at the end of every line. */
static gboolean
is_cut (const SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  const SafeguardRowFileTable *table = &self->table;

  return row->fault != NULL || (row->n_fields < table->names->len && table->n_short == 0)
         || (row->n_fields <= table->columns[AT] + 1
             && !safeguard_row_file_has_date (row, table->columns[AT]));
}

/* An unquoted line break in a note ends its line there. */
static gboolean
ends_in_note (const SafeguardRowFileReader *self,
              const SafeguardExtractRow *row,
              const SafeguardRowFileType *type)
{
  const GPtrArray *names = self->table.names;
  guint last = row->n_fields - 1;

  return row->n_fields > self->table.width
         || (is_prose (self, type, last)
             && (row->n_fields < names->len
                 || (row->n_held == row->n_fields
                     && !g_str_has_prefix (names->pdata[last], "x-"))));
}

static void
add_row (SafeguardRowFileReader *self, const SafeguardExtractRow *row, gboolean is_last)
{
  SafeguardRowFileTable *table = &self->table;
  const SafeguardRowFileType *type = safeguard_row_file_find_type (self, row);
  g_autofree char *id = read_id (self, row, RECORD);
  guint n_ambiguous = self->cells.n_ambiguous;
  guint n_swallowed = safeguard_row_file_count_swallowed (self, row);
  guint split = find_split (self, row, type), n_rows = self->whole->n_rows;

  table->n_lines++;
  if (is_last && self->has_open_end && is_cut (self, row))
    {
      safeguard_row_file_add_stray (self, row, "it is incomplete");
      safeguard_hold_reasons_add (self->source->faults, "cut",
                                  "the file ends in the middle of line %u", row->line);
    }
  else if (row->fault != NULL)
    safeguard_row_file_add_stray (self, row, row->fault);
  /* A correct note that ends with a copy of a row has the same bytes, so the night goes on. */
  else if (n_swallowed == 1)
    safeguard_row_file_add_stray (self, row,
                                  "its quotation marks take in a line that may be another row");
  else if (n_swallowed > 1)
    {
      safeguard_row_file_add_stray (self, row, "a quotation mark is not closed");
      safeguard_hold_reasons_add (self->source->faults, "unread",
                                  "line %u opens a quotation mark that takes in other rows",
                                  row->line);
    }
  else if (!type->is_known && !safeguard_row_file_has_date (row, table->columns[AT]))
    safeguard_row_file_add_stray (
        self, row,
        "it has no known type and no date. If it is part of a note, export notes in "
        "quotation marks");
  else if (!type->is_known && table->may_continue && id != NULL
           && !g_hash_table_contains (self->source->by_id, id))
    safeguard_row_file_add_stray (
        self, row,
        "it has no known type. If it is part of a note, export notes in quotation marks");
  else if (moves_required (table, split))
    safeguard_row_file_add_stray (self, row, TOO_MANY_CELLS);
  else if (id == NULL)
    safeguard_row_file_add_stray (self, row, "it has no readable 'record'");
  else
    {
      guint bad_column = 0;
      g_autofree char *text = write_row (self, row, type, split, &bad_column);
      SafeguardSourceRecord *record = safeguard_source_add_row (self->source, id, text);

      if (bad_column != 0)
        explain_cell (self, record, row, bad_column, split != G_MAXUINT);
      if (split != G_MAXUINT)
        safeguard_row_file_check_moved_answers (self, row, type, split);
      record->has_ambiguous_date |= self->cells.n_ambiguous > n_ambiguous;
      table->n_short += row->n_fields < table->names->len;
      self->whole->n_rows++;
    }
  if (n_swallowed > 0)
    safeguard_row_file_add_swallowed (self, row);
  table->may_continue
      = self->sheet == NULL && (self->whole->n_rows == n_rows || ends_in_note (self, row, type));
}

/* Most lines fit the table and have a date, so they cannot be headings. */
static guint
count_headings (const SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  return self->table.names != NULL && row->n_held <= self->table.names->len
                 && g_ascii_isdigit (*safeguard_extract_field (row, self->table.columns[AT]))
             ? 0
             : find_headings (row, (guint[N_REQUIRED]){0});
}

static gboolean
read_line (SafeguardRowFileReader *self,
           const SafeguardExtractRow *row,
           gboolean is_last,
           GError **error)
{
  guint n_headings = count_headings (self, row);
  guint64 count;

  if (n_headings == N_REQUIRED)
    return begin_table (self, row, error);
  /* The lines below incomplete headings must not be read under the earlier ones. */
  if (n_headings == N_REQUIRED - 1 && self->table.names != NULL)
    {
      safeguard_row_file_add_unread (self, row);
      end_table (self);
    }
  else if (is_blank (row))
    return TRUE;
  else if (self->table.names == NULL)
    {
      if (looks_like_row (self, row))
        safeguard_row_file_add_unread (self, row);
    }
  else if (self->sheet != NULL && self->sheet->is_hidden)
    safeguard_row_file_add_unread (self, row);
  else if (!read_footer (row, &count))
    add_row (self, row, is_last);
  else if (count > self->table.n_lines)
    safeguard_hold_reasons_add (self->source->faults, "cut",
                                "line %u counts %" G_GUINT64_FORMAT " rows, but its table has %u",
                                row->line, count, self->table.n_lines);

  return TRUE;
}

static void
report_unread (SafeguardRowFileReader *self)
{
  g_autofree char *place = safeguard_row_file_name_line (self, self->first_unread);

  if (self->sheet != NULL && self->sheet->is_hidden)
    safeguard_hold_reasons_add (self->source->faults, "unread",
                                "the sheet '%s' has rows, but it is hidden", self->sheet->name);
  else
    safeguard_hold_reasons_add (
        self->source->faults, "unread",
        "the rows from %s lack the headings 'record', 'id', 'type' and 'at'", place);
}

static gboolean
read_lines (SafeguardRowFileReader *self, SafeguardExtract *extract, GError **error)
{
  gboolean is_read = TRUE;
  gsize length;

  safeguard_extract_get_text (extract, &length);
  self->extract = extract;
  self->first_unread = 0;
  for (guint n; is_read && (n = safeguard_extract_get_n_rows (extract)) > 0;)
    {
      gboolean has_end = safeguard_extract_get_read (extract) == length;

      for (guint i = 0; is_read && i < n; i++)
        is_read = read_line (self, safeguard_extract_get_row (extract, i), has_end && i + 1 == n,
                             error);
      is_read = is_read && safeguard_extract_read_on (extract, error);
    }
  end_table (self);
  if (self->first_unread != 0)
    report_unread (self);

  return is_read;
}

/* --- files */

static gboolean
read_text (SafeguardRowFileReader *self, GBytes *bytes, GError **error)
{
  g_autoptr (GBytes) decoded = safeguard_extract_decode (self->name, bytes, "UTF-8", error);
  gsize length = 0;
  const char *text = decoded != NULL ? g_bytes_get_data (decoded, &length) : NULL;

  if (length == 0)
    return decoded != NULL;

  char delimiter = safeguard_delimiter_find (text, MIN (length, SAMPLE_BYTES), fit_delimiter, NULL);
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read_part (
      self->name, decoded, "UTF-8", delimiter != '\0' ? delimiter : ',', error);

  self->has_open_end = strchr ("\r\n", text[length - 1]) == NULL;

  return extract != NULL && read_lines (self, extract, error);
}

static gboolean
read_workbook (SafeguardRowFileReader *self, GBytes *bytes, GError **error)
{
  gboolean is_old = safeguard_xls_may_be (bytes);
  g_autoptr (SafeguardWorkbook) workbook
      = is_old ? NULL : safeguard_workbook_open_with_lines (self->name, bytes, error);
  g_autoptr (GPtrArray) old = is_old ? safeguard_xls_read (bytes, error) : NULL;
  const GPtrArray *sheets = workbook != NULL ? safeguard_workbook_get_sheets (workbook) : old;

  if (workbook != NULL)
    self->cells.day_0 = safeguard_workbook_get_day_0 (workbook);
  for (guint i = 0; sheets != NULL && i < sheets->len; i++)
    {
      const SafeguardSheet *sheet = self->sheet = sheets->pdata[i];
      g_autoptr (GBytes) cells = is_old ? g_bytes_ref (sheet->cells)
                                        : safeguard_workbook_read_sheet (workbook, sheet, error);
      g_autoptr (SafeguardExtract) extract
          = cells != NULL ? safeguard_extract_read_sheet (self->name, cells, TRUE, error) : NULL;
      gboolean is_empty = extract == NULL || safeguard_extract_get_n_rows (extract) == 0;
      gboolean had_table = self->has_table;

      self->has_table = FALSE;
      if (extract == NULL || !read_lines (self, extract, error))
        return FALSE;
      if (!is_empty && (sheet->is_hidden || !self->has_table))
        g_ptr_array_add (self->source->unread_sheets, g_strdup (sheet->name));
      self->has_table |= had_table;
    }

  return sheets != NULL;
}

/* Reads the dates in the source's order. @cells gets what they show. */
static gboolean
read_file (SafeguardRowFileReader self, GBytes *bytes, SafeguardRowCells *cells, GError **error)
{
  g_autoptr (GString) cell = self.cell = g_string_new (NULL);

  self.whole = self.source->row_table = safeguard_source_add_table (self.source, "the file");
  self.cells = (SafeguardRowCells){self.source->date_order == SAFEGUARD_DATES_MONTH_FIRST,
                                   safeguard_cell_find_day_0 (FALSE)};

  gboolean is_read = safeguard_workbook_may_be (bytes) || safeguard_xls_may_be (bytes)
                         ? read_workbook (&self, bytes, error)
                         : read_text (&self, bytes, error);
  guint n_strays = self.source->strays->len, n_lines = n_strays + self.whole->n_rows;

  g_clear_pointer (&self.danger_words, safeguard_vocabulary_unref);
  *cells = self.cells;
  if (self.source->faults->len == 0 && safeguard_rows_are_many (n_strays, n_lines))
    safeguard_hold_reasons_add (self.source->faults, "unread",
                                "%u of the file's %u lines cannot be read", n_strays, n_lines);
  if (is_read && !self.has_table)
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_UNKNOWN_COLUMN, &(SafeguardPlace){self.name},
        "Give each row those columns, and one for each field. No record was changed.",
        "the file has no table with the headings 'record', 'id', 'type' and 'at'");

  return is_read && self.has_table;
}

gboolean
safeguard_row_file_read_bytes (SafeguardSource *source,
                               SafeguardAreaRecord *trial,
                               const char *name,
                               GBytes *bytes,
                               GError **error)
{
  const SafeguardRowFileReader reader = {.source = source, .trial = trial, .name = name};
  SafeguardRowCells cells;

  if (!read_file (reader, bytes, &cells, error))
    return FALSE;
  if (cells.day_first_line != 0 && cells.month_first_line != 0)
    {
      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_IMPOSSIBLE_DATE, &(SafeguardPlace){name, cells.month_first_line},
          "Write every date in one way, such as 2026-04-14. No record was changed.",
          "this line has a date with the month first, but line %u has the day first",
          cells.day_first_line);
      return FALSE;
    }

  gboolean is_shown = cells.day_first_line != 0 || cells.month_first_line != 0;
  gboolean is_month_first = is_shown ? cells.month_first_line != 0 : cells.is_month_first;
  SafeguardDateOrder order
      = is_month_first ? SAFEGUARD_DATES_MONTH_FIRST : SAFEGUARD_DATES_DAY_FIRST;

  if (is_month_first != cells.is_month_first)
    {
      safeguard_source_clear (source);
      safeguard_source_init (source, order);
      if (!read_file (reader, bytes, &cells, error))
        return FALSE;
    }
  if (is_shown || cells.n_ambiguous > 0)
    source->date_order = order;
  source->is_date_order_shown = is_shown;
  source->digest = g_compute_checksum_for_bytes (G_CHECKSUM_MD5, bytes);

  return TRUE;
}

gboolean
safeguard_row_file_read (const SafeguardFolderSync *options,
                         SafeguardSource *source,
                         GError **error)
{
  g_autofree char *name = g_filename_display_name (options->file);
  g_autoptr (SafeguardAreaRecord) trial
      = safeguard_area_create (options->area, options->kind, "trial", error);
  g_autoptr (GBytes) bytes
      = trial != NULL
            ? safeguard_file_read_whole (options->file, SAFEGUARD_EXTRACT_MAX_BYTES, NULL, error)
            : NULL;
  GStatBuf about;

  if (bytes == NULL || !safeguard_row_file_read_bytes (source, trial, name, bytes, error))
    return FALSE;
  source->exported = g_stat (options->file, &about) == 0 ? about.st_mtime : 0;

  return TRUE;
}
