/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes at all, as the draft of a report, as last year's, and as a part that is written in
 * Word. */
#include "fuzz.h"

#include <string.h>

#include "fuzz-zip.h"
#include "safeguard-draft-private.h"
#include "safeguard-percent-private.h"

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
  static const char *const word[] = {"word/document.xml", "word/styles.xml", NULL};
  g_autoptr (GBytes) given = size > 3 && memcmp (data, "<w:", 3) == 0
                                 ? fuzz_make_zip (data, size, word)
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
