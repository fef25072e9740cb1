/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#if !defined(SAFEGUARD_INSIDE) && !defined(SAFEGUARD_COMPILATION)
#error "Only <safeguard/safeguard.h> can be included directly."
#endif

#include <glib-object.h>
#include <safeguard/safeguard-version-macros.h>

G_BEGIN_DECLS

#define SAFEGUARD_TYPE_CITATION (safeguard_citation_get_type ())

SAFEGUARD_AVAILABLE_IN_1_0
G_DECLARE_FINAL_TYPE (SafeguardCitation, safeguard_citation, SAFEGUARD, CITATION, GObject)

SAFEGUARD_AVAILABLE_IN_1_0
const char *safeguard_citation_get_document (SafeguardCitation *self);

SAFEGUARD_AVAILABLE_IN_1_0
const char *safeguard_citation_get_source (SafeguardCitation *self);

SAFEGUARD_AVAILABLE_IN_1_0
const char *safeguard_citation_get_edition (SafeguardCitation *self);

SAFEGUARD_AVAILABLE_IN_1_0
const char *safeguard_citation_get_section (SafeguardCitation *self);

SAFEGUARD_AVAILABLE_IN_1_0
const char *safeguard_citation_get_paragraph (SafeguardCitation *self);

SAFEGUARD_AVAILABLE_IN_1_0
const char *safeguard_citation_get_page (SafeguardCitation *self);

SAFEGUARD_AVAILABLE_IN_1_0
const char *safeguard_citation_get_url (SafeguardCitation *self);

SAFEGUARD_AVAILABLE_IN_1_0
gboolean safeguard_citation_is_verified (SafeguardCitation *self);

SAFEGUARD_AVAILABLE_IN_1_0
char *safeguard_citation_to_text (SafeguardCitation *self) G_GNUC_WARN_UNUSED_RESULT;

/**
 * SafeguardBasis:
 * @SAFEGUARD_BASIS_LAW: an Act or regulations
 * @SAFEGUARD_BASIS_GUIDANCE: national guidance
 * @SAFEGUARD_BASIS_LOCAL: the area's own arrangements, including rules that it has adopted
 * @SAFEGUARD_BASIS_EXPIRED: the area's own arrangements, which have expired
 * @SAFEGUARD_BASIS_MODEL: a suggestion, from libsafeguard's model arrangements, its own advice or a
 *   partly read local document
 *
 * Whose rule something is.
 *
 * Since: 1.3
 */
typedef enum
{
  SAFEGUARD_BASIS_LAW = 0,
  SAFEGUARD_BASIS_GUIDANCE = 1,
  SAFEGUARD_BASIS_LOCAL = 2,
  SAFEGUARD_BASIS_EXPIRED = 3,
  SAFEGUARD_BASIS_MODEL = 4,
} SafeguardBasis;

#define SAFEGUARD_TYPE_BASIS (safeguard_basis_get_type ())

SAFEGUARD_AVAILABLE_IN_1_3
GType safeguard_basis_get_type (void) G_GNUC_CONST;

SAFEGUARD_AVAILABLE_IN_1_3
SafeguardBasis safeguard_citation_get_basis (SafeguardCitation *self);

G_END_DECLS
