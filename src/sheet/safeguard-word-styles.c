/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the styles of a Word document, and works out the formatting of a run (17.7). */
#include "safeguard-word-private.h"

#include <string.h>

#include "safeguard-text-document-private.h"
#include "safeguard-error-private.h"

/* Each kind of style that turns one of these on reverses it (17.7.3). */
#define TOGGLES (SAFEGUARD_WORD_VANISH | SAFEGUARD_WORD_STRIKE)
/* In half-points. Documents converted from PDF move ordinary text by less than this. */
#define MIN_RAISE 3
#define BODY_OUTLINE_LEVEL 9

/* A later region overrides an earlier one (17.7.6). */
static const struct
{
  const char *type;      /* in w:tblStylePr */
  const char *attribute; /* in w:cnfStyle */
  guint digit;           /* in the w:val of w:cnfStyle */
} regions[] = {
    {"band1Vert", ":oddVBand", 4},         {"band2Vert", ":evenVBand", 5},
    {"band1Horz", ":oddHBand", 6},         {"band2Horz", ":evenHBand", 7},
    {"firstCol", ":firstColumn", 2},       {"lastCol", ":lastColumn", 3},
    {"firstRow", ":firstRow", 0},          {"lastRow", ":lastRow", 1},
    {"nwCell", ":firstRowFirstColumn", 9}, {"neCell", ":firstRowLastColumn", 8},
    {"swCell", ":lastRowFirstColumn", 11}, {"seCell", ":lastRowLastColumn", 10},
};

struct _SafeguardWordStyle
{
  SafeguardWordFormat format, regions[G_N_ELEMENTS (regions)];
  char *based_on;
  guint visit; /* which walk along the w:basedOn chains reached it; 0 if none has */
};

struct _SafeguardWordStyles
{
  GPtrArray *all;
  GHashTable *by_id;
  const SafeguardWordStyle *default_styles[SAFEGUARD_WORD_N_STYLE_TYPES];
  SafeguardWordFormat defaults; /* w:docDefaults */
};

typedef struct
{
  SafeguardMarkup markup;
  SafeguardWordStyles *styles;
  SafeguardWordStyle *style; /* NULL outside w:style */
  /* For each open element, where the properties inside it go. NULL if they are ignored. */
  SafeguardWordFormat *targets[SAFEGUARD_MARKUP_MAX_DEPTH + 1];
} Reading;

/* --- properties */

const char *
safeguard_word_get_attribute (SafeguardAttributes attributes, const char *name)
{
  const char *value = safeguard_attributes_get (attributes, name);

  return value != NULL ? value : safeguard_attributes_get (attributes, name + 1);
}

gboolean
safeguard_word_is_on (const char *value)
{
  return value == NULL
         || (strcmp (value, "0") != 0 && g_ascii_strcasecmp (value, "false") != 0
             && g_ascii_strcasecmp (value, "off") != 0);
}

static void
set_property (SafeguardWordFormat *self, guint property, gboolean is_on)
{
  self->set |= (guint16)property;
  self->on = (guint16)(is_on ? self->on | property : self->on & ~property);
}

/* The value is in half-points unless it has a unit. */
static gboolean
is_raised (const char *value)
{
  char *unit;
  double distance = g_ascii_strtod (value, &unit);

  if (*unit != '\0' && strcmp (unit, "pt") != 0)
    return distance > 0;

  return distance * (*unit != '\0' ? 2 : 1) >= MIN_RAISE;
}

void
safeguard_word_format_read (SafeguardWordFormat *self, const char *name, const char *value)
{
  static const struct
  {
    const char *name;
    SafeguardWordProperty property;
  } switches[] = {
      {"vanish", SAFEGUARD_WORD_VANISH},         {"specVanish", SAFEGUARD_WORD_SPEC_VANISH},
      {"webHidden", SAFEGUARD_WORD_WEB_HIDDEN},  {"strike", SAFEGUARD_WORD_STRIKE},
      {"dstrike", SAFEGUARD_WORD_DOUBLE_STRIKE},
  };

  for (guint i = 0; i < G_N_ELEMENTS (switches); i++)
    if (strcmp (name, switches[i].name) == 0)
      set_property (self, switches[i].property, safeguard_word_is_on (value));
  if (value == NULL)
    return;
  if (strcmp (name, "vertAlign") == 0)
    set_property (self, SAFEGUARD_WORD_SUPERSCRIPT, strcmp (value, "superscript") == 0);
  else if (strcmp (name, "position") == 0)
    set_property (self, SAFEGUARD_WORD_RAISED, is_raised (value));
  else if (strcmp (name, "color") == 0)
    set_property (self, SAFEGUARD_WORD_WHITE, g_ascii_strcasecmp (value, "ffffff") == 0);
  else if (strcmp (name, "highlight") == 0)
    set_property (self, SAFEGUARD_WORD_BLACKED_OUT, strcmp (value, "black") == 0);
  else if (strcmp (name, "outlineLvl") == 0)
    set_property (self, SAFEGUARD_WORD_HEADING,
                  g_ascii_strtoull (value, NULL, 10) < BODY_OUTLINE_LEVEL);
  else if (strcmp (name, "numId") == 0)
    set_property (self, SAFEGUARD_WORD_LIST_ITEM, g_ascii_strtoull (value, NULL, 10) > 0);
}

