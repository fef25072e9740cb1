/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-common-names-private.h"
#include "safeguard-governance-private.h"
#include "safeguard-names-private.h"

/* One office under several ids: what a document calls by one name is one, whether the pack has it
 * as a body, as somebody who acts or as a seat. */

/* From every id of a name, or of an id that is such a name, that several have to the first of them:
 * bodies, then who acts, then seats. Needs the three. */
GHashTable *safeguard_offices_new (SafeguardGovernance *self);
/* The first id of the same name; @id itself if no other has it. Borrowed. */
const char *safeguard_offices_first (const SafeguardGovernance *self, const char *id);
/* Whether the two have one name; an agency is no seat that it fills. */
gboolean
safeguard_offices_are_one (const SafeguardGovernance *self, const char *id, const char *other);
/* The seat of that id, or else the one of that name on the body; NULL if there is none. */
const SafeguardSeat *
safeguard_offices_find_seat (SafeguardGovernance *self, const char *id, const char *body);

/* The id of the body, the agency or the seat that people call so; @said itself if there is none.
 * Each text is worked out once. (transfer full) */
char *safeguard_offices_understand (const SafeguardGovernance *self, const char *said);
/* The same of a name or an abbreviation alone: where a right rests on it, nothing is guessed. */
char *safeguard_offices_find_called (const SafeguardGovernance *self, const char *said);
/* What the list of all England has for it. */
void
safeguard_offices_look_up (const SafeguardGovernance *self, const char *said, SafeguardCalled *out);
/* Whatever there is, by all its names: for what is near. (transfer full) */
SafeguardNames *safeguard_offices_list_names (const SafeguardGovernance *self);
