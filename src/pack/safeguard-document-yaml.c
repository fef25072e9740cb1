/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Parses YAML into a document, with libyaml. */
#include "safeguard-document-yaml-private.h"

#include "safeguard-document-builder-private.h"
#include "safeguard-encoding-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-surrogates-private.h"

#include <string.h>
#include <yaml.h>

/* We enforce the limits ourselves, because libyaml's event API accepts any number of nodes. Its
 * document API keeps the second of two equal keys, and lets aliases expand without limit. */

typedef struct
{
  SafeguardDocumentBuilder builder;
  const char *text;
  gsize length;
  GHashTable *anchors; /* name -> node */
  guint n_documents;
  const SafeguardJsonFailure *as_json; /* why it is not JSON; NULL if it does not look like JSON */
} Reading;

static void
place_at (const Reading *reading, guint line, guint column, SafeguardPlace *place)
{
  *place = (SafeguardPlace){reading->builder.document->name, line, column, NULL};
}

/* From 1. */
static void
start_of (const yaml_event_t *event, guint *line, guint *column)
{
  *line = (guint)event->start_mark.line + 1;
  *column = (guint)event->start_mark.column + 1;
}

static gboolean
reject (Reading *reading,
        SafeguardError code,
        const yaml_event_t *event,
        const char *expected,
        const char *detail)
{
  guint line, column;

  start_of (event, &line, &column);

  return safeguard_document_builder_refuse (&reading->builder, code, line, column, expected,
                                            detail);
}

static gboolean
anchor (Reading *reading,
        const yaml_event_t *event,
        const yaml_char_t *name,
        const yaml_char_t *tag,
        SafeguardNode *node)
{
  if (tag != NULL)
    return reject (reading, SAFEGUARD_ERROR_WRONG_TYPE, event,
                   "YAML tags such as !!binary are not supported", NULL);
  if (name != NULL)
    g_hash_table_insert (reading->anchors, g_strdup ((const char *)name), node);

  return TRUE;
}

/* The node that an alias stands for, written out again, so that each node has one parent. */
static SafeguardNode *
copy_node (Reading *reading, const SafeguardNode *node, const yaml_event_t *event, guint depth)
{
  SafeguardNode *copy, *last = NULL;
  guint line, column;

  if (reading->builder.depth + depth >= SAFEGUARD_DOCUMENT_MAX_DEPTH)
    {
      reject (reading, SAFEGUARD_ERROR_TOO_DEEP, event, "the text is nested too deeply", NULL);
      return NULL;
    }
  start_of (event, &line, &column);
  copy = safeguard_document_builder_make (&reading->builder, node->kind, line, column);
  if (copy == NULL)
    return NULL;

  copy->quoted = node->quoted;
  copy->text = node->text;
  SAFEGUARD_NODE_FOREACH (child, node)
    {
      SafeguardNode *inner = copy_node (reading, child, event, depth + 1);

      if (inner == NULL)
        return NULL;
      inner->parent = copy;
      inner->key = child->key;
      inner->key_line = copy->line;
      inner->key_column = copy->column;
      if (last != NULL)
        last->next = inner;
      else
        copy->first = inner;
      last = inner;
      copy->n_children++;
    }

  return copy;
}

static gboolean
read_alias (Reading *reading, const yaml_event_t *event)
{
  const char *name = (const char *)event->data.alias.anchor;
  const SafeguardNode *target = g_hash_table_lookup (reading->anchors, name);

  if (safeguard_document_builder_wants_key (&reading->builder))
    return reject (reading, SAFEGUARD_ERROR_WRONG_TYPE, event,
                   "a key must be plain text, not an alias", NULL);
  /* An alias of an anchor that is still open would make a cycle. */
  for (guint i = 0; target != NULL && i < reading->builder.depth; i++)
    if (reading->builder.stack[i].node == target)
      return reject (reading, SAFEGUARD_ERROR_UNKNOWN_ALIAS, event,
                     "an alias is used inside its own anchor", NULL);
  if (target == NULL)
    return reject (
        reading, SAFEGUARD_ERROR_UNKNOWN_ALIAS, event,
        "a word that starts with * is an alias, but no anchor with this name comes before it",
        NULL);

  SafeguardNode *copy = copy_node (reading, target, event, 0);
  if (copy == NULL)
    return FALSE;
  safeguard_document_builder_attach (&reading->builder, copy);

  return TRUE;
}

