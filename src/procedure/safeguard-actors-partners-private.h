/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-actors-private.h"

/* The ids of the partners, ending in NULL. Before there were statutory partners, they are the
 * council, health and the police. */
const char *const *safeguard_actors_get_partners (const SafeguardActors *self);
/* The name of local-authority if there are several councils, or NULL. */
const char *safeguard_actors_get_first_council (const SafeguardActors *self);
/* Like safeguard_actors_name(), but it says which council local-authority is, if there are several.
 */
const char *safeguard_actors_name_member (const SafeguardActors *self, const char *id);
/* Like safeguard_actors_name_member(), but a council with no name of its own is "the council", as
 * in the rest of a summary. */
const char *safeguard_actors_name_plainly (const SafeguardActors *self, const char *id);
/* The id of the partnership's council for @area. It is local-authority for the first or only one.
 */
const char *safeguard_actors_find_council (const SafeguardActors *self, const char *area);
/* The same for the council whose record it is. */
const char *safeguard_actors_get_own_council (const SafeguardActors *self);
/* The same actors, for the council that @layers were asked for. Borrowed from @self, which may be
 * NULL. */
SafeguardActors *safeguard_actors_on (SafeguardActors *self, const SafeguardLayers *layers);
