/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-sheet-display-private.h"

#include <string.h>

/* A cell's place fits in 32 bits. No ledger has its codes beyond these limits. */
#define MAX_ROWS (1 << 22)
#define MAX_COLUMNS (1 << 10)
#define MAX_WIDTH 32

SafeguardSheetDisplay *
safeguard_sheet_display_new (void)
{
  SafeguardSheetDisplay *self = g_rc_box_new0 (SafeguardSheetDisplay);

  self->hidden_rows = g_hash_table_new (NULL, NULL);
  self->widths = g_hash_table_new (NULL, NULL);

  return self;
}

SafeguardSheetDisplay *
safeguard_sheet_display_ref (SafeguardSheetDisplay *self)
{
  return g_rc_box_acquire (self);
}

static void
clear (gpointer data)
{
  SafeguardSheetDisplay *self = data;

  g_hash_table_unref (self->hidden_rows);
  g_hash_table_unref (self->widths);
}

void
safeguard_sheet_display_unref (SafeguardSheetDisplay *self)
{
  g_rc_box_release_full (self, clear);
}

void
safeguard_sheet_display_hide_row (SafeguardSheetDisplay *self, guint64 row)
{
  if (row <= G_MAXUINT)
    g_hash_table_add (self->hidden_rows, GUINT_TO_POINTER ((guint)row));
}

gboolean
safeguard_sheet_display_hides_row (const SafeguardSheetDisplay *self, guint row)
{
  return g_hash_table_contains (self->hidden_rows, GUINT_TO_POINTER (row));
}

/* Returns NULL beyond the limits. */
static gpointer
make_place (guint64 row, guint64 column)
{
  return row < MAX_ROWS && column < MAX_COLUMNS
             ? GUINT_TO_POINTER ((guint)(row * MAX_COLUMNS + column))
             : NULL;
}

void
safeguard_sheet_display_pad_cell (SafeguardSheetDisplay *self,
                                  guint64 row,
                                  guint64 column,
                                  gsize width)
{
  gpointer place = make_place (row, column);

  if (place != NULL && width > 1 && width <= MAX_WIDTH)
    g_hash_table_insert (self->widths, place, GSIZE_TO_POINTER (width));
}

char *
safeguard_sheet_display_dup_padded (const SafeguardSheetDisplay *self,
                                    guint row,
                                    guint column,
                                    const char *digits)
{
  gsize width = GPOINTER_TO_SIZE (g_hash_table_lookup (self->widths, make_place (row, column)));
  gsize length = strspn (digits, "0123456789");

  if (length == 0 || length >= width || digits[length] != '\0')
    return NULL;

  g_autofree char *zeros = g_strnfill (width - length, '0');

  return g_strconcat (zeros, digits, NULL);
}

guint
safeguard_number_format_get_width (const char *code)
{
  const char *start = code + strspn (code, "#");
  gsize width = strspn (start, "0#");

  return start[width] == '\0' || start[width] == ';' ? (guint)width : 0;
}
