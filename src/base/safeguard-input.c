/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The SafeguardInput object, which lets readers treat a path, file, stream or bytes alike. */
#include "safeguard-input-private.h"

#include <glib/gstdio.h>

#include "safeguard-cancellable-stream-private.h"
#include "safeguard-error-private.h"
#include "safeguard-file-private.h"
#include "safeguard-issue-remedy-private.h"
#include "safeguard-list-private.h"

/**
 * SafeguardInput:
 *
 * A file for [method@Door.ask] to read: a path, a [iface@Gio.File], a stream or bytes. Its name
 * appears in messages, and some files are recognised by it.
 *
 * An input is immutable and may be shared between threads. An input for a stream can be used in
 * only one request, because that request consumes the stream.
 *
 * Since: 1.3
 */
struct _SafeguardInput
{
  GObject parent_instance;

  char *name;
  /* One of these four is set. */
  char *path;
  GFile *file;
  GInputStream *stream;
  GBytes *bytes;
  GCancellable *cancellable;
};

G_DEFINE_FINAL_TYPE (SafeguardInput, safeguard_input, G_TYPE_OBJECT)

static void
safeguard_input_finalize (GObject *object)
{
  SafeguardInput *self = SAFEGUARD_INPUT (object);

  g_free (self->name);
  g_free (self->path);
  g_clear_object (&self->file);
  g_clear_object (&self->stream);
  g_clear_pointer (&self->bytes, g_bytes_unref);
  g_clear_object (&self->cancellable);

  G_OBJECT_CLASS (safeguard_input_parent_class)->finalize (object);
}

static void
safeguard_input_class_init (SafeguardInputClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_input_finalize;
}

static void
safeguard_input_init (SafeguardInput *self)
{
}

static SafeguardInput *
input_new (const char *name)
{
  SafeguardInput *self = g_object_new (SAFEGUARD_TYPE_INPUT, NULL);

  self->name = name != NULL ? g_utf8_make_valid (name, -1) : NULL;

  return self;
}

/**
 * safeguard_input_new_for_path:
 * @path: (type filename): a file, or a folder for the request types that read folders
 *
 * Creates an input for a path. Nothing is opened until a request reads it.
 *
 * Returns: (transfer full): a new input
 *
 * Since: 1.3
 */
SafeguardInput *
safeguard_input_new_for_path (const char *path)
{
  g_return_val_if_fail (path != NULL, NULL);

  g_autofree char *name = g_path_get_basename (path);
  SafeguardInput *self = input_new (name);

  self->path = g_strdup (path);

  return self;
}

/**
 * safeguard_input_new_for_file:
 * @file: a file, or a local folder
 *
 * Creates an input for a file. A local file is treated as its path, and any other is read as a
 * stream.
 *
 * Returns: (transfer full): a new input
 *
 * Since: 1.3
 */
SafeguardInput *
safeguard_input_new_for_file (GFile *file)
{
  g_return_val_if_fail (G_IS_FILE (file), NULL);

  if (g_file_is_native (file) && g_file_peek_path (file) != NULL)
    return safeguard_input_new_for_path (g_file_peek_path (file));

  g_autofree char *name = g_file_get_basename (file);
  SafeguardInput *self = input_new (name);

  self->file = g_object_ref (file);

  return self;
}

/**
 * safeguard_input_new_for_stream:
 * @stream: the content of a file
 * @name: (nullable): the name of the file, such as "actions.csv"; %NULL for "file 1", "file 2" and
 *   so on
 *
 * Creates an input that reads a stream from its current position. The stream is not closed. A
 * census in XML is read a part at a time, and other files are read into memory.
 *
 * Returns: (transfer full): a new input
 *
 * Since: 1.3
 */
SafeguardInput *
safeguard_input_new_for_stream (GInputStream *stream, const char *name)
{
  g_return_val_if_fail (G_IS_INPUT_STREAM (stream), NULL);

  SafeguardInput *self = input_new (name);

  self->stream = g_object_ref (stream);

  return self;
}

/**
 * safeguard_input_new_for_bytes:
 * @bytes: the content of a file
 * @name: (nullable): the name of the file, such as "actions.csv"; %NULL for "file 1", "file 2" and
 *   so on
 *
 * Creates an input for a file that is in memory. The bytes are not copied.
 *
 * Returns: (transfer full): a new input
 *
 * Since: 1.3
 */
SafeguardInput *
safeguard_input_new_for_bytes (GBytes *bytes, const char *name)
{
  g_return_val_if_fail (bytes != NULL, NULL);

  SafeguardInput *self = input_new (name);

  self->bytes = g_bytes_ref (bytes);

  return self;
}

/**
 * safeguard_input_get_name:
 * @self: an input
 *
 * Gets the name of the input. For a path or a file, this is the last part of the path.
 *
 * Returns: (transfer none) (nullable): the name, or %NULL if none was given
 *
 * Since: 1.3
 */
const char *
safeguard_input_get_name (SafeguardInput *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_INPUT (self), NULL);

  return self->name;
}

/**
 * safeguard_input_get_path:
 * @self: an input
 *
 * Gets the path of a local file or folder.
 *
 * Returns: (transfer none) (nullable) (type filename): the path, or %NULL for any other input
 *
 * Since: 1.3
 */
