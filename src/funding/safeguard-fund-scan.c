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

static gboolean
follows_colon (const char *at)
{
  while (g_ascii_isspace (at[-1]))
    at--;

  return at[-1] == ':';
}

gboolean
safeguard_scan_step (SafeguardJsonScan *scan)
{
  char mark = safeguard_json_scan_next (scan, SAFEGUARD_STRING_ON_ONE_LINE);

  return mark != '\0' && !scan->is_cut
         && (mark != '{' || scan->depth != 2 || follows_colon (scan->mark));
}

/* Stops when more than @deepest brackets are open. */
static const char *
find_end (const char *from, const char *end, gssize deepest)
{
  SafeguardJsonScan scan = {.at = from, .end = end};

  while (safeguard_scan_step (&scan) && scan.depth <= deepest)
    if (scan.depth == 0)
      return scan.at;

  return NULL;
}

const char *
safeguard_scan_end (const char *from, const char *end)
{
  return find_end (from, end, G_MAXSSIZE);
}

const char *
safeguard_scan_event (const char *from, const char *end)
{
  const char *to = find_end (from, end, SAFEGUARD_DOCUMENT_MAX_DEPTH);

  return to != NULL ? to : find_end (from, safeguard_text_find_line_end (from, end), G_MAXSSIZE);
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
  SafeguardJsonScan scan = {.at = from, .end = end};

  while (safeguard_scan_step (&scan) && scan.depth > 0
         && scan.depth <= SAFEGUARD_DOCUMENT_MAX_DEPTH)
    if (scan.depth == 2 && *scan.mark == '[' && is_events (from, scan.mark))
      return scan.mark;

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
