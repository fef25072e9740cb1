/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-document-image-private.h"

/* What the packs and the list of authorities that come with the library were read as when it was
 * built: the name of each file -> its image. Empty where the build could not read them, or another
 * version did. (transfer full) */
GHashTable *safeguard_bundled_images_open (void);
