/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-draft-private.h"

#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-extract-private.h"
#include "safeguard-hint-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-markup-private.h"
#include "safeguard-office-report-files-private.h"
#include "safeguard-shown-private.h"
#include "safeguard-summary-lines-private.h"
#include "safeguard-workbook-private.h"

/* Longer cells are cut to this many bytes. */
#define CELL_LENGTH 400
/* The deepest nesting of tables. */
#define MOST_OPEN 64
/* Anything shorter is a label. */
#define MIN_SENTENCE_WORDS 4

typedef struct
{
  guint start, end;
} Rows;

typedef struct
{
  SafeguardGrid *grid;
  GPtrArray *row; /* NULL between rows */
  GString *text;  /* of the cell, or else of the caption */
  gboolean in_cell;
  guint columns, rows, width;
  guint taken[SAFEGUARD_DRAFT_MAX_COLUMNS]; /* the row that a spanning cell reaches */
  guint group_start;                        /* the first row of the current group */
  Rows head, foot;
} Open;

/* Whether the character at @at is a thin or non-breaking space between thousands, as in "1 084". */
static gboolean
separates_thousands (const GString *before, const char *at)
{
  gunichar letter = g_utf8_get_char (at);
  gsize n_digits = 0;

  if (letter != 0xa0 && letter != 0x202f && (letter < 0x2006 || letter > 0x200a))
    return FALSE;
  while (n_digits < before->len && g_ascii_isdigit (before->str[before->len - 1 - n_digits]))
    n_digits++;

  return n_digits >= 1 && n_digits <= 3 && strspn (g_utf8_next_char (at), "0123456789") == 3;
}

/* Returns the plain character that @letter looks like, or 0 if it is invisible. */
static gunichar
simplify_letter (gunichar letter)
{
  if (letter == 0xad || (letter >= 0x200b && letter <= 0x200d) || letter == 0x2060
      || letter == 0xfeff)
    return 0;
  if (letter >= 0x2010 && letter <= 0x2012)
    return '-';

  return g_unichar_isspace (letter) ? ' ' : safeguard_shown_letter (letter);
}

static const char *
keep_text (SafeguardDrafting *self, const char *text, gboolean is_passage)
{
  g_autoptr (GString) kept = g_string_new (NULL);

  for (const char *at = text; *at != '\0' && (is_passage || kept->len < CELL_LENGTH);
       at = g_utf8_next_char (at))
    {
      gunichar letter = g_utf8_get_char (at);

      if (!is_passage || letter != g_utf8_get_char (SAFEGUARD_PARAGRAPH_SEPARATOR))
        letter = separates_thousands (kept, at) ? ',' : simplify_letter (letter);
      if (letter != 0 && (letter != ' ' || (kept->len > 0 && kept->str[kept->len - 1] != ' ')))
        g_string_append_unichar (kept, letter);
    }

  return g_string_chunk_insert_const (self->draft->texts, g_strchomp (kept->str));
}

const char *
safeguard_drafting_keep (SafeguardDrafting *self, const char *text)
{
  return keep_text (self, text, FALSE);
}

void
safeguard_drafting_add_passage (SafeguardDrafting *self,
                                const char *text,
                                const SafeguardCellPlace *at)
{
  SafeguardPassage passage = {NULL, at != NULL ? *at : (SafeguardCellPlace){self->name},
                              at != NULL ? 0 : ++self->n_paragraphs, self->draft->grids->len};
  guint n_words = 0;

  for (const char *letter = text; *letter != '\0' && n_words < MIN_SENTENCE_WORDS; letter++)
    n_words += !g_ascii_isspace (*letter) && (letter == text || g_ascii_isspace (letter[-1]));
  if (n_words < MIN_SENTENCE_WORDS || self->is_last_year || self->prose != NULL)
    return;
  passage.text = keep_text (self, text, TRUE);
  g_array_append_val (self->draft->passages, passage);
}

