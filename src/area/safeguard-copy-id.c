/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the id of an entry that was copied from another record.
 *
 * A copy has the id RECORD~ENTRY~DIGEST~VERSION.COUNTER, and the first three parts are its origin.
 * Stored records depend on this layout. */
#include "safeguard-area-private.h"

#include <string.h>

#define MAX_DIGITS 9

/* Returns what follows the number and @end, or NULL. */
static const char *
skip_number (const char *text, char end)
{
  gsize n = text != NULL ? strspn (text, "0123456789") : 0;

  return n > 0 && n <= MAX_DIGITS && text[n] == end ? text + n + 1 : NULL;
}

char *
safeguard_copy_id_read_origin (const char *id, guint *version)
{
  const char *end = strrchr (id, '~');

  if (end == NULL || end - id <= SAFEGUARD_COPY_DIGEST_LENGTH + 1
      || end[-SAFEGUARD_COPY_DIGEST_LENGTH - 1] != '~'
      || strspn (end - SAFEGUARD_COPY_DIGEST_LENGTH, "0123456789abcdef")
             != SAFEGUARD_COPY_DIGEST_LENGTH
      || skip_number (skip_number (end + 1, '.'), '\0') == NULL)
    return NULL;
  *version = (guint)g_ascii_strtoull (end + 1, NULL, 10);

  return g_strndup (id, (gsize)(end - id));
}

gboolean
safeguard_event_id_is_copy (const char *id)
{
  g_autofree char *origin = safeguard_copy_id_read_origin (id, &(guint){0});

  return origin != NULL;
}
