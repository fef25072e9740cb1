/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Any bytes at all: whatever stands before them, the words behind are read. */
#include "fuzz.h"

#include "safeguard-unparsed-words-private.h"

#include <string.h>

#define BEHIND "\n\"present\": [\"immediate danger\"]"

int
LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
  g_autoptr (GString) text = g_string_new_len ((const char *)data, (gssize)size);
  SafeguardScraps scraps;
  const char *last = text->str;
  gboolean is_present = FALSE;

  g_string_append (text, BEHIND);
  safeguard_scraps_begin (&scraps, text->str, text->len);
  last = text->str;
  while (safeguard_scraps_next (&scraps))
    {
      g_assert_true (scraps.place >= last && scraps.next > scraps.place);
      g_assert_true (scraps.next <= text->str + text->len);
      g_assert_cmpuint (strlen (scraps.scrap), <=, SAFEGUARD_SCRAP_MAX_LENGTH);
      last = scraps.next;
      if (strcmp (scraps.scrap, "immediate danger") != 0 || !is_present)
        is_present = scraps.is_key && strcmp (scraps.scrap, "present") == 0;
    }
  g_assert_true (is_present);

  return 0;
}
