/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds and loads the stored records in a file. */
#include "safeguard-case-concerns-private.h"

#include <string.h>

#include "safeguard-area-record-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-extract-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-record-text-private.h"

#define KEY "\"" SAFEGUARD_RECORD_FORMAT_KEY "\""

gboolean
safeguard_case_concerns_may_be (GBytes *bytes)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  g_autofree char *converted = NULL;

  return safeguard_encoding_decode ("records", &text, &length, &converted, NULL)
         && g_strstr_len (text, (gssize)length, KEY) != NULL;
}

/* Whether a whole record seems to start on this line, as in JSON Lines. */
static gboolean
starts_record (const char *line, const char *end)
{
  while (line < end && (*line == ' ' || *line == '\t'))
    line++;

  const char *next = line < end && *line == '{' ? memchr (line, '\n', (gsize)(end - line)) : line;

  return g_strstr_len (line, (next != NULL ? next : end) - line, KEY) != NULL;
}

/* The end of the object at @text. A damaged one stops at the line where the next record starts. */
static const char *
find_end (const char *text, const char *end)
{
  gboolean in_string = FALSE;
  int depth = 0;

  /* A database writes null for a missing record. */
  if (end - text >= 4 && memcmp (text, "null", 4) == 0)
    return text + 4;
  for (const char *c = text; c < end; c++)
    if (*c == '\n' && starts_record (c + 1, end))
      return c;
    else if (*c == '\\' && c + 1 < end && c[1] != '\n')
      c++;
    else if (*c == '"')
      in_string = !in_string;
    else if (!in_string && *c == '{')
      depth++;
    else if (!in_string && *c == '}' && --depth == 0)
      return c + 1;

  return end;
}

/* Loads a record in its own area. */
static SafeguardAreaRecord *
load (SafeguardCaseRows *rows, const char *json, GError **error)
{
  SafeguardCaseConcerns *self = rows->concerns;
  g_auto (SafeguardRecordText) text = {NULL, NULL};

  if (!safeguard_record_text_open (&text, json, error))
    return NULL;

  const SafeguardNode *root = safeguard_document_get_root (text.head);
  const char *name = safeguard_node_say (root, "area");
  const char *found = name != NULL ? safeguard_catalogue_find_area (self->catalogue, name) : NULL;
  /* Loading reports a missing or unknown area. */
  const char *id = found != NULL ? found : "england";
  SafeguardArea *area = g_hash_table_lookup (self->areas, id);

  if (area == NULL)
    {
      SafeguardMoment today = safeguard_moment_from_day (rows->today);

      area = safeguard_area_new (
          id, self->catalogue,
          today.day != 0 ? safeguard_moment_from_instant (safeguard_moment_end (&today)) : today,
          error);
      if (area == NULL)
        return NULL;
      g_hash_table_insert (self->areas, g_strdup (id), area);
    }

  return text.next != NULL ? safeguard_area_load_text (area, json, NULL, error)
                           : safeguard_area_load_node (area, root, error);
}

static void
read_record (SafeguardCaseRows *rows, const char *json)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (SafeguardAreaRecord) record = load (rows, json, &error);

  if (record != NULL && record->kind != &safeguard_kind_concern)
    safeguard_case_rows_report (rows, &rows->spot, SAFEGUARD_CASE_N_FIELDS,
                                SAFEGUARD_CASE_COSTS_ROW, SAFEGUARD_ERROR_UNKNOWN_KIND,
                                "a stored record is not a concern, so it is left out");
  /* The error's own message could quote the record. */
  else if (record == NULL || !safeguard_case_rows_keep_concern (rows, record, json, &error))
    {
      rows->concerns->omissions.n_unreadable++;
      safeguard_case_rows_report (
          rows, &rows->spot, SAFEGUARD_CASE_N_FIELDS, SAFEGUARD_CASE_COSTS_ROW,
          (SafeguardError)error->code,
          "a stored record cannot be read, so it is left out. Open it by itself to see why");
    }
}

gboolean
safeguard_case_rows_read_concerns (SafeguardCaseRows *rows,
                                   const char *name,
                                   GBytes *bytes,
                                   GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  g_autofree char *converted = NULL;

  if (length > SAFEGUARD_EXTRACT_MAX_BYTES)
    {
      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_TOO_LARGE, NULL, "Divide the records between several files.",
          "%s is larger than %d MiB", name, SAFEGUARD_EXTRACT_MAX_BYTES >> 20);
      return FALSE;
    }
  if (!safeguard_encoding_decode (name, &text, &length, &converted, error))
    return FALSE;
  if (rows->concerns == NULL)
    {
      SafeguardCatalogue *catalogue = rows->catalogue != NULL
                                          ? g_object_ref (rows->catalogue)
                                          : safeguard_catalogue_new (NULL, error);

      if (catalogue == NULL)
        return FALSE;
      rows->concerns = safeguard_case_concerns_new (catalogue, name);
    }
  rows->concerns->n_files++;
  memset (rows->called, 0, sizeof rows->called);
  rows->spot = (SafeguardCaseSpot){name, 1, 0};
  for (const char *end = text + length, *next = text; text < end; text++)
    if (*text == '\n')
      rows->spot.line++;
    else if (text >= next && strchr (" \t\r,[]\xef\xbb\xbf", *text) == NULL)
      {
        next = find_end (text, end);

        g_autofree char *json = g_strndup (text, (gsize)(next - text));

        read_record (rows, json);
        if (!safeguard_case_rows_report_progress (rows, (gsize)(next - text), error))
          return FALSE;
      }

  return TRUE;
}
