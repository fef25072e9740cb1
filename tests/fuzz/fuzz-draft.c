/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes at all, as the draft of a report and as last year's. */
#include "fuzz.h"

#include "safeguard-draft-private.h"

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GBytes) given = g_bytes_new (data, size);
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardDraft) draft = safeguard_draft_check ("draft", given, "last", given, &error);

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
