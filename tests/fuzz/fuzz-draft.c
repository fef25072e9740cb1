/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes at all, as the draft of a report, as last year's, and as a part that is written in
 * Word. */
#include "fuzz.h"

#include "safeguard-draft-private.h"

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GBytes) given = g_bytes_new (data, size);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardDraft) draft = safeguard_draft_check ("draft", given, "last", given, &error);
  gboolean has_tables;
  g_autofree char *prose = safeguard_draft_read_prose ("part", given, &has_tables, NULL);
  static const char table[] = "What,2024-25,Last year\nReferrals,1,2\n";
  g_autoptr (GBytes) plain = g_bytes_new_static (table, sizeof table - 1);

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
