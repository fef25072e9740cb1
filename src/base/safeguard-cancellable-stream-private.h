/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

/* A stream that passes @cancellable, which may be NULL, to every read of @base. Readers then need
 * no cancellable of their own. Closing it does not close @base. (transfer full) */
GInputStream *safeguard_cancellable_stream_new (GInputStream *base, GCancellable *cancellable);
