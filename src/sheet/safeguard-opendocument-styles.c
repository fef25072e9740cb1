/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the styles of an OpenDocument spreadsheet, and works out a cell's formatting. */
#include "safeguard-opendocument-styles-private.h"

#include <string.h>

#include "safeguard-workbook-private.h"

/* A property that a style takes from its parent. */
#define UNSET 0xff
/* The most parent styles that are followed. The limit also ends a cycle of parents. */
#define MAX_ANCESTORS 8

typedef struct
{
  SafeguardCellFormat format;
  char *parent;
  gboolean is_hidden;
} Style;

struct _SafeguardOpenStyles
{
  GHashTable *styles, *typefaces; /* by name */
  Style *current;                 /* may be NULL */
};

static void
style_free (gpointer data)
{
  g_free (((Style *)data)->parent);
  g_free (data);
}

SafeguardOpenStyles *
safeguard_open_styles_new (void)
{
  SafeguardOpenStyles *self = g_new0 (SafeguardOpenStyles, 1);

  self->styles = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, style_free);
  self->typefaces = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  return self;
}

void
safeguard_open_styles_free (SafeguardOpenStyles *self)
{
  g_hash_table_unref (self->styles);
  g_hash_table_unref (self->typefaces);
  g_free (self);
}

static void
read_colour (SafeguardAttributes attributes, const char *name, guint8 *colour)
{
  const char *value = safeguard_attributes_get (attributes, name);

  if (value != NULL)
    *colour = (guint8)safeguard_colour_from_rgb (safeguard_colour_parse (value), 0);
}

static void
read_text_properties (const SafeguardOpenStyles *self, SafeguardAttributes attributes)
{
  SafeguardCellFormat *format = &self->current->format;
  const char *line = safeguard_attributes_get (attributes, ":text-line-through-style");
  const char *font = safeguard_attributes_get (attributes, ":font-name");
  const char *family = safeguard_attributes_get (attributes, ":font-family");

  read_colour (attributes, ":color", &format->text_colour);
  if (line != NULL)
    format->is_struck = strcmp (line, "none") != 0;
  if (font != NULL && g_hash_table_contains (self->typefaces, font))
    format->typeface = (guint8)GPOINTER_TO_UINT (g_hash_table_lookup (self->typefaces, font));
  else if (font != NULL || family != NULL)
    format->typeface = (guint8)safeguard_typeface_from_name (font != NULL ? font : family);
}

static void
begin_style (SafeguardOpenStyles *self, const char *name, const char *parent)
{
  self->current = NULL;
  if (name == NULL || g_hash_table_size (self->styles) >= SAFEGUARD_WORKBOOK_MAX_STYLES)
    return;
  self->current = g_new (Style, 1);
  *self->current = (Style){{UNSET, UNSET, UNSET, UNSET}, g_strdup (parent), FALSE};
  g_hash_table_insert (self->styles, g_strdup (name), self->current);
}

void
safeguard_open_styles_read (SafeguardOpenStyles *self,
                            const char *element,
                            SafeguardAttributes attributes)
{
  const char *name = safeguard_attributes_get (attributes, ":name");

  if (strcmp (element, "font-face") == 0 && name != NULL)
    g_hash_table_insert (self->typefaces, g_strdup (name),
                         GUINT_TO_POINTER (safeguard_typeface_from_name (
                             safeguard_attributes_get (attributes, ":font-family"))));
  else if (strcmp (element, "style") == 0)
    begin_style (self, name, safeguard_attributes_get (attributes, ":parent-style-name"));
  /* Number formats and page layouts have properties too. */
  else if (!g_str_has_suffix (element, "-properties"))
    self->current = g_str_has_suffix (element, "-style") || name != NULL ? NULL : self->current;
  else if (self->current == NULL)
    return;
  else if (strcmp (element, "text-properties") == 0)
    read_text_properties (self, attributes);
  else if (strcmp (element, "table-cell-properties") == 0)
    read_colour (attributes, ":background-color", &self->current->format.fill);
  else if (strcmp (element, "table-properties") == 0)
    self->current->is_hidden
        = g_strcmp0 (safeguard_attributes_get (attributes, ":display"), "false") == 0;
}

static const Style *
find_style (const SafeguardOpenStyles *self, const char *name)
{
  return name != NULL ? g_hash_table_lookup (self->styles, name) : NULL;
}

static SafeguardCellFormat
inherit (SafeguardCellFormat own, SafeguardCellFormat base)
{
  return (SafeguardCellFormat){own.fill != UNSET ? own.fill : base.fill,
                               own.text_colour != UNSET ? own.text_colour : base.text_colour,
                               own.typeface != UNSET ? own.typeface : base.typeface,
                               own.is_struck != UNSET ? own.is_struck : base.is_struck};
}

SafeguardCellFormat
safeguard_open_styles_apply (const SafeguardOpenStyles *self,
                             const char *name,
                             SafeguardCellFormat format)
{
  SafeguardCellFormat own = {UNSET, UNSET, UNSET, UNSET};
  const Style *style = find_style (self, name);

  for (guint i = 0; style != NULL && i < MAX_ANCESTORS; i++)
    {
      own = inherit (own, style->format);
      style = find_style (self, style->parent);
    }

  return inherit (own, format);
}

gboolean
safeguard_open_styles_hides_table (const SafeguardOpenStyles *self, const char *name)
{
  const Style *style = find_style (self, name);

  return style != NULL && style->is_hidden;
}
