/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-workbook-writer-private.h"

#include <glib/gstdio.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <xlsxwriter.h>

#include "safeguard-c-locale-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-seal-private.h"
#include "safeguard-shown-private.h"
#include "safeguard-workbook-check-private.h"

/* libxlsxwriter keeps the rows in temporary files, which lose their names as soon as they are open.
 * Newer versions do the same with the packed workbook and return it in memory. Older versions need
 * a path, so they get the path of a descriptor whose file has no name. */
#define PACKS_IN_MEMORY (LXW_VERSION_ID >= 120)

/* Excel's limit. It counts characters in UTF-16. */
#define MAX_CELL_LENGTH 32767

/* The choices go on a sheet, because an inline list is limited to 255 characters and no commas. */
#define CHOICES "Choices"

/* Widths in characters. A landscape page is still easy to read when it is reduced to fit
 * MAX_SHEET_WIDTH. No column is narrowed below MIN_WRAPPED_WIDTH. */
#define PORTRAIT_WIDTH 95
#define MAX_SHEET_WIDTH 165
#define MIN_WRAPPED_WIDTH 18
/* Heights in points. The second is Excel's limit. */
#define LINE_HEIGHT 15
#define MAX_ROW_HEIGHT 409
#define PAPER_A4 9
#define MARGIN_INCHES 0.5

struct _SafeguardWorkbookWriter
{
  gboolean is_public;
  int file; /* for the packed workbook, or -1 */
  char *path;
  gboolean has_name; /* the system has no paths for descriptors */
  const char *packed;
  size_t packed_size;
  lxw_workbook *book;
  lxw_format *heading, *date_heading, *plain, *text, *day, *numbers[SAFEGUARD_SHOWN_N];
  SafeguardDayNumber day_0; /* the spreadsheet's epoch */
  GPtrArray *choices;       /* of all columns, one list after the other */
  /* The next cell. Rows go to a temporary file one by one, and none is written twice. */
  lxw_worksheet *sheet; /* NULL: nothing more is written */
  lxw_row_t row;
  lxw_col_t column, n_columns;
  GPtrArray *column_names; /* of this sheet */
  GArray *widths;          /* of guint: its columns */
  guint n_lines;           /* in the tallest cell of this row */
  guint64 n_values;        /* cells that are not empty, on all sheets */
  lxw_error failure;       /* the first */
  char *long_cell;         /* where the text was too long, if that is the failure */
};

/* For any call that can write out a row. libxlsxwriter prints numbers in the current locale, and a
 * decimal comma would damage the workbook. */
#define WRITE(self, call)                                                                          \
  do                                                                                               \
    {                                                                                              \
      gpointer previous = safeguard_c_locale_enter ();                                             \
      note (self, call);                                                                           \
      safeguard_c_locale_leave (previous);                                                         \
    }                                                                                              \
  while (0)

static void
note (SafeguardWorkbookWriter *self, lxw_error result)
{
  if (result == LXW_NO_ERROR || self->failure != LXW_NO_ERROR)
    return;
  self->failure = result;
  self->sheet = NULL;
}

/* --- cells */

static gboolean
starts_escape (const char *text)
{
  return text[0] == '_' && text[1] == 'x' && strspn (text + 2, "0123456789abcdefABCDEF") == 4
         && text[6] == '_';
}

/* A spreadsheet reads "_x0041_" as "A", unless its first underscore is itself escaped. A carriage
 * return would be written as such an escape, so it becomes a line feed. (transfer full) */
static char *
make_storable (const char *text)
{
  g_autofree char *shown = safeguard_shown_lines (text);

  if (strpbrk (shown, "_\r") == NULL)
    return g_steal_pointer (&shown);

  GString *stored = g_string_new (NULL);

  for (const char *c = shown; *c != '\0'; c++)
    if (starts_escape (c))
      g_string_append (stored, "_x005F_");
    else if (*c != '\r' || c[1] != '\n')
      g_string_append_c (stored, *c == '\r' ? '\n' : *c);

  return g_string_free (stored, FALSE);
}

