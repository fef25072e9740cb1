/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

typedef enum
{
  SAFEGUARD_PLACE_UNKNOWN,
  SAFEGUARD_PLACE_ELSEWHERE,
  SAFEGUARD_PLACE_HERE,
} SafeguardPlace;

/* The area of the national rules. */
#define SAFEGUARD_ENGLAND "england"

/* Whether the council, or else the police or another agency, that has the name of @place is that of
 * @area. @place is as people write it, in small letters: "greater manchester". Every place of
 * England that is known is here for the national rules. */
SafeguardPlace safeguard_place_of (const char *place, const char *area, gboolean of_council);
/* "greater-manchester" of "gmp"; NULL if no police force has these initials. */
const char *safeguard_place_of_force (const char *initials);
