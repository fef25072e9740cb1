/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-types-private.h"

/* Checks that a request of a type that reads no files would use all of its @n_inputs inputs, and
 * that no input would hide a key of the request. */
gboolean safeguard_request_check_inputs (const SafeguardRequestType *type,
                                         const SafeguardNode *root,
                                         guint n_inputs,
                                         GError **error);
