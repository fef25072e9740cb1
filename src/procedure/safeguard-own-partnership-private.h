/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Recognises the partnership's own name where an agency is expected. Minutes often list the chair
 * and the business unit under that name, but the partnership is not one of its own agencies. */
#pragma once

#include "safeguard-organisation-private.h"

/* Whether @who is the partnership itself, or its business unit. @title is the name that it has
 * given itself. Either @actors or @title may be NULL. If both are, any area's partnership is taken
 * to be this one. */
gboolean safeguard_organisation_is_own_partnership (const SafeguardOrganisation *who,
                                                    const SafeguardActors *actors,
                                                    const char *title);
/* Whether @who is an actor of the packs that is one person's post, such as `partnership-chair`. */
gboolean safeguard_organisation_is_listed_post (const SafeguardOrganisation *who);
