/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-listing-table-private.h"

/* How a request type supplies the content of its SafeguardResponse. Each function is called only
 * when someone asks for that part, and never by two threads at once, so @content may keep what it
 * works out. Only @write_json and @free are required. */
typedef struct
{
  /* Begins the outermost object, and writes the whole answer. @json may be a stream, so reject
   * what you can in the handler. */
  gboolean (*write_json) (gpointer content, SafeguardJson *json, GError **error);
  /* Called once. (transfer full) */
  SafeguardSummary *(*make_summary) (gpointer content);
  /* Calls safeguard_response_add_table() and safeguard_response_add_document(). Called once. */
  void (*list_parts) (gpointer content, SafeguardResponse *response);
  /* @id and @name are among those that were listed. (transfer full) */
  SafeguardListing *(*make_table) (gpointer content, const char *id, GError **error);
  GBytes *(*make_document) (gpointer content, const char *name, GError **error);
  /* For a document that was added with SAFEGUARD_DOCUMENT_STREAMED, in place of @make_document. */
  gboolean (*write_document) (gpointer content,
                              const char *name,
                              GOutputStream *stream,
                              GCancellable *cancellable,
                              GError **error);
  GDestroyNotify free;
} SafeguardResponseFuncs;

typedef enum
{
  SAFEGUARD_DOCUMENT_PRIVATE = 0,
  SAFEGUARD_DOCUMENT_PUBLIC = 1 << 0,
  SAFEGUARD_DOCUMENT_STREAMED = 1 << 1, /* it may be too large for memory */
} SafeguardDocumentFlags;

/* Takes @content. (transfer full) */
SafeguardResponse *safeguard_response_new (const SafeguardResponseFuncs *funcs, gpointer content);
/* A response with no tables or documents. Takes both arguments. (transfer full) */
SafeguardResponse *safeguard_response_new_for_json (char *json, SafeguardSummary *summary);
void safeguard_response_add_table (SafeguardResponse *self, const char *id);
/* @name is a file name with its ending, such as "report.html". */
void safeguard_response_add_document (SafeguardResponse *self,
                                      const char *name,
                                      SafeguardDocumentFlags flags);
/* Adds @listing after the tables of the request type, and takes it. Call it before the response is
 * returned. */
void safeguard_response_add_common_table (SafeguardResponse *self, SafeguardListing *listing);
/* Keeps @data until the content has been freed. */
void safeguard_response_keep (SafeguardResponse *self, gpointer data, GDestroyNotify destroy);

/* Takes @text. (transfer full) */
GBytes *safeguard_response_take_text (char *text);
