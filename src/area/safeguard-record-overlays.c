/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A record names the overlays that it was kept under, because work can disappear without them. */
#include "safeguard-record-overlays-private.h"

#include "safeguard-area-record-private.h"
#include "safeguard-area-request-private.h"
#include "safeguard-catalogue-private.h"
#include "safeguard-result-private.h"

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

gboolean
safeguard_record_overlays_read (SafeguardAreaRecord *record,
                                const SafeguardNode *root,
                                GError **error)
{
  const SafeguardNode *ids = safeguard_node_get (root, SAFEGUARD_RECORD_OVERLAYS_KEY);
  guint n = 0;

  if (ids == NULL)
    return TRUE;
  record->overlays = g_new0 (char *, ids->n_children + 1);
  SAFEGUARD_NODE_FOREACH (id, ids)
    if (safeguard_node_as_id (id, NULL) != NULL)
      record->overlays[n++] = g_strdup (id->text);

  return (ids->kind == SAFEGUARD_NODE_LIST && n == ids->n_children)
         || safeguard_field_error (error, SAFEGUARD_ERROR_WRONG_TYPE, SAFEGUARD_RECORD_OVERLAYS_KEY,
                                   NULL, "the value must be a list of the ids of packs");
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

void
safeguard_record_overlays_warn (SafeguardAreaRecord *record, SafeguardResult *result)
{
  const char *id = safeguard_record_overlays_find_missing (record);

  if (id != NULL)
    safeguard_result_take_safety_warning (
        result, g_strdup_printf ("This record was kept under local rules ('%.80s') that are not "
                                 "loaded, so more may be due. Open it with those rules.",
                                 id));
}
