/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib/gstdio.h>
#include <string.h>
#include <zip.h>

#include "safeguard-extract-private.h"
#include "safeguard-workbook-private.h"

/* A workbook is read without knowing what it is about, and a day in it is no number. */

/* The styles of cells: 0 plain, 1 and 2 days, 3 a number with a word, 4 a time, 5 in red. */
#define STYLES                                                                                     \
  "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='[$-809]dd\\ mmm\\ yyyy;@'/>"            \
  "<numFmt numFmtId='165' formatCode='0 &quot;days&quot;'/>"                                       \
  "<numFmt numFmtId='166' formatCode='[Red]0\\d'/></numFmts>"                                      \
  "<cellStyleXfs><xf numFmtId='14'/></cellStyleXfs><cellXfs><xf numFmtId='0'/><xf numFmtId='14'/>" \
  "<xf numFmtId='164'><alignment/></xf><xf numFmtId='165'/><xf numFmtId='20'/>"                    \
  "<xf numFmtId='166'/></cellXfs></styleSheet>"

/* (transfer full) */
static GBytes *
pack (const char *properties, const char *cell)
{
  g_autofree char *book = g_strdup_printf (
      "<workbook><workbookPr %s/><sheets><sheet name='Actions' r:id='a'/></sheets></workbook>",
      properties);
  g_autofree char *sheet = g_strdup_printf ("<worksheet><row>%s</row></worksheet>", cell);
  const char *const parts[][2] = {
      {"xl/workbook.xml", book},
      {"xl/_rels/workbook.xml.rels",
       "<Relationships><Relationship Id='a' Type='x/worksheet' Target='sheet.xml'/>"
       "<Relationship Id='b' Type='x/styles' Target='styles.xml'/></Relationships>"},
      {"xl/styles.xml", STYLES},
      {"xl/sheet.xml", sheet},
  };
  g_autofree char *folder = g_dir_make_tmp (NULL, NULL);
  g_autofree char *path = g_build_filename (folder, "a.xlsx", NULL);
  zip_t *zip = zip_open (path, ZIP_CREATE, NULL);
  char *text;
  gsize length;

  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    zip_file_add (zip, parts[i][0], zip_source_buffer (zip, parts[i][1], strlen (parts[i][1]), 0),
                  0);
  g_assert_cmpint (zip_close (zip), ==, 0);
  g_assert_true (g_file_get_contents (path, &text, &length, NULL));
  g_remove (path);
  g_rmdir (folder);

  return g_bytes_new_take (text, length);
}

static void
test_cells (void)
{
  static const struct
  {
    const char *properties, *cell, *says;
  } cells[] = {
      {"", "<c><v>45771</v></c>", "45771"},
      {"", "<c s='0'><v>45771</v></c>", "45771"},
      {"", "<c s='1'><v>45771</v></c>", "2025-04-24"},
      {"", "<c s='2'><f>A2+1</f><v>45771.0</v></c>", "2025-04-24"},
      {"", "<c s='1'><v>45771.604166666664</v></c>", "2025-04-24T14:30:00"},
      {"", "<c s='1'><v>45770.99999999</v></c>", "2025-04-24"},
      {"date1904='1'", "<c s='1'><v>44309</v></c>", "2025-04-24"},
      {"", "<c s='1'><v>4</v></c>", "4"},
      {"", "<c s='3'><v>45771</v></c>", "45771"},
      {"", "<c s='4'><v>45771</v></c>", "45771"},
      {"", "<c s='5'><v>45771</v></c>", "45771"},
      {"", "<c s='99'><v>45771</v></c>", "45771"},
      {"", "<c s='1' t='str'><v>45771</v></c>", "45771"},
      {"", "<c t='inlineStr'><is><t>Due_x000D_date _x005F_x000D_</t></is></c>", "Due date _x000D_"},
  };

  for (guint i = 0; i < G_N_ELEMENTS (cells); i++)
    {
      g_autoptr (GError) error = NULL;
      g_autoptr (GBytes) bytes = pack (cells[i].properties, cells[i].cell);
      g_autoptr (SafeguardWorkbook) book
          = safeguard_workbook_open ("a.xlsx", bytes, NULL, NULL, &error);

      g_test_message ("%s", cells[i].cell);
      g_assert_no_error (error);

      const SafeguardSheet *sheet = g_ptr_array_index (safeguard_workbook_get_sheets (book), 0);
      g_autoptr (GBytes) csv = safeguard_workbook_read_sheet (book, sheet, NULL);
      g_autoptr (SafeguardExtract) rows
          = safeguard_extract_read_part (sheet->name, csv, "UTF-8", ',', NULL);

      g_assert_cmpstr (safeguard_extract_field (safeguard_extract_get_row (rows, 0), 0), ==,
                       cells[i].says);
    }
}

int
main (int argc, char **argv)
{
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/sheet/workbook/cells", test_cells);

  return g_test_run ();
}
