/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

typedef enum
{
  SAFEGUARD_PLACE_UNKNOWN,
  SAFEGUARD_PLACE_ELSEWHERE,
  SAFEGUARD_PLACE_HERE,
} SafeguardPlaceMatch;

/* The area of the national rules. */
#define SAFEGUARD_ENGLAND "england"

/* Whether the council, police force or other agency named after @place serves @area. @place is in
 * lower case, such as "greater manchester". For the national rules, any known place in England
 * counts. */
SafeguardPlaceMatch safeguard_place_of (const char *place, const char *area, gboolean of_council);
/* "greater-manchester" of "gmp"; NULL if no police force has these initials. */
const char *safeguard_place_of_force (const char *initials);
