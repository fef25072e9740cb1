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

  /* Without the packs that the build parsed, the library reads their text. */
  if (g_str_equal (name, "packs.images"))
    return g_bytes_new (NULL, 0);
  if (g_file_get_contents (changed, &text, &length, NULL))
    return g_bytes_new_take (text, length);
  *(void **)&usual = dlsym (RTLD_NEXT, "g_resource_lookup_data");

  return usual (resource, path, flags, error);
}
