/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <safeguard/safeguard.h>

/* The packs of each release, which the library keeps. A version is a day, "2026.12.23": the older
 * one is the lesser text. */

/* What a machine pins its packs by. */
#define SAFEGUARD_PACKS_VARIABLE "SAFEGUARD_PACKS_VERSION"

/* The versions, oldest first and this library's last; it ends in NULL. The library for web pages
 * has only its own. Borrowed. */
const char *const *safeguard_releases_list (void);
/* That of this library. */
const char *safeguard_releases_get_own (void);
/* The packs of that version, and those in @paths, which may be NULL; nothing that is installed, and
 * no answer says that they are pinned. Errors: packs-not-held; those of safeguard_catalogue_new().
 * (transfer full) */
SafeguardCatalogue *
safeguard_releases_open (const char *version, const char *const *paths, GError **error);

/* Is given each pack of a release. */
typedef void (*SafeguardKeptFunc) (const char *name, const char *text, gsize length, gpointer data);
/* Unpacks those of a version that the list has before this library's. */
gboolean safeguard_releases_unpack (const char *version,
                                    SafeguardKeptFunc func,
                                    gpointer data,
                                    GError **error);
/* Sets the error for a version that is none of @held. */
void safeguard_releases_refuse (const char *version, const char *const *held, GError **error);
