/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-document-image-private.h"

/* The one image that is of no pack. */
#define SAFEGUARD_AUTHORITIES_FILE "england.yaml"

/* What the packs and the list of authorities that come with the library were read as when it was
 * built: the name of each file -> its image. Empty where the build could not read them, or another
 * version did. Nobody changes it. (transfer none) */
GHashTable *safeguard_bundled_images_get (void);
