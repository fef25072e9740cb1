/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-catalogue-shared-private.h"

#include "safeguard-catalogue-private.h"

static SafeguardCatalogue *
share_bundled (GError **error)
{
  static GMutex lock; /* so that threads that start together load it once */
  static GWeakRef shared;
  SafeguardCatalogue *catalogue;

  g_mutex_lock (&lock);
  catalogue = g_weak_ref_get (&shared);
  if (catalogue == NULL)
    {
      catalogue = safeguard_catalogue_new_bundled (error);
      g_weak_ref_set (&shared, catalogue);
    }
  g_mutex_unlock (&lock);

  return catalogue;
}

SafeguardCatalogue *
safeguard_catalogue_open (const char *version, const char *const *paths, GError **error)
{
  g_autoptr (GArray) installed = safeguard_catalogue_find_folders ();
  gboolean has_files = installed->len > 0 || (paths != NULL && paths[0] != NULL);
  gboolean is_pinned = version != NULL || safeguard_catalogue_get_machine_pin () != NULL;

  if (has_files || is_pinned)
    return safeguard_catalogue_new_installed_but (version, paths, NULL, NULL, error);

  return share_bundled (error);
}

SafeguardCatalogue *
safeguard_catalogue_peek_default (GError **error)
{
  static GMutex lock;
  static SafeguardCatalogue *catalogue;
  g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  if (catalogue == NULL)
    catalogue = safeguard_catalogue_open (NULL, NULL, error);

  return catalogue;
}