static gboolean
read_scalar (Reading *reading, const yaml_event_t *event)
{
  SafeguardDocumentBuilder *builder = &reading->builder;
  guint line, column;

  start_of (event, &line, &column);

  const char *text = safeguard_document_builder_keep (
      builder, (const char *)event->data.scalar.value, event->data.scalar.length, line, column);
  if (text == NULL)
    return FALSE;
  if (safeguard_document_builder_wants_key (builder))
    return safeguard_document_builder_add_key (builder, text, line, column);

  SafeguardNode *node = safeguard_document_builder_add_scalar (
      builder, text, event->data.scalar.style != YAML_PLAIN_SCALAR_STYLE, line, column);

  return node != NULL
         && anchor (reading, event, event->data.scalar.anchor, event->data.scalar.tag, node);
}

static gboolean
open_node (Reading *reading,
           const yaml_event_t *event,
           const yaml_char_t *name,
           const yaml_char_t *tag,
           SafeguardNodeKind kind)
{
  guint line, column;

  if (safeguard_document_builder_wants_key (&reading->builder)
      && reading->builder.depth < SAFEGUARD_DOCUMENT_MAX_DEPTH)
    return reject (reading, SAFEGUARD_ERROR_WRONG_TYPE, event,
                   "a key must be plain text, not a list or map", NULL);

  start_of (event, &line, &column);
  SafeguardNode *node = safeguard_document_builder_open (&reading->builder, kind, line, column);

  return node != NULL && anchor (reading, event, name, tag, node);
}

static gboolean
close_node (Reading *reading)
{
  safeguard_document_builder_close (&reading->builder);

  return TRUE;
}

/* As libyaml breaks lines. */
static gboolean
is_break (gunichar letter)
{
  return letter == '\n' || letter == '\r' || letter == 0x85 || letter == 0x2028 || letter == 0x2029;
}

static gboolean
is_blank (gunichar letter)
{
  return letter == ' ' || letter == '\t' || letter == 0xfeff;
}

/* The first byte from @from that is not a space, a comment or an end marker. It moves @place from
 * @from to that byte. */
static const char *
find_content (const char *from, const char *end, SafeguardPlace *place)
{
  gboolean in_comment = FALSE;

  for (const char *c = from; c < end; c = g_utf8_next_char (c))
    {
      gunichar letter = g_utf8_get_char (c);

      if (is_break (letter))
        {
          in_comment = FALSE;
          place->line += letter == '\r' && c + 1 < end && c[1] == '\n' ? 0 : 1;
          place->column = 1;
          continue;
        }
      if (place->column == 1 && end - c >= 3 && memcmp (c, "...", 3) == 0)
        c += 2;
      else if (letter == '#')
        in_comment = TRUE;
      else if (!in_comment && !is_blank (letter))
        return c;
      place->column += letter == 0xfeff ? 0 : 1;
    }

  return NULL;
}

/* libyaml takes quadratic time in the number of %TAG directives. It reads them only before a
 * document, so that is where this is called. */
static gboolean
check_no_directive (const char *from, const char *end, SafeguardPlace *place, GError **error)
{
  const char *content = find_content (from, end, place);

  if (content == NULL || *content != '%' || place->column != 1)
    return TRUE;

  safeguard_error_set_with_remedy (error, SAFEGUARD_ERROR_MALFORMED_TEXT, place, "Remove the line.",
                                   "YAML directives such as %%TAG are not supported");

  return FALSE;
}