/* Whether make_storable() is certain to leave @text as it is. */
static gboolean
is_plain (const char *text)
{
  while (g_ascii_isprint (*text) && *text != '_')
    text++;

  return *text == '\0';
}

static gboolean
fits_in_cell (const char *text)
{
  gsize length = 0;

  if (strlen (text) <= MAX_CELL_LENGTH)
    return TRUE;
  for (; *text != '\0'; text = g_utf8_next_char (text))
    length += g_utf8_get_char (text) > 0xFFFF ? 2 : 1;

  return length <= MAX_CELL_LENGTH;
}

/* "cell B2 (column 'Action') on sheet 'Late'" (transfer full) */
static char *
name_cell (const SafeguardWorkbookWriter *self)
{
  g_autoptr (GString) name = g_string_new (NULL);

  for (guint n = self->column + 1u; n > 0; n = (n - 1) / 26)
    g_string_prepend_c (name, (char)('A' + (n - 1) % 26));
  g_string_append_printf (name, "%u", self->row + 1);
  if (self->column < self->column_names->len)
    g_string_append_printf (name, " (column '%s')",
                            (char *)self->column_names->pdata[self->column]);

  return g_strdup_printf ("cell %s on sheet '%s'", name->str, self->sheet->name);
}

/* Estimates the lines that @text takes when it wraps between words. */
static guint
count_lines (const char *text, guint width)
{
  guint n_lines = 1, line = 0, word = 0;

  for (const char *at = text; *at != '\0'; at = g_utf8_next_char (at))
    {
      word = *at == ' ' || *at == '\n' ? 0 : word + 1;
      if (*at == '\n' || (++line > width && word > 0))
        {
          n_lines++;
          line = word = word > width ? 1 : word;
        }
    }

  return n_lines;
}

static void
put_string (SafeguardWorkbookWriter *self, const char *text, lxw_format *format)
{
  const char *stored = self->sheet != NULL ? text : NULL;
  g_autofree char *changed = NULL;

  if (stored != NULL && !is_plain (stored))
    stored = changed = make_storable (stored);
  if (stored != NULL && !fits_in_cell (stored))
    {
      self->long_cell = name_cell (self);
      note (self, LXW_ERROR_MAX_STRING_LENGTH_EXCEEDED);
    }
  else if (stored != NULL)
    {
      WRITE (self, worksheet_write_string (self->sheet, self->row, self->column, stored, format));
      self->n_values += stored[0] != '\0';
      if (self->column < self->widths->len)
        {
          guint n_lines = count_lines (stored, g_array_index (self->widths, guint, self->column));

          self->n_lines = MAX (self->n_lines, n_lines);
        }
    }
  self->column++;
}

static void
put_double (SafeguardWorkbookWriter *self, double number, lxw_format *format)
{
  if (isfinite (number) && self->sheet != NULL)
    {
      WRITE (self, worksheet_write_number (self->sheet, self->row, self->column, number, format));
      self->n_values++;
    }
  self->column++;
}

void
safeguard_workbook_put_text (SafeguardWorkbookWriter *self, const char *text)
{
  put_string (self, text, self->text);
}

void
safeguard_workbook_put_word (SafeguardWorkbookWriter *self, const char *word)
{
  put_string (self, word, NULL);
}

void
safeguard_workbook_put_link (SafeguardWorkbookWriter *self, const char *text, const char *sheet)
{
  g_autofree char *link = g_strdup_printf ("internal:'%s'!A1", sheet);
  g_autofree char *stored = make_storable (text);

  if (self->sheet != NULL)
    WRITE (self, worksheet_write_url_opt (self->sheet, self->row, self->column, link, NULL, stored,
                                          NULL));
  self->n_values += stored[0] != '\0';
  self->column++;
}

void
safeguard_workbook_put_number (SafeguardWorkbookWriter *self, double number, SafeguardShown shown)
{
  put_double (self, shown == SAFEGUARD_SHOWN_PENCE ? number / 100 : number, self->numbers[shown]);
}

