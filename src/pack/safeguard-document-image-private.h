/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-node-private.h"

/* Serialises a parsed document, so that bundled packs are parsed only once, during the build.
 * @digest is that of the text. Returns a floating reference. */
GVariant *safeguard_document_to_image (const SafeguardDocument *self, const char *digest);

/* The digest of the text that @image was made of, borrowed; NULL if another version made it. */
const char *safeguard_document_image_get_digest (GVariant *image);

/* Restores the document, with its positions. Returns NULL if @image is for another text, version or
 * byte order, so parse the text instead. The image is trusted, and must come only from the library
 * itself. */
SafeguardDocument *
safeguard_document_from_image (const char *name, GVariant *image, const char *digest);
/* The same, but restores only the root's children and @sections, which ends in NULL. Do not look
 * inside any other section until it is completed. */
SafeguardDocument *safeguard_document_begin_image (const char *name,
                                                   GVariant *image,
                                                   const char *digest,
                                                   const char *const *sections);
/* Completes a section. Most bundled packs never need this, and the rest need only a few
 * sections. */
void safeguard_document_complete_section (SafeguardDocument *self, const SafeguardNode *section);
void safeguard_document_complete (SafeguardDocument *self);

/* FALSE if no map in the document has the key "off"; TRUE if one may. */
gboolean safeguard_document_may_switch_off (const SafeguardDocument *self);
