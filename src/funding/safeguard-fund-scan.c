/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-fund-scan-private.h"

#include <string.h>

#include "safeguard-document-builder-private.h"
#include "safeguard-encoding-private.h"

const char *
safeguard_scan_blank (const char *c, const char *end)
{
  for (gsize n = 1; n > 0; c += n)
    n = c < end && *c != '\0' && strchr (" \t\r\n,", *c) != NULL
            ? 1
            : safeguard_encoding_measure_mark (c, (gsize)(end - c));

  return c;
}

static inline gboolean
step (SafeguardScan *scan, char letter)
{
  if (scan->in_text)
    {
      scan->in_text = scan->escaped || letter != '"';
      scan->escaped = !scan->escaped && letter == '\\';
      return letter != '\n';
    }
  /* Most characters outside strings are digits, commas and colons. */
  if (letter > '"' && letter < '[')
    {
      scan->before = letter;
      return TRUE;
    }
  if (letter == '{' && scan->depth == 1 && scan->before != ':')
    return FALSE;
  if (letter == '"')
    scan->in_text = TRUE;
  else if (letter == '{' || letter == '[')
    scan->depth++;
  else if (letter == '}' || letter == ']')
    scan->depth--;
  if (!g_ascii_isspace (letter))
    scan->before = letter;

  return TRUE;
}

gboolean
safeguard_scan_step (SafeguardScan *scan, char letter)
{
  return step (scan, letter);
}

/* Stops when more than @deepest brackets are open. */
static const char *
find_end (const char *from, const char *end, guint deepest)
{
  SafeguardScan scan = {0};

  for (const char *c = from; c < end; c++)
    {
      /* Most characters are inside strings, and can be skipped. */
      if (scan.in_text && !scan.escaped)
        while (c + 1 < end && *c != '"' && *c != '\\' && *c != '\n')
          c++;
      if (!step (&scan, *c) || scan.depth > deepest)
        return NULL;
      if (scan.depth == 0)
        return c + 1;
    }

  return NULL;
}

const char *
safeguard_scan_end (const char *from, const char *end)
{
  return find_end (from, end, G_MAXUINT);
}

const char *
safeguard_scan_event (const char *from, const char *end)
{
  const char *to = find_end (from, end, SAFEGUARD_DOCUMENT_MAX_DEPTH);

  return to != NULL ? to : find_end (from, safeguard_text_find_line_end (from, end), G_MAXUINT);
}

/* Whether the key of the list at @list shows that it has the fund's events. */
static gboolean
is_events (const char *from, const char *list)
{
  static const char *const keys[] = {"\"entries\"", "\"events\""};
  const char *c = list;

  while (c > from && (g_ascii_isspace (c[-1]) || c[-1] == ':'))
    c--;
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    {
      gsize length = strlen (keys[i]);

      if ((gsize)(c - from) > length && memcmp (c - length, keys[i], length) == 0
          && c[-1 - (gssize)length] != '\\')
        return TRUE;
    }

  return FALSE;
}

const char *
safeguard_scan_events (const char *from, const char *end)
{
  SafeguardScan scan = {0};

  for (const char *c = from; c < end; c++)
    {
      if (!scan.in_text && scan.depth == 1 && *c == '[' && is_events (from, c))
        return c;
      if (!safeguard_scan_step (&scan, *c) || scan.depth == 0
          || scan.depth > SAFEGUARD_DOCUMENT_MAX_DEPTH)
        return NULL;
    }

  return NULL;
}

const char *
safeguard_scan_again (const char *cut, const char *end)
{
  const char *line = safeguard_text_find_line_end (cut, end);
  const char *last = line;
  const char *next = safeguard_scan_blank (line, end);

  while (last > cut && g_ascii_isspace (last[-1]))
    last--;
  if (end - next >= last - cut && next < end && memcmp (cut, next, (gsize)(last - cut)) == 0)
    return next;
  for (const char *c = cut + 1; c < line; c++)
    if (*c == '{' && end - c >= c - cut && memcmp (cut, c, (gsize)(c - cut)) == 0)
      return c;

  return NULL;
}
