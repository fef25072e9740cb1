/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes a CSV cell that a spreadsheet will not run as a formula. */
#include "safeguard-csv-writer-private.h"

#include <csv.h>
#include <string.h>

#include "safeguard-shown-private.h"

/* A spreadsheet runs text that starts like this as a formula, unless an apostrophe comes first. */
static gboolean
looks_like_formula (const char *text)
{
  return text[0] != '\0' && strchr ("=+-@\t\r", text[0]) != NULL;
}

void
safeguard_csv_add_cell (GString *sheet, const char *text)
{
  g_autofree char *shown = safeguard_shown_lines (text != NULL ? text : "");
  g_autofree char *safe = g_strconcat (looks_like_formula (shown) ? "'" : "", shown, NULL);
  gsize length = strlen (safe), before;

  if (sheet->len > 0 && sheet->str[sheet->len - 1] != '\n')
    g_string_append_c (sheet, ',');
  before = sheet->len;
  g_string_set_size (sheet, before + 2 * length + 2);
  g_string_set_size (sheet, before + csv_write (sheet->str + before, 2 * length + 2, safe, length));
}
