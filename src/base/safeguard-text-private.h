/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Small string functions that GLib lacks. */
#pragma once

#include <glib.h>

/* Frees *@place, and stores @text there. Takes @text. */
static inline void
safeguard_text_take (char **place, char *text)
{
  g_free (*place);
  *place = text;
}

/* The same with a copy of @text. */
static inline void
safeguard_text_replace (char **place, const char *text)
{
  safeguard_text_take (place, g_strdup (text));
}

/* Words are separated by ASCII white space. */
static inline guint
safeguard_text_count_words (const char *text)
{
  guint n = 0;

  for (const char *c = text; *c != '\0'; c++)
    n += !g_ascii_isspace (*c) && (c == text || g_ascii_isspace (c[-1]));

  return n;
}
