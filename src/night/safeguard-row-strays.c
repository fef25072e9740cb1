/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reports the lines of a file that cannot be read as rows, and searches them for danger and harm.
 */
#include "safeguard-row-file-internal.h"

#include "area/safeguard-area-event-private.h"
#include "safeguard-document-write-private.h"
#include "safeguard-words-prose-private.h"

char *
safeguard_row_file_name_line (const SafeguardRowFileReader *self, guint line)
{
  return self->sheet != NULL ? g_strdup_printf ("row %u of the sheet '%s'", line, self->sheet->name)
                             : g_strdup_printf ("line %u", line);
}

typedef struct
{
  SafeguardRowFileReader *reader;
  const SafeguardExtractRow *row;
} Line;

/* The parser keeps no cells of a line whose quotation marks are wrong. */
static void
append_raw_line (const Line *self, GString *out)
{
  gsize length, end = self->row->below;
  const char *text = safeguard_extract_get_text (self->reader->extract, &length);

  while (end > 0 && strchr ("\r\n", text[end - 1]) != NULL)
    end--;

  gsize start = end;

  while (start > 0 && strchr ("\r\n", text[start - 1]) == NULL)
    start--;
  g_string_append_len (out, text + start, (gssize)(end - start));
  g_strdelimit (out->str, ",;|\t\"", '\n');
}

/* Any cell may be part of a note, but may also be under its own heading. */
static void
write_stray (gpointer line, SafeguardJson *json)
{
  const Line *self = line;
  const GPtrArray *names = self->reader->table.names;
  g_autoptr (GString) text = g_string_new (NULL);
  g_autoptr (GString) cell = g_string_new (NULL);

  safeguard_json_begin_object (json);
  if (self->row->fault != NULL && self->reader->sheet == NULL)
    append_raw_line (self, text);
  for (guint i = 0; i < self->row->n_held; i++)
    {
      const char *name = names != NULL && i < names->len ? names->pdata[i] : "";

      safeguard_row_cells_read (NULL, self->row, i, SAFEGUARD_ROW_CELL_ANSWER, cell);
      if (cell->len == 0)
        continue;
      g_string_append_printf (text, "%s%s", text->len > 0 ? ", " : "", cell->str);
      if (*name != '\0' && !g_str_equal (name, "text"))
        safeguard_json_add_text (json, name, cell->str);
    }
  safeguard_json_add_text (json, "text", text->str);
  safeguard_json_end_object (json);
}

static gboolean
has_danger (SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  g_autoptr (SafeguardDocument) line
      = safeguard_document_write_record ("line", write_stray, &(Line){self, row}, NULL);

  if (self->danger_words == NULL)
    self->danger_words = safeguard_area_collect_danger_words (self->trial->area);

  return line != NULL
         && safeguard_row_has_danger (self->danger_words, safeguard_document_get_root (line));
}

/* Whether the line has a sign as its type, a "yes" to a fact, or words that read as harm. */
static gboolean
may_report_harm (SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  g_autoptr (SafeguardDocument) line
      = self->trial->kind->is_about_child
            ? safeguard_document_write_record ("line", write_stray, &(Line){self, row}, NULL)
            : NULL;

  if (line == NULL)
    return FALSE;

  const SafeguardNode *cells = safeguard_document_get_root (line);
  const char *type = safeguard_node_say (cells, "type"), *text = safeguard_node_say (cells, "text");
  g_autoptr (SafeguardFields) own
      = type != NULL ? safeguard_area_record_get_fields (self->trial, type, NULL) : NULL;
  g_autoptr (SafeguardFields) facts
      = safeguard_area_record_get_fields (self->trial, SAFEGUARD_EVENT_FACTS, NULL);

  SAFEGUARD_NODE_FOREACH (cell, facts != NULL ? cells : NULL)
    {
      const SafeguardField *fact = safeguard_fields_find (facts, cell->key);

      if (fact != NULL && fact->type == SAFEGUARD_FIELD_ANSWER
          && safeguard_word_to_answer (cell->text) == 1)
        return TRUE;
    }

  return (own != NULL && own->sign != NULL)
         || (text != NULL
             && safeguard_words_read_prose (text, SAFEGUARD_PROSE_FOR_ALL) >= SAFEGUARD_PROSE_HARM);
}

void
safeguard_row_file_add_stray (SafeguardRowFileReader *self,
                              const SafeguardExtractRow *row,
                              const char *problem)
{
  SafeguardStrayLine stray
      = {safeguard_row_file_name_line (self, row->line), problem, has_danger (self, row),
         row->fault != NULL || row->n_held >= N_REQUIRED, may_report_harm (self, row)};

  g_array_append_val (self->source->strays, stray);
}

