/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-lines-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"
#include "safeguard-text-private.h"

#define BLANKS " \t\r\n"

static const char *
skip_blanks (const char *from, const char *end)
{
  while (from < end && *from != '\0' && strchr (BLANKS, *from) != NULL)
    from++;

  return from;
}

static const char *
skip_mark (const char *text, const char *end)
{
  return text + safeguard_encoding_measure_mark (text, (gsize)(end - text));
}

static gboolean
is_record (const char *line, gsize length)
{
  g_autoptr (SafeguardDocument) document = safeguard_document_read ("line", line, length, NULL);

  return document != NULL && safeguard_document_get_root (document)->kind == SAFEGUARD_NODE_MAP;
}

gboolean
safeguard_lines_are_records (const char *first, gsize length, char next)
{
  const char *end = first + length;
  const char *from = skip_blanks (skip_mark (first, end), end);

  while (end > from && strchr (BLANKS, end[-1]) != NULL && end[-1] != '\0')
    end--;
  if (from == end || *from != '{')
    return FALSE;

  /* A truncated first line can still be one record of many. A record that continues on the next
   * line has punctuation that shows it. */
  return is_record (from, (gsize)(end - from)) ? next != '#' && next != '-' && next != '.'
                                               : next == '{' && strchr (":,[{", end[-1]) == NULL;
}

/* Whether @text, in UTF-8, has one record per line. */
static gboolean
are_lines (const char *text, const char *end)
{
  const char *first = skip_blanks (skip_mark (text, end), end);
  const char *stop = safeguard_text_find_line_end (first, end);
  const char *next = skip_blanks (stop, end);

  return stop < end
         && safeguard_lines_are_records (first, (gsize)(stop - first), next < end ? *next : '\0');
}

/* --- reading the lines */

struct _SafeguardLines
{
  const char *name;
  char *decoded; /* the text, where it was not UTF-8; else NULL */
  const char *first;
  const char *next;
  const char *end;
  guint number; /* of the line that was read last */
};

SafeguardLines *
safeguard_lines_new (const char *name, const char *text, gsize length)
{
  g_autofree char *decoded = NULL;
  const char *whole = text;
  gsize whole_length = length;
  SafeguardLines *self;

  /* If the whole text cannot be decoded, only one line may be at fault. */
  if (safeguard_encoding_decode (name, &whole, &whole_length, &decoded, NULL))
    {
      text = whole;
      length = whole_length;
    }
  if (!are_lines (text, text + length))
    return NULL;
  self = g_new0 (SafeguardLines, 1);
  self->name = name;
  self->decoded = g_steal_pointer (&decoded);
  self->first = self->next = skip_mark (text, text + length);
  self->end = text + length;

  return self;
}

void
safeguard_lines_free (SafeguardLines *self)
{
  g_free (self->decoded);
  g_free (self);
}

void
safeguard_lines_rewind (SafeguardLines *self)
{
  self->next = self->first;
  self->number = 0;
}

void
safeguard_lines_place (const SafeguardLines *self, GError **error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error != NULL ? *error : NULL);

  if (issue == NULL || g_strcmp0 (safeguard_issue_get_source (issue), self->name) != 0)
    return;

  SafeguardPlace place = {self->name, self->number, safeguard_issue_get_column (issue),
                          safeguard_issue_get_path (issue)};
  g_autoptr (SafeguardIssue) placed = safeguard_issue_new_at (issue, &place);

  g_clear_error (error);
  safeguard_error_set_issue (error, placed);
}

SafeguardDocument *
safeguard_lines_next (SafeguardLines *self, GPtrArray *refused)
{
  while (self->next < self->end)
    {
      const char *line = self->next, *stop = safeguard_text_find_line_end (line, self->end);
      g_autoptr (GError) error = NULL;
      SafeguardDocument *record;

      self->next = MIN (stop + 1, self->end);
      self->number++;
      if (skip_blanks (line, stop) == stop)
        continue;
      record = safeguard_document_read_record (self->name, line, (gsize)(stop - line), &error);
      if (record != NULL)
        return record;
      /* A comment is not a record. */
      if (refused == NULL
          || g_error_matches (error, SAFEGUARD_ERROR, SAFEGUARD_ERROR_EMPTY_DOCUMENT))
        continue;
      safeguard_lines_place (self, &error);
      g_ptr_array_add (refused, g_object_ref (safeguard_error_peek_issue (error)));
    }

  return NULL;
}