/* A spreadsheet has no days before March 1900 that can be trusted: a mistyped year stays text. */
void
safeguard_workbook_put_day (SafeguardWorkbookWriter *self, SafeguardDayNumber day)
{
  if (day > self->day_0 + 60)
    {
      put_double (self, day - self->day_0, self->day);
      return;
    }

  g_autofree char *early = day != 0 ? safeguard_day_number_to_iso (day) : NULL;

  put_string (self, early, self->text);
}

void
safeguard_workbook_end_row (SafeguardWorkbookWriter *self)
{
  /* LibreOffice does not make these rows taller by itself. */
  if (self->sheet != NULL && self->n_lines > 1)
    WRITE (self, worksheet_set_row (self->sheet, self->row,
                                    MIN (self->n_lines * LINE_HEIGHT, MAX_ROW_HEIGHT), NULL));
  self->n_lines = 0;
  self->row++;
  self->column = 0;
}

/* --- sheets */

static void
add_sheet (SafeguardWorkbookWriter *self, const char *name)
{
  note (self, workbook_validate_sheet_name (self->book, name));
  if (self->failure != LXW_NO_ERROR)
    return;
  self->sheet = workbook_add_worksheet (self->book, name);
  if (self->sheet == NULL)
    note (self, LXW_ERROR_CREATING_TMPFILE);
  self->row = self->column = 0;
  g_ptr_array_set_size (self->column_names, 0);
  g_array_set_size (self->widths, 0);
}

static double
add_up_widths (const SafeguardWorkbookHeading *headings, double limit)
{
  double total = 0;

  for (; headings->name != NULL; headings++)
    total += MIN (headings->width, limit);

  return total;
}

static double
choose_width_limit (const SafeguardWorkbookHeading *headings)
{
  guint limit = MAX_SHEET_WIDTH;

  while (limit > MIN_WRAPPED_WIDTH && add_up_widths (headings, limit) > MAX_SHEET_WIDTH)
    limit--;

  return limit;
}

static void
set_up_pages (SafeguardWorkbookWriter *self, double width)
{
  lxw_worksheet *sheet = self->sheet;

  worksheet_freeze_panes (sheet, 1, 0);
  worksheet_set_paper (sheet, PAPER_A4);
  if (width > PORTRAIT_WIDTH)
    worksheet_set_landscape (sheet);
  worksheet_set_margins (sheet, MARGIN_INCHES, MARGIN_INCHES, -1, -1);
  worksheet_fit_to_pages (sheet, 1, 0);
  worksheet_gridlines (sheet, LXW_SHOW_ALL_GRIDLINES);
  note (self, worksheet_repeat_rows (sheet, 0, 0));
  note (self, worksheet_set_footer (sheet, "&L&A&RPage &P of &N"));
}

void
safeguard_workbook_begin_sheet (SafeguardWorkbookWriter *self,
                                const char *name,
                                const SafeguardWorkbookHeading *headings)
{
  double limit = choose_width_limit (headings);

  add_sheet (self, name);
  if (self->sheet != NULL)
    set_up_pages (self, add_up_widths (headings, limit));
  for (lxw_col_t i = 0; headings[i].name != NULL && self->sheet != NULL; i++)
    {
      guint width = (guint)CLAMP (headings[i].width, 1, limit);

      note (self,
            worksheet_set_column (self->sheet, i, i, MIN (headings[i].width, limit), self->plain));
      g_array_append_val (self->widths, width);
      if (headings[i].date != 0)
        put_double (self, headings[i].date - self->day_0, self->date_heading);
      else
        put_string (self, headings[i].name, self->heading);
      g_ptr_array_add (self->column_names, safeguard_shown_text (headings[i].name));
    }
  self->n_columns = self->column;
  safeguard_workbook_end_row (self);
}

