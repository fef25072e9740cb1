/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the sheets of an old Excel workbook (.xls) with FreeXL. */
#include "safeguard-xls-private.h"

#include <errno.h>
#include <freexl.h>
#include <linux/memfd.h>
#include <stdio.h>
#include <unistd.h>

#include "safeguard-cell-private.h"
#include "safeguard-error-private.h"
#include "safeguard-percent-private.h"
#include "safeguard-xls-types-private.h"

/* 31 December 2099 */
#define MAX_DATE_NUMBER 73050

/* <sys/mman.h> needs _GNU_SOURCE for this, which cannot be set after the precompiled header. */
int memfd_create (const char *name, unsigned int flags);

static GPtrArray *
reject (const char *problem, GError **error)
{
  safeguard_error_set (error, SAFEGUARD_ERROR_WRONG_VALUE, NULL, NULL,
                       "%s, so save this file as .xlsx", problem);

  return NULL;
}

/* FreeXL only opens paths. This file has no name in any folder, so no copy of the records is left
 * on a disk, even after a crash. Returns -1 on failure. */
static int
copy_to_memory_file (GBytes *bytes)
{
  gsize length;
  const char *data = g_bytes_get_data (bytes, &length);
  int file = memfd_create ("safeguard-xls", MFD_CLOEXEC);

  while (file >= 0 && length > 0)
    {
      gssize n = write (file, data, length);

      if (n < 0 && errno == EINTR)
        continue;
      if (n <= 0)
        {
          close (file);
          return -1;
        }
      data += n;
      length -= (gsize)n;
    }

  return file;
}

static void
add_text (GString *cells, const char *text, unsigned char type)
{
  g_autofree char *valid = g_utf8_make_valid (text != NULL ? text : "", -1);

  if (*valid == '\0')
    safeguard_sheet_add_empty (cells);
  else if (type == FREEXL_CELL_DATE || type == FREEXL_CELL_DATETIME)
    safeguard_sheet_add_iso_day (cells, g_strdelimit (valid, " ", 'T'));
  else
    safeguard_sheet_add_lines (cells, valid);
}

/* FreeXL gives a month as a date or as a number, depending on its format. */
static gboolean
add_month (GString *cells, const void *book, const FreeXL_CellValue *cell, double number)
{
  SafeguardCellValue value = {SAFEGUARD_CELL_TYPE_DAY};
  guint year, month, day, mode;

  if (number >= 1 && number <= MAX_DATE_NUMBER
      && freexl_get_info (book, FREEXL_BIFF_DATEMODE, &mode) == FREEXL_OK)
    value.day = safeguard_cell_find_day_0 (mode == FREEXL_BIFF_DATEMODE_1904)
                + (SafeguardDayNumber)number;
  else if (cell->type != FREEXL_CELL_DATE
           || sscanf (cell->value.text_value, "%4u-%2u-%2u", &year, &month, &day) != 3
           || !safeguard_day_number_from_ymd (year, month, day, &value.day))
    return FALSE;
  safeguard_day_number_to_ymd (value.day, &year, &month, &day);
  if (day == 1)
    value.type = SAFEGUARD_CELL_TYPE_MONTH;
  safeguard_sheet_add_day (cells, &value);

  return TRUE;
}

/* @typed is NULL for an ordinary cell. */
static void
add_cell (GString *cells,
          const void *book,
          const FreeXL_CellValue *cell,
          const SafeguardXlsType *typed)
{
  SafeguardCellValue value = {typed != NULL ? typed->type : SAFEGUARD_CELL_TYPE_TEXT};
  gboolean is_number = cell->type == FREEXL_CELL_INT || cell->type == FREEXL_CELL_DOUBLE;
  double number = !is_number                      ? 0
                  : cell->type == FREEXL_CELL_INT ? cell->value.int_value
                                                  : cell->value.double_value;
  char buffer[G_ASCII_DTOSTR_BUF_SIZE];
  const char *text = is_number ? g_ascii_formatd (buffer, sizeof buffer, "%.15g", number) : NULL;
  g_autofree SafeguardPercentFormat *format
      = is_number && value.type == SAFEGUARD_CELL_TYPE_PERCENTAGE
            ? safeguard_percent_format_new (typed->text)
            : NULL;
  g_autofree char *percent = format != NULL ? safeguard_percent_format_apply (format, text) : NULL;

  if (value.type == SAFEGUARD_CELL_TYPE_MONTH && add_month (cells, book, cell, number))
    return;
  if (percent != NULL || value.type == SAFEGUARD_CELL_TYPE_BOOLEAN
      || value.type == SAFEGUARD_CELL_TYPE_UNREADABLE)
    safeguard_sheet_add_typed (cells, &value, percent != NULL ? percent : typed->text);
  else if (cell->type == FREEXL_CELL_NULL)
    safeguard_sheet_add_empty (cells);
  else if (is_number)
    safeguard_sheet_add_number (cells, text);
  else
    add_text (cells, cell->value.text_value, cell->type);
}

