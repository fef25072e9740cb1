/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Adds events to the text of a saved fund, keeping its encoding and layout. */
#include "safeguard-fund-append-private.h"

#include "safeguard-document-json-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-fund-scan-private.h"
#include "safeguard-fund-text-private.h"
#include "safeguard-hint-private.h"

#include <string.h>

#define HINT_PRINT SAFEGUARD_HINT ("print-events", "Get the events without appending them,")

/* Where further events go. */
typedef struct
{
  const char *at;
  const char *rest; /* the text that follows the new events */
  const char *end;
  gboolean in_list;
  gboolean has_others; /* the list already has events */
} Slot;

/* Finds the end of the list at @list, which may be inside the map at @whole. *@next gets the text
 * after it. Returns FALSE if it is not closed. */
static gboolean
find_in_list (const char *whole, const char *list, const char *end, Slot *slot, const char **next)
{
  SafeguardJsonScan scan = {.at = list, .end = end, .depth = 1};
  const gssize outside = *whole == '[' ? 1 : 0;
  gboolean found = FALSE;

  while (safeguard_scan_step (&scan))
    {
      const char *c = scan.mark;

      if (*c == ']' && scan.depth == 1 && !found)
        {
          *slot = (Slot){.at = c,
                         .rest = c,
                         .end = end,
                         .in_list = TRUE,
                         .has_others = safeguard_scan_blank (list + 1, end) < c};
          found = TRUE;
        }
      if (scan.depth == outside)
        {
          *next = c + 1;
          return TRUE;
        }
    }

  return FALSE;
}

/* Hand-written text may be valid only as YAML, such as a list with a trailing comma. Adding an
 * event would make it unreadable. */
static gboolean
is_json (const char *from, const char *end)
{
  g_autoptr (SafeguardDocument) document = safeguard_document_new ("fund");
  g_autoptr (GError) error = NULL;
  SafeguardJsonFailure failure;

  return safeguard_document_read_json (document, from, (gsize)(end - from), &failure, &error)
         == SAFEGUARD_JSON_READ;
}

/* Returns FALSE if the text is not JSON. */
static gboolean
find_slot (const char *text, const char *end, Slot *slot)
{
  const char *next = text;

  *slot = (Slot){.at = text, .rest = end, .end = end, .in_list = FALSE, .has_others = FALSE};
  for (const char *from = safeguard_scan_blank (text, end); from < end;
       from = safeguard_scan_blank (next, end))
    {
      if (*from != '{' && *from != '[')
        return FALSE;

      const char *list = *from == '[' ? from : safeguard_scan_events (from, end);

      if (list != NULL)
        {
          if (!find_in_list (from, list, end, slot, &next) || !is_json (from, next))
            return FALSE;
          continue;
        }
      next = safeguard_scan_end (from, end);
      if (next != NULL)
        *slot = (Slot){.at = next, .rest = end, .end = end, .in_list = FALSE, .has_others = FALSE};
      else if ((next = safeguard_scan_again (from, end)) == NULL)
        {
          slot->end = from;
          return safeguard_scan_blank (safeguard_text_find_line_end (from, end), end) == end;
        }
    }

  return TRUE;
}

/* The line ending that the text uses. */
static const char *
line_end_of (const char *text, const char *end)
{
  const char *line = safeguard_text_find_line_end (text, end);

  return line < end && line > text && line[-1] == '\r' ? "\r\n" : "\n";
}

static GString *
add_events (const char *text, const Slot *slot, const char *end, const char *const *events)
{
  const char *line = line_end_of (text, end);
  GString *whole = g_string_new_len (text, slot->at - text);

  if (slot->in_list)
    while (whole->len > 0 && g_ascii_isspace (whole->str[whole->len - 1]))
      g_string_truncate (whole, whole->len - 1);
  for (guint i = 0; events[i] != NULL; i++)
    {
      if (slot->in_list && (i > 0 || slot->has_others))
        g_string_append_c (whole, ',');
      if (slot->in_list || slot->at > text || i > 0)
        g_string_append (whole, line);
      g_string_append (whole, events[i]);
    }
  g_string_append (whole, line);
  if (slot->in_list)
    g_string_append_len (whole, slot->rest, slot->end - slot->rest);

  return whole;
}

/* Returns NULL if @text would not be read back the same from @encoding. (transfer full) */
static GBytes *
encode (const GString *text, const char *encoding)
{
  gsize length;
  g_autofree char *bytes
      = g_convert (text->str, (gssize)text->len, encoding, "UTF-8", NULL, &length, NULL);
  g_autoptr (GString) again
      = bytes != NULL ? safeguard_encoding_to_utf8 (bytes, length, NULL, NULL) : NULL;

  return again != NULL && g_string_equal (again, text)
             ? g_bytes_new_take (g_steal_pointer (&bytes), length)
             : NULL;
}

GBytes *
safeguard_fund_append_to_text (const char *name,
                               GBytes *text,
                               const char *const *events,
                               GError **error)
{
  gsize length;
  const char *bytes = g_bytes_get_data (text, &length);
  const char *encoding = safeguard_encoding_of_start (bytes, length);
  g_autofree char *converted = NULL;
  g_autoptr (GString) whole = NULL;
  const SafeguardPlace place = {name, 0, 0, NULL};
  g_autoptr (SafeguardIssue) issue = NULL;
  Slot slot;

  bytes = bytes != NULL ? bytes : "";
  length = safeguard_fund_text_without_cut_letter (bytes, length);
  if (!safeguard_encoding_decode (name, &bytes, &length, &converted, error))
    return NULL;
  /* The program that owns a stored record counts its events to detect a conflicting save. */
  if (g_strstr_len (bytes, (gssize)length, "\"safeguard-record\"") != NULL)
    {
      issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_FILE_UNWRITABLE, &place,
          "the file is a stored record, so no events were added to it",
          "Get the event without appending it, and add it to the record like any other.");
      safeguard_error_set_issue (error, issue);
      return NULL;
    }
  if (!find_slot (bytes, bytes + length, &slot))
    {
      issue = safeguard_issue_new_advised (
          SAFEGUARD_ERROR_MALFORMED_TEXT, &place,
          "events can only be added to a JSON file that has one event per line or a list of events",
          HINT_PRINT " and add them by hand. Or save the fund as JSON.");
      safeguard_error_set_issue (error, issue);
      return NULL;
    }
  whole = add_events (bytes, &slot, bytes + length, events);

  GBytes *encoded
      = converted != NULL ? encode (whole, encoding != NULL ? encoding : "WINDOWS-1252") : NULL;

  return encoded != NULL ? encoded : g_string_free_to_bytes (g_steal_pointer (&whole));
}
