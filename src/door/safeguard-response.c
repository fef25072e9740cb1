/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The SafeguardResponse object, which makes an answer's JSON, tables and documents on demand. */
#include "safeguard-response-private.h"

#include <string.h>

#include "safeguard-error-private.h"
#include "safeguard-json-large-private.h"
#include "safeguard-list-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-summary-private.h"

typedef struct
{
  gpointer data;
  GDestroyNotify destroy;
} Kept;

/**
 * SafeguardResponse:
 *
 * The answer to a request: a summary, tables, documents and JSON. Tables and documents are made
 * only when you ask for them.
 *
 * ```c
 * const char *request = "{\"safeguard-request\": 1, \"verb\": \"year\"}";
 * g_autoptr (SafeguardInput) input = safeguard_input_new_for_path ("office");
 * SafeguardInput *inputs[] = {input, NULL};
 * g_autoptr (SafeguardResponse) response
 *     = safeguard_door_ask (door, request, inputs, NULL, NULL, NULL, &error);
 * g_autoptr (GBytes) workbook
 *     = response != NULL ? safeguard_response_make_document (response, "year.xlsx", &error) : NULL;
 * ```
 *
 * A response may be shared between threads. It makes one part at a time.
 *
 * Since: 1.3
 */
struct _SafeguardResponse
{
  GObject parent_instance;

  const SafeguardResponseFuncs *funcs;
  gpointer content;
  char *json;     /* in place of content */
  GArray *kept;   /* of Kept */
  GRecMutex lock; /* for the content, and for what follows */
  SafeguardSummary *summary;
  gboolean is_listed;
  GPtrArray *table_ids, *document_names; /* end in NULL once they are listed */
  GArray *document_flags;
  GPtrArray *common_tables; /* of SafeguardTable */
};

G_DEFINE_FINAL_TYPE (SafeguardResponse, safeguard_response, G_TYPE_OBJECT)

static void
safeguard_response_finalize (GObject *object)
{
  SafeguardResponse *self = SAFEGUARD_RESPONSE (object);

  if (self->content != NULL)
    self->funcs->free (self->content);
  for (guint i = 0; i < self->kept->len; i++)
    g_array_index (self->kept, Kept, i).destroy (g_array_index (self->kept, Kept, i).data);
  g_array_unref (self->kept);
  g_free (self->json);
  g_clear_object (&self->summary);
  g_ptr_array_unref (self->table_ids);
  g_ptr_array_unref (self->document_names);
  g_array_unref (self->document_flags);
  g_ptr_array_unref (self->common_tables);
  g_rec_mutex_clear (&self->lock);

  G_OBJECT_CLASS (safeguard_response_parent_class)->finalize (object);
}

static void
safeguard_response_class_init (SafeguardResponseClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_response_finalize;
}

static void
safeguard_response_init (SafeguardResponse *self)
{
  g_rec_mutex_init (&self->lock);
  self->kept = g_array_new (FALSE, FALSE, sizeof (Kept));
  self->table_ids = g_ptr_array_new_with_free_func (g_free);
  self->document_names = g_ptr_array_new_with_free_func (g_free);
  self->document_flags = g_array_new (FALSE, FALSE, sizeof (SafeguardDocumentFlags));
  self->common_tables = g_ptr_array_new_with_free_func (g_object_unref);
}

/* --- for request types */

SafeguardResponse *
safeguard_response_new (const SafeguardResponseFuncs *funcs, gpointer content)
{
  SafeguardResponse *self = g_object_new (SAFEGUARD_TYPE_RESPONSE, NULL);

  self->funcs = funcs;
  self->content = content;

  return self;
}

SafeguardResponse *
safeguard_response_new_for_json (char *json, SafeguardSummary *summary)
{
  static const SafeguardResponseFuncs none = {0};
  SafeguardResponse *self = safeguard_response_new (&none, NULL);

  self->json = json;
  self->summary = summary;

  return self;
}

