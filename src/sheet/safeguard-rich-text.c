/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out what a cell shows when it has a symbol font or struck-out text. */
#include "safeguard-formatting-private.h"

#include <string.h>

/* A run starts with this byte, which is never in UTF-8, and then a byte for its format. */
#define RUN 0xff
#define INHERITED 0x20
#define OWN_FORMAT 0x40
#define STRUCK 0x08
#define TYPEFACE 0x07

/* Office also stores a symbol font's characters at this offset, in the private use area. */
#define PRIVATE_USE 0xf000

SafeguardTypeface
safeguard_typeface_from_name (const char *name)
{
  static const char *const names[]
      = {"", "wingdings", "wingdings 2", "webdings", "marlett", "symbol"};
  const char *start = name != NULL ? name + strspn (name, "'\"") : "";
  gsize length = strcspn (start, "'\",");

  for (guint i = 1; i < G_N_ELEMENTS (names); i++)
    if (length == strlen (names[i]) && g_ascii_strncasecmp (start, names[i], length) == 0)
      return (SafeguardTypeface)i;

  return SAFEGUARD_TYPEFACE_ORDINARY;
}

const char *
safeguard_typeface_get_symbol (SafeguardTypeface self, gunichar character)
{
  static const struct
  {
    const char *ticks, *crosses, *boxes;
  } codes[] = {
      /* Without a font, only codes that are not often something else. */
      [SAFEGUARD_TYPEFACE_ORDINARY] = {"\xfc\xfe\xd6PR", "\xfb\xfdO", ""},
      [SAFEGUARD_TYPEFACE_WINGDINGS] = {"\xfc\xfe", "\xfb\xfd", "\xa8opqr"},
      [SAFEGUARD_TYPEFACE_WINGDINGS_2] = {"PR", "OQST", "\xa3"},
      [SAFEGUARD_TYPEFACE_WEBDINGS] = {"a", "r", "c"},
      [SAFEGUARD_TYPEFACE_MARLETT] = {"ab", "r", ""},
      [SAFEGUARD_TYPEFACE_SYMBOL] = {"\xd6", "\xb4", ""},
  };
  gboolean is_private = character > PRIVATE_USE && character <= PRIVATE_USE + 0xff;
  gunichar code = is_private ? character - PRIVATE_USE : character;

  if (code == 0 || code > 0xff || (self == SAFEGUARD_TYPEFACE_ORDINARY && !is_private))
    return NULL;

  return strchr (codes[self].ticks, (char)code) != NULL     ? SAFEGUARD_TICK
         : strchr (codes[self].crosses, (char)code) != NULL ? SAFEGUARD_CROSS
         : strchr (codes[self].boxes, (char)code) != NULL   ? SAFEGUARD_EMPTY_BOX
                                                            : NULL;
}

static gsize
count_visible (const char *text, gsize length)
{
  gsize n = 0;

  for (gsize i = 0; i < length; i++)
    n += !g_ascii_isspace (text[i]) && (text[i] & 0xc0) != 0x80;

  return n;
}

void
safeguard_typeface_append (SafeguardTypeface self, GString *to, const char *text, gsize length)
{
  /* A word that was typed into a column of ticks is still that word. */
  gboolean is_alone = self != SAFEGUARD_TYPEFACE_ORDINARY && count_visible (text, length) == 1;

  if (!is_alone && memchr (text, 0xef, length) == NULL)
    {
      g_string_append_len (to, text, (gssize)length);
      return;
    }
  for (const char *at = text, *end = text + length; at < end;)
    {
      gunichar character = g_utf8_get_char_validated (at, end - at);
      gssize size = MIN (g_utf8_skip[(guchar)*at], end - at);
      const char *symbol = is_alone || character > PRIVATE_USE
                               ? safeguard_typeface_get_symbol (self, character)
                               : NULL;

      g_string_append_len (to, symbol != NULL ? symbol : at, symbol != NULL ? -1 : size);
      at += size;
    }
}

void
safeguard_rich_text_begin_run (GString *text, const SafeguardCellFormat *format)
{
  int code = format != NULL ? OWN_FORMAT | format->typeface | (format->is_struck ? STRUCK : 0)
                            : INHERITED;

  g_string_append_c (text, (char)RUN);
  g_string_append_c (text, (char)code);
}

/* Returns whether any run is struck out. */
static gboolean
join_runs (GString *to, const char *text, const SafeguardCellFormat *cell, gboolean keeps_struck)
{
  gboolean has_struck = FALSE;
  int code = INHERITED;

  while (*text != '\0')
    {
      const char *next = strchr (text, RUN);
      gsize length = next != NULL ? (gsize)(next - text) : strlen (text);
      gboolean is_struck = code == INHERITED ? cell->is_struck : (code & STRUCK) != 0;
      guint typeface = code == INHERITED ? cell->typeface : (guint)code & TYPEFACE;

      if (!is_struck || keeps_struck)
        safeguard_typeface_append (MIN (typeface, SAFEGUARD_TYPEFACE_SYMBOL), to, text, length);
      else if (to->len > 0 && count_visible (text, length) < length)
        g_string_append_c (to, ' ');
      has_struck |= is_struck && length > 0;
      if (next == NULL || next[1] == '\0')
        break;
      code = next[1];
      text = next + 2;
    }

  return has_struck;
}

char *
safeguard_rich_text_resolve (const char *text, SafeguardCellFormat *format)
{
  GString *shown = g_string_new (NULL);
  gboolean has_struck = join_runs (shown, text, format, FALSE);
  gboolean is_struck = has_struck && count_visible (shown->str, shown->len) == 0;

  if (is_struck)
    join_runs (g_string_truncate (shown, 0), text, format, TRUE);
  format->is_struck = (guint8)is_struck;

  return g_string_free (shown, FALSE);
}
