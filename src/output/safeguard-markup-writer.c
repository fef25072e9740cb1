/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds escaped text and simple elements to HTML or XML. */
#include "safeguard-markup-writer-private.h"

#include <string.h>

#include "safeguard-shown-private.h"

void
safeguard_markup_add_text (GString *markup, const char *text)
{
  g_autofree char *shown = safeguard_shown_text (text != NULL ? text : "");
  g_autofree char *escaped = g_markup_escape_text (shown, -1);
  const char *rest = escaped;

  /* LibreOffice does not know &apos; in HTML. */
  for (const char *at; (at = strstr (rest, "&apos;")) != NULL; rest = at + strlen ("&apos;"))
    g_string_append (g_string_append_len (markup, rest, at - rest), "&#39;");
  g_string_append (markup, rest);
}

void
safeguard_markup_add_element (GString *markup, const char *tag, const char *text)
{
  g_string_append_printf (markup, "<%s>", tag);
  safeguard_markup_add_text (markup, text);
  g_string_append_printf (markup, "</%s>\n", tag);
}
