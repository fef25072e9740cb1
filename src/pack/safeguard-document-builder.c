/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Builds a document's nodes for the parsers, and checks its size, depth and duplicate keys. */
#include "safeguard-document-builder-private.h"

#include "safeguard-issue-remedy-private.h"
#include "safeguard-split-amount-private.h"

#include <string.h>

#include "safeguard-discretion-private.h"

/* This is counted after expanding aliases. */
#define MAX_NODES 500000

/* A map with more keys than this looks for duplicates in a table, not along the list. */
#define FEW_KEYS 16

/* The stack is not cleared, because that takes as long as reading a short event. */
void
safeguard_document_builder_init (SafeguardDocumentBuilder *self,
                                 SafeguardDocument *document,
                                 GError **error)
{
  self->document = document;
  self->error = error;
  self->key = NULL;
  self->depth = self->key_line = self->key_column = 0;
}

void
safeguard_document_builder_clear (SafeguardDocumentBuilder *self)
{
  while (self->depth > 0)
    safeguard_document_builder_close (self);
}

gboolean
safeguard_document_builder_wants_key (const SafeguardDocumentBuilder *self)
{
  return self->depth > 0 && self->stack[self->depth - 1].node->kind == SAFEGUARD_NODE_MAP
         && self->key == NULL;
}

gboolean
safeguard_document_builder_refuse (SafeguardDocumentBuilder *self,
                                   SafeguardError code,
                                   guint line,
                                   guint column,
                                   const char *expected,
                                   const char *detail)
{
  SafeguardPlace place = {self->document->name, line, column, NULL};

  safeguard_error_set (self->error, code, &place, NULL, "%s%s%s", expected,
                       detail != NULL ? ": " : "", detail != NULL ? detail : "");
  return FALSE;
}

SafeguardNode *
safeguard_document_builder_make (SafeguardDocumentBuilder *self,
                                 SafeguardNodeKind kind,
                                 guint line,
                                 guint column)
{
  if (self->document->n_nodes >= MAX_NODES)
    {
      g_autofree char *detail = g_strdup_printf ("the limit is %d values", MAX_NODES);

      safeguard_document_builder_refuse (self, SAFEGUARD_ERROR_TOO_MANY_NODES, line, column,
                                         "the text has too many values", detail);
      return NULL;
    }

  SafeguardNode *node = safeguard_document_add_node (self->document);
  node->kind = kind;
  node->line = line;
  node->column = column;

  return node;
}

static gboolean
key_is_new (SafeguardOpenNode *map, const char *key)
{
  if (map->keys == NULL && map->node->n_children < FEW_KEYS)
    {
      SAFEGUARD_NODE_FOREACH (child, map->node)
        if (*child->key == *key && strcmp (child->key, key) == 0)
          return FALSE;
      return TRUE;
    }

  if (map->keys == NULL)
    {
      map->keys = g_hash_table_new (g_str_hash, g_str_equal);
      SAFEGUARD_NODE_FOREACH (child, map->node)
        g_hash_table_add (map->keys, (gpointer)child->key);
    }

  return g_hash_table_add (map->keys, (gpointer)key);
}

void
safeguard_document_builder_attach (SafeguardDocumentBuilder *self, SafeguardNode *node)
{
  if (self->depth == 0)
    {
      self->document->root = node;
      return;
    }

  SafeguardOpenNode *around = &self->stack[self->depth - 1];

  node->parent = around->node;
  node->key = self->key;
  node->key_line = self->key_line;
  node->key_column = self->key_column;
  self->key = NULL;
  if (around->last != NULL)
    around->last->next = node;
  else
    around->node->first = node;
  around->last = node;
  around->node->n_children++;
}

SafeguardNode *
safeguard_document_builder_open (SafeguardDocumentBuilder *self,
                                 SafeguardNodeKind kind,
                                 guint line,
                                 guint column)
{
  if (self->depth >= SAFEGUARD_DOCUMENT_MAX_DEPTH)
    {
      g_autofree char *detail
          = g_strdup_printf ("the limit is %d levels", SAFEGUARD_DOCUMENT_MAX_DEPTH);

      safeguard_document_builder_refuse (self, SAFEGUARD_ERROR_TOO_DEEP, line, column,
                                         "the text is nested too deeply", detail);
      return NULL;
    }

  SafeguardNode *node = safeguard_document_builder_make (self, kind, line, column);
  if (node == NULL)
    return NULL;
  safeguard_document_builder_attach (self, node);
  self->stack[self->depth++] = (SafeguardOpenNode){node, NULL, NULL};

  return node;
}

void
safeguard_document_builder_close (SafeguardDocumentBuilder *self)
{
  g_clear_pointer (&self->stack[--self->depth].keys, g_hash_table_unref);
}

gboolean
safeguard_document_builder_add_key (SafeguardDocumentBuilder *self,
                                    const char *text,
                                    guint line,
                                    guint column)
{
  if (!key_is_new (&self->stack[self->depth - 1], text))
    {
      /* Two such amounts both leave the key "000". */
      SAFEGUARD_NODE_FOREACH (child, self->stack[self->depth - 1].node)
        if (child->next != NULL && safeguard_node_is_split_amount (child, child->next->key))
          {
            safeguard_document_builder_refuse (self, SAFEGUARD_ERROR_DUPLICATE_KEY, line, column,
                                               SAFEGUARD_SPLIT_AMOUNT, NULL);
            safeguard_error_set_remedy (self->error, SAFEGUARD_SPLIT_AMOUNT_REMEDY);
            return FALSE;
          }

      g_autofree char *shown
          = safeguard_is_plain_key (text) ? g_strdup_printf ("'%.60s'", text) : NULL;

      return safeguard_document_builder_refuse (self, SAFEGUARD_ERROR_DUPLICATE_KEY, line, column,
                                                "this key appears twice", shown);
    }

  self->key = text;
  self->key_line = line;
  self->key_column = column;

  return TRUE;
}

SafeguardNode *
safeguard_document_builder_add_scalar (
    SafeguardDocumentBuilder *self, const char *text, gboolean quoted, guint line, guint column)
{
  SafeguardNode *node = safeguard_document_builder_make (self, SAFEGUARD_NODE_SCALAR, line, column);

  if (node == NULL)
    return NULL;
  node->text = text;
  node->quoted = quoted;
  safeguard_document_builder_attach (self, node);

  return node;
}

const char *
safeguard_document_builder_refuse_nul (SafeguardDocumentBuilder *self, guint line, guint column)
{
  safeguard_document_builder_refuse (self, SAFEGUARD_ERROR_CONTAINS_NUL, line, column,
                                     "a string contains a NUL character", NULL);

  return NULL;
}

const char *
safeguard_document_builder_keep (
    SafeguardDocumentBuilder *self, const char *text, gsize length, guint line, guint column)
{
  if (memchr (text, '\0', length) == NULL)
    return safeguard_document_keep_text (self->document, text, length);

  return safeguard_document_builder_refuse_nul (self, line, column);
}