gboolean
safeguard_drafting_count (SafeguardDrafting *self, gsize n_cells, guint width)
{
  self->n_cells += MIN (n_cells, SAFEGUARD_DRAFT_MAX_CELLS + 1);
  self->is_too_large
      |= self->n_cells > SAFEGUARD_DRAFT_MAX_CELLS || width > SAFEGUARD_DRAFT_MAX_COLUMNS;

  return !self->is_too_large;
}

/* --- the tables of a document */

static Open *
get_open (const SafeguardDrafting *self)
{
  return self->open->len > 0 && !self->is_too_large
             ? &g_array_index (self->open, Open, self->open->len - 1)
             : NULL;
}

static void
clear_open (gpointer data)
{
  g_string_free (((Open *)data)->text, TRUE);
}

static void
put (SafeguardDrafting *self, Open *open, const char *text, guint rows)
{
  guint n_rows = open->grid->rows->len, column = open->row->len;

  if (!safeguard_drafting_count (self, column < open->width ? 0 : n_rows, column + 1))
    return;
  open->width = MAX (open->width, column + 1);
  if (rows > 1)
    open->taken[column] = n_rows + rows - 1;
  g_ptr_array_add (open->row, (gpointer)text);
}

static void
end_cell (SafeguardDrafting *self, Open *open)
{
  const char *text = safeguard_drafting_keep (self, open->text->str);

  if (open->row == NULL && *text != '\0' && strlen (text) <= SAFEGUARD_DRAFT_TITLE_LENGTH)
    open->grid->title = text;
  while (open->in_cell && !self->is_too_large && open->row->len < open->width
         && open->taken[open->row->len] >= open->grid->rows->len)
    put (self, open, "", 1);
  if (open->in_cell)
    safeguard_drafting_add_passage (self, open->text->str,
                                    &(SafeguardCellPlace){open->grid->at.file, NULL,
                                                          open->grid->rows->len,
                                                          open->row->len + 1});
  for (guint i = 0; open->in_cell && i < open->columns; i++)
    put (self, open, i == 0 ? text : "", open->rows);
  open->in_cell = FALSE;
  g_string_truncate (open->text, 0);
}

void
safeguard_drafting_begin_table (SafeguardDrafting *self)
{
  self->is_too_large |= self->open->len == MOST_OPEN;
  if (!safeguard_drafting_count (self, 1, 0))
    return;
  safeguard_drafting_end_paragraph (self);

  g_autofree char *name = g_strdup_printf ("%s, table %u", self->name, ++self->n_tables);
  SafeguardCellPlace at = {g_string_chunk_insert (self->draft->texts, name), NULL, 1, 1};
  Open open
      = {safeguard_grid_new (at, g_steal_pointer (&self->title)), .text = g_string_new (NULL)};

  g_hash_table_insert (self->draft->tables, (gpointer)at.file, GUINT_TO_POINTER (self->n_tables));
  g_ptr_array_add (self->draft->grids, open.grid);
  g_array_append_val (self->open, open);
}

void
safeguard_drafting_begin_row (SafeguardDrafting *self)
{
  Open *open = get_open (self);

  if (open == NULL)
    return;
  end_cell (self, open);
  open->row = safeguard_grid_add_row (open->grid);
  safeguard_drafting_count (self, MAX (open->width, 1), 0);
}

void
safeguard_drafting_drop_row (SafeguardDrafting *self)
{
  Open *open = get_open (self);

  if (open == NULL || open->row == NULL)
    return;
  g_ptr_array_set_size (open->grid->rows, (int)open->grid->rows->len - 1);
  open->row = NULL;
  open->in_cell = FALSE;
  g_string_truncate (open->text, 0);
}

