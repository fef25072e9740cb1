/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the types of the cells in an old Excel workbook (.xls).
 *
 * FreeXL gives Booleans, errors, percentages and months as plain numbers or dates, and does not
 * say which cells are struck out. This finds them in the file's BIFF8 records. */
#include "safeguard-xls-types-private.h"

#include <freexl.h>
#include <string.h>

enum
{
  BOF = 0x809,
  BOUNDSHEET = 0x85,
  ROW = 0x208,
  FORMAT = 0x41e,
  XF = 0xe0,
  BOOLERR = 0x205,
  NUMBER = 0x203,
  RK = 0x27e,
  MULRK = 0xbd,
  FORMULA = 6,
  FONT = 0x31,
  LABEL = 0x204,
  LABELSST = 0xfd,
  RSTRING = 0xd6,
};

/* A little-endian number. Bytes past the end are 0. */
static guint32
get (GBytes *bytes, guint64 at, guint width)
{
  gsize length;
  const guint8 *data = g_bytes_get_data (bytes, &length);
  guint32 number = 0;

  for (guint i = 0; i < width && at + i < length; i++)
    number |= (guint32)data[at + i] << 8 * i;

  return number;
}

/* Joins a chain of sectors. With @small_table, they are the 64-byte sectors of a short stream. */
static GBytes *
read_chain (const void *book, GBytes *from, guint sector, GBytes *small_table)
{
  gsize length, size = small_table != NULL ? 64 : get (from, 30, 2) == 12 ? 4096 : 512;
  const guint8 *data = g_bytes_get_data (from, &length);
  GByteArray *out = g_byte_array_new ();
  guint64 at;

  while ((at = ((guint64)sector + (small_table == NULL)) * size) < length && out->len < length)
    {
      g_byte_array_append (out, data + at, (guint)MIN (size, length - at));
      if (small_table != NULL)
        sector = get (small_table, (guint64)sector * 4, 4);
      else if (freexl_get_FAT_entry (book, sector, &sector) != FREEXL_OK)
        break;
    }

  return g_byte_array_free_to_bytes (out);
}

/* @name is in UTF-16, and has @size bytes with its NUL. Returns NULL if there is no such stream. */
static GBytes *
read_stream (const void *book, GBytes *file, const char *name, gsize size)
{
  g_autoptr (GBytes) directory = read_chain (book, file, get (file, 48, 4), NULL);
  g_autoptr (GBytes) small_table = read_chain (book, file, get (file, 60, 4), NULL);
  g_autoptr (GBytes) small = read_chain (book, file, get (directory, 116, 4), NULL);

  for (gsize at = 0; at + 128 <= g_bytes_get_size (directory); at += 128)
    if (memcmp ((const char *)g_bytes_get_data (directory, NULL) + at, name, size) == 0)
      return get (directory, at + 120, 4) < 4096
                 ? read_chain (book, small, get (directory, at + 116, 4), small_table)
                 : read_chain (book, file, get (directory, at + 116, 4), NULL);

  return NULL;
}

/* Excel 95's stream has another name. Its formats differ, but it hides rows in the same way. */
static GBytes *
read_records (const void *book, GBytes *file, gboolean *is_excel_95)
{
  static const char name[] = "W\0o\0r\0k\0b\0o\0o\0k\0\0", old_name[] = "B\0o\0o\0k\0\0";
  GBytes *records = read_stream (book, file, name, sizeof name);

  *is_excel_95 = records == NULL;
  if (records == NULL)
    records = read_stream (book, file, old_name, sizeof old_name);

  return records != NULL ? records : g_bytes_new (NULL, 0);
}

static const char *
read_format (GBytes *records, gsize at, GStringChunk *texts)
{
  guint width = 1 + (get (records, at + 4, 1) & 1);
  g_autoptr (GString) code = g_string_new (NULL);

  /* Only ASCII characters and currency signs have a meaning. */
  for (guint i = 0; i < MIN (get (records, at + 2, 2), 255); i++)
    {
      gunichar c = get (records, at + 5 + i * width, width);

      g_string_append_unichar (code,
                               g_unichar_type (c) == G_UNICODE_CURRENCY_SYMBOL ? c : MIN (c, '~'));
    }

  return g_string_chunk_insert_const (texts, code->str);
}

/* Reads whether a sheet or a row is hidden. @display is that of the current sheet, or NULL. */
static void
read_hidden (GBytes *records, gsize at, GPtrArray *displays, SafeguardSheetDisplay *display)
{
  guint kind = get (records, at - 4, 2);
  gboolean is_worksheet = kind == BOUNDSHEET && get (records, at + 5, 1) == 0;

  if (is_worksheet && displays->len < G_MAXUSHORT)
    {
      SafeguardSheetDisplay *added = safeguard_sheet_display_new ();

      added->is_hidden = (get (records, at + 4, 1) & 3) != 0;
      g_ptr_array_add (displays, added);
    }
  else if (kind == ROW && display != NULL && (get (records, at + 12, 1) & 0x20) != 0)
    safeguard_sheet_display_hide_row (display, get (records, at, 2) + 1);
}

/* How many cells with numbers, errors or formulas the record at @at has. */
static guint
count_values (GBytes *records, gsize at)
{
  guint kind = get (records, at - 4, 2);

  return kind == MULRK ? MAX (get (records, at - 2, 2) / 6, 1) - 1
                       : kind == NUMBER || kind == RK || kind == BOOLERR || kind == FORMULA;
}

