/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds a second organisation in what was entered as one name. */
#pragma once

#include "safeguard-organisation-private.h"

/* Whether @full names two organisations, and @sender is at most one of them, as "Oak
 * Nursery and Elm School" does for "Oak Nursery". Brackets, an address and the first one's own
 * trust do not count. */
gboolean safeguard_organisation_names_another (const SafeguardOrganisation *full,
                                               const SafeguardOrganisation *sender);
