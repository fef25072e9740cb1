/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds the bundled councils, districts, police forces and children's trusts in a name. */
#pragma once

#include <glib.h>

/* The area of the national rules. */
#define SAFEGUARD_ENGLAND "england"

typedef struct
{
  const char *council; /* its id, a district's name, or NULL if only a force has this name */
  const char *force;   /* the id of the force that polices it */
  gboolean is_county;  /* it has districts */
} SafeguardNamedPlace;

typedef struct
{
  char **names;
  char **councils;
} SafeguardChildrensTrust;

/* Each removes the longest name of its kind from @words, or returns NULL. */
const SafeguardNamedPlace *safeguard_places_take (GPtrArray *words, guint *position);
const char *safeguard_places_take_force (GPtrArray *words);
const SafeguardChildrensTrust *safeguard_places_take_trust (GPtrArray *words);
/* Whether @word is part of the name of any place. */
gboolean safeguard_places_have_word (const char *word);

/* The id of the force for a council or a region, or NULL. */
const char *safeguard_places_find_force (const char *area);
/* Such as "Durham Constabulary"; NULL if @area has no force. */
const char *safeguard_places_name_force (const char *area);
/* Whether @word is the usual initials of a force, such as "gmp". */
gboolean safeguard_places_are_force_initials (const char *word);
/* The trust that runs a council's services, or NULL. */
const SafeguardChildrensTrust *safeguard_places_find_trust (const char *council);
