/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Reads the YAML of a bundled pack, but puts off its long sections, apart from those in @needed.
 * As with an image, call safeguard_document_complete_section() before looking inside a section.
 *
 * An error in such a section would be fatal, so this is only for text that the tests have read. */
SafeguardDocument *safeguard_document_read_lazily (const char *name,
                                                   GBytes *bytes,
                                                   const char *const *needed,
                                                   GError **error);
/* Parses the section @key if it was put off, or all such sections if @key is NULL. */
void safeguard_document_parse_deferred (SafeguardDocument *self, const char *key);
