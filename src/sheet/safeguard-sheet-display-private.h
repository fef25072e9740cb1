/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* How a spreadsheet program shows a sheet, where that differs from the values of its cells. */
#pragma once

#include <glib.h>

/* Rows and columns count from 1. Refcounted. */
typedef struct
{
  gboolean is_hidden; /* the whole sheet */

  /*< private >*/
  GHashTable *hidden_rows;
  GHashTable *widths; /* from a cell's place to the number of digits that it shows */
} SafeguardSheetDisplay;

SafeguardSheetDisplay *safeguard_sheet_display_new (void);
SafeguardSheetDisplay *safeguard_sheet_display_ref (SafeguardSheetDisplay *self);
void safeguard_sheet_display_unref (SafeguardSheetDisplay *self);

void safeguard_sheet_display_hide_row (SafeguardSheetDisplay *self, guint64 row);
gboolean safeguard_sheet_display_hides_row (const SafeguardSheetDisplay *self, guint row);

/* Notes that a cell's number is shown with leading zeros, up to @width digits. */
void safeguard_sheet_display_pad_cell (SafeguardSheetDisplay *self,
                                       guint64 row,
                                       guint64 column,
                                       gsize width);
/* The cell's @digits with their leading zeros, or NULL if it shows none. (transfer full) */
char *safeguard_sheet_display_dup_padded (const SafeguardSheetDisplay *self,
                                          guint row,
                                          guint column,
                                          const char *digits);
/* The number of digits that an Excel number format such as "0000" pads to, or 0. */
guint safeguard_number_format_get_width (const char *code);
