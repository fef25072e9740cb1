/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes at all, as a file of an office and as the mapping beside one. */
#include "fuzz.h"

#include "fuzz-zip.h"
#include "safeguard-xls-types-private.h"
#include "safeguard-year-answers-private.h"

static void
read_and_write (GBytes *const *files, const char *const *names)
{
  static SafeguardCatalogue *catalogue = NULL;
  g_autoptr (GError) error = NULL;

  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new (NULL, &error);
  g_assert_no_error (error);

  g_autoptr (SafeguardYearRecords) records
      = safeguard_year_records_read_named (files, names, NULL, &error);

  if (records == NULL)
    {
      g_assert_true (error->domain == SAFEGUARD_ERROR);
      return;
    }

  /* 31 December 2025 */
  SafeguardYearAsked asked = {.records = records, .on = 739616, .catalogue = catalogue};
  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_json_begin_object (builder);
  safeguard_year_write (&asked, builder);
  safeguard_json_end_object (builder);

  g_autofree char *json = safeguard_json_to_text (builder);
  g_autofree char *page = safeguard_year_write_page (&asked);

  g_assert_true (g_utf8_validate (json, -1, NULL));
  g_assert_true (g_utf8_validate (page, -1, NULL));
}

/* The letter after the first "<" chooses the format. */
static void
read_markup (GBytes *given, char format)
{
  static const char *const word[] = {"word/document.xml", "word/styles.xml", NULL};
  static const char *const open[] = {"content.xml", "styles.xml", NULL};
  static const char *const excel[]
      = {"xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/a", NULL};
  const char *const *parts = format == 'w'   ? word
                             : format == 'o' ? open
                             : format == 'x' ? excel
                                             : NULL;
  g_autoptr (GBytes) file = parts != NULL ? fuzz_make_zip (g_bytes_get_data (given, NULL),
                                                           g_bytes_get_size (given), parts)
                                          : g_bytes_ref (given);

  read_and_write ((GBytes *[]){file, NULL},
                  (const char *[]){format == 'w' ? "minutes.docx" : "records.xls", NULL});
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  static const char actions[] = "Ref,Action,Owner,Alpha\nA1,Write the guide,CSC,30/06/2025\n";
  g_autoptr (GBytes) given = g_bytes_new (data, size);
  g_autoptr (GBytes) known = g_bytes_new_static (actions, sizeof actions - 1);

  /* FreeXL is not our parser, so only our scanner reads an .xls file. Without FreeXL's handle, it
   * reads the first sector of each chain. */
  if (size > 0 && data[0] == 0xd0)
    {
#ifdef READS_XLS
      g_autoptr (GStringChunk) texts = g_string_chunk_new (256);
      g_autoptr (GPtrArray) displays
          = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_sheet_display_unref);
      g_autoptr (GHashTable) types = safeguard_xls_read_types (NULL, given, texts, displays);
      g_autoptr (GList) cells = g_hash_table_get_keys (types);

      for (GList *cell = cells; cell != NULL; cell = cell->next)
        g_assert_true (g_str_is_ascii (((SafeguardXlsType *)cell->data)->text));
#endif
      return 0;
    }
  if (size > 1 && data[0] == '<')
    read_markup (given, (char)data[1]);
  read_and_write ((GBytes *[]){given, NULL}, (const char *[]){"records.csv", NULL});
  read_and_write ((GBytes *[]){known, given, NULL},
                  (const char *[]){"actions.csv", SAFEGUARD_YEAR_MAPPING, NULL});

  return 0;
}
