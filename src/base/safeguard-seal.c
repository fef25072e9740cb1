/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds a digest to the end of an output file, and checks it later. */
#include "safeguard-seal-private.h"

#include <string.h>

#define DIGEST_LENGTH 64

/* Users keep files with these seals, so the text must never change. */
static const struct
{
  const char *before, *after;
} seals[] = {
    [SAFEGUARD_SEAL_HTML] = {"<!-- ", " -->\n</body>\n</html>\n"},
    [SAFEGUARD_SEAL_SVG] = {"<!-- ", " -->\n</svg>\n"},
    [SAFEGUARD_SEAL_TEXT] = {"## libsafeguard digest (you can delete this line): ", "\n"},
    [SAFEGUARD_SEAL_ZIP] = {"libsafeguard digest: ", ""},
    [SAFEGUARD_SEAL_PUBLIC_HTML] = {"<!-- public:", " -->\n</body>\n</html>\n"},
    [SAFEGUARD_SEAL_PUBLIC_ZIP] = {"libsafeguard public digest: ", ""},
};

gsize
safeguard_seal_get_length (SafeguardSeal kind)
{
  return strlen (seals[kind].before) + DIGEST_LENGTH + strlen (seals[kind].after);
}

static char *
make_seal (SafeguardSeal kind, const char *data, gsize length)
{
  g_autofree char *digest
      = g_compute_checksum_for_data (G_CHECKSUM_SHA256, (const guchar *)data, length);

  return g_strconcat (seals[kind].before, digest, seals[kind].after, NULL);
}

void
safeguard_seal_append (SafeguardSeal kind, GString *content)
{
  g_autofree char *seal = make_seal (kind, content->str, content->len);

  g_string_append (content, seal);
}

/* A zip file ends with the length of its comment, in two bytes, and then the comment. */
void
safeguard_seal_zip (SafeguardSeal kind, GString *archive)
{
  archive->str[archive->len - 2] = (char)safeguard_seal_get_length (kind);
  safeguard_seal_append (kind, archive);
}

static gboolean
has_seal (SafeguardSeal kind, const char *data, gsize length)
{
  gsize n = safeguard_seal_get_length (kind);

  if (length < n
      || memcmp (data + length - n, seals[kind].before, strlen (seals[kind].before)) != 0)
    return FALSE;

  g_autofree char *seal = make_seal (kind, data, length - n);

  return memcmp (data + length - n, seal, n) == 0;
}

SafeguardSeal
safeguard_seal_verify (GBytes *content)
{
  gsize length;
  const char *data = g_bytes_get_data (content, &length);

  for (SafeguardSeal kind = SAFEGUARD_SEAL_HTML; kind < G_N_ELEMENTS (seals); kind++)
    if (has_seal (kind, data, length))
      return kind;

  return SAFEGUARD_SEAL_NONE;
}
