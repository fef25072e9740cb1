/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Parses a saved fund a part at a time, and reports any incomplete lines. */
#include "safeguard-fund-text-private.h"

#include "safeguard-document-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-fund-scan-private.h"

#include <string.h>

/* An event has the same size limit as a record. */
#define MAX_PART SAFEGUARD_DOCUMENT_MAX_BYTES
/* A longer map is read one event at a time. */
#define MAX_WHOLE (1024 * 1024)
/* Each incomplete line is reported. */
#define MAX_CUT 10000
/* In memory, an event takes about twice the sum of this and its text. */
#define EVENT_BYTES 400

struct _SafeguardFundText
{
  char *name;
  GBytes *bytes; /* owns the text, unless it was converted */
  char *converted;
  const char *text;
  const char *end;
  const char *next;        /* the unread text */
  const char *opened;      /* the list that is being read, or NULL */
  const char *whole;       /* the map that contains it, or NULL */
  gboolean has_parts;      /* something was read before */
  GPtrArray *cut;          /* of SafeguardIssue */
  SafeguardPlace last_cut; /* the position of the last incomplete line */
  const char *last_cut_at; /* in the text */
};

gsize
safeguard_fund_text_without_cut_letter (const char *text, gsize length)
{
  return safeguard_encoding_of_start (text, length) != NULL
             ? length - length % 2
             : safeguard_encoding_without_cut_character (text, length);
}

static gboolean
check_size (const char *name, gsize length, guint n_events, GError **error)
{
  if ((guint64)length + (guint64)n_events * EVENT_BYTES <= SAFEGUARD_FUND_MAX_BYTES)
    return TRUE;

  g_autofree char *message = g_strdup_printf (
      "the fund is larger than %d MiB, allowing an extra %d bytes for each event",
      SAFEGUARD_FUND_MAX_BYTES >> 20, EVENT_BYTES);
  g_autoptr (SafeguardIssue) issue
      = safeguard_issue_new_advised (SAFEGUARD_ERROR_TOO_LARGE, &(SafeguardPlace){.source = name},
                                     message, "Keep earlier years in a separate file.");

  safeguard_error_set_issue (error, issue);

  return FALSE;
}

gboolean
safeguard_fund_text_check_size (const SafeguardFundText *self, guint n_events, GError **error)
{
  return check_size (self->name, g_bytes_get_size (self->bytes), n_events, error);
}

SafeguardFundText *
safeguard_fund_text_new (const char *name, GBytes *bytes, GError **error)
{
  gsize length;
  const char *text = g_bytes_get_data (bytes, &length);
  g_autofree char *converted = NULL;
  SafeguardFundText *self;

  text = text != NULL ? text : "";
  if (!check_size (name, length, 0, error))
    return NULL;
  length = safeguard_fund_text_without_cut_letter (text, length);
  if (!safeguard_encoding_decode (name, &text, &length, &converted, error))
    return NULL;
  self = g_new0 (SafeguardFundText, 1);
  self->name = g_strdup (name);
  self->cut = g_ptr_array_new_with_free_func (g_object_unref);
  self->bytes = g_bytes_ref (bytes);
  self->converted = g_steal_pointer (&converted);
  self->text = self->next = self->last_cut_at = text;
  self->last_cut = (SafeguardPlace){self->name, 1, 1, NULL};
  self->end = text + length;

  return self;
}

void
safeguard_fund_text_free (SafeguardFundText *self)
{
  g_free (self->name);
  g_free (self->converted);
  g_bytes_unref (self->bytes);
  g_ptr_array_unref (self->cut);
  g_free (self);
}

const GPtrArray *
safeguard_fund_text_get_cut (const SafeguardFundText *self)
{
  return self->cut;
}

SafeguardTextPart
safeguard_fund_text_get_whole (const SafeguardFundText *self)
{
  return (SafeguardTextPart){0, (gsize)(self->end - self->text)};
}

/* --- places */

void
safeguard_fund_text_place (const SafeguardFundText *self,
                           const SafeguardTextPart *part,
                           GError **error)
{
  SafeguardIssue *issue = safeguard_error_peek_issue (error != NULL ? *error : NULL);
  SafeguardPlace place = {self->name, 0, 0, NULL};
  guint line, column;

  if (issue == NULL)
    return;
  safeguard_encoding_place (self->text, part->from, &place);
  line = MAX (safeguard_issue_get_line (issue), 1);
  column = MAX (safeguard_issue_get_column (issue), 1);
  place.column = line == 1 ? place.column + column - 1 : column;
  place.line += line - 1;
  place.path = safeguard_issue_get_path (issue);

  g_autoptr (SafeguardIssue) placed = safeguard_issue_new_at (issue, &place);
  g_clear_error (error);
  safeguard_error_set_issue (error, placed);
}

