/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-timescales-private.h"

/* A table from each id of an actor to the actor's name. (transfer full) */
GHashTable *safeguard_holder_names_read (SafeguardLayers *layers);
/* That table for the packs that @self was compiled from. */
GHashTable *safeguard_timescales_peek_holder_names (SafeguardTimescales *self);
