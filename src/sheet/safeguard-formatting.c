/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Stores the formatting of a sheet, and names its colours. */
#include "safeguard-formatting-private.h"

#include <string.h>

#define WHITE 0xffffff
/* These are on a scale from 0 to 255. */
#define MIN_CHROMA 16
#define DARKEST_GREY 96
#define DARKEST_PALE_GREY 235
#define DARKEST_WHITE 250

SafeguardColour
safeguard_colour_from_rgb (guint32 rgb, double tint)
{
  int red = (rgb >> 16) & 0xff, green = (rgb >> 8) & 0xff, blue = rgb & 0xff;
  int high = MAX (red, MAX (green, blue)), low = MIN (red, MIN (green, blue)), chroma = high - low;

  if (chroma < MIN_CHROMA)
    {
      double lightness = (high + low) / 2.0;

      lightness += tint * (tint < 0 ? lightness : 255 - lightness);
      if (lightness < DARKEST_GREY || lightness >= DARKEST_WHITE)
        return SAFEGUARD_COLOUR_NONE;
      return lightness < DARKEST_PALE_GREY ? SAFEGUARD_COLOUR_GREY : SAFEGUARD_COLOUR_PALE_GREY;
    }

  int hue = high == red     ? (360 + 60 * (green - blue) / chroma) % 360
            : high == green ? 120 + 60 * (blue - red) / chroma
                            : 240 + 60 * (red - green) / chroma;

  return hue < 15 || hue >= 330 ? SAFEGUARD_COLOUR_RED
         : hue < 68             ? SAFEGUARD_COLOUR_AMBER
         : hue < 170            ? SAFEGUARD_COLOUR_GREEN
         : hue < 255            ? SAFEGUARD_COLOUR_BLUE
                                : SAFEGUARD_COLOUR_PURPLE;
}

guint32
safeguard_colour_parse (const char *text)
{
  const char *digits = text != NULL ? text + (*text == '#') : "";
  gsize length = strspn (digits, "0123456789abcdefABCDEF");

  return length == 6 || length == 8 ? (guint32)g_ascii_strtoull (digits, NULL, 16) & WHITE : WHITE;
}

SafeguardFormatting *
safeguard_formatting_new (void)
{
  SafeguardFormatting *self = g_rc_box_new0 (SafeguardFormatting);

  self->merged = g_array_new (FALSE, FALSE, sizeof (SafeguardCellRange));
  self->cells = g_array_new (FALSE, FALSE, sizeof (SafeguardFormattedCells));

  return self;
}

SafeguardFormatting *
safeguard_formatting_ref (SafeguardFormatting *self)
{
  return g_rc_box_acquire (self);
}

static void
clear_formatting (gpointer data)
{
  SafeguardFormatting *self = data;

  g_array_unref (self->merged);
  g_array_unref (self->cells);
}

void
safeguard_formatting_unref (SafeguardFormatting *self)
{
  g_rc_box_release_full (self, clear_formatting);
}

void
safeguard_formatting_add (
    SafeguardFormatting *self, guint row, guint64 column, guint64 n, SafeguardCellFormat format)
{
  if ((format.fill | format.text_colour | format.is_struck) == 0
      || column > SAFEGUARD_FORMATTING_MAX_COLUMNS)
    return;

  SafeguardFormattedCells cells
      = {row, (guint16)column, (guint16)MIN (column + n - 1, SAFEGUARD_FORMATTING_MAX_COLUMNS),
         format};
  SafeguardFormattedCells *last
      = self->cells->len > 0
            ? &g_array_index (self->cells, SafeguardFormattedCells, self->cells->len - 1)
            : NULL;

  self->has_struck_cells |= format.is_struck;
  if (last != NULL && last->row == row && last->right + 1 == cells.left
      && memcmp (&last->format, &format, sizeof format) == 0)
    last->right = cells.right;
  else
    g_array_append_val (self->cells, cells);
}

void
safeguard_formatting_merge (
    SafeguardFormatting *self, guint row, guint64 column, guint64 n_rows, guint64 n_columns)
{
  if ((n_rows <= 1 && n_columns <= 1) || column == 0 || column > SAFEGUARD_FORMATTING_MAX_COLUMNS)
    return;

  SafeguardCellRange range
      = {row, (guint)column, row + (guint)CLAMP (n_rows, 1, G_MAXINT) - 1,
         (guint)(column + CLAMP (n_columns, 1, SAFEGUARD_FORMATTING_MAX_COLUMNS) - 1)};

  g_array_append_val (self->merged, range);
}

SafeguardCellFormat
safeguard_formatting_get (const SafeguardFormatting *self, guint row, guint column)
{
  for (guint low = 0, high = self->cells->len; low < high;)
    {
      guint middle = low + (high - low) / 2;
      const SafeguardFormattedCells *cells
          = &g_array_index (self->cells, SafeguardFormattedCells, middle);

      if (cells->row < row || (cells->row == row && cells->right < column))
        low = middle + 1;
      else if (cells->row > row || cells->left > column)
        high = middle;
      else
        return cells->format;
    }

  return (SafeguardCellFormat){0};
}
