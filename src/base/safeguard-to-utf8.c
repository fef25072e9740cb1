/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Converts bytes to UTF-8, by one rule that never tests what looks plausible. */
#include "safeguard-to-utf8-private.h"

#include <errno.h>
#include <string.h>

const char *
safeguard_encoding_of_start (const char *bytes, gsize n_bytes)
{
  const guint8 *b = (const guint8 *)bytes;

  if (n_bytes < 2)
    return NULL;
  if (b[0] == 0xff && b[1] == 0xfe)
    return "UTF-16LE";
  if (b[0] == 0xfe && b[1] == 0xff)
    return "UTF-16BE";
  if (n_bytes < 4)
    return NULL;

  /* Our formats start with ASCII, so in UTF-16 every other byte of the first two characters is
   * 0. */
  if (b[0] != 0 && b[0] < 0x80 && b[1] == 0 && b[2] != 0 && b[3] == 0)
    return "UTF-16LE";
  if (b[0] == 0 && b[1] != 0 && b[1] < 0x80 && b[2] == 0 && b[3] != 0)
    return "UTF-16BE";

  return NULL;
}

gunichar
safeguard_encoding_windows_1252 (guint8 byte)
{
  static const guint16 from_0x80[]
      = {0x20ac, 0xfffd, 0x201a, 0x0192, 0x201e, 0x2026, 0x2020, 0x2021, 0x02c6, 0x2030, 0x0160,
         0x2039, 0x0152, 0xfffd, 0x017d, 0xfffd, 0xfffd, 0x2018, 0x2019, 0x201c, 0x201d, 0x2022,
         0x2013, 0x2014, 0x02dc, 0x2122, 0x0161, 0x203a, 0x0153, 0xfffd, 0x017e, 0x0178};

  return byte >= 0x80 && byte < 0xa0 ? from_0x80[byte - 0x80] : byte;
}

/* Whether @n_words groups of eight bytes are all ASCII other than NUL. */
static inline gboolean
is_ascii (const char *text, gsize n_words)
{
  const guint64 each = G_GUINT64_CONSTANT (0x0101010101010101);
  guint64 seen = 0;

#pragma GCC unroll 4
  for (gsize i = 0; i < n_words; i++)
    {
      guint64 eight;

      memcpy (&eight, text + i * sizeof eight, sizeof eight);
      /* Subtracting 1 sets the top bit of a NUL, and of no other ASCII byte. */
      seen |= eight | (eight - each);
    }

  return (seen & (0x80 * each)) == 0;
}

static const char *
skip_ascii (const char *text, const char *end)
{
  while (end - text >= 32 && is_ascii (text, 4))
    text += 32;
  while (end - text >= 8 && is_ascii (text, 1))
    text += 8;

  return text;
}

gsize
safeguard_encoding_measure_utf8 (const char *text, gsize length)
{
  const char *end = text;

  /* GLib checks one byte at a time, so it gets only the text just after each accent. */
  for (const char *from = NULL; end != from && (gsize)(end - text) < length;)
    {
      from = skip_ascii (end, text + length);
      g_utf8_validate_len (from, MIN (length - (gsize)(from - text), 64), &end);
    }

  return (gsize)(end - text);
}

/* Whether @encoding, which may be NULL, is @name or a form of it, such as "UTF-16" of "UTF". */
static gboolean
is_form_of (const char *encoding, const char *name)
{
  return encoding != NULL && g_ascii_strncasecmp (encoding, name, strlen (name)) == 0;
}

const char *
safeguard_encoding_choose (const char *bytes, gsize length, const char *declared)
{
  const char *wide = safeguard_encoding_of_start (bytes, length);

  /* Programs often declare UTF-16, which they use in memory, but save UTF-8. */
  return wide != NULL || safeguard_encoding_measure_mark (bytes, length) > 0
                 || is_form_of (declared, "UTF") || is_form_of (declared, "UCS")
                 || is_form_of (declared, "UNICODE") || is_form_of (declared, "ISO-10646")
             ? wide
             : declared;
}

/* Appends the bytes before the first invalid character, and returns their number. */
static gsize
append_converted (GString *text, GIConv converter, const char *bytes, gsize length)
{
  char buffer[4096], *from = (char *)bytes;

  for (gboolean is_full = TRUE; is_full;)
    {
      char *to = buffer;
      gsize room = sizeof buffer;

      is_full = g_iconv (converter, &from, &length, &to, &room) == (gsize)-1 && errno == E2BIG;
      g_string_append_len (text, buffer, to - buffer);
    }

  return (gsize)(from - bytes);
}

/* Appends some UTF-8 and then one other byte or a run of NULs. Returns the number of bytes. */
static gsize
append_mixed (GString *text, const char *bytes, gsize length)
{
  gsize n = safeguard_encoding_measure_utf8 (bytes, length);
  gboolean is_windows = n < length && bytes[n] != '\0';

  while (n < length && bytes[n] == '\0')
    n++;
  g_string_append_len (text, bytes, (gssize)n);
  if (is_windows)
    g_string_append_unichar (text, safeguard_encoding_windows_1252 ((guint8)bytes[n++]));

  return n;
}

GString *
safeguard_encoding_convert (const char *bytes, gsize length, const char *encoding, gsize *invalid)
{
  GIConv converter = encoding != NULL ? g_iconv_open ("UTF-8", encoding) : (GIConv)-1;
  GString *text = g_string_sized_new (length);
  gsize first_invalid = G_MAXSIZE;

  for (gsize at = 0; at < length;)
    if (converter == (GIConv)-1)
      at += append_mixed (text, bytes + at, length - at);
    else if ((at += append_converted (text, converter, bytes + at, length - at)) < length)
      {
        first_invalid = MIN (first_invalid, text->len);
        g_string_append_unichar (text, 0xfffd);
        at += is_form_of (encoding, "UTF-16") ? 2 : 1;
      }
  if (converter != (GIConv)-1)
    g_iconv_close (converter);
  if (invalid != NULL)
    *invalid = first_invalid;

  return text;
}

GString *
safeguard_encoding_to_utf8 (const char *bytes, gsize length, const char *declared, gsize *invalid)
{
  if (safeguard_encoding_measure_utf8 (bytes, length) == length)
    return NULL;
  /* As in browsers. Text with these labels usually has Windows' curly apostrophes. */
  if (declared != NULL
      && (g_ascii_strcasecmp (declared, "ISO-8859-1") == 0
          || g_ascii_strcasecmp (declared, "US-ASCII") == 0))
    declared = "WINDOWS-1252";

  return safeguard_encoding_convert (bytes, length,
                                     safeguard_encoding_choose (bytes, length, declared), invalid);
}
