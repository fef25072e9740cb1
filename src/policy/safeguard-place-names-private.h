/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-layers-place-private.h"
#include "safeguard-place-lists-private.h"

/* --- The list of places. It is read on first use. */

/* Describes @name as at @day, which may be 0. Returns NULL if it is not a district, an abolished
 * council, a code, a postcode or a place outside England. (transfer full) */
SafeguardPlaceNote *safeguard_places_describe (const char *name, SafeguardDayNumber day);
/* The id of the one council that covers @name today, or NULL. */
const char *safeguard_places_find_council (const char *name);
/* Whether @name is an abolished council whose area was divided. */
gboolean safeguard_places_is_divided (const char *name);
/* Whether @id is a real town that could be mistaken for a typo. */
gboolean safeguard_places_has_town (const char *id);
/* Whether @id is a region with several councils, such as "sussex". */
gboolean safeguard_places_is_region (const char *id);
/* A remedy that lists the councils of the region @id, or NULL if it is not one. (transfer full) */
char *safeguard_places_ask_for_council (const char *id);
/* The names that may be suggested for a typo, as ids; ends in NULL. */
const char *const *safeguard_places_get_names (void);

/* --- Places in a catalogue */

/* The area that has @name as one of its own names, or NULL. Does not usually read the list. */
const char *safeguard_catalogue_find_council (SafeguardCatalogue *self, const char *name);
/* As safeguard_places_describe(), but NULL if @name is an area's own name and no other place shares
 * it. (transfer full) */
SafeguardPlaceNote *
safeguard_catalogue_find_place (SafeguardCatalogue *self, const char *name, SafeguardDayNumber day);
/* The same for a policy's notice, which also warns if the council has been replaced by @day. */
SafeguardPlaceNote *safeguard_catalogue_find_place_on (SafeguardCatalogue *self,
                                                       const char *name,
                                                       SafeguardDayNumber day);
/* What @note says, and who to contact if the place is outside England. (transfer full) */
char *safeguard_place_note_explain (const SafeguardPlaceNote *note);
/* Sets the error for a place that no single council in England covers. */
void safeguard_place_refuse (const SafeguardPlaceNote *note, GError **error);
/* Takes @policy, and returns it with @note in its notice. Either may be NULL. (transfer full) */
SafeguardPolicy *safeguard_policy_take_for_place (SafeguardPolicy *policy,
                                                  const SafeguardPlaceNote *note);
