/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-workbook-writer-private.h"

#include <glib/gstdio.h>
#include <math.h>
#include <xlsxwriter.h>

#include "safeguard-error-private.h"

/* libxlsxwriter writes to files alone. They stand in a folder that nobody else can open, which is
 * gone at the end; those with the rows lose their names as soon as they are open. */

/* A list in a rule holds 255 characters and no comma; one on a sheet holds any. */
#define CHOICES "Choices"

struct _SafeguardWorkbookWriter
{
  char *folder, *path;
  lxw_workbook *book;
  lxw_format *heading, *text, *day, *numbers[SAFEGUARD_SHOWN_N];
  SafeguardDayNumber day_0; /* from which a spreadsheet counts */
  GPtrArray *choices;       /* of all columns, one list after the other */
  /* The next cell. Rows go to a temporary file one by one, and none is written twice. */
  lxw_worksheet *sheet; /* NULL: nothing more is written */
  lxw_row_t row;
  lxw_col_t column, n_columns;
  lxw_error failure; /* the first */
};

static void
note (SafeguardWorkbookWriter *self, lxw_error result)
{
  if (result == LXW_NO_ERROR || self->failure != LXW_NO_ERROR)
    return;
  self->failure = result;
  self->sheet = NULL;
}

/* --- cells */

static void
put_string (SafeguardWorkbookWriter *self, const char *text, lxw_format *format)
{
  if (text != NULL && self->sheet != NULL)
    note (self, worksheet_write_string (self->sheet, self->row, self->column, text, format));
  self->column++;
}

static void
put_double (SafeguardWorkbookWriter *self, double number, lxw_format *format)
{
  if (isfinite (number) && self->sheet != NULL)
    note (self, worksheet_write_number (self->sheet, self->row, self->column, number, format));
  self->column++;
}

/* The name of a file may be any bytes, and one that is no UTF-8 would spoil the whole. */
void
safeguard_workbook_put_text (SafeguardWorkbookWriter *self, const char *text)
{
  g_autofree char *mended
      = text != NULL && !g_utf8_validate (text, -1, NULL) ? g_utf8_make_valid (text, -1) : NULL;

  put_string (self, mended != NULL ? mended : text, self->text);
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

  if (self->sheet != NULL)
    note (self,
          worksheet_write_url_opt (self->sheet, self->row, self->column, link, NULL, text, NULL));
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
}

void
safeguard_workbook_begin_sheet (SafeguardWorkbookWriter *self,
                                const char *name,
                                const SafeguardWorkbookHeading *headings)
{
  add_sheet (self, name);
  if (self->sheet != NULL)
    worksheet_freeze_panes (self->sheet, 1, 0);
  for (lxw_col_t i = 0; headings[i].name != NULL && self->sheet != NULL; i++)
    {
      note (self, worksheet_set_column (self->sheet, i, i, headings[i].width, NULL));
      put_string (self, headings[i].name, self->heading);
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
  g_unlink (self->path);
  g_rmdir (self->folder);
  g_free (self->path);
  g_free (self->folder);
  g_ptr_array_unref (self->choices);
  g_free (self);
}

static void
refuse (const char *why, GError **error)
{
  safeguard_error_set (error, SAFEGUARD_ERROR_FILE_UNWRITABLE, NULL, NULL,
                       "the workbook could not be made among the temporary files: %s", why);
}

static lxw_format *
add_format (SafeguardWorkbookWriter *self, const char *number_format)
{
  lxw_format *format = workbook_add_format (self->book);

  if (format != NULL)
    format_set_num_format (format, number_format);
  else
    note (self, LXW_ERROR_MEMORY_MALLOC_FAILED);

  return format;
}

static void
add_formats (SafeguardWorkbookWriter *self)
{
  self->heading = add_format (self, "@");
  if (self->heading != NULL)
    format_set_bold (self->heading);
  self->text = add_format (self, "@");
  self->day = add_format (self, "dd/mm/yyyy");
  self->numbers[SAFEGUARD_SHOWN_TENTHS] = add_format (self, "0.0");
  self->numbers[SAFEGUARD_SHOWN_SHARE] = add_format (self, "0.0%");
  self->numbers[SAFEGUARD_SHOWN_PENCE] = add_format (self, "\"£\"#,##0.00");
}

SafeguardWorkbookWriter *
safeguard_workbook_writer_new (GError **error)
{
  g_autoptr (GError) cause = NULL;
  char *folder = g_dir_make_tmp ("safeguard-XXXXXX", &cause);

  if (folder == NULL)
    {
      refuse (cause->message, error);
      return NULL;
    }

  SafeguardWorkbookWriter *self = g_new0 (SafeguardWorkbookWriter, 1);
  lxw_workbook_options options = {.constant_memory = LXW_TRUE, .tmpdir = folder};
  lxw_doc_properties properties = {.author = (char *)SAFEGUARD_WORKBOOK_AUTHOR};

  self->folder = folder;
  self->path = g_build_filename (folder, "workbook.xlsx", NULL);
  self->choices = g_ptr_array_new_with_free_func (g_free);
  self->book = workbook_new_opt (self->path, &options);
  if (self->book == NULL)
    {
      refuse (lxw_strerror (LXW_ERROR_MEMORY_MALLOC_FAILED), error);
      writer_free (self);
      return NULL;
    }
  note (self, workbook_set_properties (self->book, &properties));
  add_formats (self);
  safeguard_day_number_from_ymd (1899, 12, 30, &self->day_0);

  return self;
}

GBytes *
safeguard_workbook_writer_finish (SafeguardWorkbookWriter *self, GError **error)
{
  g_autoptr (GError) cause = NULL;
  char *data = NULL;
  gsize length = 0;

  if (self->choices->len > 0)
    write_choices (self);
  note (self, workbook_close (self->book));
  if (self->failure == LXW_ERROR_WORKSHEET_INDEX_OUT_OF_RANGE)
    safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                         "a sheet holds 1,048,575 rows");
  else if (self->failure == LXW_ERROR_MAX_STRING_LENGTH_EXCEEDED)
    safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                         "a cell holds 32,767 characters");
  else if (self->failure != LXW_NO_ERROR)
    refuse (lxw_strerror (self->failure), error);
  else if (!g_file_get_contents (self->path, &data, &length, &cause))
    refuse (cause->message, error);
  writer_free (self);

  return data != NULL ? g_bytes_new_take (data, length) : NULL;
}