void
safeguard_xls_read_struck_cells (const void *book, GBytes *bytes, GPtrArray *sheets)
{
  gboolean is_excel_95;
  g_autoptr (GBytes) records = read_records (book, bytes, &is_excel_95);
  /* For each font, and then for each style, whether it is struck out. */
  g_autoptr (GByteArray) fonts = g_byte_array_new (), styles = g_byte_array_new ();
  guint n_sheets = 0;

  for (gsize at = 4; at < g_bytes_get_size (records); at += 4 + get (records, at - 2, 2))
    {
      guint kind = get (records, at - 4, 2), first = get (records, at, 2),
            second = get (records, at + 2, 2);
      guint n_cells
          = kind == LABEL || kind == LABELSST || kind == RSTRING ? 1 : count_values (records, at);
      /* The fonts' numbers skip 4. */
      guint font = first - (first > 4 ? 1 : 0);

      n_sheets += kind == BOF && second == 0x10;
      if (kind == FONT)
        g_byte_array_append (fonts, &(guint8){(second & 8) != 0}, 1);
      else if (kind == XF)
        g_byte_array_append (styles, &(guint8){font < fonts->len && fonts->data[font]}, 1);
      for (guint i = 0; i < n_cells && n_sheets > 0 && n_sheets <= sheets->len; i++)
        {
          SafeguardSheet *sheet = sheets->pdata[n_sheets - 1];
          guint style = get (records, at + 4 + 6 * i, 2);

          if (style < styles->len && styles->data[style])
            safeguard_formatting_add (sheet->formatting, first + 1, second + i + 1, 1,
                                      (SafeguardCellFormat){.is_struck = TRUE});
        }
    }
}

GHashTable *
safeguard_xls_read_types (const void *book, GBytes *bytes, GStringChunk *texts, GPtrArray *displays)
{
  static const char *const built_in[] = {[2] = "0.00", [9] = "0%", [10] = "0.00%", [17] = "mmm-yy"};
  GHashTable *types = g_hash_table_new_full (g_int64_hash, g_int64_equal, g_free, NULL);
  gboolean is_excel_95;
  g_autoptr (GBytes) records = read_records (book, bytes, &is_excel_95);
  g_autoptr (GHashTable) formats = g_hash_table_new (NULL, NULL);
  g_autoptr (GPtrArray) styles = g_ptr_array_new ();
  guint n_sheets = 0;

  for (guint i = 0; i < G_N_ELEMENTS (built_in); i++)
    g_hash_table_insert (formats, GUINT_TO_POINTER (i), (gpointer)built_in[i]);
  for (gsize at = 4; at < g_bytes_get_size (records); at += 4 + get (records, at - 2, 2))
    {
      guint kind = get (records, at - 4, 2), first = get (records, at, 2),
            second = get (records, at + 2, 2);
      guint n_cells = count_values (records, at);

      n_sheets += kind == BOF && second == 0x10;

      SafeguardSheetDisplay *display
          = n_sheets > 0 && n_sheets <= displays->len ? displays->pdata[n_sheets - 1] : NULL;

      read_hidden (records, at, displays, display);
      if (is_excel_95)
        continue;
      if (kind == FORMAT)
        g_hash_table_insert (formats, GUINT_TO_POINTER (first),
                             (gpointer)read_format (records, at, texts));
      else if (kind == XF)
        g_ptr_array_add (styles, g_hash_table_lookup (formats, GUINT_TO_POINTER (second)));
      for (guint i = 0; i < n_cells && n_sheets > 0; i++)
        {
          guint style = get (records, at + 4 + 6 * i, 2);
          SafeguardXlsType cell
              = {SAFEGUARD_XLS_PLACE (n_sheets - 1, first, second + i),
                 SAFEGUARD_CELL_TYPE_PERCENTAGE, style < styles->len ? styles->pdata[style] : NULL};

          if (display != NULL && cell.text != NULL)
            safeguard_sheet_display_set_style (display, first + 1, second + i + 1,
                                               safeguard_number_style_from_code (cell.text));
          if (kind == BOOLERR && get (records, at + 7, 1) != 0)
            cell = (SafeguardXlsType){cell.place, SAFEGUARD_CELL_TYPE_UNREADABLE, "#VALUE!"};
          else if (kind == BOOLERR)
            cell = (SafeguardXlsType){cell.place, SAFEGUARD_CELL_TYPE_BOOLEAN,
                                      get (records, at + 6, 1) != 0 ? "TRUE" : "FALSE"};
          /* LibreOffice saves a Boolean as a formula, with its result. */
          else if (kind == FORMULA && get (records, at + 12, 2) == 0xffff
                   && get (records, at + 6, 1) == 1)
            cell = (SafeguardXlsType){cell.place, SAFEGUARD_CELL_TYPE_BOOLEAN,
                                      get (records, at + 8, 1) != 0 ? "TRUE" : "FALSE"};
          else if (cell.text != NULL && safeguard_workbook_format_is_month (cell.text))
            cell.type = SAFEGUARD_CELL_TYPE_MONTH;
          else if (cell.text == NULL || strchr (cell.text, '%') == NULL)
            continue;
          g_hash_table_add (types, g_memdup2 (&cell, sizeof cell));
        }
    }

  return types;
}
