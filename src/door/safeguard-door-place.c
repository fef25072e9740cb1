/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Writes an answer's "place", which says which council or nation a place name was taken as. */
#include "safeguard-door-place-private.h"

void
safeguard_door_write_place (const SafeguardPlaceNote *place,
                            const char *says,
                            SafeguardJson *builder)
{
  safeguard_json_set_name (builder, "place");
  safeguard_json_begin_object (builder);
  safeguard_json_add_text (builder, "council", place->council);
  safeguard_json_add_text (builder, "nation", place->nation);
  safeguard_json_add_text (builder, "says", says);
  safeguard_json_end_object (builder);
}

void
safeguard_door_add_place (SafeguardCatalogue *catalogue, const char *name, SafeguardJson *builder)
{
  g_autoptr (SafeguardPlaceNote) place
      = name != NULL ? safeguard_catalogue_find_place (catalogue, name, 0) : NULL;

  if (place != NULL)
    safeguard_door_write_place (place, place->says, builder);
}
