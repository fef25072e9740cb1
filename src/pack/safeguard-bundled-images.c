/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the bundled packs and lists that the build has already parsed, which are called images. */
#include "safeguard-bundled-images-private.h"

static GHashTable *
open_images (void)
{
  GHashTable *images
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_variant_unref);
#ifdef SAFEGUARD_PACK_IMAGES
  g_autoptr (GVariant) all = g_variant_ref_sink (g_variant_new_from_data (
      G_VARIANT_TYPE_VARDICT, safeguard_images_data, safeguard_images_size, TRUE, NULL, NULL));

  for (gsize i = 0, n = g_variant_n_children (all); i < n; i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (all, i);
      g_autoptr (GVariant) name = g_variant_get_child_value (entry, 0);
      g_autoptr (GVariant) value = g_variant_get_child_value (entry, 1);
      g_autoptr (GVariant) image = g_variant_get_variant (value);

      if (safeguard_document_image_get_digest (image) != NULL)
        g_hash_table_insert (images, g_variant_dup_string (name, NULL), g_steal_pointer (&image));
    }
#endif

  return images;
}

GHashTable *
safeguard_bundled_images_get (void)
{
  static gsize images = 0;

  if (g_once_init_enter (&images))
    g_once_init_leave (&images, (gsize)open_images ());

  return (GHashTable *)images;
}
