/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-bundled-images-private.h"

#ifdef SAFEGUARD_PACK_IMAGES
#include "safeguard-images.h"
#endif

#define IMAGES "/org/safeguard/images/packs.images"

static GHashTable *
open_images (void)
{
  GHashTable *images
      = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_variant_unref);
#ifdef SAFEGUARD_PACK_IMAGES
  g_autoptr (GBytes) bytes = g_resource_lookup_data (safeguard_images_get_resource (), IMAGES,
                                                     G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);

  g_autoptr (GVariant) all
      = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE_VARDICT, bytes, TRUE));
  GVariantIter iter;
  GVariant *image;
  char *name;

  g_variant_iter_init (&iter, all);
  while (g_variant_iter_next (&iter, "{sv}", &name, &image))
    if (safeguard_document_image_get_digest (image) != NULL)
      g_hash_table_insert (images, name, image);
    else
      {
        g_free (name);
        g_variant_unref (image);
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
