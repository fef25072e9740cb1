/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Of a section that is filled, and has nothing below it. */
#define SAFEGUARD_NO_NODES 1

/* The inside of a document, for the reader that fills it. */
struct _SafeguardDocument
{
  gatomicrefcount ref_count;
  const char *name;    /* with the document itself, or a constant */
  GStringChunk *texts; /* what was kept one by one; NULL: nothing */
  char *written;       /* the texts of what was read as JSON; else NULL */
  GPtrArray *blocks;   /* of the nodes behind the first few, which never move once made; or NULL */
  SafeguardNode *free; /* the next node of the last block, ... */
  guint n_free;        /* ... and how many it has left */
  guint n_nodes;
  gboolean is_record;   /* of what happened, rather than of rules */
  gboolean is_request;  /* and its own plain values say what is asked of records */
  gboolean is_settings; /* read like a record, and says nothing of anybody */
  SafeguardNode *root;
  /* Of a record: map -> the first of its values that say nothing, chained by their next. They are
   * left out, and still their keys are looked at; NULL: there are none. */
  GHashTable *left_out;
  GArray *deferred; /* see safeguard_document_read_lazily(); or NULL */
  /* Of a document that came from an image, see safeguard_document_begin_image(). */
  GVariant *image; /* which holds its texts; else NULL */
  gsize *sections; /* for each child of the root, the nodes below it; 0 until they are filled */
  gsize completed; /* all of them have */
  SafeguardNode nodes[]; /* the first few; all of an excerpt */
};

SafeguardDocument *safeguard_document_new (const char *name);
/* As safeguard_document_read_record(), of a part of what was decoded before. */
SafeguardDocument *safeguard_document_read_decoded_record (const char *name,
                                                           const char *text,
                                                           gsize length,
                                                           GError **error);
/* Returns @document, which may be NULL, as a request: what says nothing in it is left out. */
SafeguardDocument *safeguard_document_make_request (SafeguardDocument *document);
/* @text for as long as the document lives. */
const char *safeguard_document_keep_text (SafeguardDocument *self, const char *text, gsize length);
SafeguardNode *safeguard_document_add_node (SafeguardDocument *self);
/* All the nodes of a document at once, not yet filled. */
SafeguardNode *safeguard_document_add_nodes (SafeguardDocument *self, guint n);
