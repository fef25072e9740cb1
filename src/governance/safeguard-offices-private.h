/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-common-names-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-names-private.h"

/* One office can have ids as a group, an actor and a member. They are the same if the document
 * gives them the same name. */

/* Maps each id that shares a name to the first with that name: groups, then actors, then members.
 * An id also counts as a name. All three lists must have been read. */
GHashTable *safeguard_offices_new (SafeguardGovernance *self);
/* The first id of the same name; @id itself if no other has it. Borrowed. */
const char *safeguard_offices_first (const SafeguardGovernance *self, const char *id);
/* Whether the two share a name. An agency is never the same as its member. */
gboolean
safeguard_offices_are_one (const SafeguardGovernance *self, const char *id, const char *other);
/* The seat of that id, or else the one of that name on the body; NULL if there is none. */
const SafeguardSeat *
safeguard_offices_find_seat (SafeguardGovernance *self, const char *id, const char *body);

/* The id of the group, agency or member that @said means, or otherwise @said itself. Results are
 * cached. (transfer full) */
char *safeguard_offices_understand (const SafeguardGovernance *self, const char *said);
/* The same, but only for a name or abbreviation. A right must not depend on a guess. */
char *safeguard_offices_find_called (const SafeguardGovernance *self, const char *said);
/* Looks it up in the names that are used across England. */
void
safeguard_offices_look_up (const SafeguardGovernance *self, const char *said, SafeguardCalled *out);
/* Every name, for finding the nearest. (transfer full) */
SafeguardNames *safeguard_offices_list_names (const SafeguardGovernance *self);
