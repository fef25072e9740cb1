/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-row-file-private.h"

#include <string.h>

#include "safeguard-cell-private.h"
#include "safeguard-fields-private.h"
#include "safeguard-heading-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-json-private.h"
#include "safeguard-month-first-private.h"
#include "safeguard-xls-private.h"

#define SAMPLE_BYTES (64 * 1024)
#define DIGITS "0123456789"
/* No event has this field, so the row is rejected, and the rest of it is searched for danger. */
#define UNREADABLE "unreadable-cells"

typedef enum
{
  RECORD,
  ID,
  TYPE,
  AT,
  N_REQUIRED,
} Column;

static const char *const required[N_REQUIRED] = {"record", "id", "type", "at"};

/* One table that is being read. */
typedef struct
{
  SafeguardRowFile *file;
  GPtrArray *names; /* of the columns; an empty string if one has no heading */
  guint columns[N_REQUIRED];
  SafeguardMonthFirst month_first;
  guint n_short;             /* the rows that have fewer cells than the headings */
  SafeguardRecordRows *last; /* the record of the last row, if that row was short */
} Table;

/* --- headings */

/* (transfer full) */
static char *
read_heading (const SafeguardExtractRow *row, guint column)
{
  g_autofree char *text = g_strstrip (g_strdup (safeguard_extract_field (row, column)));

  return g_str_has_prefix (text, "x-") ? g_steal_pointer (&text) : safeguard_name_to_id (text);
}

static guint
fit_headings (const SafeguardExtractRow *row, gpointer columns)
{
  guint found = 0;

  for (guint i = 0; i < row->n_held; i++)
    {
      g_autofree char *name = read_heading (row, i);

      for (Column column = 0; column < N_REQUIRED; column++)
        if (g_str_equal (name, required[column]))
          {
            found |= 1u << column;
            ((guint *)columns)[column] = i;
          }
    }

  return found == (1u << N_REQUIRED) - 1 ? SAFEGUARD_HEADING_FITS_WHOLLY : 0;
}

static guint
fit_delimiter (const SafeguardExtract *extract, gpointer data)
{
  return safeguard_heading_find (extract, 0, fit_headings, (guint[N_REQUIRED]){0}) >= 0;
}

static gboolean
read_names (Table *self, const SafeguardExtract *extract, guint position, GError **error)
{
  const SafeguardExtractRow *row = safeguard_extract_get_row (extract, position);
  const SafeguardPlace place = {safeguard_extract_get_name (extract), row->line};
  g_autoptr (GHashTable) seen = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < row->n_held; i++)
    {
      char *name = read_heading (row, i);

      g_ptr_array_add (self->names, name);
      if (*name == '\0' || g_hash_table_add (seen, name))
        continue;
      safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_DUPLICATE_KEY, &place,
                                       "Give each column its own heading.",
                                       "column %u has the same heading as an earlier one", i + 1);
      return FALSE;
    }

  return TRUE;
}

/* --- cells */

/* "6/13/2026 14:30" as "13/6/2026 14:30". Any other text stays as it is. */
static void
put_day_first (char *text)
{
  gsize month = strspn (text, DIGITS);
  gsize day = month > 0 && text[month] != '\0' ? strspn (text + month + 1, DIGITS) : 0;
  SafeguardDayNumber date;
  char was[3];

  if (month > 2 || day == 0 || day > 2
      || !safeguard_cell_read_day (text, strlen (text), TRUE, &date))
    return;
  memcpy (was, text, month + 1);
  memmove (text, text + month + 1, day);
  text[day] = was[month];
  memcpy (text + day + 1, was, month);
}

/* Returns NULL if the cell is empty. (transfer full) */
static char *
read_cell (const Table *self, const SafeguardExtractRow *row, guint column)
{
  const char *field = safeguard_extract_field (row, column);

  if (*field == '\0')
    return NULL;
  /* This is the id of several choices, although "None" is a missing value. */
  if (g_str_equal (field, "none"))
    return g_strdup (field);

  SafeguardCell cell = safeguard_cell_read (field);
  gboolean is_id = column == self->columns[RECORD] || column == self->columns[ID];

  if (cell.length == 0)
    return NULL;
  /* Excel shows a long number as 1.23457E+11, which could be any of many ids. */
  if (is_id && (cell.kind == SAFEGUARD_CELL_IS_ERROR || strchr (field, '+') != NULL))
    {
      gboolean is_shortened = FALSE;
      g_autofree char *id = safeguard_cell_to_id (&cell, &is_shortened);

      return is_shortened || cell.kind == SAFEGUARD_CELL_IS_ERROR ? NULL : g_steal_pointer (&id);
    }

  char *text = g_strndup (cell.text, is_id ? safeguard_cell_measure_whole (cell.text, cell.length)
                                           : cell.length);

  if (!is_id && safeguard_month_first_has (&self->month_first, column))
    put_day_first (text);

  return text;
}

