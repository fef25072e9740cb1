/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-json-private.h"

/* Writes the attribute of @result at @path, such as "votes.0.outcome", as one JSON value. An empty
 * path means the result itself. An object leaves out its costly attributes unless @is_whole.
 * Returns FALSE if there is no such attribute. */
gboolean safeguard_result_write_attribute (SafeguardResult *result,
                                           const char *path,
                                           gboolean is_whole,
                                           SafeguardJson *json);
