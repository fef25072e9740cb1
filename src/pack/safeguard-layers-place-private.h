/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* What was given in place of a council, such as a district or a postcode. */
typedef struct
{
  char *says;    /* how it was understood, in whole sentences */
  char *council; /* the council's id; NULL if no single council in England fits */
  char *nation;  /* NULL unless the place is outside England */
  char *contact; /* who to contact there; set with @nation */
  char *former;  /* the abolished council that was responsible on the date asked, or NULL */
  gboolean is_outside_uk; /* 101 and the NSPCC helpline may not work there */
  gboolean has_namesake;  /* @says includes the council's `namesake` */
} SafeguardPlaceNote;

/* Returns the same layers with a copy of @note. Their notice begins with what the note says. If the
 * note has no council, that is the whole notice. (transfer full) */
SafeguardLayers *safeguard_layers_for_place (SafeguardLayers *self, const SafeguardPlaceNote *note);
/* NULL if a council was asked for by name. */
const SafeguardPlaceNote *safeguard_layers_get_place (const SafeguardLayers *self);
gboolean safeguard_layers_are_outside_england (const SafeguardLayers *self);
SafeguardPlaceNote *safeguard_place_note_copy (const SafeguardPlaceNote *self);
void safeguard_place_note_free (SafeguardPlaceNote *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardPlaceNote, safeguard_place_note_free)
