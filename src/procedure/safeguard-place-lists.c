/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads the bundled lists of places when they are first needed. */
#include "safeguard-place-lists-private.h"

#include "safeguard-packs.h"

#define PLACES "/org/safeguard/authorities/places.yaml"

static gpointer
read_places (gpointer unused)
{
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_packs_get_resource (), PLACES,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
  SafeguardDocument *document = safeguard_document_read ("places", g_bytes_get_data (bytes, NULL),
                                                         g_bytes_get_size (bytes), NULL);

  g_assert (document != NULL);

  return document;
}

const SafeguardNode *
safeguard_places_get_list (const char *key)
{
  static GOnce once = G_ONCE_INIT;

  return safeguard_node_get (safeguard_document_get_root (g_once (&once, read_places, NULL)), key);
}
