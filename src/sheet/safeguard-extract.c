/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-extract-private.h"

#include <csv.h>
#include <string.h>

/* A quoted field may go over many lines, as the notes of a case do. One that goes over more than
 * these, most of which have as many delimiters as a row, lacks its second quotation mark; ... */
#define MAX_LINES 100
/* ... and so does each that is longer, once as much as this was read in vain. */
#define MAX_IN_VAIN (16 * 1024 * 1024)
/* The last column of a sheet is XFD. */
#define MAX_COLUMNS 16384
/* Rows of one that is read in parts. */
#define PART 4096
/* The delimiter, which no character is, of the packed cells of a sheet. */
#define OF_SHEET G_MAXINT

struct _SafeguardExtract
{
  char *name;
  GBytes *text; /* in UTF-8, but for bytes that are of no character in it */
  int delimiter;
  GStringChunk *texts;
  GPtrArray *fields; /* of borrowed texts, row after row */
  GArray *rows;      /* of SafeguardExtractRow */
  guint most;        /* rows that are held at a time */
  gsize at;          /* where the next one begins in the text, ... */
  guint line;        /* ... and on which line, from 1 */
  gsize n_rows_before, n_fields_before;
  guint n_delimiters; /* of the row before the next one: the first of all is the names */
  gsize in_vain;      /* bytes of fields that were read on and never came to their end */
};

/* What a row is made of while it is read. */
typedef struct
{
  SafeguardExtract *extract;
  struct csv_parser parser;
  guint first_field; /* of the row */
  guint n_empty;     /* fields behind the last one that says something */
  gboolean is_full;
  const char *fault;
} Reading;

/* --- fields */

/* Borrowed from the extract. */
static const char *
keep_text (Reading *reading, const char *text, gsize length)
{
  return reading->extract->delimiter == OF_SHEET
             ? text
             : g_string_chunk_insert_len (reading->extract->texts, text, (gssize)length);
}

static void
take_field (void *field, size_t length, void *data)
{
  Reading *reading = data;
  GPtrArray *fields = reading->extract->fields;

  gboolean is_beyond
      = length > 0 && fields->len - reading->first_field + reading->n_empty >= MAX_COLUMNS;

  if (is_beyond)
    reading->fault = "the row has more fields than a spreadsheet has columns";
  if (length == 0 || is_beyond || reading->is_full)
    {
      reading->n_empty++;
      return;
    }
  reading->is_full = reading->extract->n_fields_before + fields->len + reading->n_empty
                     >= SAFEGUARD_EXTRACT_MAX_FIELDS;
  for (; reading->n_empty > 0 && !reading->is_full; reading->n_empty--)
    g_ptr_array_add (fields, (gpointer) "");
  if (!reading->is_full)
    g_ptr_array_add (fields, (gpointer)keep_text (reading, field, length));
}

/* Where its fields begin is put in once there are no more to come, and the array no longer moves.
 */
static void
take_row (int terminator, void *data)
{
  Reading *reading = data;
  guint n_held = reading->extract->fields->len - reading->first_field;
  SafeguardExtractRow row
      = {.n_held = n_held, .n_fields = n_held + reading->n_empty, .fault = reading->fault};

  g_array_append_val (reading->extract->rows, row);
  reading->first_field = reading->extract->fields->len;
  reading->n_empty = 0;
  reading->is_full = reading->is_full
                     || reading->extract->n_rows_before + reading->extract->rows->len
                            > SAFEGUARD_EXTRACT_MAX_ROWS;
  reading->fault = NULL;
}

/* --- rows */

/* Up to and with the end of the line, which may be CR, LF or both. */
static gsize
line_length (const char *text, gsize length)
{
  for (gsize i = 0; i < length; i++)
    if (text[i] == '\n' || (text[i] == '\r' && (i + 1 == length || text[i + 1] != '\n')))
      return i + 1;

  return length;
}

static gboolean
is_blank (const char *text, gsize length)
{
  for (gsize i = 0; i < length; i++)
    if (!g_ascii_isspace (text[i]))
      return FALSE;

  return TRUE;
}

/* Whether a quoted field that is open may end in this line, or go on beyond it: the mark that ends
 * it stands before a delimiter. Where another one comes first, it begins a field of the next row,
 * and the one that was open was never closed. Two marks side by side are one in the text. */
