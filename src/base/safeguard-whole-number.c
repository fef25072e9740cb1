/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads whole numbers in any form that JSON allows, and writes them as digits. */
#include "safeguard-whole-number-private.h"

#include <errno.h>
#include <string.h>

#define DIGITS "0123456789"
/* Any number other than 0 overflows with this many zeros after it. */
#define MAX_ZEROS 20

/* Reads an exponent such as "e+3", or none. Returns FALSE if anything else is in @text. */
static gboolean
read_exponent (const char *text, gint64 *exponent)
{
  *exponent = 0;

  return *text == '\0'
         || (g_ascii_tolower (*text) == 'e'
             && g_ascii_string_to_signed (text + 1, 10, -G_MAXINT, G_MAXINT, exponent, NULL));
}

/* Returns "12" for "1.2e1", or NULL if @text is not a whole number. (transfer full) */
static char *
to_digits (const char *text)
{
  gsize sign = *text == '-' || *text == '+' ? 1 : 0;
  gsize n_whole = strspn (text + sign, DIGITS);
  const char *point = text + sign + n_whole;
  gsize n_fraction = *point == '.' ? strspn (point + 1, DIGITS) : 0;
  gint64 zeros;

  if (n_whole == 0 || !read_exponent (n_fraction > 0 ? point + 1 + n_fraction : point, &zeros))
    return NULL;

  g_autoptr (GString) digits = g_string_new_len (text, (gssize)(sign + n_whole));

  g_string_append_len (digits, point + 1, (gssize)n_fraction);
  for (zeros -= (gint64)n_fraction; zeros < 0 && digits->len > sign; zeros++)
    {
      if (digits->str[digits->len - 1] != '0')
        return NULL;
      g_string_truncate (digits, digits->len - 1);
    }
  if (digits->len == sign)
    return g_strdup ("0");
  for (gint64 i = 0; i < MIN (zeros, MAX_ZEROS); i++)
    g_string_append_c (digits, '0');

  return g_string_free (g_steal_pointer (&digits), FALSE);
}

gint64
safeguard_whole_number_read (const char *text, char **end)
{
  gint64 value = g_ascii_strtoll (text, end, 10);

  if (**end != '.' && g_ascii_tolower (**end) != 'e')
    return value;

  char *digits = to_digits (text);

  if (digits == NULL)
    return value;
  errno = 0;
  value = g_ascii_strtoll (digits, NULL, 10);

  int failure = errno;

  g_free (digits);
  errno = failure;
  *end += strlen (*end);

  return value;
}

gboolean
safeguard_whole_number_parse (const char *text, gint64 least, gint64 most, gint64 *out)
{
  char *end = NULL;

  errno = 0;

  gint64 value = safeguard_whole_number_read (text, &end);

  if (errno != 0 || end == text || *end != '\0' || g_ascii_isspace (*text) || value < least
      || value > most)
    return FALSE;
  *out = value;

  return TRUE;
}

char *
safeguard_whole_number_write (char *text, guint number)
{
  if (number >= 10)
    text = safeguard_whole_number_write (text, number / 10);
  *text++ = (char)('0' + number % 10);
  *text = '\0';

  return text;
}