/* The row as a JSON object. (transfer full) */
static char *
write_row (const Table *self, const SafeguardExtractRow *row)
{
  g_autoptr (SafeguardJson) json = safeguard_json_new_line ();
  g_autoptr (GString) unreadable = row->fault != NULL ? g_string_new (row->fault) : NULL;

  safeguard_json_begin_object (json);
  for (guint i = 0; i < row->n_held; i++)
    {
      g_autofree char *text = i != self->columns[RECORD] ? read_cell (self, row, i) : NULL;
      const char *name = i < self->names->len ? self->names->pdata[i] : "";

      if (text != NULL && *name != '\0' && !g_str_equal (name, UNREADABLE))
        safeguard_json_add_text (json, name, text);
      else if (text != NULL)
        g_string_append_printf (
            unreadable != NULL ? unreadable : (unreadable = g_string_new (NULL)), " %s.", text);
    }
  if (unreadable != NULL)
    safeguard_json_add_text (json, UNREADABLE, unreadable->str);
  safeguard_json_end_object (json);

  return safeguard_json_to_text (json);
}

/* --- rows */

static gboolean
is_empty (const Table *self, const SafeguardExtractRow *row)
{
  for (guint i = 0; i < row->n_held; i++)
    if (safeguard_cell_read (row->held[i]).length > 0)
      return FALSE;

  return row->fault == NULL;
}

/* Files that were joined together have several. */
static gboolean
is_heading (const Table *self, const SafeguardExtractRow *row)
{
  for (Column column = 0; column < N_REQUIRED; column++)
    if (g_ascii_strcasecmp (safeguard_extract_field (row, self->columns[column]), required[column])
        != 0)
      return FALSE;

  return TRUE;
}

static SafeguardRecordRows *
ensure_record (SafeguardRowFile *self, const char *id)
{
  SafeguardRecordRows *record = g_hash_table_lookup (self->by_id, id);

  if (record != NULL)
    return record;
  record = g_new (SafeguardRecordRows, 1);
  *record = (SafeguardRecordRows){g_strdup (id), g_string_new ("[")};
  g_ptr_array_add (self->records, record);
  g_hash_table_insert (self->by_id, record->id, record);

  return record;
}

static void
add_row (Table *self, const SafeguardExtractRow *row)
{
  if (is_empty (self, row) || is_heading (self, row))
    return;

  g_autofree char *id = read_cell (self, row, self->columns[RECORD]);
  SafeguardRecordRows *record = id != NULL ? ensure_record (self->file, id) : NULL;
  g_autofree char *text = write_row (self, row);
  guint line = row->line;
  gboolean is_short = row->n_fields < self->names->len;

  self->n_short += is_short != FALSE;
  self->last = is_short ? record : NULL;
  if (record != NULL)
    g_string_append (g_string_append (record->rows, record->rows->len > 1 ? "," : ""), text);
  /* A broken quotation mark can swallow other records' lines. */
  if (record == NULL || (row->fault != NULL && row->n_lines > 1))
    g_array_append_vals (self->file->strays, &(SafeguardStrayLine){line, g_steal_pointer (&text)},
                         1);
}

/* @has_open_end is set if the text does not end with a line break. Sets @is_found unless the table
 * lacks the columns. */
static gboolean
read_table (SafeguardRowFile *file,
            SafeguardExtract *extract,
            gboolean has_open_end,
            gboolean *is_found,
            GError **error)
{
  g_autoptr (GPtrArray) names = g_ptr_array_new_with_free_func (g_free);
  Table self = {.file = file, .names = names};
  int heading = safeguard_heading_find (extract, 0, fit_headings, self.columns);

  if (heading < 0)
    return TRUE;
  *is_found = TRUE;

  gboolean is_read = read_names (&self, extract, (guint)heading, error)
                     && safeguard_month_first_find (&self.month_first, extract, error);

  for (guint first = (guint)heading + 1; is_read && safeguard_extract_get_n_rows (extract) > 0;
       first = 0)
    {
      for (guint i = first; i < safeguard_extract_get_n_rows (extract); i++)
        add_row (&self, safeguard_extract_get_row (extract, i));
      is_read = safeguard_extract_read_on (extract, error);
    }
  if (has_open_end && self.last != NULL && self.n_short == 1)
    self.last->is_cut = TRUE;
  safeguard_month_first_clear (&self.month_first);

  return is_read;
}