/* @n_bytes counts the cells of all sheets. Reading stops when it passes the limit. */
static gboolean
add_sheet (
    const void *book, GHashTable *types, unsigned short index, GPtrArray *sheets, gsize *n_bytes)
{
  const char *name = NULL;
  unsigned int n_rows;
  unsigned short n_columns;
  g_autoptr (GString) cells = g_string_new (NULL);

  if (freexl_get_worksheet_name (book, index, &name) != FREEXL_OK
      || freexl_select_active_worksheet (book, index) != FREEXL_OK
      || freexl_worksheet_dimensions (book, &n_rows, &n_columns) != FREEXL_OK)
    return FALSE;
  for (unsigned int row = 0; row < n_rows && n_columns > 0; row++)
    {
      for (unsigned short column = 0; column < n_columns; column++)
        {
          FreeXL_CellValue cell;
          gint64 place = SAFEGUARD_XLS_PLACE (index, row, column);

          if (freexl_get_cell_value (book, row, column, &cell) != FREEXL_OK)
            return FALSE;
          add_cell (cells, book, &cell, g_hash_table_lookup (types, &place));
          if (*n_bytes + cells->len > SAFEGUARD_WORKBOOK_MAX_BYTES)
            {
              *n_bytes += cells->len;
              return FALSE;
            }
        }
      safeguard_sheet_end_row (cells);
    }

  SafeguardSheet *sheet = g_new0 (SafeguardSheet, 1);

  *n_bytes += cells->len;
  sheet->name = g_utf8_make_valid (name != NULL ? name : "", -1);
  sheet->cells = g_string_free_to_bytes (g_steal_pointer (&cells));
  sheet->formatting = safeguard_formatting_new ();
  sheet->formatting->is_partial = TRUE;
  g_ptr_array_add (sheets, sheet);

  return TRUE;
}

GPtrArray *
safeguard_xls_read (GBytes *bytes, GError **error)
{
  int file = copy_to_memory_file (bytes);

  if (file < 0)
    return reject ("this computer does not allow an .xls file to be opened in memory", error);

  g_autoptr (GPtrArray) sheets = g_ptr_array_new_with_free_func (safeguard_sheet_free);
  g_autofree char *path = g_strdup_printf ("/proc/self/fd/%d", file);
  const void *book = NULL;
  unsigned int protection = 0, n_sheets = 0;
  gsize n_bytes = 0;
  gboolean is_read = freexl_open (path, &book) == FREEXL_OK
                     && freexl_get_info (book, FREEXL_BIFF_PASSWORD, &protection) == FREEXL_OK
                     && protection != FREEXL_BIFF_OBFUSCATED
                     && freexl_get_info (book, FREEXL_BIFF_SHEET_COUNT, &n_sheets) == FREEXL_OK
                     && n_sheets > 0 && n_sheets <= G_MAXUSHORT;
  g_autoptr (GStringChunk) texts = g_string_chunk_new (256);
  g_autoptr (GPtrArray) displays
      = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_sheet_display_unref);
  g_autoptr (GHashTable) types
      = is_read ? safeguard_xls_read_types (book, bytes, texts, displays) : NULL;

  for (unsigned int i = 0; is_read && i < n_sheets; i++)
    is_read = add_sheet (book, types, (unsigned short)i, sheets, &n_bytes);
  for (guint i = 0; i < sheets->len; i++)
    ((SafeguardSheet *)sheets->pdata[i])->display
        = i < displays->len ? safeguard_sheet_display_ref (displays->pdata[i])
                            : safeguard_sheet_display_new ();
  if (is_read)
    safeguard_xls_read_struck_cells (book, bytes, sheets);
  if (book != NULL)
    freexl_close (book);
  close (file);
  if (n_bytes > SAFEGUARD_WORKBOOK_MAX_BYTES)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                           "the workbook's cells contain more than %d bytes of text in total",
                           SAFEGUARD_WORKBOOK_MAX_BYTES);
      return NULL;
    }

  return is_read ? g_steal_pointer (&sheets)
                 : reject ("this old Excel workbook (.xls) is damaged or has a password", error);
}