static SafeguardDocument *
reject (const SafeguardFundText *self,
        const char *at,
        SafeguardError code,
        const char *message,
        GError **error)
{
  const SafeguardTextPart part = {(gsize)(at - self->text), 0};

  safeguard_error_set (error, code, NULL, NULL, "%s", message);
  safeguard_fund_text_place (self, &part, error);

  return NULL;
}

/* --- reading */

SafeguardDocument *
safeguard_fund_text_read (const SafeguardFundText *self,
                          const SafeguardTextPart *part,
                          GError **error)
{
  SafeguardDocument *document = safeguard_document_read_decoded_record (
      self->name, self->text + part->from, part->length, error);

  if (document == NULL)
    safeguard_fund_text_place (self, part, error);

  return document;
}

static SafeguardDocument *
take (SafeguardFundText *self,
      const char *from,
      const char *to,
      SafeguardTextPart *part,
      GError **error)
{
  *part = (SafeguardTextPart){(gsize)(from - self->text), (gsize)(to - from)};
  self->next = to;
  self->has_parts = TRUE;

  return safeguard_fund_text_read (self, part, error);
}

/* Whether an unclosed event is an incomplete last line. It is not if nothing comes before it,
 * because it may be the whole document. Nor is it if it is too long, because we never write such an
 * event. */
static gboolean
is_cut (const SafeguardFundText *self, const char *from)
{
  return self->has_parts && self->opened == NULL && self->end - from <= MAX_PART
         && safeguard_scan_blank (safeguard_text_find_line_end (from, self->end), self->end)
                == self->end;
}

/* Reports and skips an incomplete line. Reading continues at @next. */
static void
leave_cut (SafeguardFundText *self, const char *from, const char *next)
{
  SafeguardPlace *place = &self->last_cut;
  guint line = place->line, column = place->column;

  /* Count from the previous position, because there may be many. */
  safeguard_encoding_place (self->last_cut_at, (gsize)(from - self->last_cut_at), place);
  place->column += place->line == 1 ? column - 1 : 0;
  place->line += line - 1;
  self->last_cut_at = from;
  g_ptr_array_add (self->cut,
                   safeguard_issue_new (SAFEGUARD_ERROR_MALFORMED_TEXT,
                                        SAFEGUARD_ISSUE_SEVERITY_WARNING, place, NULL,
                                        "this line is incomplete, so it was left out. A program "
                                        "may have been stopped while writing it"));
  self->next = next;
}

/* Whether the event at @from is complete, but over the size limit. */
static gboolean
is_too_large (const SafeguardFundText *self, const char *from)
{
  return self->end - from > MAX_PART && safeguard_scan_event (from, self->end) != NULL;
}

static SafeguardDocument *
reject_unclosed (SafeguardFundText *self, const char *from, GError **error)
{
  const char *to = safeguard_scan_end (from, self->end);
  SafeguardTextPart part;

  /* It is nested too deeply, which the parser will report. */
  if (to != NULL && to - from <= MAX_PART)
    return take (self, from, to, &part, error);
  if (is_too_large (self, from) || safeguard_text_find_line_end (from, self->end) - from > MAX_PART)
    return reject (self, from, SAFEGUARD_ERROR_TOO_LARGE, "an event is larger than 8 MiB", error);

  return reject (self, from, SAFEGUARD_ERROR_MALFORMED_TEXT,
                 "the event that starts here is missing a closing bracket or quotation mark",
                 error);
}

/* --- a list */

static void
open_list (SafeguardFundText *self, const char *whole, const char *list)
{
  self->whole = whole;
  self->opened = list;
  self->next = list + 1;
  self->has_parts = TRUE;
}

/* Appends white space with the same lines and final column as the text from @from to @to, so that
 * later positions do not change. */
static void
append_blank (GString *text, const char *from, const char *to)
{
  const char *line = from;

  for (const char *c = safeguard_text_find_line_end (from, to); c < to;
       c = safeguard_text_find_line_end (c + 1, to))
    {
      g_string_append_c (text, '\n');
      line = c + 1;
    }
  for (glong n = g_utf8_strlen (line, MIN (to - line, MAX_PART)); n > 0; n--)
    g_string_append_c (text, ' ');
}