void
safeguard_row_file_add_unread (SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  if (self->first_unread == 0)
    self->first_unread = row->line;
  if (has_danger (self, row))
    safeguard_row_file_add_stray (self, row, "it was not read, but it reports immediate danger");
}

void
safeguard_row_file_check_moved_answers (SafeguardRowFileReader *self,
                                        const SafeguardExtractRow *row,
                                        const SafeguardRowFileType *type,
                                        guint split)
{
  guint width = self->table.names->len;
  g_autofree const char **cells = g_new (const char *, width);
  SafeguardExtractRow moved = *row;

  moved.held = cells;
  moved.n_held = moved.n_fields = width;
  for (guint i = 0; i < width; i++)
    {
      cells[i] = "";
      for (guint j = i; i > split && type->uses[i] == SAFEGUARD_ROW_CELL_ANSWER && j < row->n_held
                        && j <= i + row->n_fields - self->table.width;
           j++)
        if (safeguard_word_to_answer (row->held[j]) == 1)
          cells[i] = row->held[j];
    }
  if (has_danger (self, &moved) || may_report_harm (self, &moved))
    safeguard_row_file_add_stray (self, &moved, TOO_MANY_CELLS);
}

/* --- rows inside an open quotation mark */

/* Prose has a space after its first comma, which the parser drops from the cells. */
static gboolean
starts_as_prose (const SafeguardExtract *lines, const SafeguardExtractRow *line)
{
  g_autoptr (GString) raw = g_string_new (NULL);

  append_raw_line (&(Line){&(SafeguardRowFileReader){.extract = (SafeguardExtract *)lines}, line},
                   raw);

  const char *end = strchr (raw->str, '\n');

  return end != NULL && end[1] == ' ';
}

/* Whether @line, which is one of the @lines inside a quoted note, is a whole row. */
static gboolean
is_inner_row (SafeguardRowFileReader *self,
              const SafeguardExtract *lines,
              const SafeguardExtractRow *line)
{
  const SafeguardRowFileTable *table = &self->table;

  return (line->n_fields >= table->names->len || table->n_short > 0)
         && !starts_as_prose (lines, line)
         && strchr (safeguard_extract_field (line, table->columns[RECORD]), ' ') == NULL
         && safeguard_row_file_has_date (line, table->columns[AT])
         && safeguard_row_file_find_type (self, line)->is_known;
}

/* Whether the first @n_lines of @row could be a whole row, if its quotation mark is only text. They
 * would need a delimiter for each column after the note. */
static gboolean
could_end_within (const SafeguardRowFileReader *self, const SafeguardExtractRow *row, guint n_lines)
{
  guint n_cells = 0;

  while (n_cells < row->n_held && strchr (row->held[n_cells], '\n') == NULL)
    n_cells++;
  if (self->table.n_short > 0 || row->fault != NULL || n_cells == row->n_held)
    return TRUE;
  for (const char *c = row->held[n_cells++]; n_lines > 0; c++)
    {
      if (*c == '\0')
        return TRUE;
      n_lines -= *c == '\n';
      n_cells += strchr (",;|\t", *c) != NULL;
    }

  return n_cells >= self->table.names->len;
}

guint
safeguard_row_file_count_swallowed (SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  g_autoptr (SafeguardExtract) below
      = row->n_lines > 1 ? safeguard_extract_read_below (self->extract, row) : NULL;

  guint n = below != NULL ? safeguard_extract_get_n_rows (below) : 0;
  const SafeguardExtractRow *last = n > 0 ? safeguard_extract_get_row (below, n - 1) : NULL;

  if (last == NULL
      || (last->fault == NULL && !safeguard_row_file_has_date (last, self->table.columns[AT])))
    return 0;

  /* After a correct note, the cells of its own row make the last line wider than the table. */
  gboolean ends_as_row
      = last->n_fields == self->table.names->len && is_inner_row (self, below, last);
  guint n_rows = 0;

  for (guint i = 0; i < n; i++)
    {
      const SafeguardExtractRow *line = safeguard_extract_get_row (below, i);

      n_rows += is_inner_row (self, below, line)
                && (n_rows > 0 || ends_as_row || could_end_within (self, row, line->line));
    }

  return n_rows;
}

void
safeguard_row_file_add_swallowed (SafeguardRowFileReader *self, const SafeguardExtractRow *row)
{
  SafeguardExtract *whole = self->extract;
  g_autoptr (SafeguardExtract) below = safeguard_extract_read_below (whole, row);

  self->extract = below;
  for (guint i = 0; below != NULL && i < safeguard_extract_get_n_rows (below); i++)
    {
      SafeguardExtractRow line = *safeguard_extract_get_row (below, i);

      line.line += row->line;
      if (is_inner_row (self, below, &line) || has_danger (self, &line))
        safeguard_row_file_add_stray (self, &line,
                                      "it is inside the quotation marks of an earlier line");
    }
  self->extract = whole;
}
