/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-document-private.h"

/* Deeper lists and maps are refused. */
#define SAFEGUARD_DOCUMENT_MAX_DEPTH 64

/* Builds a tree from the values that the YAML or JSON parser finds, and enforces their shared
 * limits. A function that returns FALSE or NULL has set @error. */
typedef struct
{
  SafeguardNode *node;
  SafeguardNode *last;
  GHashTable *keys; /* for a large map; owned */
} SafeguardOpenNode;

typedef struct
{
  SafeguardDocument *document;
  SafeguardOpenNode stack[SAFEGUARD_DOCUMENT_MAX_DEPTH];
  guint depth;
  const char *key; /* read, its value still to come */
  guint key_line;
  guint key_column;
  GError **error;
} SafeguardDocumentBuilder;

void safeguard_document_builder_init (SafeguardDocumentBuilder *self,
                                      SafeguardDocument *document,
                                      GError **error);
/* Frees what is still open. */
void safeguard_document_builder_clear (SafeguardDocumentBuilder *self);
/* Whether a key is to come next. */
gboolean safeguard_document_builder_wants_key (const SafeguardDocumentBuilder *self);
/* Sets the error and returns FALSE. @detail may be NULL. */
gboolean safeguard_document_builder_refuse (SafeguardDocumentBuilder *self,
                                            SafeguardError code,
                                            guint line,
                                            guint column,
                                            const char *expected,
                                            const char *detail);
/* Makes a node with no parent. */
SafeguardNode *safeguard_document_builder_make (SafeguardDocumentBuilder *self,
                                                SafeguardNodeKind kind,
                                                guint line,
                                                guint column);
/* Adds a node to the open list or map. */
void safeguard_document_builder_attach (SafeguardDocumentBuilder *self, SafeguardNode *node);
/* Begins a list or a map: what follows is in it, up to the call of close. */
SafeguardNode *safeguard_document_builder_open (SafeguardDocumentBuilder *self,
                                                SafeguardNodeKind kind,
                                                guint line,
                                                guint column);
void safeguard_document_builder_close (SafeguardDocumentBuilder *self);
/* The key of the value that comes next, or a value; @text lives as long as the document. */
gboolean safeguard_document_builder_add_key (SafeguardDocumentBuilder *self,
                                             const char *text,
                                             guint line,
                                             guint column);
SafeguardNode *safeguard_document_builder_add_scalar (
    SafeguardDocumentBuilder *self, const char *text, gboolean quoted, guint line, guint column);
/* An escape can spell a NUL, which a file may not contain. Sets the error and returns NULL. */
const char *
safeguard_document_builder_refuse_nul (SafeguardDocumentBuilder *self, guint line, guint column);
/* Copies @text into the document. Returns NULL if it contains a NUL. */
const char *safeguard_document_builder_keep (
    SafeguardDocumentBuilder *self, const char *text, gsize length, guint line, guint column);
