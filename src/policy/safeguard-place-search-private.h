/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* One choice in a search box for places. */
typedef struct
{
  char *label;         /* "Watford (Hertfordshire)" */
  const char *council; /* the council's id; NULL if the place is outside England */
  char *says;          /* how the place relates to the council; NULL for the council itself */
} SafeguardPlaceChoice;

typedef enum
{
  SAFEGUARD_PLACE_FOUND,
  SAFEGUARD_PLACE_AMBIGUOUS,
  SAFEGUARD_PLACE_OUTSIDE_ENGLAND,
  SAFEGUARD_PLACE_POSTCODE,
  SAFEGUARD_PLACE_NOT_FOUND,
} SafeguardPlaceStatus;

typedef struct
{
  SafeguardPlaceStatus status;
  const SafeguardPlaceChoice *match; /* NULL unless the status is FOUND */
  GPtrArray *suggestions;            /* of SafeguardPlaceChoice, best first */
  char *says;                        /* whole sentences, which never repeat the query */
} SafeguardPlaceSearch;

/* Finds the council for a name that somebody has typed, or started to type. (transfer full) */
SafeguardPlaceSearch *safeguard_place_search_new (const char *query);
void safeguard_place_search_free (SafeguardPlaceSearch *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardPlaceSearch, safeguard_place_search_free)