const char *
safeguard_input_get_path (SafeguardInput *self)
{
  g_return_val_if_fail (SAFEGUARD_IS_INPUT (self), NULL);

  return self->path;
}

SafeguardInput *
safeguard_input_copy (SafeguardInput *self, const char *name, GCancellable *cancellable)
{
  SafeguardInput *copy = input_new (name != NULL ? name : self->name);

  copy->path = g_strdup (self->path);
  copy->bytes = self->bytes != NULL ? g_bytes_ref (self->bytes) : NULL;
  g_set_object (&copy->file, self->file);
  g_set_object (&copy->stream, self->stream);
  g_set_object (&copy->cancellable, cancellable);

  return copy;
}

GBytes *
safeguard_input_peek_bytes (SafeguardInput *self)
{
  return self->bytes;
}

const char *
safeguard_input_get_source (SafeguardInput *self)
{
  return self->path != NULL ? self->path : self->name;
}

gint64
safeguard_input_find_size (SafeguardInput *self)
{
  GStatBuf file;

  if (self->bytes != NULL)
    return (gint64)g_bytes_get_size (self->bytes);

  return self->path != NULL && g_stat (self->path, &file) == 0 && S_ISREG (file.st_mode)
             ? (gint64)file.st_size
             : -1;
}

static GInputStream *
open_stream (SafeguardInput *self, GError **error)
{
  if (self->path != NULL)
    return safeguard_file_open (self->path, error);
  if (self->bytes != NULL)
    return g_memory_input_stream_new_from_bytes (self->bytes);
#ifndef __EMSCRIPTEN__ /* The web build has no GFile. */
  if (self->file != NULL)
    return (GInputStream *)g_file_read (self->file, self->cancellable, error);
#endif
  if (self->stream != NULL)
    return g_object_ref (self->stream);
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_INVALID_ARGUMENT, "the input has no content");

  return NULL;
}

GInputStream *
safeguard_input_open (SafeguardInput *self, GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autoptr (GInputStream) stream = open_stream (self, &cause);

  if (stream == NULL)
    {
      safeguard_file_fail (safeguard_input_get_source (self), cause, error);
      return NULL;
    }

  return safeguard_cancellable_stream_new (stream, self->cancellable);
}

/* --- lists of inputs */

GPtrArray *
safeguard_inputs_new (void)
{
  return g_ptr_array_new_with_free_func (safeguard_unref_unless_null);
}

GPtrArray *
safeguard_inputs_new_for_paths (const char *const *paths)
{
  GPtrArray *inputs = safeguard_inputs_new ();

  for (; paths != NULL && *paths != NULL; paths++)
    g_ptr_array_add (inputs, safeguard_input_new_for_path (*paths));
  g_ptr_array_add (inputs, NULL);

  return inputs;
}

GPtrArray *
safeguard_inputs_new_for_files (GFile *const *files)
{
  GPtrArray *inputs = safeguard_inputs_new ();

  for (; files != NULL && *files != NULL; files++)
    g_ptr_array_add (inputs, safeguard_input_new_for_file (*files));
  g_ptr_array_add (inputs, NULL);

  return inputs;
}

const char **
safeguard_inputs_list_paths (SafeguardInput *const *inputs)
{
  g_autoptr (GPtrArray) paths = g_ptr_array_new ();

  for (; *inputs != NULL; inputs++)
    {
      if ((*inputs)->path == NULL)
        return NULL;
      g_ptr_array_add (paths, (*inputs)->path);
    }
  g_ptr_array_add (paths, NULL);

  return (const char **)g_ptr_array_free (g_steal_pointer (&paths), FALSE);
}

/* Takes the size of what it reads off @room. */
static GBytes *
load (SafeguardInput *self, gsize max_bytes, gsize *room, GError **error)
{
  if (self->bytes != NULL)
    return g_bytes_ref (self->bytes);

  const char *source = safeguard_input_get_source (self);
  g_autoptr (GInputStream) stream = safeguard_input_open (self, error);
  g_autoptr (GBytes) bytes
      = stream != NULL ? safeguard_file_read_stream (source, stream, *room + 1, error) : NULL;

  if (bytes == NULL)
    return NULL;
  if (g_bytes_get_size (bytes) > *room)
    {
      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_TOO_LARGE, &(SafeguardPlace){.source = source},
          "Give fewer or smaller files.",
          "the files are larger than %" G_GSIZE_FORMAT " MiB in total", max_bytes >> 20);
      return NULL;
    }
  *room -= g_bytes_get_size (bytes);

  return g_steal_pointer (&bytes);
}

GPtrArray *
safeguard_inputs_load (SafeguardInput *const *inputs, gsize max_bytes, GError **error)
{
  g_autoptr (GPtrArray) files = g_ptr_array_new_with_free_func ((GDestroyNotify)g_bytes_unref);
  gsize room = max_bytes;

  for (; *inputs != NULL; inputs++)
    {
      GBytes *bytes = load (*inputs, max_bytes, &room, error);

      if (bytes == NULL)
        return NULL;
      g_ptr_array_add (files, bytes);
    }
  g_ptr_array_add (files, NULL);

  return g_steal_pointer (&files);
}
