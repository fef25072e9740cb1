/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Builds a GVariant from calls to the JSON writer, so that one function writes both forms. */
#pragma once

#include "safeguard-json-private.h"

/* As safeguard_json_begin_list(), for a list of objects. In a variant it is an aa{sv} even if it is
 * empty. Any other empty list is an as. */
void safeguard_json_begin_objects (SafeguardJson *self, const char *name);

/* The object that @write writes for @item, as an a{sv}, or NULL if it writes nothing. A whole
 * number is an x, and a null member is an empty mv. A list must have only objects or only strings.
 * There is no limit on the size. (transfer full) */
GVariant *safeguard_variant_write (SafeguardWriteItem write, gpointer item);
