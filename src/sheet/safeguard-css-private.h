/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* The part of CSS that decides whether text is read. */

typedef enum
{
  SAFEGUARD_CSS_REMOVED = 1 << 0,   /* display: none */
  SAFEGUARD_CSS_INVISIBLE = 1 << 1, /* visibility: hidden, which keeps its place in a table */
  SAFEGUARD_CSS_STRUCK = 1 << 2,
  SAFEGUARD_CSS_RAISED = 1 << 3,
} SafeguardCssProperty;

/* Nothing is declared about a property that is not in @set. */
typedef struct
{
  guint8 set, on, important;
} SafeguardCssStyle;

/* Reads declarations such as "color: red; display: none". */
SafeguardCssStyle safeguard_css_read_declarations (const char *text, gsize length);
/* Returns @base with @later applied on top of it. */
SafeguardCssStyle safeguard_css_override (SafeguardCssStyle base, SafeguardCssStyle later);

/* The rules of a page's style elements that select one class or id: ".a", "td.a" or "#a". */
typedef struct _SafeguardCssSheet SafeguardCssSheet;

SafeguardCssSheet *safeguard_css_sheet_new (void);
void safeguard_css_sheet_free (SafeguardCssSheet *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardCssSheet, safeguard_css_sheet_free)
/* @media is the attribute of the style element, or NULL. FALSE if there are too many selectors. */
gboolean safeguard_css_sheet_add (SafeguardCssSheet *self,
                                  const char *text,
                                  gsize length,
                                  const char *media);
/* Returns what the rules declare for an element. @classes and @id may be NULL. */
SafeguardCssStyle safeguard_css_sheet_match (const SafeguardCssSheet *self,
                                             const char *tag,
                                             const char *classes,
                                             const char *id);
