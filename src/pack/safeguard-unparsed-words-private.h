/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Longer than any name that is searched for. */
#define SAFEGUARD_SCRAP_MAX_LENGTH 100

/* Reads words from text that cannot be parsed, because it is truncated, badly encoded or has stray
 * brackets or quotation marks. A scrap is a word or phrase between the punctuation of JSON and
 * YAML. */
typedef struct
{
  const char *text; /* the whole of it, in any encoding */
  const char *end;
  const char *next;
  const char *place;                          /* where the last scrap begins */
  gboolean is_key;                            /* a colon follows it */
  char scrap[SAFEGUARD_SCRAP_MAX_LENGTH + 1]; /* cut where it is longer */
} SafeguardScraps;

void safeguard_scraps_begin (SafeguardScraps *self, const char *text, gsize length);
/* FALSE at the end. */
gboolean safeguard_scraps_next (SafeguardScraps *self);

/* Replaces the JSON escapes in @text. One that is damaged or cut off becomes a space. */
void safeguard_unparsed_unescape (char *text);
/* The text values in damaged JSON, one to a line and without their keys. @text is UTF-8.
 * (transfer full) */
char *safeguard_unparsed_dup_values (const char *text);
