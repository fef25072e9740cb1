/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A seal is the end of an output. It contains the SHA-256 digest of everything before it, in a
 * comment, and so shows that libsafeguard wrote the file and that nobody has changed it. */

typedef enum
{
  SAFEGUARD_SEAL_NONE,
  SAFEGUARD_SEAL_HTML, /* includes the closing tags of the page */
  SAFEGUARD_SEAL_SVG,  /* includes the closing tag of the picture */
  SAFEGUARD_SEAL_TEXT, /* a line that starts with "##", like the notes in a new pack */
  SAFEGUARD_SEAL_ZIP,  /* the comment of the archive */
  /* Of outputs for the public, whose permissions a private output does not inherit. */
  SAFEGUARD_SEAL_PUBLIC_HTML,
  SAFEGUARD_SEAL_PUBLIC_ZIP,
} SafeguardSeal;

/* The length of a seal, in bytes. */
gsize safeguard_seal_get_length (SafeguardSeal kind);
/* Adds the seal to the end of @content. */
void safeguard_seal_append (SafeguardSeal kind, GString *content);
/* The same for a zip archive that has no comment. */
void safeguard_seal_zip (SafeguardSeal kind, GString *archive);
/* The kind of seal that @content ends with, or NONE if it has none or the digest is wrong. */
SafeguardSeal safeguard_seal_verify (GBytes *content);
