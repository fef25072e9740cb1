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
  GHashTable *numbers; /* from a cell's place to its SafeguardNumberStyle */
} SafeguardSheetDisplay;

SafeguardSheetDisplay *safeguard_sheet_display_new (void);
SafeguardSheetDisplay *safeguard_sheet_display_ref (SafeguardSheetDisplay *self);
void safeguard_sheet_display_unref (SafeguardSheetDisplay *self);

void safeguard_sheet_display_hide_row (SafeguardSheetDisplay *self, guint64 row);
gboolean safeguard_sheet_display_hides_row (const SafeguardSheetDisplay *self, guint row);

/* How a number is shown. Every member is 0 for a number that is shown as it is stored. */
typedef struct
{
  guint8 width;     /* the digits that it is padded to, as in 0110 */
  guint8 decimals;  /* the decimal places of what may be a code, as in 1000.10 */
  guint8 thousands; /* how many times it is divided by 1,000 */
  guint8 unit;      /* the SafeguardMoneyUnit that is shown with it, as in £12k */
} SafeguardNumberStyle;

/* Reads an Excel number format, such as "0000" or "#,##0,". */
SafeguardNumberStyle safeguard_number_style_from_code (const char *code);
/* Works out the style from a number's @value and the text that is @shown for it. */
SafeguardNumberStyle safeguard_number_style_from_shown (const char *value, const char *shown);
/* The @digits with the zeros that the style adds, or NULL if it adds none. (transfer full) */
char *safeguard_number_style_dup_padded (SafeguardNumberStyle self, const char *digits);

void safeguard_sheet_display_set_style (SafeguardSheetDisplay *self,
                                        guint64 row,
                                        guint64 column,
                                        SafeguardNumberStyle style);
/* @self may be NULL. */
SafeguardNumberStyle
safeguard_sheet_display_get_style (const SafeguardSheetDisplay *self, guint row, guint column);
