/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* mutate.py loads this before the library. The library then reads each bundled pack from the folder
 * CHANGED_PACKS if it is there, so a pack can be changed without compiling anything. */
#undef _GNU_SOURCE
#define _GNU_SOURCE
#include <dlfcn.h>
#include <gio/gio.h>

typedef GBytes *(*Lookup) (GResource *, const char *, GResourceLookupFlags, GError **);

GBytes *
g_resource_lookup_data (GResource *resource,
                        const char *path,
                        GResourceLookupFlags flags,
                        GError **error)
{
  g_autofree char *name = g_path_get_basename (path);
  g_autofree char *changed = g_build_filename (g_getenv ("CHANGED_PACKS"), name, NULL);
  char *text;
  gsize length;
  Lookup usual;

  if (g_file_get_contents (changed, &text, &length, NULL))
    return g_bytes_new_take (text, length);
  *(void **)&usual = dlsym (RTLD_NEXT, "g_resource_lookup_data");

  return usual (resource, path, flags, error);
}

/* Only the images are opened in this way. Without them, the library reads each pack's text. */
GVariant *
g_variant_new_from_data (const GVariantType *type,
                         gconstpointer data,
                         gsize size,
                         gboolean trusted,
                         GDestroyNotify notify,
                         gpointer user_data)
{
  g_assert (g_variant_type_equal (type, G_VARIANT_TYPE_VARDICT));

  return g_variant_new_array (g_variant_type_element (type), NULL, 0);
}
