/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Splits text that cannot be parsed into its likely keys and values. */
#include "safeguard-unparsed-words-private.h"

#include <string.h>

void
safeguard_scraps_begin (SafeguardScraps *self, const char *text, gsize length)
{
  *self = (SafeguardScraps){.text = text, .end = text + length, .next = text, .place = text};
}

/* In UTF-16 that cannot be decoded, every other byte is 0. */
static gboolean
is_blank (char c)
{
  return c == ' ' || c == '\t' || c == '\0';
}

static gboolean
is_mark (char c)
{
  return c != '\0' && strchr ("\"{}[],:\r\n", c) != NULL;
}

/* Reads the escape at @at, and finds its end. Returns 0 for a separator such as a line break. A
 * string inside a string has doubled backslashes. */
static char
read_escape (const char **at, const char *end)
{
  const char *c = *at;
  guint code = 0, n = 0;

  while (c < end && *c == '\\')
    c++;
  if (c < end && *c == 'u')
    {
      for (c++; c < end && n < 4 && g_ascii_isxdigit (*c); c++, n++)
        code = code * 16 + (guint)g_ascii_xdigit_value (*c);
      *at = c;
      return code > 0 && code < 0x80 && !is_mark ((char)code) ? (char)code : '\0';
    }
  *at = c < end && strchr ("bfnrt", *c) != NULL && *c != '\0' ? c + 1 : c;

  return '\0';
}

static void
skip_marks (SafeguardScraps *self)
{
  while (self->next < self->end)
    {
      const char *escape = self->next;

      if (*escape == '\\' && read_escape (&escape, self->end) != '\0')
        return;
      if (*self->next == '\\')
        self->next = escape;
      else if (is_blank (*self->next) || is_mark (*self->next))
        self->next++;
      else
        return;
    }
}

/* Whether the next character is a colon, ignoring spaces, quotation marks and backslashes. */
static gboolean
is_before_colon (const char *at, const char *end)
{
  while (at < end && (is_blank (*at) || *at == '"' || *at == '\\' || *at == '\''))
    at++;

  return at < end && *at == ':';
}

gboolean
safeguard_scraps_next (SafeguardScraps *self)
{
  gsize length = 0;

  skip_marks (self);
  self->place = self->next;
  while (self->next < self->end && !is_mark (*self->next))
    {
      char letter = *self->next;

      if (letter != '\\')
        self->next++;
      else if ((letter = read_escape (&self->next, self->end)) == '\0')
        break;
      if (letter != '\0' && length < SAFEGUARD_SCRAP_MAX_LENGTH)
        self->scrap[length++] = letter;
    }
  while (length > 0 && self->scrap[length - 1] == ' ')
    length--;
  self->scrap[length] = '\0';
  self->is_key = is_before_colon (self->next, self->end);

  return self->place < self->end;
}
