/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-digest-private.h"

#include <openssl/evp.h>

/* libcrypto takes a fifth of the time that GLib takes, but as long to start as GLib takes for some
 * hundred kilobytes. A process with a few short packs of its own never starts it. */
#define BYTES_BY_GLIB (64 * 1024)

static gboolean
is_for_libcrypto (gsize length)
{
  static gint seen = 0;

  return length > BYTES_BY_GLIB || g_atomic_int_get (&seen) > BYTES_BY_GLIB
         || g_atomic_int_add (&seen, (gint)length) + (gint)length > BYTES_BY_GLIB;
}

/* By GLib too where a provider of libcrypto has no such digest. */
char *
safeguard_digest_of (const char *text, gsize length)
{
  GString *hex = g_string_new ("sha256:");
  guchar digest[EVP_MAX_MD_SIZE];
  unsigned int n = 0;

  if (!is_for_libcrypto (length) || EVP_Digest (text, length, digest, &n, EVP_sha256 (), NULL) != 1)
    {
      g_autofree char *other
          = g_compute_checksum_for_data (G_CHECKSUM_SHA256, (const guchar *)text, length);

      g_string_append (hex, other);
      return g_string_free (hex, FALSE);
    }

  for (guint i = 0; i < n; i++)
    g_string_append_printf (hex, "%02x", digest[i]);

  return g_string_free (hex, FALSE);
}
