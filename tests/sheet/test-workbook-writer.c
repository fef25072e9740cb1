/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include <glib/gstdio.h>
#include <locale.h>
#include <math.h>
#include <safeguard/safeguard.h>
#include <string.h>
#include <zip.h>

#include "safeguard-csv-writer-private.h"
#include "safeguard-seal-private.h"
#include "safeguard-workbook-check-private.h"
#include "safeguard-workbook-writer-private.h"

static const SafeguardWorkbookHeading headings[] = {{"One", 10}, {"Two", 10}, {NULL, 0}};

/* What stands among the temporary files, if anything does; (transfer full). */
static char *
find_temporary (void)
{
  g_autoptr (GDir) folder = g_dir_open (g_get_tmp_dir (), 0, NULL);
  const char *name = g_dir_read_name (folder);

  return name != NULL ? g_build_filename (g_get_tmp_dir (), name, NULL) : NULL;
}

static void
expect_in_part (GBytes *book, const char *name, const char *expected)
{
  zip_t *zip = zip_open_from_source (
      zip_source_buffer_create (g_bytes_get_data (book, NULL), g_bytes_get_size (book), 0, NULL),
      ZIP_RDONLY, NULL);
  zip_file_t *part = zip_fopen (zip, name, 0);
  char text[8192] = "";

  g_assert_nonnull (part);
  g_assert_cmpint (zip_fread (part, text, sizeof text - 1), >, 0);
  if (strstr (text, expected) == NULL)
    g_error ("%s is not in %s", expected, text);
  zip_fclose (part);
  zip_discard (zip);
}

static void
test_cells (void)
{
  SafeguardWorkbookWriter *writer = safeguard_workbook_writer_new (NULL);
  SafeguardDayNumber day, early;

  g_assert_null (find_temporary ());
  safeguard_day_number_from_ymd (2025, 4, 24, &day);
  safeguard_day_number_from_ymd (1899, 4, 24, &early);
  safeguard_workbook_begin_sheet (writer, "List", headings);
  safeguard_workbook_offer_choices (writer, 0, (const char *[]){"yes", "no, never", NULL});
  safeguard_workbook_offer_choices (writer, 1, (const char *[]){"=A1", NULL});
  safeguard_workbook_put_text (writer, "=1+1");
  safeguard_workbook_put_text (writer, "a\xff");
  safeguard_workbook_put_number (writer, NAN, SAFEGUARD_SHOWN_PLAIN);
  safeguard_workbook_put_number (writer, 125001, SAFEGUARD_SHOWN_PENCE);
  safeguard_workbook_put_day (writer, day);
  safeguard_workbook_put_day (writer, early);
  safeguard_workbook_end_row (writer);

  g_autoptr (GBytes) book = safeguard_workbook_writer_finish (writer, NULL);
  const char *const expected[] = {"<t>=1+1</t>",
                                  "<t>a\uFFFD</t></is></c><c r=\"D2\"",
                                  "<v>1250.01</v>",
                                  "<v>45771</v>",
                                  "<t>1899-04-24</t>",
                                  "sqref=\"A2:A1048576\"><formula1>Choices!$A$1:$A$2<",
                                  "sqref=\"B2:B1048576\"><formula1>Choices!$A$3:$A$3<"};

  g_assert_null (find_temporary ());
  for (guint i = 0; i < G_N_ELEMENTS (expected); i++)
    expect_in_part (book, "xl/worksheets/sheet1.xml", expected[i]);
  expect_in_part (book, "xl/worksheets/sheet2.xml", "<t>no, never</t>");
  expect_in_part (book, "xl/workbook.xml", "state=\"hidden\"");
  expect_in_part (book, "xl/styles.xml", "£");
  g_assert_cmpint (safeguard_seal_verify (book), ==, SAFEGUARD_SEAL_ZIP);
  /* Two headings, five cells and three choices. A lost row can leave the XML well-formed. */
  g_assert_true (safeguard_workbook_is_complete (book, 10));
  g_assert_false (safeguard_workbook_is_complete (book, 11));
}

