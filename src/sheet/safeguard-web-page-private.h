/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* Reads the tags and character references of HTML, where quotes and semicolons are optional. */

#define SAFEGUARD_HTML_BLANKS " \t\r\n\f"

/* A tag, with the attributes that affect tables. A missing attribute is NULL. */
typedef struct
{
  char name[32]; /* in lower case, and cut short if it is longer */
  gboolean is_end, is_self_closing;
  char *classes, *colspan, *hidden, *id, *media, *open, *rowspan, *style;
} SafeguardHtmlTag;

void safeguard_html_tag_clear (SafeguardHtmlTag *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardHtmlTag, safeguard_html_tag_clear)

/* Each of these starts after the "<" or "&", and returns where reading continues. */

/* For a comment or a declaration, the name of @tag stays empty. */
const char *safeguard_html_read_tag (const char *at, SafeguardHtmlTag *tag);
/* If the text is not a known reference, @character is "&". */
const char *safeguard_html_read_reference (const char *at, gunichar *character);

/* Returns the end tag of an element that cannot contain tags, or the end of the text. */
const char *safeguard_html_find_end_tag (const char *at, const char *name);