void
safeguard_workbook_offer_choices (SafeguardWorkbookWriter *self,
                                  guint column,
                                  const char *const *choices)
{
  guint before = self->choices->len;

  for (; *choices != NULL; choices++)
    g_ptr_array_add (self->choices, g_strdup (*choices));

  g_autofree char *cells
      = g_strdup_printf ("=" CHOICES "!$A$%u:$A$%u", before + 1, self->choices->len);
  lxw_data_validation rule = {.validate = LXW_VALIDATION_TYPE_LIST_FORMULA, .value_formula = cells};

  if (self->sheet != NULL && self->choices->len > before)
    note (self, worksheet_data_validation_range (self->sheet, 1, (lxw_col_t)column, LXW_ROW_MAX - 1,
                                                 (lxw_col_t)column, &rule));
}

static void
write_choices (SafeguardWorkbookWriter *self)
{
  add_sheet (self, CHOICES);
  if (self->sheet != NULL)
    worksheet_hide (self->sheet);
  for (guint i = 0; i < self->choices->len; i++)
    {
      safeguard_workbook_put_text (self, g_ptr_array_index (self->choices, i));
      safeguard_workbook_end_row (self);
    }
}

void
safeguard_workbook_add_filter (SafeguardWorkbookWriter *self)
{
  if (self->sheet != NULL)
    note (self, worksheet_autofilter (self->sheet, 0, 0, self->row - 1, self->n_columns - 1));
}

/* --- the whole */

static void
writer_free (SafeguardWorkbookWriter *self)
{
  if (self->file >= 0)
    g_close (self->file, NULL);
  if (self->has_name)
    g_unlink (self->path);
  g_free (self->path);
  free ((char *)self->packed);
  g_free (self->long_cell);
  g_ptr_array_unref (self->column_names);
  g_array_unref (self->widths);
  g_ptr_array_unref (self->choices);
  g_free (self);
}

static void
refuse (const char *why, GError **error)
{
  g_autofree char *message
      = g_strconcat ("the workbook could not be created in the temporary folder: ", why, NULL);
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (SAFEGUARD_ERROR_FILE_UNWRITABLE, NULL, message,
                                     "Free some space there, or set TMPDIR to another folder.");

  safeguard_error_set_issue (error, issue);
}

static lxw_format *
add_format (SafeguardWorkbookWriter *self, const char *number_format)
{
  lxw_format *format = workbook_add_format (self->book);

  if (format == NULL)
    {
      note (self, LXW_ERROR_MEMORY_MALLOC_FAILED);
      return NULL;
    }
  if (number_format != NULL)
    format_set_num_format (format, number_format);
  format_set_align (format, LXW_ALIGN_VERTICAL_TOP);
  format_set_text_wrap (format);

  return format;
}

static lxw_format *
add_heading_format (SafeguardWorkbookWriter *self, const char *number_format)
{
  lxw_format *format = add_format (self, number_format);

  if (format != NULL)
    {
      format_set_bold (format);
      format_set_bg_color (format, 0xE8ECF3);
    }

  return format;
}

static void
add_formats (SafeguardWorkbookWriter *self)
{
  self->heading = add_heading_format (self, "@");
  self->date_heading = add_heading_format (self, "dd/mm/yyyy");
  self->plain = add_format (self, NULL);
  self->text = add_format (self, "@");
  self->day = add_format (self, "dd/mm/yyyy");
  self->numbers[SAFEGUARD_SHOWN_TENTHS] = add_format (self, "0.0");
  self->numbers[SAFEGUARD_SHOWN_SHARE] = add_format (self, "0.0%");
  self->numbers[SAFEGUARD_SHOWN_PENCE] = add_format (self, "\"£\"#,##0.00");
}

/* This also shows that the temporary folder can be used. Otherwise libxlsxwriter would choose
 * another folder without saying so. */
