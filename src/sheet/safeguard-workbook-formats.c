/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the fonts and fills of an Excel workbook's cell styles: ECMA-376 part 1, 18.8. */
#include "safeguard-workbook-inside-private.h"

#include <string.h>

#define N_THEME_COLOURS 12
#define N_INDEXED_COLOURS 64

/* The palette comes after the fonts and fills, so their colours are looked up at the end. */
typedef struct
{
  enum
  {
    AUTOMATIC,
    DIRECT,
    FROM_THEME,
    FROM_PALETTE,
  } source;
  guint32 value;
  double tint;
} Colour;

/* A font or a fill. */
typedef struct
{
  SafeguardCellFormat format;
  Colour colour;
  gboolean has_no_pattern;
} Part;

typedef struct
{
  guint32 font, fill;
} Style;

typedef struct
{
  SafeguardMarkup markup;
  GArray *fonts, *fills, *styles;
  GArray *list; /* one of those, or NULL */
  guint32 theme[N_THEME_COLOURS], palette[N_INDEXED_COLOURS];
  guint n_indexed;
  int slot; /* the theme colour that is being read, or -1 */
  gboolean in_palette;
} Reading;

static guint32
read_number (SafeguardAttributes attributes, const char *name)
{
  const char *text = safeguard_attributes_get (attributes, name);

  return text != NULL ? (guint32)g_ascii_strtoull (text, NULL, 10) : 0;
}

static Colour
read_colour (SafeguardAttributes attributes)
{
  const char *rgb = safeguard_attributes_get (attributes, "rgb");
  const char *tint = safeguard_attributes_get (attributes, "tint");
  Colour colour = {AUTOMATIC, 0, tint != NULL ? g_ascii_strtod (tint, NULL) : 0};

  if (rgb != NULL)
    return (Colour){DIRECT, safeguard_colour_parse (rgb), colour.tint};
  if (safeguard_attributes_get (attributes, "theme") != NULL)
    return (Colour){FROM_THEME, read_number (attributes, "theme"), colour.tint};
  if (safeguard_attributes_get (attributes, "indexed") != NULL)
    return (Colour){FROM_PALETTE, read_number (attributes, "indexed"), colour.tint};

  return colour;
}

void
safeguard_workbook_read_font (SafeguardCellFormat *format,
                              const char *name,
                              SafeguardAttributes attributes)
{
  const char *value = safeguard_attributes_get (attributes, "val");

  if (strcmp (name, "strike") == 0)
    format->is_struck = g_strcmp0 (value, "0") != 0 && g_strcmp0 (value, "false") != 0;
  else if (strcmp (name, "name") == 0 || strcmp (name, "rFont") == 0)
    format->typeface = (guint8)safeguard_typeface_from_name (value);
}

static void
read_part (Part *part, const char *name, SafeguardAttributes attributes)
{
  if (strcmp (name, "color") == 0 || strcmp (name, "fgColor") == 0)
    part->colour = read_colour (attributes);
  else if (strcmp (name, "patternFill") == 0)
    {
      const char *pattern = safeguard_attributes_get (attributes, "patternType");

      part->has_no_pattern = pattern == NULL || strcmp (pattern, "none") == 0;
    }
  else
    safeguard_workbook_read_font (&part->format, name, attributes);
}

static void
on_style (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  Reading *self = (Reading *)markup;

  if (markup->depth == 2)
    self->list = strcmp (name, "fonts") == 0     ? self->fonts
                 : strcmp (name, "fills") == 0   ? self->fills
                 : strcmp (name, "cellXfs") == 0 ? self->styles
                                                 : NULL;
  else if (self->list == self->styles && strcmp (name, "xf") == 0)
    {
      Style style = {read_number (attributes, "fontId"), read_number (attributes, "fillId")};

      g_array_append_val (self->styles, style);
    }
  else if (self->list == NULL || self->list == self->styles)
    {
      if (markup->depth == 3)
        self->in_palette = strcmp (name, "indexedColors") == 0;
      else if (self->in_palette && self->n_indexed < N_INDEXED_COLOURS)
        self->palette[self->n_indexed++] = read_colour (attributes).value;
    }
  else if (strcmp (name, "font") == 0 || strcmp (name, "fill") == 0)
    {
      if (self->list->len < SAFEGUARD_WORKBOOK_MAX_STYLES)
        g_array_set_size (self->list, self->list->len + 1);
      else
        self->list = NULL;
    }
  else if (self->list->len > 0)
    read_part (&g_array_index (self->list, Part, self->list->len - 1), name, attributes);
}

