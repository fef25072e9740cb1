/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Loads the model arrangements when they are first needed. */
#include "safeguard-bundled-model-private.h"

#include "safeguard-bundled-images-private.h"
#include "safeguard-packs.h"
#include "safeguard-topics-private.h"

static SafeguardPack *
read_model (guint year)
{
  g_autofree char *name = g_strdup_printf (SAFEGUARD_MODEL_PREFIX "%u.yaml", year);
  g_autoptr (SafeguardIssueLog) log = safeguard_issue_log_new (FALSE);
  GVariant *image = g_hash_table_lookup (safeguard_bundled_images_get (), name);
  SafeguardPack *model;

  if (image != NULL)
    model = safeguard_pack_read_image (g_intern_string (name), image, log);
  else
    {
      g_autofree char *path = g_strconcat ("/org/safeguard/models/", name, NULL);
      g_autoptr (GBytes) text = g_resource_lookup_data (safeguard_packs_get_resource (), path,
                                                        G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);

      model
          = safeguard_pack_read (name, g_bytes_get_data (text, NULL), g_bytes_get_size (text), log);
    }
  g_assert (model != NULL);
  safeguard_pack_set_origin (model, TRUE, NULL);
  safeguard_pack_set_basis (model, SAFEGUARD_BASIS_MODEL);

  return model;
}

SafeguardPack *
safeguard_bundled_model_get (guint year)
{
  static SafeguardPack *model;

  if (year != SAFEGUARD_MODEL_YEAR)
    return NULL;
  if (g_once_init_enter (&model))
    g_once_init_leave (&model, read_model (year));

  return model;
}

SafeguardPack *
safeguard_bundled_model_get_patterns (void)
{
  static SafeguardPack *patterns;

  return safeguard_model_unit_load ("model-patterns.yaml", &patterns);
}

static gboolean
has_national_rules (const SafeguardLayers *layers)
{
  for (guint i = 0; i < safeguard_layers_get_n_packs (layers); i++)
    {
      const SafeguardPack *pack = safeguard_layers_get_pack (layers, i);

      if (!safeguard_pack_is_overlay (pack)
          && g_str_equal (safeguard_pack_get_area (pack), "england"))
        return TRUE;
    }

  return FALSE;
}

void
safeguard_bundled_model_suggest (SafeguardLayers *layers)
{
  if (has_national_rules (layers)
      && safeguard_layers_get_on (layers)
             >= safeguard_pack_get_from (safeguard_bundled_model_get (SAFEGUARD_MODEL_YEAR)))
    safeguard_layers_want_model (layers);
}
