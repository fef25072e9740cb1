/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* A cell that a spreadsheet shows as a percentage is read as that text, such as "92%". This is
 * what the same table contains when it is saved as CSV. */

/* One of the parts of an Excel number format that semicolons separate. */
typedef struct
{
  char comparison[3]; /* such as "<=", or empty if the section has no condition */
  double limit;
  gboolean has_digits, has_sign;
  gboolean is_scaled; /* by 100. A quoted "%" is only a label */
  guint min_decimals, max_decimals;
} SafeguardPercentSection;

typedef struct
{
  SafeguardPercentSection sections[3];
  guint n_sections;
} SafeguardPercentFormat;

/* Reads an Excel format code. Returns NULL if it never shows a percentage. (transfer full) */
SafeguardPercentFormat *safeguard_percent_format_new (const char *code);
/* Returns the stored @number as it is shown, or NULL if it is not shown as a percentage.
 * (transfer full) */
char *safeguard_percent_format_apply (const SafeguardPercentFormat *self, const char *number);
/* The same for OpenDocument, which stores the text that is @shown beside the @number.
 * @is_percentage says whether the cell has that value type. (transfer full) */
char *safeguard_percent_from_shown (const char *number, const char *shown, gboolean is_percentage);
