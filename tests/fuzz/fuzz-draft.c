/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes at all, as the draft of a report, as last year's, and as a part that is written in
 * Word. */
#include "fuzz.h"

#include <string.h>
#include <zip.h>

#include "safeguard-draft-private.h"
#include "safeguard-percent-private.h"

/* A change to a zip breaks its checksum, so XML is fuzzed unpacked. It becomes both the body and
 * the styles of a Word document. (transfer full) */
static GBytes *
pack_as_word (const uint8_t *data, size_t size)
{
  static const char *const parts[] = {"word/document.xml", "word/styles.xml"};
  zip_source_t *packed = zip_source_buffer_create (NULL, 0, 0, NULL);
  zip_t *zip = zip_open_from_source (packed, ZIP_TRUNCATE, NULL);
  zip_stat_t about;

  zip_source_keep (packed);
  for (guint i = 0; i < G_N_ELEMENTS (parts); i++)
    {
      zip_file_add (zip, parts[i], zip_source_buffer (zip, data, size, 0), 0);
      zip_set_file_compression (zip, i, ZIP_CM_STORE, 0);
    }
  g_assert_cmpint (zip_close (zip), ==, 0);
  g_assert_cmpint (zip_source_stat (packed, &about), ==, 0);

  char *bytes = g_malloc (about.size);

  zip_source_open (packed);
  g_assert_cmpint (zip_source_read (packed, bytes, about.size), ==, (zip_int64_t)about.size);
  zip_source_close (packed);
  zip_source_free (packed);

  return g_bytes_new_take (bytes, about.size);
}

/* The input is a stored number, a space, and then a number format or the text that is shown. */
static void
try_percent (const uint8_t *data, size_t size)
{
  g_autofree char *text = g_strndup ((const char *)data, size);
  g_auto (GStrv) halves = g_strsplit (text != NULL ? text : "", " ", 2);

  if (g_strv_length (halves) < 2)
    return;

  g_autofree SafeguardPercentFormat *format = safeguard_percent_format_new (halves[1]);
  g_autofree char *excel
      = format != NULL ? safeguard_percent_format_apply (format, halves[0]) : NULL;
  g_autofree char *other = safeguard_percent_from_shown (halves[0], halves[1], size % 2 == 0);

  g_assert_true (excel == NULL || strspn (excel, "-.0123456789") + 1 == strlen (excel));
  g_assert_true (other == NULL || strspn (other, "-.0123456789") + 1 == strlen (other));
}

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GBytes) given = size > 3 && memcmp (data, "<w:", 3) == 0 ? pack_as_word (data, size)
                                                                      : g_bytes_new (data, size);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardDraft) draft = safeguard_draft_check ("draft", given, "last", given, &error);
  gboolean has_tables;
  g_autofree char *prose = safeguard_draft_read_prose ("part", given, &has_tables, NULL);
  static const char table[] = "What,2024-25,Last year\nReferrals,1,2\n";
  g_autoptr (GBytes) plain = g_bytes_new_static (table, sizeof table - 1);

  try_percent (data, size);
  safeguard_draft_free (safeguard_draft_check ("draft.txt", given, NULL, NULL, NULL));
  g_assert_true (prose == NULL || g_utf8_validate (prose, -1, NULL));
  safeguard_draft_free (safeguard_draft_check ("draft", plain, "report.json", given, NULL));
  if (draft == NULL)
    {
      g_assert_true (error->domain == SAFEGUARD_ERROR);
      return 0;
    }

  g_autoptr (SafeguardJson) builder = safeguard_json_new ();

  safeguard_draft_write (draft, builder);

  g_autofree char *json = safeguard_json_to_text (builder);

  g_assert_true (g_utf8_validate (json, -1, NULL));

  return 0;
}
