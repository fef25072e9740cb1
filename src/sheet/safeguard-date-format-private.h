/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* Reads dates in a format that the user gives. */

/* Whether @format has one day (D or DD), one month (M, MM or MMM) and one year (YY or YYYY).
 * Separators are optional. */
gboolean safeguard_date_format_check (const char *format);
/* FALSE if @text is not written in that order, or is no day. */
gboolean safeguard_date_format_read (const char *format, const char *text, SafeguardDayNumber *day);
/* How many of @texts match the format. */
guint safeguard_date_format_count (const char *format, const GPtrArray *texts);
/* The format that fits most of @texts, and how many they are; @other gets one that fits as many.
 * NULL if none fits any. */
const char *safeguard_date_format_find (const GPtrArray *texts, const char **other, guint *n_fit);