static void
on_theme (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  /* In the order in which a style numbers them. */
  static const char *const slots[N_THEME_COLOURS]
      = {"lt1",     "dk1",     "lt2",     "dk2",     "accent1", "accent2",
         "accent3", "accent4", "accent5", "accent6", "hlink",   "folHlink"};
  Reading *self = (Reading *)markup;

  if (self->slot >= 0)
    self->theme[self->slot] = safeguard_colour_parse (
        safeguard_attributes_get (attributes, strcmp (name, "sysClr") == 0 ? "lastClr" : "val"));
  self->slot = -1;
  /* Deeper ones belong to schemes that are not in use. */
  for (int i = 0; markup->depth == 4 && i < N_THEME_COLOURS; i++)
    if (strcmp (name, slots[i]) == 0)
      self->slot = i;
}

static guint8
name_colour (const Reading *self, Colour colour)
{
  if (colour.source == FROM_THEME && colour.value < N_THEME_COLOURS)
    return (guint8)safeguard_colour_from_rgb (self->theme[colour.value], colour.tint);
  if (colour.source == FROM_PALETTE && colour.value < N_INDEXED_COLOURS)
    return (guint8)safeguard_colour_from_rgb (self->palette[colour.value], colour.tint);

  return (guint8)(colour.source == DIRECT ? safeguard_colour_from_rgb (colour.value, colour.tint)
                                          : SAFEGUARD_COLOUR_NONE);
}

static SafeguardCellFormat
resolve (const Reading *self, Style style)
{
  SafeguardCellFormat format = {0};

  if (style.font < self->fonts->len)
    {
      const Part *font = &g_array_index (self->fonts, Part, style.font);

      format = font->format;
      format.text_colour = name_colour (self, font->colour);
    }
  if (style.fill < self->fills->len
      && !g_array_index (self->fills, Part, style.fill).has_no_pattern)
    format.fill = name_colour (self, g_array_index (self->fills, Part, style.fill).colour);

  return format;
}

gboolean
safeguard_workbook_read_formats (
    SafeguardWorkbook *self, const char *part, const char *theme, GArray *styles, GError **error)
{
  static const SafeguardMarkupReader style_reader = {on_style, NULL, NULL, NULL};
  static const SafeguardMarkupReader theme_reader = {on_theme, NULL, NULL, NULL};
  g_autoptr (GArray) fonts = g_array_new (FALSE, TRUE, sizeof (Part));
  g_autoptr (GArray) fills = g_array_new (FALSE, TRUE, sizeof (Part));
  g_autoptr (GArray) found = g_array_new (FALSE, FALSE, sizeof (Style));
  /* Excel's own theme and palette apply unless the workbook has others. */
  Reading reading = {
      .markup = {.reader = &theme_reader},
      .fonts = fonts,
      .fills = fills,
      .styles = found,
      .slot = -1,
      .theme = {0xffffff, 0x000000, 0xe7e6e6, 0x44546a, 0x4472c4, 0xed7d31, 0xa5a5a5, 0xffc000,
                0x5b9bd5, 0x70ad47, 0x0563c1, 0x954f72},
      .palette = {0x000000, 0xffffff, 0xff0000, 0x00ff00, 0x0000ff, 0xffff00, 0xff00ff, 0x00ffff,
                  0x000000, 0xffffff, 0xff0000, 0x00ff00, 0x0000ff, 0xffff00, 0xff00ff, 0x00ffff,
                  0x800000, 0x008000, 0x000080, 0x808000, 0x800080, 0x008080, 0xc0c0c0, 0x808080,
                  0x9999ff, 0x993366, 0xffffcc, 0xccffff, 0x660066, 0xff8080, 0x0066cc, 0xccccff,
                  0x000080, 0xff00ff, 0xffff00, 0x00ffff, 0x800080, 0x800000, 0x008080, 0x0000ff,
                  0x00ccff, 0xccffff, 0xccffcc, 0xffff99, 0x99ccff, 0xff99cc, 0xcc99ff, 0xffcc99,
                  0x3366ff, 0x33cccc, 0x99cc00, 0xffcc00, 0xff9900, 0xff6600, 0x666699, 0x969696,
                  0x003366, 0x339966, 0x003300, 0x333300, 0x993300, 0x993366, 0x333399, 0x333333},
  };

  if (theme != NULL && !safeguard_workbook_read_part (self, theme, &reading.markup, error))
    return FALSE;
  reading.markup = (SafeguardMarkup){.reader = &style_reader};
  if (!safeguard_workbook_read_part (self, part, &reading.markup, error))
    return FALSE;
  for (guint i = 0; i < MIN (styles->len, found->len); i++)
    g_array_index (styles, SafeguardCellStyle, i).format
        = resolve (&reading, g_array_index (found, Style, i));

  return TRUE;
}
