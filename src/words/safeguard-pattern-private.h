/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-pattern-filter-private.h"

/* A regular expression that matches whole words, in any case. Declare it static: it is compiled on
 * first use, and kept. */
typedef struct
{
  const char *source;
  GRegex *compiled;
  gboolean between_spaces; /* every word and punctuation mark in the text has a space before it */
  SafeguardPatternFilter *filter;
} SafeguardPattern;

/* The result is borrowed. An invalid pattern is a programming error. */
GRegex *safeguard_pattern_compile (SafeguardPattern *self);
/* Whether there is a match in @text. */
gboolean safeguard_pattern_occurs (SafeguardPattern *self, const char *text);
/* The first match, from which to find the others, or NULL if there is none. (transfer full) */
GMatchInfo *safeguard_pattern_match (SafeguardPattern *self, const char *text);
#define SAFEGUARD_MATCH_FOREACH(match, pattern, text)                                              \
  for (g_autoptr (GMatchInfo) match = safeguard_pattern_match (pattern, text);                     \
       match != NULL && g_match_info_matches (match); g_match_info_next (match, NULL))
/* Returns @text with spaces in place of the group `blank` of each match. (transfer full) */
char *safeguard_pattern_blank (SafeguardPattern *self, const char *text);
/* Returns the first match, or NULL. (transfer full) */
char *safeguard_pattern_find (SafeguardPattern *self, const char *text);
/* Returns @text with @replacement in place of each match. (transfer full) */
char *safeguard_pattern_replace (SafeguardPattern *self, const char *text, const char *replacement);
