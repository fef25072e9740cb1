/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-wording-private.h"

#include <string.h>

#define SECTION "documents"

/* Each document starts with an entry that has no id, and whose text is the document's name. */
static const SafeguardWording defaults[] = {
#define DOCUMENT(name) {NULL, name},
#define WORDING(id, text) {id, text},
#include "safeguard-wording.def"
#undef WORDING
#undef DOCUMENT
    {NULL, NULL},
};

const SafeguardWording *
safeguard_wording_list (const char *document)
{
  for (const SafeguardWording *entry = defaults; entry->text != NULL; entry++)
    if (entry->id == NULL && strcmp (entry->text, document) == 0)
      return entry + 1;

  return NULL;
}

static void
collect (GHashTable *texts, const SafeguardLayers *layers, const char *document)
{
  for (const SafeguardWording *entry = safeguard_wording_list (document);
       entry != NULL && entry->id != NULL; entry++)
    g_hash_table_insert (texts, (gpointer)entry->id, (gpointer)entry->text);
}

GHashTable *
safeguard_wording_collect (const SafeguardLayers *layers, const char *document)
{
  GHashTable *texts = g_hash_table_new (g_str_hash, g_str_equal);

  collect (texts, layers, SAFEGUARD_WORDING_COMMON);
  collect (texts, layers, document);

  return texts;
}
