/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The partnership's name and its councils. */
#include "safeguard-area-private.h"

#include "safeguard-authorities-private.h"
#include "safeguard-catalogue-private.h"
#include "safeguard-join-private.h"
#include "safeguard-partner-ids-private.h"
#include "safeguard-policy-private.h"

static const char *
find_name (const SafeguardPack *pack)
{
  const SafeguardNode *name = safeguard_pack_find (pack, "partnership");
  const char *title = safeguard_pack_get_title (pack);

  if (name != NULL && name->text != NULL && *name->text != '\0')
    return name->text;
  if (!safeguard_pack_is_overlay (pack))
    return NULL;

  gboolean title_names_partnership
      = g_str_has_suffix (title, " Partnership") || g_str_has_suffix (title, " Board");

  return title_names_partnership ? title : NULL;
}

static char *
join_names (const char *const *councils)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; councils[i] != NULL; i++)
    {
      g_autofree char *name = safeguard_area_to_name (councils[i]);

      safeguard_join_append (text, i, councils[i + 1] == NULL, name);
    }

  return g_string_free (text, FALSE);
}

char *
safeguard_area_name_partnership (SafeguardArea *self, SafeguardPolicy *policy)
{
  const SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  const char *const *councils = safeguard_partners_get_councils (layers);
  const SafeguardPack *own = safeguard_layers_get_own (layers);
  const char *id = safeguard_area_get_id (self);

  /* A pack may build on another partnership's, and a shared partnership replaces a council's own.
   */
  for (guint i = safeguard_layers_get_n_packs (layers); i-- > 0;)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if ((safeguard_pack_is_overlay (pack)
           || (councils == NULL && safeguard_pack_is_for_area (pack, id)))
          && find_name (pack) != NULL)
        return g_strdup (find_name (pack));
    }
  if (councils != NULL)
    return join_names (councils);
  if (safeguard_authorities_has (id) || safeguard_pack_is_published (own)
      || safeguard_pack_get_basis (own) == SAFEGUARD_BASIS_GUIDANCE)
    return g_strdup (safeguard_area_get_name (self));

  return g_strdup (safeguard_pack_find (own, "title") != NULL ? safeguard_pack_get_title (own)
                                                              : "The safeguarding partnership");
}

char **
safeguard_area_list_councils (SafeguardArea *self, SafeguardPolicy *policy)
{
  const SafeguardLayers *layers = safeguard_policy_peek_layers (policy);
  const char *const *councils = safeguard_partners_get_councils (layers);

  if (councils != NULL)
    return g_strdupv ((char **)councils);

  g_autoptr (GArray) actors = safeguard_layers_collect (layers, "actors", NULL);
  g_autoptr (GStrvBuilder) ids = g_strv_builder_new ();

  g_strv_builder_add (ids, safeguard_area_get_id (self));
  for (guint i = 0; i < actors->len; i++)
    {
      const char *id
          = safeguard_node_say (g_array_index (actors, SafeguardRule, i).node, "council");

      if (id != NULL && !g_str_equal (id, safeguard_area_get_id (self)))
        g_strv_builder_add (ids, id);
    }

  return g_strv_builder_end (ids);
}

gboolean
safeguard_area_shares_partnership (SafeguardArea *self, const char *other)
{
  const GPtrArray *overlays = safeguard_editions_get_overlays (
      safeguard_catalogue_peek_editions (safeguard_area_peek_catalogue (self)),
      safeguard_area_get_id (self));

  for (guint i = 0; other != NULL && i < overlays->len; i++)
    if (safeguard_pack_is_for_area (overlays->pdata[i], other))
      return TRUE;

  return g_strcmp0 (safeguard_area_get_id (self), other) == 0;
}
