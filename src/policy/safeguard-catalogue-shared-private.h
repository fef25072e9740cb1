/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lets areas that have only the bundled packs share one catalogue and its compiled rules. */
#pragma once

#include <safeguard/safeguard.h>

/* Gets the bundled and installed packs, and those in @paths, pinned to @version. Both may be NULL.
 * Files can change, so the catalogue is a new one unless it has only the bundled packs. The shared
 * one is freed with its last reference. (transfer full) */
SafeguardCatalogue *
safeguard_catalogue_open (const char *version, const char *const *paths, GError **error);
/* The bundled and installed packs, for the functions that take no catalogue. They are read once in
 * a process. (transfer none) */
SafeguardCatalogue *safeguard_catalogue_peek_default (GError **error);
