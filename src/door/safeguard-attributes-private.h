/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

#include "safeguard-json-private.h"

typedef enum
{
  SAFEGUARD_DETAIL_SHALLOW, /* an object leaves out the objects inside it too */
  SAFEGUARD_DETAIL_USUAL,   /* an object leaves out its costly attributes */
  SAFEGUARD_DETAIL_WHOLE,
} SafeguardDetail;

/* Writes the attribute of @object at @path, such as "votes.0.outcome", as one JSON value. An empty
 * path means the object itself.
 * @object is a result, arrangements, a SafeguardRightRuling or a list of SafeguardPolicyItem.
 * Returns FALSE if there is no such attribute. */
gboolean safeguard_object_write_attribute (gpointer object,
                                           const char *path,
                                           SafeguardDetail detail,
                                           SafeguardJson *json);
