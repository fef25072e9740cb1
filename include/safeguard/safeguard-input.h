/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <gio/gio.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

/**
 * SafeguardProgressCallback:
 * @done: the number of bytes read so far
 * @total: the total number of bytes, or 0 if it is not known, as for a stream or a folder
 * @user_data: (closure): the data passed with the callback
 *
 * Reports progress while inputs are read. A request that works through many records, such as
 * `policy-impact`, counts records instead of bytes.
 *
 * Since: 1.3
 */
typedef void (*SafeguardProgressCallback) (guint64 done, guint64 total, gpointer user_data);

#define SAFEGUARD_TYPE_INPUT (safeguard_input_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
G_DECLARE_FINAL_TYPE (SafeguardInput, safeguard_input, SAFEGUARD, INPUT, GObject)

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardInput *safeguard_input_new_for_path (const char *path) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardInput *safeguard_input_new_for_file (GFile *file) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardInput *safeguard_input_new_for_stream (GInputStream *stream,
                                                const char *name) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardInput *safeguard_input_new_for_bytes (GBytes *bytes,
                                               const char *name) G_GNUC_WARN_UNUSED_RESULT;

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_input_get_name (SafeguardInput *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_input_get_path (SafeguardInput *self);

SAFEGUARD_AVAILABLE_IN_1_15
char *safeguard_decode_text (GBytes *bytes, GError **error) G_GNUC_WARN_UNUSED_RESULT;

G_END_DECLS
