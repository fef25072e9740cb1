/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-place-names-private.h"

/* Writes the member "place" of an answer. */
void safeguard_door_write_place (const SafeguardPlaceNote *place,
                                 const char *says,
                                 SafeguardJson *builder);
/* Writes that member if @name is not a council's name. @name may be NULL. */
void
safeguard_door_add_place (SafeguardCatalogue *catalogue, const char *name, SafeguardJson *builder);