/* --- files */

static gboolean
read_text (
    SafeguardRowFile *self, const char *name, GBytes *bytes, gboolean *is_found, GError **error)
{
  g_autoptr (GBytes) decoded = safeguard_extract_decode (name, bytes, "UTF-8", error);
  gsize length = 0;
  const char *text = decoded != NULL ? g_bytes_get_data (decoded, &length) : NULL;

  if (length == 0)
    return decoded != NULL;

  char delimiter = safeguard_delimiter_find (text, MIN (length, SAMPLE_BYTES), fit_delimiter, NULL);
  g_autoptr (SafeguardExtract) extract = safeguard_extract_read_part (
      name, decoded, "UTF-8", delimiter != '\0' ? delimiter : ',', error);

  return extract != NULL
         && read_table (self, extract, strchr ("\r\n", text[length - 1]) == NULL, is_found, error);
}

static gboolean
read_workbook (
    SafeguardRowFile *self, const char *name, GBytes *bytes, gboolean *is_found, GError **error)
{
  gboolean is_old = safeguard_xls_may_be (bytes);
  g_autoptr (SafeguardWorkbook) workbook
      = is_old ? NULL : safeguard_workbook_open (name, bytes, NULL, NULL, error);
  g_autoptr (GPtrArray) old = is_old ? safeguard_xls_read (bytes, error) : NULL;
  const GPtrArray *sheets = workbook != NULL ? safeguard_workbook_get_sheets (workbook) : old;

  for (guint i = 0; sheets != NULL && i < sheets->len; i++)
    {
      const SafeguardSheet *sheet = sheets->pdata[i];
      g_autoptr (GBytes) cells = is_old ? g_bytes_ref (sheet->cells)
                                        : safeguard_workbook_read_sheet (workbook, sheet, error);
      g_autoptr (SafeguardExtract) extract
          = cells != NULL ? safeguard_extract_read_sheet (name, cells, TRUE, error) : NULL;
      gboolean has_columns = FALSE;

      if (extract == NULL
          || (!sheet->is_hidden && !read_table (self, extract, FALSE, &has_columns, error)))
        return FALSE;
      if (!has_columns && safeguard_extract_get_n_rows (extract) > 0)
        g_ptr_array_add (self->unread_sheets, g_strdup (sheet->name));
      *is_found |= has_columns;
    }

  return sheets != NULL;
}

static void
free_record (gpointer data)
{
  SafeguardRecordRows *self = data;

  if (self->rows != NULL)
    g_string_free (self->rows, TRUE);
  g_free (self->id);
  g_free (self);
}

static void
clear_stray (gpointer data)
{
  g_free (((SafeguardStrayLine *)data)->text);
}

gboolean
safeguard_row_file_read (SafeguardRowFile *self, const char *name, GBytes *bytes, GError **error)
{
  gboolean is_found = FALSE;

  *self = (SafeguardRowFile){g_ptr_array_new_with_free_func (free_record),
                             g_hash_table_new (g_str_hash, g_str_equal),
                             g_array_new (FALSE, FALSE, sizeof (SafeguardStrayLine)),
                             g_ptr_array_new_with_free_func (g_free)};
  g_array_set_clear_func (self->strays, clear_stray);
  if (!(safeguard_workbook_may_be (bytes) || safeguard_xls_may_be (bytes)
            ? read_workbook
            : read_text) (self, name, bytes, &is_found, error))
    return FALSE;
  if (!is_found)
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_UNKNOWN_COLUMN, &(SafeguardPlace){name},
        "Give each row those columns, and one for each field. No record was changed.",
        "the file has no table with the headings 'record', 'id', 'type' and 'at'");

  return is_found;
}

void
safeguard_row_file_clear (SafeguardRowFile *self)
{
  g_clear_pointer (&self->by_id, g_hash_table_unref);
  g_clear_pointer (&self->records, g_ptr_array_unref);
  g_clear_pointer (&self->strays, g_array_unref);
  g_clear_pointer (&self->unread_sheets, g_ptr_array_unref);
}
