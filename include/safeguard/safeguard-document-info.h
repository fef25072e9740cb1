/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <glib-object.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

#define SAFEGUARD_TYPE_DOCUMENT_INFO (safeguard_document_info_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
G_DECLARE_FINAL_TYPE (
    SafeguardDocumentInfo, safeguard_document_info, SAFEGUARD, DOCUMENT_INFO, GObject)

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_document_info_get_name (SafeguardDocumentInfo *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_document_info_get_title (SafeguardDocumentInfo *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_document_info_get_to (SafeguardDocumentInfo *self);

SAFEGUARD_AVAILABLE_IN_1_3
const char *safeguard_document_info_get_to_name (SafeguardDocumentInfo *self);

SAFEGUARD_AVAILABLE_IN_1_3
gboolean safeguard_document_info_is_confidential (SafeguardDocumentInfo *self);

G_END_DECLS
