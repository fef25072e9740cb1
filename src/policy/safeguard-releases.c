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

/* Adds a file's text to @packs, unless that has a later one. */
static gboolean
unpack_one (zip_t *zip, zip_uint64_t index, GTree *packs)
{
  zip_stat_t about;

  if (zip_stat_index (zip, index, 0, &about) != 0)
    return FALSE;
  if (g_tree_lookup (packs, about.name) != NULL)
    return TRUE;

  zip_file_t *file = zip_fopen_index (zip, index, 0);

  if (file == NULL)
    return FALSE;

  char *text = g_malloc0 ((gsize)about.size + 1);
  gboolean is_whole = zip_fread (file, text, about.size) == (zip_int64_t)about.size;

  zip_fclose (file);
  g_tree_insert (packs, g_strdup (about.name), text);

  return is_whole;
}

static gboolean
unpack_archive (const char *version, GTree *packs)
{
  g_autofree char *path = g_strconcat (KEPT "/", version, NULL);
  g_autoptr (GBytes) bytes = find_kept (path);
  zip_t *zip = bytes != NULL ? safeguard_zip_open (bytes) : NULL;
  gboolean good = zip != NULL;

  for (zip_int64_t i = 0; good && i < zip_get_num_entries (zip, 0); i++)
    good = unpack_one (zip, (zip_uint64_t)i, packs);
  if (zip != NULL)
    zip_discard (zip);

  return good;
}

static int
compare_names (gconstpointer a, gconstpointer b, gpointer unused)
{
  return strcmp (a, b);
}

/* An archive has only the files that differ from the release before it. An empty file means that a
 * pack was removed. */
gboolean
safeguard_releases_unpack (const char *version,
                           SafeguardReleasePackFunc func,
                           gpointer data,
                           GError **error)
{
  const char *const *versions = safeguard_releases_list ();
  g_autoptr (GTree) packs = g_tree_new_full (compare_names, NULL, g_free, g_free);
  gboolean good = g_strv_contains (versions, version);

  for (guint i = g_strv_length ((char **)versions); good && i-- > 0;)
    good = strcmp (versions[i], version) > 0 || unpack_archive (versions[i], packs);
  if (!good)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_FILE_UNREADABLE, NULL, NULL,
                           "version %s of the packs cannot be extracted from the library", version);
      return FALSE;
    }
  for (GTreeNode *node = g_tree_node_first (packs); node != NULL; node = g_tree_node_next (node))
    {
      const char *text = g_tree_node_value (node);

      if (text[0] != '\0')
        func (g_tree_node_key (node), text, strlen (text), data);
    }

  return TRUE;
}

void
safeguard_releases_refuse (const char *version, const char *const *held, GError **error)
{
  g_autofree char *valid = g_utf8_make_valid (version, -1);
  g_autofree char *asked = g_utf8_substring (valid, 0, MIN (g_utf8_strlen (valid, -1), 40));
  g_autofree char *versions = g_strjoinv (", ", (char **)held);
  g_autofree char *oldest = strcmp (version, held[0]) < 0
                                ? g_strdup_printf (" The oldest that you can pin is %s.", held[0])
                                : g_strdup ("");

  safeguard_error_set (error, SAFEGUARD_ERROR_PACKS_NOT_HELD, NULL, NULL,
                       "version '%s' of the packs is not available.%s Available: %s" WHY_NO_MORE,
                       asked, oldest, versions);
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
