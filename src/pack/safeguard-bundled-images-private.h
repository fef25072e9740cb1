/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-document-image-private.h"

/* The names of the images that are not packs. A file of defaults has its resource path. */
#define SAFEGUARD_AUTHORITIES_FILE "england.yaml"
#define SAFEGUARD_DEFAULTS_PREFIX "/org/safeguard/defaults/"

/* All the images, as a serialised `a{sv}`. Only a build with SAFEGUARD_PACK_IMAGES has them. */
extern const guint8 safeguard_images_data[];
extern const gsize safeguard_images_size;

/* The bundled packs and the list of authorities, as parsed during the build, by file name. It is
 * empty if the build could not parse them, or another version did. Do not change it.
 * (transfer none) */
GHashTable *safeguard_bundled_images_get (void);