void
safeguard_drafting_end_rows (SafeguardDrafting *self, SafeguardTablePart group)
{
  Open *open = get_open (self);

  if (open == NULL)
    return;
  end_cell (self, open);

  Rows rows = {open->group_start, open->grid->rows->len};

  if (group == SAFEGUARD_TABLE_HEAD && open->head.start == open->head.end)
    open->head = rows;
  else if (group == SAFEGUARD_TABLE_FOOT && open->foot.start == open->foot.end)
    open->foot = rows;
  if (open->row != NULL)
    memset (open->taken, 0, open->width * sizeof *open->taken);
  open->row = NULL;
  open->group_start = rows.end;
}

void
safeguard_drafting_begin_cell (SafeguardDrafting *self)
{
  Open *open = get_open (self);

  if (open == NULL)
    return;
  if (open->row == NULL)
    safeguard_drafting_begin_row (self);
  end_cell (self, open);
  open->in_cell = TRUE;
  open->columns = open->rows = 1;
}

void
safeguard_drafting_span (SafeguardDrafting *self, guint64 columns, guint64 rows)
{
  Open *open = get_open (self);

  if (open == NULL)
    return;
  open->columns = (guint)CLAMP (columns, 1, SAFEGUARD_DRAFT_MAX_COLUMNS);
  open->rows = (guint)CLAMP (rows, 1, SAFEGUARD_DRAFT_MAX_CELLS);
}

void
safeguard_drafting_add_text (SafeguardDrafting *self, const char *text, gsize length)
{
  const Open *open = get_open (self);

  g_string_append_len (open != NULL ? open->text : self->text, text, (gssize)length);
}

void
safeguard_drafting_end_paragraph (SafeguardDrafting *self)
{
  if (self->open->len > 0)
    {
      safeguard_drafting_add_text (self, SAFEGUARD_PARAGRAPH_SEPARATOR,
                                   strlen (SAFEGUARD_PARAGRAPH_SEPARATOR));
      return;
    }

  const char *text = safeguard_drafting_keep (self, self->text->str);

  if (*text != '\0' && self->prose != NULL)
    g_string_append_printf (self->prose, "%s\n\n", g_strstrip (self->text->str));
  if (*text != '\0')
    {
      self->title = strlen (text) <= SAFEGUARD_DRAFT_TITLE_LENGTH ? text : NULL;
      safeguard_drafting_add_passage (self, self->text->str, NULL);
    }
  g_string_truncate (self->text, 0);
}

static void
order_rows (const Open *open)
{
  GPtrArray *rows = open->grid->rows;
  g_autofree gpointer *written = g_memdup2 (rows->pdata, rows->len * sizeof *written);
  guint head = 0, body = open->head.end - open->head.start;
  guint foot = rows->len - (open->foot.end - open->foot.start);

  for (guint i = 0; i < rows->len; i++)
    if (i >= open->head.start && i < open->head.end)
      rows->pdata[head++] = written[i];
    else if (i >= open->foot.start && i < open->foot.end)
      rows->pdata[foot++] = written[i];
    else
      rows->pdata[body++] = written[i];
}

void
safeguard_drafting_end_table (SafeguardDrafting *self)
{
  Open *open = get_open (self);

  if (open == NULL)
    return;
  end_cell (self, open);
  order_rows (open);
  g_array_set_size (self->open, self->open->len - 1);
}

/* --- a file */

static gboolean
read_any (SafeguardDrafting *self, GBytes *bytes, GError **error)
{
  SafeguardPlace place = {self->name, 0, 0, NULL};
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  gboolean is_word = FALSE;

  if (length == 0)
    return TRUE;
  if (safeguard_workbook_may_be (bytes))
    return safeguard_drafting_read_word (self, bytes, &is_word, error)
           && (is_word || safeguard_drafting_read_workbook (self, bytes, error));
  if (length > 4
      && (memcmp (text, "%PDF", 4) == 0 || memcmp (text, "{\\rt", 4) == 0
          || memcmp (text, "\xd0\xcf\x11\xe0", 4) == 0))
    {
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_WRONG_VALUE, &place,
          "the file is password protected, or is a PDF, RTF, .doc or .xls file",
          "Save it as .docx or .xlsx with no password.");

      safeguard_error_set_issue (error, issue);
      return FALSE;
    }

  g_autofree char *page = safeguard_markup_decode_page (bytes);

  if (page[0] == '<' && (g_ascii_isalpha (page[1]) || page[1] == '!' || page[1] == '?'))
    {
      safeguard_drafting_read_html (self, page);
      return TRUE;
    }

  g_autoptr (GBytes) decoded = safeguard_extract_decode (self->name, bytes, "UTF-8", error);

  if (decoded == NULL)
    return FALSE;
  text = g_bytes_get_data (decoded, &length);

  text = text != NULL ? text : "";

  return safeguard_drafting_read_text (self, text, length)
         || safeguard_drafting_read_csv (self, text, length, error);
}

