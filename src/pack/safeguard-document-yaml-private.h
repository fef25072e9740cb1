/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-document-json-private.h"

/* Fills a new document from YAML. That includes JSON with comments, trailing commas or unquoted
 * words. @as_json says why the text is not JSON, or is NULL if it does not look like JSON. If both
 * fail, the error is from the parser that got further. */
gboolean safeguard_document_read_yaml (SafeguardDocument *document,
                                       const char *text,
                                       gsize length,
                                       const SafeguardJsonFailure *as_json,
                                       GError **error);
