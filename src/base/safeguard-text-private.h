/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Small string functions that GLib lacks. */
#pragma once

#include <glib.h>
#include <string.h>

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

/* Whether the first character of @text is a letter or a digit, in any script. */
static inline gboolean
safeguard_text_starts_alnum (const char *text)
{
  return g_unichar_isalnum (g_utf8_get_char (text));
}

/* Skips ASCII white space. */
static inline const char *
safeguard_text_skip_spaces (const char *text)
{
  while (g_ascii_isspace (*text))
    text++;

  return text;
}

/* The next line feed, or @end if there is none. */
static inline const char *
safeguard_text_find_line_end (const char *text, const char *end)
{
  const char *feed = memchr (text, '\n', (gsize)(end - text));

  return feed != NULL ? feed : end;
}

/* Each run of white space and control characters becomes one space, and the ends are trimmed.
 * (transfer full) */
static inline char *
safeguard_text_make_line (const char *text)
{
  GString *line = g_string_new (NULL);

  for (; *text != '\0'; text = g_utf8_next_char (text))
    {
      gunichar c = g_utf8_get_char (text);

      if (!g_unichar_isspace (c) && !g_unichar_iscntrl (c))
        g_string_append_unichar (line, c);
      else if (line->len > 0 && line->str[line->len - 1] != ' ')
        g_string_append_c (line, ' ');
    }

  return g_strchomp (g_string_free (line, FALSE));
}

static inline gboolean
safeguard_texts_contain (GPtrArray *texts, const char *text)
{
  return g_ptr_array_find_with_equal_func (texts, text, g_str_equal, NULL);
}

/* A GDestroyNotify for a GString. */
static inline void
safeguard_gstring_free (gpointer string)
{
  g_string_free (string, TRUE);
}
