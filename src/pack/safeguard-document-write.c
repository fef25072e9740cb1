/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Builds a document from calls to the JSON writer, without writing and parsing text. */
#include "safeguard-document-write-private.h"

#include "safeguard-document-builder-private.h"
#include "safeguard-document-private.h"
#include "safeguard-json-taker-private.h"

#include <string.h>

typedef struct
{
  SafeguardDocumentBuilder builder;
  gboolean failed; /* the error is set, and later values are ignored */
} Writing;

static void
begin_node (gpointer data, gboolean is_object)
{
  Writing *self = data;

  if (!self->failed)
    self->failed = safeguard_document_builder_open (
                       &self->builder, is_object ? SAFEGUARD_NODE_MAP : SAFEGUARD_NODE_LIST, 0, 0)
                   == NULL;
}

static void
end_node (gpointer data)
{
  Writing *self = data;

  if (!self->failed)
    safeguard_document_builder_close (&self->builder);
}

static const char *
keep (Writing *self, const char *text)
{
  return safeguard_document_keep_text (self->builder.document, text, strlen (text));
}

static void
take_name (gpointer data, const char *name)
{
  Writing *self = data;

  if (!self->failed)
    self->failed = !safeguard_document_builder_add_key (&self->builder, keep (self, name), 0, 0);
}

static void
take_value (gpointer data, const char *text, gboolean quoted)
{
  Writing *self = data;

  if (self->failed)
    return;
  if (text == NULL && self->builder.key != NULL)
    self->builder.key = NULL;
  else
    self->failed = safeguard_document_builder_add_scalar (
                       &self->builder, keep (self, text != NULL ? text : "null"), quoted, 0, 0)
                   == NULL;
}

static SafeguardDocument *
write_for (const SafeguardJsonTaker *taker,
           const char *name,
           SafeguardWriteItem write,
           gpointer item,
           GError **error)
{
  g_autoptr (SafeguardDocument) document = safeguard_document_new (name);
  Writing self = {.builder = {.document = document, .error = error}};
  g_autoptr (SafeguardJson) json = safeguard_json_new_for (taker, &self);

  write (item, json);
  safeguard_document_builder_clear (&self.builder);

  return self.failed ? NULL : g_steal_pointer (&document);
}

SafeguardDocument *
safeguard_document_write (const char *name, SafeguardWriteItem write, gpointer item, GError **error)
{
  static const SafeguardJsonTaker taker = {begin_node, end_node, take_name, take_value};

  return write_for (&taker, name, write, item, error);
}

/* A message may have been cut within a character. */
static void
take_any_value (gpointer data, const char *text, gboolean quoted)
{
  g_autofree char *valid = g_utf8_make_valid (text != NULL ? text : "null", -1);

  take_value (data, valid, quoted);
}

SafeguardDocument *
safeguard_document_write_with_nulls (const char *name,
                                     SafeguardWriteItem write,
                                     gpointer item,
                                     GError **error)
{
  static const SafeguardJsonTaker taker = {begin_node, end_node, take_name, take_any_value};

  return write_for (&taker, name, write, item, error);
}

/* Gives @node and its children the positions that they would have as text, with one item per line
 * and an indent of two spaces. Returns the last line. */
static guint
lay_out (SafeguardNode *node, guint line, guint column)
{
  node->line = line;
  node->column = column;
  if (node->key != NULL)
    {
      node->key_line = line;
      node->key_column = column;
      node->column += (guint)g_utf8_strlen (node->key, -1) + (guint)strlen ("\"\" : ");
    }
  SAFEGUARD_NODE_FOREACH (child, node)
    line = lay_out ((SafeguardNode *)child, line + 1, column + 2);

  return node->n_children > 0 ? line + 1 : line;
}

SafeguardDocument *
safeguard_document_write_request (SafeguardWriteItem write, gpointer item, GError **error)
{
  SafeguardDocument *document = safeguard_document_write_with_nulls ("request", write, item, error);

  if (document != NULL)
    lay_out (document->root, 1, 1);

  return safeguard_document_make_request (document);
}

SafeguardDocument *
safeguard_document_write_record (const char *name,
                                 SafeguardWriteItem write,
                                 gpointer item,
                                 GError **error)
{
  static const char *const none[] = {NULL};
  g_autoptr (SafeguardDocument) document = safeguard_document_write (name, write, item, error);

  return document != NULL
             ? safeguard_document_excerpt (name, safeguard_document_get_root (document), none)
             : NULL;
}