static SafeguardWordFormat
override (SafeguardWordFormat base, SafeguardWordFormat own)
{
  return (SafeguardWordFormat){base.set | own.set, (guint16)((base.on & ~own.set) | own.on)};
}

guint
safeguard_word_read_regions (SafeguardAttributes attributes)
{
  const char *digits = safeguard_word_get_attribute (attributes, ":val");
  gboolean has_digits = digits != NULL && strlen (digits) == G_N_ELEMENTS (regions);
  guint found = 0;

  for (guint i = 0; i < G_N_ELEMENTS (regions); i++)
    {
      const char *value = safeguard_word_get_attribute (attributes, regions[i].attribute);

      if (value != NULL ? safeguard_word_is_on (value)
                        : has_digits && digits[regions[i].digit] == '1')
        found |= 1u << i;
    }

  return found;
}

/* --- built-in styles */

/* Recognises one by its id or name. Word translates the id, but always stores an English name. */
static const SafeguardWordStyle *
find_built_in (const char *name)
{
  static const SafeguardWordStyle heading = {{SAFEGUARD_WORD_HEADING, SAFEGUARD_WORD_HEADING}};
  static const SafeguardWordStyle placeholder
      = {{SAFEGUARD_WORD_PLACEHOLDER, SAFEGUARD_WORD_PLACEHOLDER}};

  if (name == NULL)
    return NULL;
  if (g_ascii_strcasecmp (name, "PlaceholderText") == 0
      || g_ascii_strcasecmp (name, "Placeholder Text") == 0)
    return &placeholder;
  if (g_ascii_strcasecmp (name, "Title") == 0 || g_ascii_strcasecmp (name, "Subtitle") == 0
      || (g_ascii_strncasecmp (name, "Heading", 7) == 0
          && name[7 + strspn (name + 7, " 123456789")] == '\0'))
    return &heading;

  return NULL;
}

static void
add_built_in (SafeguardWordStyle *style, const char *name)
{
  const SafeguardWordStyle *built_in = find_built_in (name);

  if (built_in != NULL)
    style->format = override (built_in->format, style->format);
}

/* --- the styles part */

static void
style_free (gpointer data)
{
  g_free (((SafeguardWordStyle *)data)->based_on);
  g_free (data);
}

static SafeguardWordStyle *
add_style (Reading *self, SafeguardAttributes attributes)
{
  static const char *const types[] = {"table", "paragraph", "character"};
  const char *id = safeguard_word_get_attribute (attributes, ":styleId");
  const char *type = safeguard_word_get_attribute (attributes, ":type");
  const char *is_default = safeguard_word_get_attribute (attributes, ":default");
  SafeguardWordStyle *style = g_new0 (SafeguardWordStyle, 1);

  g_ptr_array_add (self->styles->all, style);
  if (id != NULL)
    g_hash_table_insert (self->styles->by_id, g_strdup (id), style);
  add_built_in (style, id);
  for (guint i = 0; i < G_N_ELEMENTS (types); i++)
    if (is_default != NULL && safeguard_word_is_on (is_default)
        && strcmp (type != NULL ? type : "paragraph", types[i]) == 0)
      self->styles->default_styles[i] = style;
  if (self->styles->all->len > SAFEGUARD_TEXT_DOCUMENT_MAX_STYLES)
    {
      GError *error = NULL;

      safeguard_error_set (&error, SAFEGUARD_ERROR_TOO_LARGE, NULL, NULL,
                           "the document has too many styles");
      safeguard_markup_stop (&self->markup, error);
    }

  return style;
}

static SafeguardWordFormat *
find_region (SafeguardWordStyle *style, const char *type)
{
  for (guint i = 0; i < G_N_ELEMENTS (regions); i++)
    if (g_strcmp0 (type, regions[i].type) == 0)
      return &style->regions[i];

  return g_strcmp0 (type, "wholeTable") == 0 ? &style->format : NULL;
}

