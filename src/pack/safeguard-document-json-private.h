/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-document-private.h"

typedef enum
{
  SAFEGUARD_JSON_READ,
  SAFEGUARD_JSON_REFUSED, /* valid JSON that is rejected; the error is set */
  SAFEGUARD_JSON_NONE,    /* the text may be YAML */
} SafeguardJsonOutcome;

/* Why a text is not JSON. */
typedef struct
{
  const char *problem;
  gsize offset; /* where parsing stopped; @line and @column say where to correct it */
  guint line;
  guint column;
  gboolean yaml_may; /* it may be valid YAML, such as a comment or an unquoted word */
} SafeguardJsonFailure;

/* Whether a text begins as a list or a map of JSON does. */
gboolean safeguard_json_is_likely (const char *text, gsize length);
/* Fills a new document from strict JSON (RFC 8259). @text is UTF-8. Numbers stay as they are
 * written. */
SafeguardJsonOutcome safeguard_document_read_json (SafeguardDocument *document,
                                                   const char *text,
                                                   gsize length,
                                                   SafeguardJsonFailure *failure,
                                                   GError **error);
