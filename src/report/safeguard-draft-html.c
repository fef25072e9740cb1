/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-draft-private.h"

#include <string.h>

/* The tables of a page of HTML, which is no XML: end tags and quotes may be left out. */

#define BLANKS " \t\r\n\f"

static const char *
read_entity (SafeguardDrafting *self, const char *at)
{
  static const struct
  {
    const char *name;
    gunichar letter;
  } named[] = {
      {"amp;", '&'},      {"lt;", '<'},       {"gt;", '>'},        {"quot;", '"'},
      {"apos;", '\''},    {"nbsp;", ' '},     {"pound;", 0xa3},    {"ndash;", 0x2013},
      {"mdash;", 0x2014}, {"minus;", 0x2212}, {"rsquo;", 0x2019},  {"lsquo;", 0x2018},
      {"uarr;", 0x2191},  {"darr;", 0x2193},  {"dagger;", 0x2020}, {"percnt;", '%'},
  };
  gunichar letter = '&';
  char written[6];

  if (at[0] == '#')
    {
      gboolean is_hex = g_ascii_tolower (at[1]) == 'x';
      char *end;
      guint64 number = g_ascii_strtoull (at + 1 + is_hex, &end, is_hex ? 16 : 10);

      letter = number > 0 && number < 0xd800 ? (gunichar)number : 0xfffd;
      at = end + (*end == ';');
    }
  else
    for (guint i = 0; i < G_N_ELEMENTS (named); i++)
      if (strncmp (at, named[i].name, strlen (named[i].name)) == 0)
        {
          letter = named[i].letter;
          at += strlen (named[i].name);
          break;
        }
  safeguard_drafting_add_text (self, written, (gsize)g_unichar_to_utf8 (letter, written));

  return at;
}

/* To the end of the tag. */
static const char *
read_attributes (const char *at, guint64 *columns, guint64 *rows)
{
  for (at += strspn (at, BLANKS); *at != '\0' && *at != '>'; at += strspn (at, BLANKS))
    {
      guint64 *span = g_ascii_strncasecmp (at, "colspan", 7) == 0   ? columns
                      : g_ascii_strncasecmp (at, "rowspan", 7) == 0 ? rows
                                                                    : NULL;

      at += strcspn (at, BLANKS "=>");
      if (*at != '=')
        continue;
      at += 1 + strspn (at + 1, BLANKS);

      gboolean is_quoted = *at == '"' || *at == '\'';
      const char *ends = !is_quoted ? BLANKS ">" : *at++ == '"' ? "\"" : "'";

      if (span != NULL)
        *span = g_ascii_strtoull (at, NULL, 10);
      at += strcspn (at, ends);
      at += is_quoted && *at != '\0';
    }

  return at + (*at != '\0');
}

static const char *
skip_to (const char *at, const char *end)
{
  while (*at != '\0' && g_ascii_strncasecmp (at, end, strlen (end)) != 0)
    at++;

  return at;
}

static const char *
read_tag (SafeguardDrafting *self, const char *at)
{
  gboolean ends = *at == '/';
  gsize length = strcspn (at + ends, BLANKS "/>");
  g_autofree char *name = g_ascii_strdown (at + ends, (gssize)MIN (length, 16));
  g_autofree char *word = g_strconcat (" ", name, " ", NULL);
  guint64 columns = 1, rows = 1;

  if (strncmp (at, "!--", 3) == 0)
    return read_attributes (skip_to (at, "-->"), &columns, &rows);
  at = read_attributes (at + ends + length, &columns, &rows);
  if (!ends && safeguard_label_has (word, "script|style|sup"))
    {
      g_autofree char *end = g_strconcat ("</", name, NULL);

      return skip_to (at, end);
    }
  if (strcmp (name, "table") == 0)
    (ends ? safeguard_drafting_end_table : safeguard_drafting_begin_table) (self);
  else if (!ends && strcmp (name, "tr") == 0)
    safeguard_drafting_begin_row (self);
  else if (!ends && safeguard_label_has (word, "td|th"))
    {
      safeguard_drafting_begin_cell (self);
      safeguard_drafting_span (self, columns, rows);
    }
  else if (safeguard_label_has (word, "p|div|br|li|h1|h2|h3|h4|h5|h6|figcaption|title"))
    safeguard_drafting_end_paragraph (self);

  return at;
}

void
safeguard_drafting_read_html (SafeguardDrafting *self, const char *html)
{
  for (const char *at = html; *at != '\0' && !self->is_too_large;)
    if (at[0] == '<' && (g_ascii_isalpha (at[1]) || at[1] == '/' || at[1] == '!' || at[1] == '?'))
      at = read_tag (self, at + 1);
    else if (at[0] == '&')
      at = read_entity (self, at + 1);
    else
      {
        gsize length = 1 + strcspn (at + 1, "<&");

        safeguard_drafting_add_text (self, at, length);
        at += length;
      }
}