static void
test_too_many_rows (void)
{
  SafeguardWorkbookWriter *writer = safeguard_workbook_writer_new (NULL);
  g_autoptr (GError) error = NULL;

  safeguard_workbook_begin_sheet (writer, "List", headings);
  for (guint i = 0; i < 1048575; i++)
    safeguard_workbook_end_row (writer);
  safeguard_workbook_put_word (writer, "one more");
  safeguard_workbook_add_filter (writer);
  safeguard_workbook_begin_sheet (writer, "Next", headings);
  g_assert_null (safeguard_workbook_writer_finish (writer, &error));
  g_assert_error (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_TOO_LARGE);
  g_assert_null (find_temporary ());
}

static void
test_csv (void)
{
  g_autoptr (GString) sheet = g_string_new (NULL);

  safeguard_csv_add_cell (sheet, "=1");
  safeguard_csv_add_cell (sheet, NULL);
  g_string_append (sheet, "\r\n");
  safeguard_csv_add_cell (sheet, "a,\"b");
  g_assert_cmpstr (sheet->str, ==, "\"'=1\",\"\"\r\n\"a,\"\"b\"");
}

static void
test_decimal_comma (void)
{
  const char *source
      = "LC_NUMERIC\ndecimal_point \",\"\nthousands_sep \"\"\ngrouping -1\nEND LC_NUMERIC\n";
  g_autofree char *folder = g_mkdtemp (g_strdup ("locale-XXXXXX"));
  g_autofree char *path = g_build_filename (folder, "source", NULL);
  g_autofree char *compile = g_strdup_printf ("localedef --quiet -c -i %s %s/comma", path, folder);
  g_autofree char *tidy = g_strdup_printf ("rm -r %s", folder);

  g_assert_true (g_file_set_contents (path, source, -1, NULL));
  g_setenv ("LOCPATH", folder, TRUE);

  gboolean has_locale = g_spawn_command_line_sync (compile, NULL, NULL, NULL, NULL)
                        && setlocale (LC_NUMERIC, "comma") != NULL;

  g_unsetenv ("LOCPATH");
  g_spawn_command_line_sync (tidy, NULL, NULL, NULL, NULL);
  if (!has_locale)
    {
      g_test_skip ("localedef cannot make a locale here");
      return;
    }

  SafeguardWorkbookWriter *writer = safeguard_workbook_writer_new (NULL);

  safeguard_workbook_begin_sheet (writer, "List", headings);
  for (guint i = 0; i < 2; i++)
    {
      safeguard_workbook_put_text (writer, "Training");
      safeguard_workbook_put_number (writer, i + 0.5, SAFEGUARD_SHOWN_PLAIN);
      safeguard_workbook_end_row (writer);
    }

  g_autoptr (GBytes) book = safeguard_workbook_writer_finish (writer, NULL);

  g_assert_cmpstr (localeconv ()->decimal_point, ==, ",");
  setlocale (LC_NUMERIC, "C");
  expect_in_part (book, "xl/worksheets/sheet1.xml", "<v>0.5</v>");
  expect_in_part (book, "xl/worksheets/sheet1.xml", "<v>1.5</v>");
  expect_in_part (book, "xl/worksheets/sheet1.xml", "left=\"0.5\"");
}

int
main (int argc, char **argv)
{
  /* GLib asks for the folder of temporary files once. */
  g_autofree char *folder = g_strdup ("workbook-writer-XXXXXX");

  g_setenv ("TMPDIR", g_mkdtemp (folder), TRUE);
  g_test_init (&argc, &argv, NULL);
  g_test_add_func ("/workbook-writer/cells", test_cells);
  g_test_add_func ("/workbook-writer/too-many-rows", test_too_many_rows);
  g_test_add_func ("/workbook-writer/csv", test_csv);
  g_test_add_func ("/workbook-writer/decimal-comma", test_decimal_comma);

  int status = g_test_run ();

  g_rmdir (folder);

  return status;
}