/* Before a second document, which is refused when it begins, there may be directives too. */
static gboolean
read_end (Reading *reading, const yaml_event_t *event)
{
  const yaml_mark_t *mark = &event->end_mark;
  const char *from = reading->text;
  SafeguardPlace place;

  /* libyaml does not count a byte-order mark at the start. */
  from += safeguard_encoding_measure_mark (from, reading->length);
  place_at (reading, (guint)mark->line + 1, (guint)mark->column + 1, &place);

  return check_no_directive (g_utf8_offset_to_pointer (from, (glong)mark->index),
                             reading->text + reading->length, &place, reading->builder.error);
}

static gboolean
read_event (Reading *reading, const yaml_event_t *event)
{
  switch (event->type)
    {
    case YAML_DOCUMENT_START_EVENT:
      if (reading->n_documents++ > 0)
        return reject (reading, SAFEGUARD_ERROR_SEVERAL_DOCUMENTS, event,
                       "a second document begins here", NULL);
      return TRUE;
    case YAML_MAPPING_START_EVENT:
      return open_node (reading, event, event->data.mapping_start.anchor,
                        event->data.mapping_start.tag, SAFEGUARD_NODE_MAP);
    case YAML_SEQUENCE_START_EVENT:
      return open_node (reading, event, event->data.sequence_start.anchor,
                        event->data.sequence_start.tag, SAFEGUARD_NODE_LIST);
    case YAML_MAPPING_END_EVENT:
    case YAML_SEQUENCE_END_EVENT:
      return close_node (reading);
    case YAML_SCALAR_EVENT:
      return read_scalar (reading, event);
    case YAML_ALIAS_EVENT:
      return read_alias (reading, event);
    case YAML_DOCUMENT_END_EVENT:
      return read_end (reading, event);
    case YAML_NO_EVENT:
    case YAML_STREAM_START_EVENT:
    case YAML_STREAM_END_EVENT:
      break;
    }

  return TRUE;
}

/* How far the parser got. */
static gsize
offset_of (const Reading *reading, const yaml_parser_t *parser)
{
  const char *from = reading->text;

  if (parser->error == YAML_READER_ERROR)
    return parser->problem_offset;
  from += safeguard_encoding_measure_mark (from, reading->length);

  return (gsize)(g_utf8_offset_to_pointer (from, (glong)parser->problem_mark.index)
                 - reading->text);
}

static gboolean
begins_with (const char *at, const char *end, const char *text)
{
  return (gsize)(end - at) >= strlen (text) && memcmp (at, text, strlen (text)) == 0;
}

/* Describes a common mistake that libyaml has no message for. Otherwise NULL. */
static const char *
cause_at (const Reading *reading, gsize offset)
{
  const char *start = reading->text, *end = start + reading->length;
  const char *at = start + MIN (offset, reading->length), *line = at;

  if (begins_with (at, end, "\t"))
    return "a tab is used to indent the line, but only spaces are allowed";
  if (begins_with (at, end, "```"))
    return "the text includes the backticks of a Markdown code block";
  if (begins_with (start, end, "//"))
    return "a comment must start with #, not //";
  /* A string that continues on the next line is reported there. */
  for (guint breaks = 0; line > start && (breaks += line[-1] == '\n' ? 1 : 0) < 2;)
    line--;

  return g_strstr_len (line, at - line, ":\xc2\xa0") != NULL
             ? "a colon is followed by a non-breaking space instead of an ordinary space"
             : NULL;
}

