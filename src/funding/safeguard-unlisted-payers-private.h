/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Lets a fund's record accept a payer that an included document does not list. The document only
 * says who was expected to pay. A subject handle still rejects such a payer. */
#pragma once

#include "safeguard-funding-private.h"
#include "safeguard-organisation-private.h"

/* A copy of the rules that accepts such payers. It is @self if they accept any payer already, or
 * if the list is the partnership's own rule. (transfer full) */
SafeguardFunding *safeguard_funding_allow_unlisted_payers (SafeguardFunding *self);
/* Whether @who, which matches no contributor, may be added as a new one. Otherwise it fails with
 * UNKNOWN_CONTRIBUTOR for the name as it was @typed. */
gboolean safeguard_funding_check_unlisted_payer (const SafeguardFunding *self,
                                                 const SafeguardOrganisation *who,
                                                 const char *typed,
                                                 GError **error);

/* Whether @section comes from a pack that is included in libsafeguard. */
gboolean safeguard_funding_section_is_included (const SafeguardLayers *layers, const char *section);
