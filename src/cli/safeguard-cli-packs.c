/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-cli-packs-private.h"

#include "safeguard-cli-input-private.h"
#include "safeguard-cli-system-private.h"
#include "safeguard-releases-private.h"
#include "safeguard-request-private.h"

/* What was read last stays until the process ends, which frees it faster than we could. */
static SafeguardCatalogue *loaded;

/* The shell creates the output file before the command runs, so it is not a pack yet. */
static SafeguardCatalogue *
load (SafeguardCommand *self, GError **error)
{
  const char *const *packs = (const char *const *)self->packs;

  if (!self->require_signed)
    return safeguard_catalogue_new_installed_but (self->packs_version, packs, NULL,
                                                  safeguard_cli_is_output, error);

  g_autoptr (SafeguardTrustedKeys) keys
      = safeguard_trusted_keys_new ((const char *const *)self->keys, error);

  return keys != NULL ? safeguard_catalogue_new_installed_but (self->packs_version, packs, keys,
                                                               safeguard_cli_is_output, error)
                      : NULL;
}

/* A verb that asks more than one question reads the packs once. */
SafeguardCatalogue *
safeguard_command_load (SafeguardCommand *self, GError **error)
{
  static char **packs = NULL;
  static char *const none[] = {NULL};
  const char *const *asked = (const char *const *)(self->packs != NULL ? self->packs : none);

  if (loaded == NULL || !g_strv_equal ((const char *const *)packs, asked))
    {
      g_clear_object (&loaded);
      g_strfreev (packs);
      packs = g_strdupv ((char **)asked);
      loaded = load (self, error);
    }

  return loaded != NULL ? g_object_ref (loaded) : NULL;
}

SafeguardDoor *
safeguard_command_open (SafeguardCommand *self, GError **error)
{
  g_autoptr (SafeguardCatalogue) catalogue = safeguard_command_load (self, error);

  /* If the packs cannot be read, every request fails, but danger must still be reported. */
  if (catalogue == NULL)
    catalogue = safeguard_catalogue_new_bundled (NULL);

  return catalogue != NULL ? safeguard_door_new (catalogue) : NULL;
}

SafeguardCatalogue *
safeguard_cli_peek_packs (void)
{
  return loaded;
}

/* That of the package which comes first, or else the library's. No pack is read for it. */
static const char *
find_version (const GArray *folders)
{
  for (guint i = folders->len; i > 0; i--)
    {
      const SafeguardPackFolder *folder = &g_array_index (folders, SafeguardPackFolder, i - 1);

      if (folder->version != NULL && folder->precedence != SAFEGUARD_PRECEDENCE_OUTDATED)
        return folder->version;
    }

  return safeguard_releases_get_own ();
}

void
safeguard_cli_print_packs_version (void)
{
  g_autoptr (GArray) folders = safeguard_catalogue_find_folders ();
  g_auto (GStrv) held = safeguard_catalogue_list_versions (folders);
  g_autofree char *all = g_strjoinv (", ", held);
  const char *pinned = safeguard_catalogue_get_machine_pin ();

  if (pinned == NULL)
    printf ("packs %s\n", find_version (folders));
  else if (g_strv_contains ((const char *const *)held, pinned))
    printf ("packs %s, pinned by " SAFEGUARD_PACKS_VARIABLE "\n", pinned);
  else
    puts ("no packs: " SAFEGUARD_PACKS_VARIABLE " pins a version that is not installed");
  printf ("pack versions that can be pinned: %s\n", all);
}
