/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A regular expression that matches whole words, in any case. Declare it static: it is compiled on
 * first use, and kept. */
typedef struct
{
  const char *source;
  GRegex *compiled;
  gboolean between_spaces; /* every word and punctuation mark in the text has a space before it */
} SafeguardPattern;

/* The result is borrowed. An invalid pattern is a programming error. */
GRegex *safeguard_pattern_compile (SafeguardPattern *self);
/* Returns the first match, or NULL. (transfer full) */
char *safeguard_pattern_find (SafeguardPattern *self, const char *text);
/* Returns @text with @replacement in place of each match. (transfer full) */
char *safeguard_pattern_replace (SafeguardPattern *self, const char *text, const char *replacement);
