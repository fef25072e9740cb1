/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Marks a completed section that has no children. */
#define SAFEGUARD_NO_NODES 1

/* The inside of a document, for the reader that fills it. */
struct _SafeguardDocument
{
  gatomicrefcount ref_count;
  const char *name;    /* allocated with the document, or a constant */
  GStringChunk *texts; /* strings that were copied separately; or NULL */
  char *written;       /* the texts of what was read as JSON; else NULL */
  GPtrArray *blocks;   /* the nodes after the first few, which never move; or NULL */
  SafeguardNode *free; /* the next node of the last block, ... */
  guint n_free;        /* ... and how many it has left */
  guint n_nodes;
  gboolean is_record;   /* it has events or facts, rather than rules */
  gboolean is_request;  /* and its top-level scalars are options */
  gboolean is_settings; /* it is read like a record, but has no personal data */
  SafeguardNode *root;
  /* For a record: from a map to its first null value, which links to the rest. Nulls are left out
   * of the tree, but their keys are still checked. NULL if there are none. */
  GHashTable *left_out;
  GArray *deferred; /* see safeguard_document_read_lazily(); or NULL */
  /* Of a document that came from an image, see safeguard_document_begin_image(). */
  GVariant *image; /* which holds its texts; else NULL */
  gsize *sections; /* for each child of the root, the nodes below it; 0 until they are filled */
  gsize completed; /* all of them have */
  SafeguardNode nodes[]; /* the first few; all of an excerpt */
};

SafeguardDocument *safeguard_document_new (const char *name);
/* As safeguard_document_read_record(), for text that is already decoded. */
SafeguardDocument *safeguard_document_read_decoded_record (const char *name,
                                                           const char *text,
                                                           gsize length,
                                                           GError **error);
/* Makes @document a request, leaves out its nulls and returns it. It may be NULL. */
SafeguardDocument *safeguard_document_make_request (SafeguardDocument *document);
/* Copies @text into the document. */
const char *safeguard_document_keep_text (SafeguardDocument *self, const char *text, gsize length);
SafeguardNode *safeguard_document_add_node (SafeguardDocument *self);
/* All the nodes of a document at once, not yet filled. */
SafeguardNode *safeguard_document_add_nodes (SafeguardDocument *self, guint n);
