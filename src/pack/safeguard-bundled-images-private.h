/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-document-image-private.h"

/* The names of the images that are not packs. A file of defaults has its resource path. */
#define SAFEGUARD_AUTHORITIES_FILE "england.yaml"
#define SAFEGUARD_DEFAULTS_PREFIX "/org/safeguard/defaults/"

/* What the packs and the list of authorities that come with the library were read as when it was
 * built: the name of each file -> its image. Empty where the build could not read them, or another
 * version did. Nobody changes it. (transfer none) */
GHashTable *safeguard_bundled_images_get (void);