void
safeguard_response_add_table (SafeguardResponse *self, const char *id)
{
  g_ptr_array_add (self->table_ids, g_strdup (id));
}

void
safeguard_response_add_document (SafeguardResponse *self,
                                 const char *name,
                                 SafeguardDocumentFlags flags)
{
  g_ptr_array_add (self->document_names, g_strdup (name));
  g_array_append_val (self->document_flags, flags);
}

void
safeguard_response_add_common_table (SafeguardResponse *self, SafeguardListing *listing)
{
  g_ptr_array_add (self->common_tables, safeguard_listing_into_table (listing));
}

void
safeguard_response_keep (SafeguardResponse *self, gpointer data, GDestroyNotify destroy)
{
  Kept kept = {data, destroy};

  g_array_append_val (self->kept, kept);
}

GBytes *
safeguard_response_take_text (char *text)
{
  return g_bytes_new_take (text, strlen (text));
}

/* --- for callers */

#define LOCK(self)                                                                                 \
  G_GNUC_UNUSED g_autoptr (GRecMutexLocker) locker = g_rec_mutex_locker_new (&(self) -> lock)

static gboolean
is_response (SafeguardResponse *self)
{
  return SAFEGUARD_IS_RESPONSE (self) && self->funcs != NULL;
}

static void
list_parts (SafeguardResponse *self)
{
  LOCK (self);

  if (self->is_listed)
    return;
  if (self->funcs->list_parts != NULL)
    self->funcs->list_parts (self->content, self);
  for (guint i = 0; i < self->common_tables->len; i++)
    safeguard_response_add_table (self, safeguard_table_get_id (self->common_tables->pdata[i]));
  g_ptr_array_add (self->table_ids, NULL);
  g_ptr_array_add (self->document_names, NULL);
  self->is_listed = TRUE;
}

/* The position of @name in @names, or -1 with an error. */
static int
find_part (
    SafeguardResponse *self, GPtrArray *names, const char *kind, const char *name, GError **error)
{
  list_parts (self);
  for (guint i = 0; names->pdata[i] != NULL; i++)
    if (strcmp (names->pdata[i], name) == 0)
      return (int)i;

  g_autofree char *all = g_strjoinv (", ", (char **)names->pdata);

  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_KEY, NULL,
                       safeguard_nearest (name, (const char *const *)names->pdata),
                       "the response has no %s with that name. The choices are: %s", kind,
                       *all != '\0' ? all : "none");

  return -1;
}

static gboolean
has_flag (SafeguardResponse *self, int document, SafeguardDocumentFlags flag)
{
  return document >= 0
         && (g_array_index (self->document_flags, SafeguardDocumentFlags, document) & flag) != 0;
}

static gboolean
write_all (GOutputStream *stream,
           gconstpointer data,
           gsize size,
           GCancellable *cancellable,
           GError **error)
{
  return !g_cancellable_set_error_if_cancelled (cancellable, error)
         && (size == 0 || g_output_stream_write_all (stream, data, size, NULL, cancellable, error));
}

/**
 * safeguard_response_get_summary:
 * @self: a response
 *
 * Gets the summary, which you should show first. If the request names immediate danger, the summary
 * says so.
 *
 * Returns: (transfer none) (nullable): the summary, or %NULL if the answer has none
 *
 * Since: 1.3
 */
SafeguardSummary *
safeguard_response_get_summary (SafeguardResponse *self)
{
  g_return_val_if_fail (is_response (self), NULL);

  LOCK (self);

  if (self->summary == NULL && self->funcs->make_summary != NULL)
    self->summary = self->funcs->make_summary (self->content);

  return self->summary;
}

/**
 * safeguard_response_get_table_ids:
 * @self: a response
 *
 * Gets the ids of the tables that [method@Response.make_table] can make. Tables are for internal
 * use, and may identify children. The exceptions are the tables of a caseload request with
 * `"publish": true`, and the tables of a report whose ids start with `public/`.
 *
 * Returns: (transfer none) (array zero-terminated=1): the ids, which may be empty
 *
 * Since: 1.3
 */