static gboolean
may_go_on (const char *line, gsize length, char delimiter)
{
  for (gsize i = 0; i < length; i++)
    {
      gsize n = 0;

      while (i + n < length && line[i + n] == '"')
        n++;
      if (n % 2 == 0)
        {
          i += n > 0 ? n - 1 : 0;
          continue;
        }
      for (i += n; i < length && line[i] == ' '; i++)
        ;
      return i == length || line[i] == delimiter || line[i] == '\r' || line[i] == '\n';
    }

  return TRUE;
}

/* FALSE: there is no memory for it. */
static gboolean
feed_line (Reading *reading, const char *text, gsize length)
{
  char last = text[length - 1];

  return csv_parse (&reading->parser, text, length, take_field, take_row, reading) == length
         && (last == '\n' || last == '\r'
             || csv_parse (&reading->parser, "\n", 1, take_field, take_row, reading) == 1);
}

/* Whether a quoted field of @line ends before its delimiter, as in "Police" North: the mark is then
 * taken for one of the text, and the field goes on. */
static gboolean
has_text_behind_mark (const char *line, gsize length, char delimiter)
{
  gboolean quoted = FALSE, begins = TRUE;

  for (gsize i = 0; i < length; i++)
    {
      if (!quoted)
        {
          quoted = begins && line[i] == '"';
          begins = line[i] == delimiter || (begins && line[i] == ' ');
          continue;
        }
      if (line[i] != '"')
        continue;
      if (i + 1 < length && line[i + 1] == '"')
        {
          i++;
          continue;
        }
      for (i++; i < length && line[i] == ' '; i++)
        ;
      if (i < length && line[i] != delimiter && line[i] != '\r' && line[i] != '\n')
        return TRUE;
      quoted = FALSE;
      begins = TRUE;
    }

  return FALSE;
}

/* The row is told, and what stands below its first line is read as if it were not there. */
static void
take_open_row (Reading *reading, const char *line, gsize length)
{
  csv_fini (&reading->parser, NULL, NULL, NULL);
  g_ptr_array_set_size (reading->extract->fields, (int)reading->first_field);
  reading->n_empty = 0;
  reading->fault = has_text_behind_mark (line, length, (char)reading->extract->delimiter)
                       ? "there is text after a closing quotation mark (a quotation mark inside a "
                         "field must be doubled)"
                       : "a closing quotation mark is missing";
  take_row (-1, reading);
}

static guint
count_delimiters (const char *line, gsize length, char delimiter)
{
  guint n = 0;

  for (gsize i = 0; i < length; i++)
    n += line[i] == delimiter ? 1 : 0;

  return n;
}

/* The lines of a quoted field that is open, as far as they tell notes from rows. */
typedef struct
{
  guint n, n_like_rows;
} OpenLines;

/* Whether the lines look like rows of the table, which a mark that was never closed would swallow.
 */
static gboolean
are_rows (const Reading *reading, const OpenLines *lines)
{
  return lines->n >= MAX_LINES
         && (reading->extract->in_vain > MAX_IN_VAIN || lines->n_like_rows > lines->n / 2);
}

/* The row that begins at @at, if the line is not blank; returns how far it goes, or 0 without
 * memory. */
static gsize
read_row (Reading *reading, const char *text, gsize length, gsize at, guint *n_lines)
{
  GArray *rows = reading->extract->rows;
  gsize first = line_length (text + at, length - at), end = at;
  guint n_rows = rows->len;
  guint n_delimiters = reading->extract->n_delimiters;
  OpenLines lines = {0, 0};

  *n_lines = 0;
  do
    {
      const char *line = text + end;
      gsize n = end == at ? first : line_length (line, length - end);

      if (!feed_line (reading, line, n))
        return 0;
      end += n;
      (*n_lines)++;
      if (rows->len > n_rows || (*n_lines == 1 && is_blank (text + at, first)))
        return end - at;
      lines.n++;
      lines.n_like_rows
          += n_delimiters > 0
             && count_delimiters (line, n, (char)reading->extract->delimiter) == n_delimiters;
    }
  while (end < length && !are_rows (reading, &lines)
         && may_go_on (text + end, line_length (text + end, length - end),
                       (char)reading->extract->delimiter));
  reading->extract->in_vain += end - at;
  take_open_row (reading, text + at, first);
  *n_lines = 1;

  return first;
}