static gboolean
read_file (SafeguardDraft *draft, const char *name, GBytes *bytes, gboolean is_last, GError **error)
{
  g_autoptr (GArray) open = g_array_new (FALSE, FALSE, sizeof (Open));
  g_autoptr (GString) text = g_string_new (NULL);
  g_autofree char *shown = safeguard_shown_text (name);
  SafeguardDrafting self
      = {draft, g_string_chunk_insert (draft->texts, shown), open, text, .is_last_year = is_last};
  SafeguardPlace place = {self.name, 0, 0, NULL};
  guint first = draft->grids->len, n_tables = 0;

  g_array_set_clear_func (open, clear_open);
  self.is_too_large = g_bytes_get_size (bytes) > SAFEGUARD_DRAFT_MAX_BYTES;
  if (!self.is_too_large && !read_any (&self, bytes, error))
    return FALSE;
  while (get_open (&self) != NULL)
    safeguard_drafting_end_table (&self);
  safeguard_drafting_end_paragraph (&self);
  if (self.is_too_large)
    {
      g_autofree char *message = g_strdup_printf (
          "the draft is too large. The limits are %d MiB, %d table cells in total, %d columns per "
          "table, %d levels of nested tables, %d styles and %d open HTML elements",
          SAFEGUARD_DRAFT_MAX_BYTES >> 20, SAFEGUARD_DRAFT_MAX_CELLS, SAFEGUARD_DRAFT_MAX_COLUMNS,
          MOST_OPEN, SAFEGUARD_TEXT_DOCUMENT_MAX_STYLES, SAFEGUARD_TEXT_DOCUMENT_MAX_HTML_DEPTH);
      g_autoptr (SafeguardIssue) issue
          = safeguard_issue_new_advised (SAFEGUARD_ERROR_TOO_LARGE, &place, message,
                                         "Split the draft into smaller files, and check each one.");

      safeguard_error_set_issue (error, issue);
      return FALSE;
    }
  for (guint i = first; i < draft->grids->len; i++)
    {
      SafeguardGrid *grid = draft->grids->pdata[i];
      gboolean has_figures = FALSE;

      grid->is_last_year = is_last;
      for (guint j = 0; j < grid->rows->len && !has_figures; j++)
        has_figures = safeguard_grid_row_has_figures (grid, j);
      n_tables += has_figures;
    }
  if (!is_last)
    draft->n_tables = n_tables;
  if (n_tables == 0 && (is_last || draft->passages->len == 0))
    {
      g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_WRONG_VALUE, &place,
          is_last ? "last year's report has no tables of figures to compare"
                  : "the draft has no tables of figures and no sentences. Pictures are not checked",
          is_last ? "Give a Word, Excel, CSV or HTML file that contains the report's tables."
                  : "Give a Word, Excel, CSV, HTML or text file that contains the report.");

      safeguard_error_set_issue (error, issue);
      return FALSE;
    }

  return TRUE;
}