static gboolean
open_file (SafeguardWorkbookWriter *self, GError **error)
{
  self->file = g_file_open_tmp ("safeguard-XXXXXX", &self->path, error);
  self->has_name = self->file >= 0;
  if (self->file < 0)
    return FALSE;

  g_autofree char *unnamed = g_strdup_printf ("/proc/self/fd/%d", self->file);

  if (PACKS_IN_MEMORY || !g_file_test (unnamed, G_FILE_TEST_IS_REGULAR))
    {
      /* Windows cannot remove a file that is open. */
      g_close (self->file, NULL);
      self->file = -1;
      g_clear_pointer (&unnamed, g_free);
    }
  if ((PACKS_IN_MEMORY || unnamed != NULL) && g_unlink (self->path) == 0)
    {
      self->has_name = FALSE;
      g_free (self->path);
      self->path = g_steal_pointer (&unnamed);
    }

  return TRUE;
}

SafeguardWorkbookWriter *
safeguard_workbook_writer_new (GError **error)
{
  g_autoptr (GError) cause = NULL;
  SafeguardWorkbookWriter *self = g_new0 (SafeguardWorkbookWriter, 1);
  lxw_workbook_options options = {.constant_memory = LXW_TRUE, .tmpdir = (char *)g_get_tmp_dir ()};
  lxw_doc_properties properties
      = {.author = (char *)"libsafeguard", .comments = (char *)"Made with libsafeguard"};

#if PACKS_IN_MEMORY
  options.output_buffer = &self->packed;
  options.output_buffer_size = &self->packed_size;
#endif
  self->choices = g_ptr_array_new_with_free_func (g_free);
  self->column_names = g_ptr_array_new_with_free_func (g_free);
  self->widths = g_array_new (FALSE, FALSE, sizeof (guint));
  if (open_file (self, &cause))
    self->book = workbook_new_opt (self->path, &options);
  if (self->book == NULL)
    {
      refuse (cause != NULL ? cause->message : lxw_strerror (LXW_ERROR_MEMORY_MALLOC_FAILED),
              error);
      writer_free (self);
      return NULL;
    }
  note (self, workbook_set_properties (self->book, &properties));
  add_formats (self);
  safeguard_day_number_from_ymd (1899, 12, 30, &self->day_0);

  return self;
}

static GBytes *
seal (SafeguardSeal kind, const char *data, gsize length)
{
  GString *book = g_string_new_len (data, (gssize)length);

  safeguard_seal_zip (kind, book);

  return g_string_free_to_bytes (book);
}

/* libxlsxwriter does not notice when a write fails, so the result is read back. */
static GBytes *
take_verified (SafeguardWorkbookWriter *self, GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autofree char *contents = NULL;
  gsize length = self->packed_size;

  if (self->path != NULL && !g_file_get_contents (self->path, &contents, &length, &cause))
    {
      refuse (cause->message, error);
      return NULL;
    }

  const char *data = contents != NULL ? contents : self->packed;
  g_autoptr (GBytes) book = g_bytes_new_static (data, length);

  if (safeguard_workbook_is_complete (book, self->n_values))
    return seal (self->is_public ? SAFEGUARD_SEAL_PUBLIC_ZIP : SAFEGUARD_SEAL_ZIP, data, length);
  refuse ("part of it was lost, probably because the disk is full", error);

  return NULL;
}

void
safeguard_workbook_mark_public (SafeguardWorkbookWriter *self)
{
  self->is_public = TRUE;
}

GBytes *
safeguard_workbook_writer_finish (SafeguardWorkbookWriter *self, GError **error)
{
  GBytes *book = NULL;

  if (self->choices->len > 0)
    write_choices (self);
  WRITE (self, workbook_close (self->book));
  if (self->failure == LXW_ERROR_WORKSHEET_INDEX_OUT_OF_RANGE)
    safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_TOO_LARGE, NULL,
                                     "Use CSV instead, which does not have this limit.",
                                     "a sheet can have at most 1,048,575 rows");
  else if (self->long_cell != NULL)
    safeguard_error_set_with_remedy (
        error, SAFEGUARD_ERROR_TOO_LARGE, NULL, "Shorten the text, or use CSV instead.",
        "the text for %s is longer than the limit of 32,767 characters", self->long_cell);
  else if (self->failure != LXW_NO_ERROR)
    refuse (lxw_strerror (self->failure), error);
  else
    book = take_verified (self, error);
  writer_free (self);

  return book;
}
