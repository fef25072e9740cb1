/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Chooses the packs to search, and keeps the last index for the next search. */
#include "safeguard-search-index-private.h"

#include <string.h>

#define KEPT_INDEX "safeguard-search-index"

static void
free_scope (gpointer item)
{
  SafeguardSearchScope *scope = item;

  g_ptr_array_unref (scope->packs);
  g_free (scope);
}

SafeguardSearchScope *
safeguard_search_add_scope (GPtrArray *scopes,
                            SafeguardFoundIn found_in,
                            const char *area,
                            SafeguardDayNumber on)
{
  SafeguardSearchScope *scope = g_new (SafeguardSearchScope, 1);

  *scope = (SafeguardSearchScope){
      found_in, area, on, g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_pack_unref)};
  g_ptr_array_add (scopes, scope);

  return scope;
}

/* Whether one of the layers has @value, as @get reads it. */
static gboolean
has_layer (const SafeguardLayers *layers,
           const char *(*get) (const SafeguardPack *),
           const char *value)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    if (g_strcmp0 (get (safeguard_layers_get_pack (layers, i)), value) == 0)
      return TRUE;

  return FALSE;
}

/* The policy first, and then every other edition, the newest of each area first. */
static GPtrArray *
list_scopes (const SafeguardSearch *search)
{
  const SafeguardLayers *layers = search->layers;
  const SafeguardEditions *editions = safeguard_catalogue_peek_editions (search->catalogue);
  const char *asked = safeguard_layers_get_asked (layers);
  SafeguardDayNumber on = safeguard_layers_get_on (layers);
  GPtrArray *scopes = g_ptr_array_new_with_free_func (free_scope);
  SafeguardSearchScope *own
      = safeguard_search_add_scope (scopes, SAFEGUARD_FOUND_IN_POLICY,
                                    asked != NULL ? asked : safeguard_layers_get_area (layers), on);

  for (guint i = safeguard_layers_get_n_packs (layers); i > 0; i--)
    g_ptr_array_add (own->packs, safeguard_pack_ref (safeguard_layers_get_pack (layers, i - 1)));
  for (guint i = safeguard_editions_get_n_packs (editions); i > 0; i--)
    {
      SafeguardPack *pack = safeguard_editions_get_pack (editions, i - 1);
      const char *area = safeguard_pack_get_area (pack);

      if (safeguard_pack_is_overlay (pack)
          || has_layer (layers, safeguard_pack_get_id, safeguard_pack_get_id (pack)))
        continue;

      gboolean is_near
          = has_layer (layers, safeguard_pack_get_area, area) || strcmp (area, own->area) == 0;
      SafeguardSearchScope *scope = safeguard_search_add_scope (
          scopes, is_near ? SAFEGUARD_FOUND_IN_OTHER_EDITION : SAFEGUARD_FOUND_IN_OTHER_AREA, area,
          CLAMP (on, safeguard_pack_get_from (pack), safeguard_last_day_of (pack)));

      g_ptr_array_add (scope->packs, safeguard_pack_ref (pack));
    }

  return scopes;
}

static gboolean
is_same_scope (const SafeguardSearchScope *a, const SafeguardSearchScope *b)
{
  return a->found_in == b->found_in && a->on == b->on && strcmp (a->area, b->area) == 0
         && a->packs->len == b->packs->len
         && memcmp (a->packs->pdata, b->packs->pdata, a->packs->len * sizeof (gpointer)) == 0;
}

static gboolean
can_reuse (const SafeguardSearchIndex *index, const GPtrArray *scopes)
{
  if (index->n_pack_scopes != scopes->len)
    return FALSE;
  for (guint i = 0; i < scopes->len; i++)
    if (!is_same_scope (index->scopes->pdata[i], scopes->pdata[i]))
      return FALSE;

  return TRUE;
}

/* Takes @scopes and @words. */
static SafeguardSearchIndex *
make_index (SafeguardLayers *layers, GPtrArray *scopes, SafeguardSearchWords *words)
{
  SafeguardSearchIndex *index = g_new (SafeguardSearchIndex, 1);

  *index = (SafeguardSearchIndex){safeguard_layers_ref (layers), scopes, scopes->len, words,
                                  g_ptr_array_new_with_free_func (safeguard_search_entry_free)};
  for (guint i = 0; i < scopes->len; i++)
    safeguard_search_add_entries (scopes->pdata[i], words, index->entries);
  safeguard_search_add_contacts (index);

  return index;
}

SafeguardSearchIndex *
safeguard_search_index_new_for_paths (const SafeguardSearch *search)
{
  return make_index (search->layers, list_scopes (search), NULL);
}

void
safeguard_search_index_free (gpointer item)
{
  SafeguardSearchIndex *index = item;

  g_ptr_array_unref (index->entries);
  g_clear_pointer (&index->words, safeguard_search_words_free);
  g_ptr_array_unref (index->scopes);
  safeguard_layers_unref (index->layers);
  g_free (index);
}

SafeguardSearchIndex *
safeguard_search_index_take (const SafeguardSearch *search)
{
  g_autoptr (GPtrArray) scopes = list_scopes (search);
  SafeguardSearchIndex *kept = g_object_steal_data (G_OBJECT (search->catalogue), KEPT_INDEX);

  if (kept != NULL && can_reuse (kept, scopes))
    return kept;
  g_clear_pointer (&kept, safeguard_search_index_free);

  return make_index (search->layers, g_steal_pointer (&scopes), safeguard_search_words_new ());
}

void
safeguard_search_index_give_back (const SafeguardSearch *search, SafeguardSearchIndex *index)
{
  g_object_set_data_full (G_OBJECT (search->catalogue), KEPT_INDEX, index,
                          safeguard_search_index_free);
}