/* Once all fields are there. */
static void
point_to_fields (SafeguardExtract *self)
{
  gsize first = 0;

  for (guint i = 0; i < self->rows->len; i++)
    {
      SafeguardExtractRow *row = &g_array_index (self->rows, SafeguardExtractRow, i);

      /* An extract of empty rows alone has nothing to point to. */
      row->held = row->n_held > 0 ? (const char **)self->fields->pdata + first : NULL;
      first += row->n_held;
    }
}

static void
refuse_size (const SafeguardExtract *self, gboolean is_full, GError **error)
{
  SafeguardPlace place = {self->name, 0, 0, NULL};
  g_autofree char *message
      = is_full ? g_strdup_printf ("the table has more than %d rows or more than %d fields",
                                   SAFEGUARD_EXTRACT_MAX_ROWS, SAFEGUARD_EXTRACT_MAX_FIELDS)
                : g_strdup ("there is not enough memory to read the table");
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_TOO_LARGE, &place, message,
      "Remove the columns that are not needed, or split the rows between several files.");

  safeguard_error_set_issue (error, issue);
}

static gboolean
read_cells (SafeguardExtract *self, GError **error)
{
  gsize length;
  const char *cells = g_bytes_get_data (self->text, &length);
  Reading reading = {.extract = self};

  for (; self->at < length && self->rows->len < self->most && !reading.is_full; self->line++)
    {
      const char *at = cells + self->at, *text;
      guint n = 0;

      for (; (text = safeguard_sheet_read_cell (&at, self->texts)) != NULL; n++)
        take_field ((char *)text, strlen (text), &reading);
      self->at = (gsize)(at - cells);
      if (n == 0)
        continue;
      take_row (-1, &reading);

      SafeguardExtractRow *row
          = &g_array_index (self->rows, SafeguardExtractRow, self->rows->len - 1);

      row->line = self->line;
      row->n_lines = 1;
      row->has_types = TRUE;
    }
  point_to_fields (self);
  if (reading.is_full)
    refuse_size (self, TRUE, error);

  return !reading.is_full;
}

static gboolean
read_text (SafeguardExtract *self, GError **error)
{
  gsize length, n = 1;
  const char *text = g_bytes_get_data (self->text, &length);
  Reading reading = {.extract = self};
  guint n_lines;

  if (csv_init (&reading.parser, 0) != 0)
    {
      refuse_size (self, FALSE, error);
      return FALSE;
    }
  csv_set_delim (&reading.parser, (unsigned char)self->delimiter);
  for (; self->at < length && self->rows->len < self->most; self->at += n, self->line += n_lines)
    {
      gsize at = self->at;
      guint n_rows = self->rows->len;

      n = read_row (&reading, text, length, at, &n_lines);
      if (n == 0 || reading.is_full)
        break;
      if (self->rows->len == n_rows)
        continue;
      SafeguardExtractRow *row = &g_array_index (self->rows, SafeguardExtractRow, n_rows);
      self->n_delimiters = MAX (row->n_fields, 1) - 1;
      row->line = self->line;
      row->n_lines = n_lines;
      row->below = at + (n_lines == 1 ? n : line_length (text + at, length - at));
    }
  csv_free (&reading.parser);
  point_to_fields (self);
  if (n > 0 && !reading.is_full)
    return TRUE;
  refuse_size (self, reading.is_full, error);

  return FALSE;
}

static gboolean
read_rows (SafeguardExtract *self, GError **error)
{
  return self->delimiter == OF_SHEET ? read_cells (self, error) : read_text (self, error);
}

/* --- the whole */

static SafeguardExtract *
extract_new (const char *name, GBytes *text, int delimiter, guint most, GError **error)
{
  g_autoptr (SafeguardExtract) self = g_new0 (SafeguardExtract, 1);

  self->name = g_strdup (name);
  self->text = text;
  self->delimiter = delimiter;
  self->texts = g_string_chunk_new (4096);
  self->fields = g_ptr_array_new ();
  self->rows = g_array_new (FALSE, TRUE, sizeof (SafeguardExtractRow));
  self->most = most;
  self->line = 1;

  return read_rows (self, error) ? g_steal_pointer (&self) : NULL;
}