/* Rewords libyaml's message for someone who does not know its grammar. */
static const char *
in_plain_words (const char *problem)
{
  static const struct
  {
    const char *problem;
    const char *says;
  } words[] = {
      {"did not find expected <document start>",
       "there is extra text after the end of the document"},
      {"did not find expected key", "a key and its colon are missing, or the indentation is wrong"},
      {"did not find expected ',' or '}'", "a comma or a closing '}' is missing"},
      {"did not find expected ',' or ']'", "a comma or a closing ']' is missing"},
      {"did not find expected '-' indicator",
       "a list item has no dash, or the indentation is wrong"},
      {"could not find expected ':'", "a colon is missing after a key"},
      {"mapping values are not allowed in this context",
       "there is an unexpected colon (put text that contains a colon in quotation marks)"},
      {"block sequence entries are not allowed in this context", "a list cannot start here"},
      {"found character that cannot start any token",
       "text that starts with this character must be in quotation marks"},
      {"did not find expected node content", "a value is missing here"},
      {"did not find expected alphabetic or numeric character",
       "text that starts with * or & must be in quotation marks"},
      {"did not find expected comment or line break", "the line must end after | or >"},
      {"found unexpected end of stream", "a closing quotation mark is missing"},
      {"found unknown escape character",
       "a backslash is followed by a character that is not a valid escape"},
  };

  for (guint i = 0; problem != NULL && i < G_N_ELEMENTS (words); i++)
    if (strcmp (problem, words[i].problem) == 0)
      return words[i].says;

  return problem != NULL ? problem : "the cause is not known";
}

/* If both parsers fail, the one that got further shows which format was meant. */
static void
report_syntax (Reading *reading, const yaml_parser_t *parser)
{
  gboolean has_context = parser->context != NULL && parser->error != YAML_READER_ERROR;
  yaml_mark_t mark = parser->problem_mark;
  SafeguardPlace place;

  if (reading->as_json != NULL
      && (!reading->as_json->yaml_may || reading->as_json->offset >= offset_of (reading, parser)))
    {
      place_at (reading, reading->as_json->line, reading->as_json->column, &place);
      safeguard_error_set (reading->builder.error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place, NULL,
                           "syntax error: %s", reading->as_json->problem);
      return;
    }

  /* Anything that is unclosed at the end is reported where it starts. */
  if (has_context && mark.index >= (gsize)g_utf8_strlen (reading->text, (gssize)reading->length))
    mark = parser->context_mark;
  place_at (reading, (guint)mark.line + 1, (guint)mark.column + 1, &place);
  /* A control character has only a byte offset, and no line. */
  if (parser->error == YAML_READER_ERROR)
    safeguard_encoding_place (reading->text, parser->problem_offset, &place);

  const char *cause = cause_at (reading, offset_of (reading, parser));
  if (cause != NULL)
    {
      safeguard_error_set (reading->builder.error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place, NULL,
                           "syntax error: %s", cause);
      return;
    }
  safeguard_error_set (reading->builder.error, SAFEGUARD_ERROR_MALFORMED_TEXT, &place, NULL,
                       "syntax error: %s", in_plain_words (parser->problem));
}

static gboolean
read_events (Reading *reading)
{
  yaml_parser_t parser;
  gboolean good = TRUE, ended = FALSE;

  if (!yaml_parser_initialize (&parser))
    g_error ("not enough memory for the YAML parser");
  yaml_parser_set_input_string (&parser, (const unsigned char *)reading->text, reading->length);

  while (good && !ended)
    {
      yaml_event_t event;

      if (!yaml_parser_parse (&parser, &event))
        {
          report_syntax (reading, &parser);
          good = FALSE;
          break;
        }
      good = read_event (reading, &event);
      ended = event.type == YAML_STREAM_END_EVENT;
      yaml_event_delete (&event);
    }
  yaml_parser_delete (&parser);

  return good;
}

gboolean
safeguard_document_read_yaml (SafeguardDocument *document,
                              const char *text,
                              gsize length,
                              const SafeguardJsonFailure *as_json,
                              GError **error)
{
  SafeguardPlace start = {document->name, 1, 1, NULL};
  gsize joined_length = 0;
  g_autofree char *joined = safeguard_surrogates_join (text, length, &joined_length);
  Reading reading = {.builder = {.document = document, .error = error},
                     .text = joined != NULL ? joined : text,
                     .length = joined != NULL ? joined_length : length,
                     .as_json = as_json};

  if (!check_no_directive (text, text + length, &start, error))
    return FALSE;

  reading.anchors = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  gboolean good = read_events (&reading);
  safeguard_document_builder_clear (&reading.builder);
  g_hash_table_unref (reading.anchors);

  return good;
}