const char *const *
safeguard_response_get_table_ids (SafeguardResponse *self)
{
  g_return_val_if_fail (is_response (self), NULL);

  list_parts (self);

  return (const char *const *)self->table_ids->pdata;
}

/**
 * safeguard_response_make_table:
 * @self: a response
 * @id: one of the ids from [method@Response.get_table_ids]
 * @error: return location for an error
 *
 * Makes a table. The response does not keep it, so only the tables that you keep use memory.
 *
 * Returns: (transfer full): the table, or %NULL with %SAFEGUARD_ERROR_UNKNOWN_KEY if there is no
 *   such table
 *
 * Since: 1.3
 */
SafeguardTable *
safeguard_response_make_table (SafeguardResponse *self, const char *id, GError **error)
{
  g_return_val_if_fail (is_response (self), NULL);
  g_return_val_if_fail (id != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  LOCK (self);

  if (find_part (self, self->table_ids, "table", id, error) < 0)
    return NULL;
  for (guint i = 0; i < self->common_tables->len; i++)
    if (strcmp (safeguard_table_get_id (self->common_tables->pdata[i]), id) == 0)
      return g_object_ref (self->common_tables->pdata[i]);

  SafeguardListing *listing = self->funcs->make_table (self->content, id, error);

  return listing != NULL ? safeguard_listing_into_table (listing) : NULL;
}

/**
 * safeguard_response_get_document_names:
 * @self: a response
 *
 * Gets the names of the pages, workbooks and other documents that [method@Response.make_document]
 * can make. Each is a file name, such as "report.html".
 *
 * Returns: (transfer none) (array zero-terminated=1): the names, which may be empty
 *
 * Since: 1.3
 */
const char *const *
safeguard_response_get_document_names (SafeguardResponse *self)
{
  g_return_val_if_fail (is_response (self), NULL);

  list_parts (self);

  return (const char *const *)self->document_names->pdata;
}

/**
 * safeguard_response_is_document_private:
 * @self: a response
 * @name: one of the names from [method@Response.get_document_names]
 *
 * Checks whether a document must not be published, because it may have small numbers or details of
 * a case.
 *
 * Returns: %FALSE if the document was made for the public, and %TRUE for any other name
 *
 * Since: 1.3
 */
gboolean
safeguard_response_is_document_private (SafeguardResponse *self, const char *name)
{
  g_return_val_if_fail (is_response (self), TRUE);
  g_return_val_if_fail (name != NULL, TRUE);

  return !has_flag (self, find_part (self, self->document_names, "document", name, NULL),
                    SAFEGUARD_DOCUMENT_PUBLIC);
}

/**
 * safeguard_response_make_document:
 * @self: a response
 * @name: one of the names from [method@Response.get_document_names]
 * @error: return location for an error
 *
 * Makes a document in memory. For one that may be very large, use [method@Response.write_document].
 *
 * Returns: (transfer full): the content of the file, or %NULL with %SAFEGUARD_ERROR_UNKNOWN_KEY if
 *   there is no such document, or with the reason that it cannot be made
 *
 * Since: 1.3
 */
GBytes *
safeguard_response_make_document (SafeguardResponse *self, const char *name, GError **error)
{
  g_return_val_if_fail (is_response (self), NULL);
  g_return_val_if_fail (name != NULL, NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  LOCK (self);
  int document = find_part (self, self->document_names, "document", name, error);

  if (document < 0)
    return NULL;
  if (!has_flag (self, document, SAFEGUARD_DOCUMENT_STREAMED))
    return self->funcs->make_document (self->content, name, error);

  g_autoptr (GOutputStream) memory = g_memory_output_stream_new_resizable ();

  return self->funcs->write_document (self->content, name, memory, NULL, error)
                 && g_output_stream_close (memory, NULL, error)
             ? g_memory_output_stream_steal_as_bytes (G_MEMORY_OUTPUT_STREAM (memory))
             : NULL;
}

/**
 * safeguard_response_write_document:
 * @self: a response
 * @name: one of the names from [method@Response.get_document_names]
 * @stream: where to write; it is not flushed or closed
 * @cancellable: (nullable): cancels the work
 * @error: return location for an error
 *
 * Writes a document to a stream. After a failure, part of it may have been written.
 *
 * Returns: %TRUE, or %FALSE with an error from @stream or from [method@Response.make_document]
 *
 * Since: 1.3
 */
gboolean
safeguard_response_write_document (SafeguardResponse *self,
                                   const char *name,
                                   GOutputStream *stream,
                                   GCancellable *cancellable,
                                   GError **error)
{
  g_return_val_if_fail (is_response (self), FALSE);
  g_return_val_if_fail (name != NULL, FALSE);
  g_return_val_if_fail (G_IS_OUTPUT_STREAM (stream), FALSE);
  g_return_val_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable), FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  LOCK (self);
  int document = find_part (self, self->document_names, "document", name, error);

  if (document < 0 || g_cancellable_set_error_if_cancelled (cancellable, error))
    return FALSE;
  if (has_flag (self, document, SAFEGUARD_DOCUMENT_STREAMED))
    return self->funcs->write_document (self->content, name, stream, cancellable, error);

  g_autoptr (GBytes) bytes = self->funcs->make_document (self->content, name, error);

  return bytes != NULL
         && write_all (stream, g_bytes_get_data (bytes, NULL), g_bytes_get_size (bytes),
                       cancellable, error);
}

/**
 * safeguard_response_to_json:
 * @self: a response
 * @error: return location for an error
 *
 * Gets the answer as JSON, as the manual of the JSON interface describes it. An answer longer than
 * 768 MiB needs [method@Response.write_json].
 *
 * Returns: (transfer full): the JSON, or %NULL with %SAFEGUARD_ERROR_TOO_LARGE, or with the reason
 *   that a document which the request asked for cannot be made
 *
 * Since: 1.3
 */
char *
safeguard_response_to_json (SafeguardResponse *self, GError **error)
{
  g_return_val_if_fail (is_response (self), NULL);
  g_return_val_if_fail (error == NULL || *error == NULL, NULL);

  if (self->json != NULL)
    return g_strdup (self->json);

  LOCK (self);
  g_autoptr (SafeguardJson) json = safeguard_json_new_limited (SAFEGUARD_JSON_MAX_BYTES);

  return self->funcs->write_json (self->content, json, error)
             ? safeguard_json_end_limited (json, error)
             : NULL;
}

/**
 * safeguard_response_write_json:
 * @self: a response
 * @stream: where to write; it is not flushed or closed
 * @cancellable: (nullable): cancels the work
 * @error: return location for an error
 *
 * Writes the JSON and a line break to a stream, a part at a time. There is no limit on its length.
 * After a failure, part of it may have been written.
 *
 * Returns: %TRUE, or %FALSE with an error from @stream, or with the reason that a document which
 *   the request asked for cannot be made
 *
 * Since: 1.3
 */
gboolean
safeguard_response_write_json (SafeguardResponse *self,
                               GOutputStream *stream,
                               GCancellable *cancellable,
                               GError **error)
{
  g_return_val_if_fail (is_response (self), FALSE);
  g_return_val_if_fail (G_IS_OUTPUT_STREAM (stream), FALSE);
  g_return_val_if_fail (cancellable == NULL || G_IS_CANCELLABLE (cancellable), FALSE);
  g_return_val_if_fail (error == NULL || *error == NULL, FALSE);

  if (self->json != NULL)
    return write_all (stream, self->json, strlen (self->json), cancellable, error)
           && write_all (stream, "\n", 1, cancellable, error);

  LOCK (self);
  g_autoptr (SafeguardJson) json = safeguard_json_new_output (stream, cancellable);

  return !g_cancellable_set_error_if_cancelled (cancellable, error)
         && self->funcs->write_json (self->content, json, error)
         && safeguard_json_end_output (json, error);
}
