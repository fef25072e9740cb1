/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-markup-private.h"

#include <string.h>

#include "safeguard-encoding-private.h"
#include "safeguard-error-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-phrase-private.h"

#define CHUNK (256 * 1024)

/* GLib's parser does not handle declarations, encodings or namespaces. We reject declarations,
 * convert the encoding first and ignore namespaces. */

static void
reject_at (SafeguardMarkup *self, guint line, SafeguardError code, const char *message)
{
  SafeguardPlace place = {self->name, line, 0, NULL};
  GError *error = NULL;

  safeguard_error_set (&error, code, &place, NULL, "%s", message);
  if (code == SAFEGUARD_ERROR_MALFORMED_TEXT)
    safeguard_error_set_remedy (&error, safeguard_phrase ("file-damaged-remedy"));
  safeguard_markup_stop (self, error);
}

static void
reject (SafeguardMarkup *self, SafeguardError code, const char *message)
{
  reject_at (self, safeguard_markup_get_line (self), code, message);
}

static void
reject_malformed (SafeguardMarkup *self)
{
  reject (self, SAFEGUARD_ERROR_MALFORMED_TEXT,
          "the XML is incomplete, or an element is not closed");
}

static void
reject_character (SafeguardMarkup *self)
{
  reject (
      self, SAFEGUARD_ERROR_NOT_UTF8,
      "a character is not valid in the XML's encoding, which is UTF-8 unless it declares another");
}

static const char *
without_prefix (const char *name)
{
  const char *colon = strrchr (name, ':');

  return colon != NULL ? colon + 1 : name;
}

/* Gives GLib an error, so that it stops. */
static void
pass_error (const SafeguardMarkup *self, GError **error)
{
  if (self->error != NULL)
    *error = g_error_copy (self->error);
}

static void
on_begin (GMarkupParseContext *context,
          const char *name,
          const char **names,
          const char **values,
          gpointer data,
          GError **error)
{
  SafeguardMarkup *self = data;

  self->n_open = 0;
  if (self->ended)
    reject_malformed (self);
  else if (++self->depth > SAFEGUARD_MARKUP_MAX_DEPTH)
    reject (self, SAFEGUARD_ERROR_TOO_DEEP,
            "elements are nested more than " G_STRINGIFY (SAFEGUARD_MARKUP_MAX_DEPTH) " deep");
  else
    self->reader->begin (self, without_prefix (name), (SafeguardAttributes){names, values});
  pass_error (self, error);
}

static void
on_text (
    GMarkupParseContext *context, const char *text, gsize length, gpointer data, GError **error)
{
  SafeguardMarkup *self = data;

  self->n_open = 0;
  if (self->reader->text != NULL)
    self->reader->text (self, text, length);
}

static void
on_end (GMarkupParseContext *context, const char *name, gpointer data, GError **error)
{
  SafeguardMarkup *self = data;

  self->n_open = 0;
  if (self->reader->end != NULL)
    self->reader->end (self, without_prefix (name));
  self->ended = --self->depth == 0;
  pass_error (self, error);
}

/* Returns and workbooks never have declarations, so any entities are malicious. */
static void
on_other (
    GMarkupParseContext *context, const char *text, gsize length, gpointer data, GError **error)
{
  SafeguardMarkup *self = data;
  guint line = safeguard_markup_get_line (self);

  self->n_open = 0;
  if (!g_str_has_prefix (text, "<!DOCTYPE"))
    return;
  for (gsize i = 0; i < length; i++)
    line -= text[i] == '\n';
  reject_at (self, line, SAFEGUARD_ERROR_WRONG_VALUE,
             "the XML has a document type declaration (DOCTYPE), which is not allowed");
  pass_error (self, error);
}

/* --- the whole */

/* GLib counts a line as soon as it reaches its end, but misses one that ends between two chunks. */
guint
safeguard_markup_get_line (const SafeguardMarkup *self)
{
  int line, column;

  g_markup_parse_context_get_position (self->context, &line, &column);

  return (guint)(column == 1 && line > 1 ? line - 1 : line) + self->uncounted;
}

void
safeguard_markup_stop (SafeguardMarkup *self, GError *error)
{
  if (self->error == NULL)
    self->error = error;
  else
    g_error_free (error);
}

const char *
safeguard_attributes_get (SafeguardAttributes self, const char *name)
{
  for (guint i = 0; self.names[i] != NULL; i++)
    if (strcmp (self.names[i], name) == 0
        || (name[0] == ':' && g_str_has_suffix (self.names[i], name)))
      return self.values[i];

  return NULL;
}

static gboolean
parse (SafeguardMarkup *self, const char *text, gsize length)
{
  g_autoptr (GError) found = NULL;

  self->n_open += length;
  self->uncounted += text[0] == '\n';
  if (!g_markup_parse_context_parse (self->context, text, (gssize)length, &found))
    reject_malformed (self);
  else if (self->n_open > SAFEGUARD_MARKUP_MAX_PIECE)
    reject (self, SAFEGUARD_ERROR_TOO_LARGE,
            "a tag, comment or piece of text is larger than 10 MiB");

  return self->error == NULL;
}

/* GLib's parser must get only UTF-8, because an invalid name makes it set its error twice. */
static void
parse_chunk (SafeguardMarkup *self, const char *bytes, gsize length)
{
  g_autoptr (GString) text = safeguard_encoding_measure_utf8 (bytes, length) < length
                                 ? safeguard_encoding_convert (bytes, length, NULL, NULL)
                                 : NULL;
  gsize before_nul = text != NULL ? strlen (text->str) : length;

  if ((before_nul == 0 || parse (self, text != NULL ? text->str : bytes, before_nul))
      && text != NULL && before_nul < text->len)
    reject_malformed (self);
}

static void
read_all (SafeguardMarkup *self, GInputStream *stream)
{
  g_autofree char *chunk = g_malloc (CHUNK);
  gsize kept = 0; /* bytes of an incomplete character */
  gssize n;

  while ((n = g_input_stream_read (stream, chunk + kept, CHUNK - kept, NULL, &self->error)) > 0)
    {
      gsize length = kept + (gsize)n;
      gsize whole = safeguard_encoding_without_cut_character (chunk, length);

      parse_chunk (self, chunk, whole);
      if (self->error != NULL)
        return;
      kept = length - whole;
      memmove (chunk, chunk + whole, kept);
      if (self->reader->watch != NULL)
        self->reader->watch (self, (gsize)n);
      if (self->error != NULL)
        return;
    }
  if (n == 0 && kept > 0)
    reject_character (self);
  else if (n == 0 && (!g_markup_parse_context_end_parse (self->context, NULL) || !self->ended))
    reject_malformed (self);
}

gboolean
safeguard_markup_read (SafeguardMarkup *self, GInputStream *stream, GError **error)
{
  static const GMarkupParser parser = {on_begin, on_end, on_text, on_other, NULL};
  g_autoptr (GInputStream) text = safeguard_markup_decode (self->name, stream, error);

  if (text == NULL)
    return FALSE;
  self->context = g_markup_parse_context_new (&parser, G_MARKUP_TREAT_CDATA_AS_TEXT, self, NULL);
  read_all (self, text);
  /* A byte that is invalid in the source encoding. */
  if (g_error_matches (self->error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA)
      || g_error_matches (self->error, G_IO_ERROR, G_IO_ERROR_PARTIAL_INPUT))
    {
      g_clear_error (&self->error);
      reject_character (self);
    }
  g_markup_parse_context_free (self->context);
  if (self->error == NULL)
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&self->error));

  return FALSE;
}