static gboolean
check_length (const char *name, gsize length, GError **error)
{
  SafeguardPlace place = {name, 0, 0, NULL};

  if (length <= SAFEGUARD_EXTRACT_MAX_BYTES)
    return TRUE;
  safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, &place, NULL,
                       "the file has %" G_GSIZE_FORMAT " bytes, but the limit is %d", length,
                       SAFEGUARD_EXTRACT_MAX_BYTES);

  return FALSE;
}

static SafeguardExtract *
read_bytes (const char *name,
            GBytes *bytes,
            const char *encoding,
            char delimiter,
            guint most,
            GError **error)
{
  GBytes *decoded = safeguard_extract_decode (name, bytes, encoding, error);

  return decoded != NULL ? extract_new (name, decoded, delimiter, most, error) : NULL;
}

SafeguardExtract *
safeguard_extract_read (const char *name,
                        const char *text,
                        gsize length,
                        const char *encoding,
                        char delimiter,
                        GError **error)
{
  g_autoptr (GBytes) bytes = check_length (name, length, error) ? g_bytes_new (text, length) : NULL;

  return bytes != NULL ? read_bytes (name, bytes, encoding, delimiter, G_MAXUINT, error) : NULL;
}

SafeguardExtract *
safeguard_extract_read_part (
    const char *name, GBytes *bytes, const char *encoding, char delimiter, GError **error)
{
  return check_length (name, g_bytes_get_size (bytes), error)
             ? read_bytes (name, bytes, encoding, delimiter, PART, error)
             : NULL;
}

SafeguardExtract *
safeguard_extract_read_sheet (const char *name, GBytes *cells, gboolean in_parts, GError **error)
{
  return extract_new (name, g_bytes_ref (cells), OF_SHEET, in_parts ? PART : G_MAXUINT, error);
}

static gboolean
read_next (SafeguardExtract *self, GError **error)
{
  g_array_set_size (self->rows, 0);
  g_ptr_array_set_size (self->fields, 0);
  g_string_chunk_clear (self->texts);

  return read_rows (self, error);
}

gboolean
safeguard_extract_read_on (SafeguardExtract *self, GError **error)
{
  self->n_rows_before += self->rows->len;
  self->n_fields_before += self->fields->len;

  return read_next (self, error);
}

gboolean
safeguard_extract_start_again (SafeguardExtract *self, GError **error)
{
  /* The first batch is still loaded. */
  if (self->n_rows_before == 0)
    return TRUE;
  self->n_rows_before = self->n_fields_before = self->at = 0;
  self->line = 1;
  self->n_delimiters = 0;

  return read_next (self, error);
}

const char *
safeguard_extract_get_text (const SafeguardExtract *self, gsize *length)
{
  return g_bytes_get_data (self->text, length);
}

gsize
safeguard_extract_get_read (const SafeguardExtract *self)
{
  return self->at;
}

SafeguardExtract *
safeguard_extract_read_again (const SafeguardExtract *self, char delimiter, GError **error)
{
  return extract_new (self->name, g_bytes_ref (self->text), delimiter, G_MAXUINT, error);
}

SafeguardExtract *
safeguard_extract_read_below (const SafeguardExtract *self, const SafeguardExtractRow *row)
{
  gsize length, end = row->below;
  const char *text = g_bytes_get_data (self->text, &length);

  for (guint i = 1; i < row->n_lines; i++)
    end += line_length (text + end, length - end);

  return extract_new (self->name, g_bytes_new_from_bytes (self->text, row->below, end - row->below),
                      self->delimiter, G_MAXUINT, NULL);
}

void
safeguard_extract_free (SafeguardExtract *self)
{
  g_free (self->name);
  g_bytes_unref (self->text);
  g_string_chunk_free (self->texts);
  g_ptr_array_unref (self->fields);
  g_array_unref (self->rows);
  g_free (self);
}

const char *
safeguard_extract_get_name (const SafeguardExtract *self)
{
  return self->name;
}

guint
safeguard_extract_get_n_rows (const SafeguardExtract *self)
{
  return self->rows->len;
}

const SafeguardExtractRow *
safeguard_extract_get_row (const SafeguardExtract *self, guint row)
{
  return &g_array_index (self->rows, SafeguardExtractRow, row);
}
