/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-extract-private.h"

/* Where a table begins in a text, and how its columns are divided. Which names it should have is
 * known to whoever reads it. */

/* Above the names may stand a title, an account and its period. */
#define SAFEGUARD_HEADING_MAX_ABOVE 100
/* No row can fit better. */
#define SAFEGUARD_HEADING_FITS_WHOLLY G_MAXUINT

/* How well a row fits as that of the names; 0: it is not. */
typedef guint (*SafeguardHeadingFit) (const SafeguardExtractRow *row, gpointer data);

/* The place of the first row from @from on that fits, or of one directly below it that fits better:
 * above the names may stand what several of them have in common. -1: there is none. @fit has been
 * asked of that row last. */
int safeguard_heading_find (const SafeguardExtract *extract,
                            guint from,
                            SafeguardHeadingFit fit,
                            gpointer data);

/* How much of the table is found in the text if it is divided so; 0: nothing. */
typedef guint (*SafeguardDelimiterFit) (const SafeguardExtract *extract, gpointer data);

/* Of comma, semicolon, tab and bar the first that fits best; '\0' if none fits. */
char
safeguard_delimiter_find (const char *text, gsize length, SafeguardDelimiterFit fit, gpointer data);
