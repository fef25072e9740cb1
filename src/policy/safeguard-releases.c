/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lists and opens the packs of each release, which are kept in the library. */
#include "safeguard-releases-private.h"

#include <string.h>

#include "safeguard-catalogue-private.h"
#include "safeguard-packs.h"
#include "safeguard-workbook-part-private.h"

#define OWN_VERSION "/org/safeguard/VERSION"
#define KEPT "/org/safeguard/releases"

#ifdef __EMSCRIPTEN__
#define WHY_NO_MORE " (the web version of the library does not include earlier releases)"

static char **
list_kept (void)
{
  return NULL;
}

static GBytes *
find_kept (const char *path)
{
  return NULL;
}
#else
#include "safeguard-kept.h"

#define WHY_NO_MORE ""

static char **
list_kept (void)
{
  return g_resource_enumerate_children (safeguard_kept_get_resource (), KEPT,
                                        G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
}

static GBytes *
find_kept (const char *path)
{
  return g_resource_lookup_data (safeguard_kept_get_resource (), path, G_RESOURCE_LOOKUP_FLAGS_NONE,
                                 NULL);
}
#endif

const char *
safeguard_releases_get_own (void)
{
  static gsize version = 0;

  if (g_once_init_enter (&version))
    {
      g_autoptr (GBytes) bytes = g_resource_lookup_data (
          safeguard_packs_get_resource (), OWN_VERSION, G_RESOURCE_LOOKUP_FLAGS_NONE, NULL);
      /* GResource adds a NUL after its data. */
      g_autofree char *text = g_strdup (g_bytes_get_data (bytes, NULL));

      g_once_init_leave (&version, (gsize)g_intern_string (g_strstrip (text)));
    }

  return (const char *)version;
}

static char **
list_versions (void)
{
  g_auto (GStrv) kept = list_kept ();
  GPtrArray *versions = g_ptr_array_new ();

  for (guint i = 0; kept != NULL && kept[i] != NULL; i++)
    if (strcmp (kept[i], safeguard_releases_get_own ()) < 0)
      g_ptr_array_add (versions, g_strdup (kept[i]));
  g_ptr_array_sort (versions, safeguard_compare_strings);
  g_ptr_array_add (versions, g_strdup (safeguard_releases_get_own ()));
  g_ptr_array_add (versions, NULL);

  return (char **)g_ptr_array_free (versions, FALSE);
}

const char *const *
safeguard_releases_list (void)
{
  static gsize versions = 0;

  if (g_once_init_enter (&versions))
    g_once_init_leave (&versions, (gsize)list_versions ());

  return (const char *const *)versions;
}

static gboolean
unpack_one (zip_t *zip, zip_uint64_t index, SafeguardReleasePackFunc func, gpointer data)
{
  zip_stat_t about;
  zip_file_t *file
      = zip_stat_index (zip, index, 0, &about) == 0 ? zip_fopen_index (zip, index, 0) : NULL;

  if (file == NULL)
    return FALSE;

  g_autofree char *text = g_malloc0 ((gsize)about.size + 1);
  gboolean is_whole = zip_fread (file, text, about.size) == (zip_int64_t)about.size;

  zip_fclose (file);
  if (is_whole)
    func (about.name, text, (gsize)about.size, data);

  return is_whole;
}

gboolean
safeguard_releases_unpack (const char *version,
                           SafeguardReleasePackFunc func,
                           gpointer data,
                           GError **error)
{
  g_autofree char *path = g_strconcat (KEPT "/", version, NULL);
  g_autoptr (GBytes) bytes = find_kept (path);
  zip_t *zip = bytes != NULL ? safeguard_zip_open (bytes) : NULL;
  gboolean good = zip != NULL;

  for (zip_int64_t i = 0; good && i < zip_get_num_entries (zip, 0); i++)
    good = unpack_one (zip, (zip_uint64_t)i, func, data);
  if (zip != NULL)
    zip_discard (zip);
  if (!good)
    safeguard_error_set (error, SAFEGUARD_ERROR_FILE_UNREADABLE, NULL, NULL,
                         "version %s of the packs cannot be extracted from the library", version);

  return good;
}

void
safeguard_releases_refuse (const char *version, const char *const *held, GError **error)
{
  g_autofree char *valid = g_utf8_make_valid (version, -1);
  g_autofree char *asked = g_utf8_substring (valid, 0, MIN (g_utf8_strlen (valid, -1), 40));
  g_autofree char *versions = g_strjoinv (", ", (char **)held);

  safeguard_error_set (error, SAFEGUARD_ERROR_PACKS_NOT_HELD, NULL, NULL,
                       "version '%s' of the packs is not available. Available: %s" WHY_NO_MORE,
                       asked, versions);
}

SafeguardCatalogue *
safeguard_releases_open (const char *version, const char *const *paths, GError **error)
{
  const SafeguardPackSources sources = {.release = version, .paths = paths};

  if (g_strv_contains (safeguard_releases_list (), version))
    return safeguard_catalogue_load (&sources, error);
  safeguard_releases_refuse (version, safeguard_releases_list (), error);

  return NULL;
}
