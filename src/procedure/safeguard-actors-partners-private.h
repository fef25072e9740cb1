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
/* The agency of someone at a meeting in the area that @layers were asked for. It is an actor's id,
 * or a name if the policy has no actor for a well-known agency. Sets @is_guest for the council or
 * police of another area. */
const char *safeguard_actors_find_attending (const SafeguardActors *self,
                                             const SafeguardLayers *layers,
                                             const char *said,
                                             gboolean *is_guest,
                                             GError **error);
