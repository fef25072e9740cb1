/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* The library keeps the packs of each release. A version is a date such as "2026.12.26", so
 * versions can be compared as strings. */

/* The environment variable that pins the packs. */
#define SAFEGUARD_PACKS_VARIABLE "SAFEGUARD_PACKS_VERSION"

/* The versions, oldest first and this library's last; it ends in NULL. The library for web pages
 * has only its own. Borrowed. */
const char *const *safeguard_releases_list (void);
/* That of this library. */
const char *safeguard_releases_get_own (void);
/* Opens the packs of that version and those in @paths, which may be NULL. It ignores installed
 * packs, and answers do not mention a pin. Fails with packs-not-held, or as
 * safeguard_catalogue_new() does. (transfer full) */
SafeguardCatalogue *
safeguard_releases_open (const char *version, const char *const *paths, GError **error);

/* Called for each pack of a release. */
typedef void (*SafeguardReleasePackFunc) (const char *name,
                                          const char *text,
                                          gsize length,
                                          gpointer data);
/* Unpacks a listed version that is older than this library's. */
gboolean safeguard_releases_unpack (const char *version,
                                    SafeguardReleasePackFunc func,
                                    gpointer data,
                                    GError **error);
/* Sets the error for a version that is not in @held. */
void safeguard_releases_refuse (const char *version, const char *const *held, GError **error);
