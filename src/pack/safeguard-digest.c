/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out a pack's SHA-256 digest. */
#include "safeguard-digest-private.h"

char *
safeguard_digest_of (const char *text, gsize length)
{
  g_autofree char *hex
      = g_compute_checksum_for_data (G_CHECKSUM_SHA256, (const guchar *)text, length);

  return g_strconcat ("sha256:", hex, NULL);
}