static void
on_begin (SafeguardMarkup *markup, const char *name, SafeguardAttributes attributes)
{
  static const char *const containers[] = {"rPrDefault", "rPr", "pPr", "numPr", NULL};
  Reading *self = (Reading *)markup;
  const char *value = safeguard_word_get_attribute (attributes, ":val");
  SafeguardWordFormat *outer = self->targets[markup->depth - 1];
  SafeguardWordFormat **target = &self->targets[markup->depth];
  gboolean in_style = markup->depth == 3 && self->style != NULL;

  *target = NULL;
  if (markup->depth == 2)
    {
      self->style = strcmp (name, "style") == 0 ? add_style (self, attributes) : NULL;
      if (self->style != NULL)
        *target = &self->style->format;
      else if (strcmp (name, "docDefaults") == 0)
        *target = &self->styles->defaults;
    }
  else if (in_style && strcmp (name, "name") == 0)
    add_built_in (self->style, value);
  else if (in_style && strcmp (name, "basedOn") == 0 && self->style->based_on == NULL)
    self->style->based_on = g_strdup (value);
  else if (in_style && strcmp (name, "tblStylePr") == 0)
    *target = find_region (self->style, safeguard_word_get_attribute (attributes, ":type"));
  else if (g_strv_contains (containers, name))
    *target = outer;
  else if (outer != NULL)
    safeguard_word_format_read (outer, name, value);
}

static void
inherit (const SafeguardWordStyles *self, SafeguardWordStyle *style)
{
  const SafeguardWordStyle *base = safeguard_word_styles_find (self, style->based_on);

  if (base == NULL)
    return;
  style->format = override (base->format, style->format);
  for (guint i = 0; i < G_N_ELEMENTS (regions); i++)
    style->regions[i] = override (base->regions[i], style->regions[i]);
}

/* Copies inherited properties into every style, visiting each style once. */
static void
resolve_chains (SafeguardWordStyles *self)
{
  g_autoptr (GPtrArray) chain = g_ptr_array_new ();

  for (guint visit = 1; visit <= self->all->len; visit++)
    {
      SafeguardWordStyle *style = self->all->pdata[visit - 1];

      g_ptr_array_set_size (chain, 0);
      while (style != NULL && style->visit == 0)
        {
          style->visit = visit;
          g_ptr_array_add (chain, style);
          style
              = style->based_on != NULL ? g_hash_table_lookup (self->by_id, style->based_on) : NULL;
        }

      /* In a cycle, a second pass gives each style the properties of all the others. */
      guint n_passes = style != NULL && style->visit == visit ? 2 : 1;

      for (guint pass = 0; pass < n_passes; pass++)
        for (guint i = chain->len; i > 0; i--)
          inherit (self, chain->pdata[i - 1]);
    }
}

SafeguardWordStyles *
safeguard_word_styles_read (SafeguardWordPackage *package, zip_int64_t part, GError **error)
{
  static const SafeguardMarkupReader reader = {on_begin, NULL, NULL, NULL};
  g_autoptr (SafeguardWordStyles) self = g_new0 (SafeguardWordStyles, 1);
  Reading reading = {{.reader = &reader}, self};

  self->all = g_ptr_array_new_with_free_func (style_free);
  self->by_id = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  if (part >= 0 && !safeguard_word_read_part (package, part, &reading.markup, error))
    return NULL;
  resolve_chains (self);

  return g_steal_pointer (&self);
}

void
safeguard_word_styles_free (SafeguardWordStyles *self)
{
  g_hash_table_unref (self->by_id);
  g_ptr_array_unref (self->all);
  g_free (self);
}

/* --- applying styles */

const SafeguardWordStyle *
safeguard_word_styles_find (const SafeguardWordStyles *self, const char *id)
{
  const SafeguardWordStyle *style = id != NULL ? g_hash_table_lookup (self->by_id, id) : NULL;

  return style != NULL ? style : find_built_in (id);
}

guint
safeguard_word_styles_apply (const SafeguardWordStyles *self,
                             const SafeguardWordFormatting *formatting)
{
  SafeguardWordFormat result = self->defaults;
  guint toggled = 0;

  for (guint type = 0; type < SAFEGUARD_WORD_N_STYLE_TYPES; type++)
    {
      const SafeguardWordStyle *style = formatting->styles[type] != NULL
                                            ? formatting->styles[type]
                                            : self->default_styles[type];

      if (style == NULL || (type == SAFEGUARD_WORD_STYLE_TABLE && !formatting->in_table))
        continue;

      SafeguardWordFormat format = style->format;

      for (guint i = 0; type == SAFEGUARD_WORD_STYLE_TABLE && i < G_N_ELEMENTS (regions); i++)
        if ((formatting->regions & (1u << i)) != 0)
          format = override (format, style->regions[i]);
      toggled ^= format.on;
      result = override (result, format);
    }
  /* No style can reverse a toggle that the document's defaults turn on. */
  result.on = (guint16)((result.on & ~TOGGLES) | ((toggled | self->defaults.on) & TOGGLES));

  return override (result, formatting->direct).on;
}
