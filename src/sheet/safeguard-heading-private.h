/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a table's heading row and delimiter. The caller recognises the headings. */
#pragma once

#include "safeguard-extract-private.h"

/* A title, an account and a period may come above the headings. */
#define SAFEGUARD_HEADING_MAX_ABOVE 100
/* No row can fit better. */
#define SAFEGUARD_HEADING_FITS_WHOLLY G_MAXUINT

/* Scores a row as the heading row. 0 means that it is not. */
typedef guint (*SafeguardHeadingFit) (const SafeguardExtractRow *row, gpointer data);

/* The index of the first row at or after @from that fits, or -1. A better row directly below wins,
 * because headings can be grouped. @fit is called last for the chosen row. */
int safeguard_heading_find (const SafeguardExtract *extract,
                            guint from,
                            SafeguardHeadingFit fit,
                            gpointer data);

/* Scores a delimiter by how much of the table it finds, or 0. */
typedef guint (*SafeguardDelimiterFit) (const SafeguardExtract *extract, gpointer data);

/* The best of comma, semicolon, tab and bar, preferring them in that order. Returns '\0' if none
 * fits. */
char
safeguard_delimiter_find (const char *text, gsize length, SafeguardDelimiterFit fit, gpointer data);
