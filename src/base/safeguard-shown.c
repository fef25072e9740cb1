/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-shown-private.h"

#include <string.h>

/* Unicode's Bidi_Control characters. They are invisible, and often come with pasted names and
 * dates. */
static gboolean
is_direction (gunichar letter)
{
  return letter == 0x061C || letter == 0x200E || letter == 0x200F
         || (letter >= 0x202A && letter <= 0x202E) || (letter >= 0x2066 && letter <= 0x2069);
}

static gboolean
is_line_end (gunichar letter)
{
  return (letter >= '\n' && letter <= '\r') || letter == 0x0085 || letter == 0x2028
         || letter == 0x2029;
}

gunichar
safeguard_shown_letter (gunichar letter)
{
  if (is_direction (letter))
    return 0;
  if (letter == '\t' || is_line_end (letter))
    return ' ';
  /* XML cannot contain these two. */
  if (letter == 0xFFFE || letter == 0xFFFF)
    return 0xFFFD;

  /* A terminal must not act on it. */
  return g_unichar_iscntrl (letter) ? '?' : letter;
}

static gboolean
is_printable_ascii (const char *text)
{
  while (g_ascii_isprint (*text))
    text++;

  return *text == '\0';
}

static char *
show (const char *text, gboolean keep_lines)
{
  if (is_printable_ascii (text))
    return g_strdup (text);

  g_autofree char *valid = g_utf8_make_valid (text, -1);
  GString *shown = g_string_sized_new (strlen (valid) + 1);

  for (const char *next = valid; *next != '\0'; next = g_utf8_next_char (next))
    {
      gunichar letter = keep_lines && strchr ("\t\r\n", *next) != NULL
                            ? (gunichar)*next
                            : safeguard_shown_letter (g_utf8_get_char (next));

      if (letter != 0)
        g_string_append_unichar (shown, letter);
    }

  return g_string_free (shown, FALSE);
}

char *
safeguard_shown_text (const char *text)
{
  return show (text, FALSE);
}

char *
safeguard_shown_lines (const char *text)
{
  return show (text, TRUE);
}

char *
safeguard_shown_name (const char *name)
{
  if (is_printable_ascii (name))
    return g_strdup (name);

  g_autofree char *valid = g_utf8_make_valid (name, -1);
  GString *shown = g_string_new (NULL);

  for (const char *next = valid; *next != '\0'; next = g_utf8_next_char (next))
    {
      gunichar letter = g_utf8_get_char (next);

      if (safeguard_shown_letter (letter) == letter)
        g_string_append_unichar (shown, letter);
      else if (letter == '\n' || letter == '\r' || letter == '\t')
        g_string_append (shown, letter == '\n' ? "\\n" : letter == '\r' ? "\\r" : "\\t");
      else
        g_string_append_printf (shown, "\\u%04x", letter);
    }

  return g_string_free (shown, FALSE);
}