static SafeguardDraft *
draft_new (void)
{
  SafeguardDraft *self = g_new0 (SafeguardDraft, 1);

  self->texts = g_string_chunk_new (64 * 1024);
  self->grids = g_ptr_array_new_with_free_func (safeguard_grid_free);
  self->tables = g_hash_table_new (NULL, NULL);
  self->numbers = safeguard_numbers_new ();
  self->faults = g_array_new (FALSE, FALSE, sizeof (SafeguardYearRemark));
  self->passages = g_array_new (FALSE, FALSE, sizeof (SafeguardPassage));
  self->sentence_faults = g_array_new (FALSE, FALSE, sizeof (SafeguardSentenceFault));

  return self;
}

char *
safeguard_draft_read_prose (const char *name, GBytes *bytes, gboolean *has_tables, GError **error)
{
  g_autoptr (SafeguardDraft) draft = draft_new ();
  g_autoptr (GArray) open = g_array_new (FALSE, FALSE, sizeof (Open));
  g_autoptr (GString) text = g_string_new (NULL), prose = g_string_new (NULL);
  SafeguardDrafting self = {draft, name, open, text, .prose = prose};
  gboolean is_word = FALSE;

  g_array_set_clear_func (open, clear_open);
  if (safeguard_workbook_may_be (bytes)
      && !safeguard_drafting_read_word (&self, bytes, &is_word, error))
    return NULL;
  if (!is_word || self.is_too_large)
    {
      if (is_word)
        safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                             "the file is larger than the limit for a whole draft");
      else
        safeguard_error_set_with_remedy (
            error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, "Save it as .docx or .txt with no password.",
            "the file is password protected or in an unsupported format");
      return NULL;
    }
  *has_tables = self.n_tables > 0;

  return g_strdup (g_strstrip (prose->str));
}

void
safeguard_draft_refuse_json (const SafeguardPlace *place, const char *why, GError **error)
{
  g_autoptr (SafeguardIssue) issue = safeguard_issue_new_advised (
      SAFEGUARD_ERROR_WRONG_VALUE, place, why,
      "Give the draft first, as a Word, Excel, CSV or HTML file. "
      "Then give " SAFEGUARD_HINT ("last-report", "report.json from last year's report") ".");

  safeguard_error_set_issue (error, issue);
}

SafeguardDraft *
safeguard_draft_check (
    const char *name, GBytes *draft, const char *last_name, GBytes *last_year, GError **error)
{
  g_autoptr (SafeguardDraft) self = draft_new ();
  g_autofree char *shown = last_year != NULL && safeguard_office_is_json (last_name)
                               ? safeguard_shown_text (last_name)
                               : NULL;

  if (safeguard_office_is_json (name))
    {
      safeguard_draft_refuse_json (&(SafeguardPlace){name}, "the draft cannot be a JSON file",
                                   error);
      return NULL;
    }
  self->reported = shown != NULL ? g_string_chunk_insert (self->texts, shown) : NULL;
  if (!read_file (self, name, draft, FALSE, error)
      || (last_year != NULL && shown == NULL
          && !read_file (self, last_name, last_year, TRUE, error)))
    return NULL;
  self->n_figures = safeguard_grids_check (self->grids, self->texts, self->faults);
  if (shown != NULL && !safeguard_draft_compare_reported (self, last_year, error))
    return NULL;
  self->n_sentences
      = safeguard_sentences_check (self->passages, self->grids, self->texts, self->sentence_faults);

  return g_steal_pointer (&self);
}

void
safeguard_draft_free (SafeguardDraft *self)
{
  if (self == NULL)
    return;
  g_array_unref (self->faults);
  g_array_unref (self->passages);
  g_array_unref (self->sentence_faults);
  g_hash_table_unref (self->tables);
  g_hash_table_unref (self->numbers);
  g_ptr_array_unref (self->grids);
  g_string_chunk_free (self->texts);
  g_free (self);
}

/* --- the answer */

