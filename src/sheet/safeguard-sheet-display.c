/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-sheet-display-private.h"

#include <string.h>

/* A cell's place fits in 32 bits. No ledger has its codes beyond these limits. */
#define MAX_ROWS (1 << 22)
#define MAX_COLUMNS (1 << 10)

SafeguardSheetDisplay *
safeguard_sheet_display_new (void)
{
  SafeguardSheetDisplay *self = g_rc_box_new0 (SafeguardSheetDisplay);

  self->hidden_rows = g_hash_table_new (NULL, NULL);
  self->numbers = g_hash_table_new (NULL, NULL);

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
  g_hash_table_unref (self->numbers);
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

G_STATIC_ASSERT (sizeof (SafeguardNumberStyle) == sizeof (guint32));

void
safeguard_sheet_display_set_style (SafeguardSheetDisplay *self,
                                   guint64 row,
                                   guint64 column,
                                   SafeguardNumberStyle style)
{
  gpointer place = make_place (row, column);
  guint32 packed;

  memcpy (&packed, &style, sizeof packed);
  if (place != NULL && packed != 0)
    g_hash_table_insert (self->numbers, place, GUINT_TO_POINTER (packed));
}

SafeguardNumberStyle
safeguard_sheet_display_get_style (const SafeguardSheetDisplay *self, guint row, guint column)
{
  guint32 packed
      = self != NULL
            ? GPOINTER_TO_UINT (g_hash_table_lookup (self->numbers, make_place (row, column)))
            : 0;
  SafeguardNumberStyle style;

  memcpy (&style, &packed, sizeof style);

  return style;
}
