/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Notes which overlays a record was kept under, and warns if one is not loaded. */

/* A record names the overlays that it was kept under, because work can disappear without them. */
#include "safeguard-area-internal.h"

#include "safeguard-catalogue-private.h"

guint
safeguard_record_overlays_count (SafeguardAreaRecord *record)
{
  return record->overlays != NULL ? g_strv_length (record->overlays) : 0;
}

static gboolean
is_loaded (SafeguardAreaRecord *record, const char *id)
{
  return safeguard_editions_find (
             safeguard_catalogue_peek_editions (safeguard_area_peek_catalogue (record->area)), id)
         != NULL;
}

static void
add_id (SafeguardAreaRecord *record, const char *id)
{
  guint n = safeguard_record_overlays_count (record);

  if (n > 0 && g_strv_contains ((const char *const *)record->overlays, id))
    return;
  record->overlays = g_renew (char *, record->overlays, n + 2);
  record->overlays[n] = g_strdup (id);
  record->overlays[n + 1] = NULL;
}

void
safeguard_record_overlays_add (SafeguardAreaRecord *record, SafeguardPolicy *policy)
{
  if (safeguard_area_has_one_policy (record->area))
    return;
  /* An application could store anything under this name before it was reserved. */
  if (record->extras != NULL
      && safeguard_node_get (safeguard_document_get_root (record->extras),
                             SAFEGUARD_RECORD_OVERLAYS_KEY)
             != NULL)
    return;

  /* A date that has no rules has no overlays either. */
  g_autoptr (SafeguardPolicy) used
      = policy != NULL ? g_object_ref (policy)
                       : safeguard_area_get_policy (
                             record->area, safeguard_area_get_now (record->area).day, NULL);
  const SafeguardLayers *layers = used != NULL ? safeguard_policy_peek_layers (used) : NULL;

  for (guint i = 0; layers != NULL && i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (safeguard_pack_is_overlay (pack) && !safeguard_pack_is_published (pack)
          && is_loaded (record, safeguard_pack_get_id (pack)))
        add_id (record, safeguard_pack_get_id (pack));
    }
}

char **
safeguard_record_overlays_read (const SafeguardNode *root)
{
  const SafeguardNode *list = safeguard_node_get (root, SAFEGUARD_RECORD_OVERLAYS_KEY);

  if (list == NULL || list->kind != SAFEGUARD_NODE_LIST)
    return NULL;

  g_auto (GStrv) ids = g_new0 (char *, list->n_children + 1);
  guint n = 0;

  SAFEGUARD_NODE_FOREACH (id, list)
    if (safeguard_node_as_id (id, NULL) != NULL)
      ids[n++] = g_strdup (id->text);

  return n == list->n_children ? g_steal_pointer (&ids) : NULL;
}

const char *
safeguard_record_overlays_find_missing (SafeguardAreaRecord *record)
{
  SAFEGUARD_HOLD_RECORD (record);

  /* A comparison of policies chooses the rules itself. */
  if (safeguard_area_has_one_policy (record->area))
    return NULL;
  for (char **id = record->overlays; id != NULL && *id != NULL; id++)
    if (!is_loaded (record, *id))
      return *id;

  return NULL;
}

char *
safeguard_record_overlays_describe_missing (SafeguardAreaRecord *record)
{
  const char *id = safeguard_record_overlays_find_missing (record);

  return id != NULL
             ? g_strdup_printf ("This record was kept under local rules ('%.80s') that are not "
                                "loaded, so more may be due. Open it with those rules.",
                                id)
             : NULL;
}

void
safeguard_record_overlays_warn (SafeguardAreaRecord *record, SafeguardResult *result)
{
  char *warning = safeguard_record_overlays_describe_missing (record);

  result->overlay_warning = warning;
  if (warning != NULL)
    safeguard_result_take_safety_warning (result, warning);
}