/* Parses the rest of the enclosing map, as if the list were empty. */
static SafeguardDocument *
close_list (SafeguardFundText *self, SafeguardTextPart *part, GError **error)
{
  const char *from = self->whole != NULL ? self->whole : self->opened;
  const char *close = self->next;
  SafeguardJsonScan scan = {.at = close, .end = self->end, .depth = self->whole != NULL ? 2 : 1};
  g_autoptr (GString) frame = g_string_new (NULL);

  while (scan.depth > 0 && safeguard_scan_step (&scan))
    continue;
  /* The parser needs the line feed that ended a string, to report it. */
  self->next = scan.is_cut && scan.at < self->end ? scan.at + 1 : scan.at;
  g_string_append_len (frame, from, self->opened + 1 - from);
  append_blank (frame, self->opened + 1, close);
  g_string_append_len (frame, close, self->next - close);
  *part = (SafeguardTextPart){(gsize)(from - self->text), 0};
  self->opened = self->whole = NULL;

  SafeguardDocument *document
      = safeguard_document_read_record (self->name, frame->str, frame->len, error);
  if (document == NULL)
    safeguard_fund_text_place (self, part, error);

  return document;
}

/* --- one part after the other */

static SafeguardDocument *
end_text (SafeguardFundText *self, GError **error)
{
  return self->opened != NULL
             ? reject (
                   self, self->opened, SAFEGUARD_ERROR_MALFORMED_TEXT,
                   "the list of events that starts here is not closed, so the file is incomplete",
                   error)
             : NULL;
}

/* Text without brackets is either one YAML document or invalid. */
static SafeguardDocument *
take_other (SafeguardFundText *self, const char *from, SafeguardTextPart *part, GError **error)
{
  return self->has_parts ? reject (self, from, SAFEGUARD_ERROR_MALFORMED_TEXT,
                                   "expected an event, starting with '{'", error)
                         : take (self, from, self->end, part, error);
}

/* The position after the event, or small map of events, at @from. Otherwise returns NULL, and sets
 * *@list to the start of any list of events. */
static const char *
find_part (const SafeguardFundText *self, const char *from, const char **list)
{
  const char *most = from + MIN (self->end - from, MAX_PART);
  const char *whole = from + MIN (self->end - from, MAX_WHOLE);
  const char *to = *from == '{' ? safeguard_scan_event (from, whole) : NULL;

  *list = NULL;
  if (to == NULL && self->opened == NULL)
    *list = *from == '[' ? from : safeguard_scan_events (from, most);

  return to != NULL || *list != NULL ? to : safeguard_scan_event (from, most);
}

SafeguardDocument *
safeguard_fund_text_next (SafeguardFundText *self, SafeguardTextPart *part, GError **error)
{
  for (;;)
    {
      const char *from = self->next = safeguard_scan_blank (self->next, self->end);
      const char *to, *list;

      if (from == self->end)
        return end_text (self, error);
      if (*from == ']' && self->opened != NULL)
        return close_list (self, part, error);
      if (*from != '{' && (*from != '[' || self->opened != NULL))
        return take_other (self, from, part, error);

      to = find_part (self, from, &list);
      if (to != NULL)
        return take (self, from, to, part, error);
      to = list == NULL && self->opened == NULL && !is_too_large (self, from)
               ? safeguard_scan_again (from, self->end)
               : NULL;
      if (list != NULL)
        open_list (self, *from == '{' ? from : NULL, list);
      else if ((to != NULL || is_cut (self, from)) && self->cut->len == MAX_CUT)
        return reject (self, from, SAFEGUARD_ERROR_TOO_LARGE,
                       "more than 10,000 lines in the fund's file are incomplete", error);
      else if (to != NULL || is_cut (self, from))
        leave_cut (self, from, to != NULL ? to : self->end);
      else
        return reject_unclosed (self, from, error);
    }
}

const SafeguardNode *
safeguard_fund_find_list (const SafeguardNode *node)
{
  const SafeguardNode *entries = safeguard_node_get (node, "entries");

  if (node->kind == SAFEGUARD_NODE_LIST)
    return node;

  return entries != NULL ? entries : safeguard_node_get (node, "events");
}
