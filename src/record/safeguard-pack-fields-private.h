/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* A built-in event lists the fields that a pack added to it. The rules for its kind of record can
 * then ignore them, even after the pack has dropped them. */
#define SAFEGUARD_FIELD_PACK_FIELDS "pack-fields"
/* The rules also ignore what the reader found in an event's text. */
#define SAFEGUARD_FIELD_TEXT_READ "text-read"
/* They ignore this too. It has a doubtful name that was typed for the event or for a choice. */
#define SAFEGUARD_FIELD_ENTERED_AS "entered-as"

/* Whether the library writes @name on an event of any type. A value from a caller is ignored. */
static inline gboolean
safeguard_is_library_field (const char *name)
{
  return g_str_equal (name, SAFEGUARD_FIELD_TEXT_READ)
         || g_str_equal (name, SAFEGUARD_FIELD_ENTERED_AS);
}

/* Whether @name is one of those three members, or is on the list in @payload. */
static inline gboolean
safeguard_is_pack_field (const SafeguardNode *payload, const char *name)
{
  const SafeguardNode *list = safeguard_node_get (payload, SAFEGUARD_FIELD_PACK_FIELDS);

  if (safeguard_is_library_field (name))
    return TRUE;
  if (list == NULL)
    return FALSE;
  SAFEGUARD_NODE_FOREACH (item, list)
    if (g_strcmp0 (item->text, name) == 0)
      return TRUE;

  return g_str_equal (name, SAFEGUARD_FIELD_PACK_FIELDS);
}
