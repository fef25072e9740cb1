/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* An input stream that passes one GCancellable to every read of another stream. */
#include "safeguard-cancellable-stream-private.h"

G_DECLARE_FINAL_TYPE (SafeguardCancellableStream,
                      safeguard_cancellable_stream,
                      SAFEGUARD,
                      CANCELLABLE_STREAM,
                      GInputStream)

struct _SafeguardCancellableStream
{
  GInputStream parent_instance;

  GInputStream *base;
  GCancellable *cancellable;
};

G_DEFINE_FINAL_TYPE (SafeguardCancellableStream, safeguard_cancellable_stream, G_TYPE_INPUT_STREAM)

static gssize
read_base (GInputStream *stream, void *buffer, gsize count, GCancellable *unused, GError **error)
{
  SafeguardCancellableStream *self = SAFEGUARD_CANCELLABLE_STREAM (stream);

  if (g_cancellable_set_error_if_cancelled (self->cancellable, error))
    return -1;

  return g_input_stream_read (self->base, buffer, count, self->cancellable, error);
}

static void
safeguard_cancellable_stream_finalize (GObject *object)
{
  SafeguardCancellableStream *self = SAFEGUARD_CANCELLABLE_STREAM (object);

  g_clear_object (&self->base);
  g_clear_object (&self->cancellable);

  G_OBJECT_CLASS (safeguard_cancellable_stream_parent_class)->finalize (object);
}

static void
safeguard_cancellable_stream_class_init (SafeguardCancellableStreamClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = safeguard_cancellable_stream_finalize;
  G_INPUT_STREAM_CLASS (klass)->read_fn = read_base;
}

static void
safeguard_cancellable_stream_init (SafeguardCancellableStream *self)
{
}

GInputStream *
safeguard_cancellable_stream_new (GInputStream *base, GCancellable *cancellable)
{
  SafeguardCancellableStream *self = g_object_new (safeguard_cancellable_stream_get_type (), NULL);

  self->base = g_object_ref (base);
  g_set_object (&self->cancellable, cancellable);

  return G_INPUT_STREAM (self);
}
