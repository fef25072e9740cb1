/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Formatting that changes what a sheet means: merged cells, colours, struck-out text and symbol
 * fonts. Rows and columns count from 1. */

/* Formatting to the right of this column is ignored. */
#define SAFEGUARD_FORMATTING_MAX_COLUMNS 500

typedef enum
{
  SAFEGUARD_COLOUR_NONE, /* also black and white */
  SAFEGUARD_COLOUR_RED,
  SAFEGUARD_COLOUR_AMBER, /* from orange to yellow */
  SAFEGUARD_COLOUR_GREEN,
  SAFEGUARD_COLOUR_BLUE,
  SAFEGUARD_COLOUR_PURPLE,
  SAFEGUARD_COLOUR_GREY,
  SAFEGUARD_COLOUR_PALE_GREY, /* often used for every other row */
  SAFEGUARD_N_COLOURS,
} SafeguardColour;

/* @tint, from -1 to 1, makes the colour darker or lighter. */
SafeguardColour safeguard_colour_from_rgb (guint32 rgb, double tint);
/* Reads "92D050", "#92d050" or "FF92D050". Returns white for anything else, such as "auto". */
guint32 safeguard_colour_parse (const char *text);

typedef enum
{
  SAFEGUARD_TYPEFACE_ORDINARY,
  SAFEGUARD_TYPEFACE_WINGDINGS,
  SAFEGUARD_TYPEFACE_WINGDINGS_2,
  SAFEGUARD_TYPEFACE_WEBDINGS,
  SAFEGUARD_TYPEFACE_MARLETT,
  SAFEGUARD_TYPEFACE_SYMBOL,
} SafeguardTypeface;

#define SAFEGUARD_TICK "✓"
#define SAFEGUARD_CROSS "✗"
#define SAFEGUARD_EMPTY_BOX "☐"

/* @name may be NULL. */
SafeguardTypeface safeguard_typeface_from_name (const char *name);
/* Returns the tick, cross or empty box that @character shows, or NULL. */
const char *safeguard_typeface_get_symbol (SafeguardTypeface self, gunichar character);
/* Appends UTF-8 @text, with its ticks and crosses in Unicode. */
void
safeguard_typeface_append (SafeguardTypeface self, GString *to, const char *text, gsize length);

typedef struct
{
  guint8 fill, text_colour; /* SafeguardColour */
  guint8 typeface;          /* SafeguardTypeface */
  guint8 is_struck;
} SafeguardCellFormat;

/* Starts a run of text that has its own format. If @format is NULL, the run has that of its cell.
 * @text is not valid UTF-8 until it is resolved. */
void safeguard_rich_text_begin_run (GString *text, const SafeguardCellFormat *format);
/* Returns the text without its struck-out runs. If all of it is struck out, it is returned whole.
 * Sets @format->is_struck to say which. (transfer full) */
char *safeguard_rich_text_resolve (const char *text, SafeguardCellFormat *format);

typedef struct
{
  guint top, left, bottom, right;
} SafeguardCellRange;

typedef struct
{
  guint row;
  guint16 left, right;
  SafeguardCellFormat format;
} SafeguardFormattedCells;

typedef struct
{
  GArray *merged; /* of SafeguardCellRange */
  GArray *cells;  /* of SafeguardFormattedCells that are coloured or struck out, in reading order */
  gboolean has_struck_cells;
  gboolean is_partial; /* it is from an .xls file, so it has only the struck-out cells */
} SafeguardFormatting;

SafeguardFormatting *safeguard_formatting_new (void);
SafeguardFormatting *safeguard_formatting_ref (SafeguardFormatting *self);
void safeguard_formatting_unref (SafeguardFormatting *self);
/* Call this in reading order. */
void safeguard_formatting_add (
    SafeguardFormatting *self, guint row, guint64 column, guint64 n, SafeguardCellFormat format);
void safeguard_formatting_merge (
    SafeguardFormatting *self, guint row, guint64 column, guint64 n_rows, guint64 n_columns);
SafeguardCellFormat
safeguard_formatting_get (const SafeguardFormatting *self, guint row, guint column);