static char *
say_headline (const SafeguardDraft *self)
{
  guint n = self->faults->len + self->sentence_faults->len;
  g_autofree char *found = n == 0   ? g_strdup ("No inconsistent figures were found")
                           : n == 1 ? g_strdup ("1 figure is inconsistent")
                                    : g_strdup_printf ("%u figures are inconsistent", n);

  g_autofree char *tables = g_strdup_printf ("%u checked, in %u table%s", self->n_figures,
                                             self->n_tables, self->n_tables == 1 ? "" : "s");
  g_autofree char *sentences = g_strdup_printf (
      "%u sentence%s with figures read", self->n_sentences, self->n_sentences == 1 ? "" : "s");

  return self->n_tables > 0 && self->n_sentences > 0
             ? g_strdup_printf ("%s (%s; %s).", found, tables, sentences)
             : g_strdup_printf ("%s (%s).", found, self->n_tables > 0 ? tables : sentences);
}

GPtrArray *
safeguard_draft_summarise (const SafeguardDraft *self)
{
  GPtrArray *lines = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (lines, say_headline (self));
  if (self->reported != NULL)
    g_ptr_array_add (lines,
                     g_strdup_printf ("Figures compared with the same year and label in %s: %u.",
                                      self->reported, self->n_compared));
  g_ptr_array_add (lines, g_strdup ("Check pictures yourself, and figures that have nothing in the "
                                    "draft to be compared with."));

  return lines;
}

static void
write_fault (const SafeguardDraft *self,
             const SafeguardCellPlace *at,
             const char *place,
             const char *says,
             SafeguardJson *builder)
{
  guint table = GPOINTER_TO_UINT (g_hash_table_lookup (self->tables, at->file));

  safeguard_json_add_text (builder, "place", place);
  safeguard_json_set_name (builder, "table");
  if (table > 0)
    safeguard_json_put_integer (builder, table);
  else
    safeguard_json_put_null (builder);
  safeguard_json_add_text (builder, "sheet", at->sheet);
  safeguard_json_add_integer (builder, "row", at->row);
  safeguard_json_add_integer (builder, "column", at->column);
  safeguard_json_add_text (builder, "says", says);
}

static void
write_sentence_fault (const SafeguardDraft *self,
                      const SafeguardSentenceFault *fault,
                      SafeguardJson *builder)
{
  g_autofree char *place = safeguard_passage_describe_place (fault->passage);

  safeguard_json_begin_object (builder);
  write_fault (self, &fault->passage->at, place, fault->says, builder);
  if (fault->passage->paragraph > 0)
    safeguard_json_add_integer (builder, "paragraph", fault->passage->paragraph);
  safeguard_json_add_text (builder, "check", fault->check);
  safeguard_json_add_text (builder, "figure", fault->figure);
  safeguard_json_add_text (builder, "sentence", fault->sentence);
  safeguard_json_end_object (builder);
}

void
safeguard_draft_write (const SafeguardDraft *self, SafeguardJson *builder)
{
  g_autoptr (GPtrArray) lines = safeguard_draft_summarise (self);

  safeguard_json_begin_object (builder);
  safeguard_summary_add_lines_to_json (lines, builder);
  safeguard_json_add_integer (builder, "tables", self->n_tables);
  safeguard_json_add_integer (builder, "figures", self->n_figures);
  safeguard_json_add_integer (builder, "sentences", self->n_sentences);
  if (self->reported != NULL)
    safeguard_json_add_integer (builder, "compared", self->n_compared);
  safeguard_json_begin_list (builder, "faults");
  SAFEGUARD_ARRAY_FOREACH (const SafeguardYearRemark, fault, self->faults)
    {
      g_autofree char *place = safeguard_cell_place_to_text (&fault->at);

      safeguard_json_begin_object (builder);
      write_fault (self, &fault->at, place, fault->says, builder);
      safeguard_json_end_object (builder);
    }
  for (guint i = 0; i < self->sentence_faults->len; i++)
    write_sentence_fault (self, &g_array_index (self->sentence_faults, SafeguardSentenceFault, i),
                          builder);
  safeguard_json_end_array (builder);
  safeguard_json_end_object (builder);
}
