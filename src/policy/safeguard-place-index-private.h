/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-place-search-private.h"

/* In the order in which they are suggested. */
typedef enum
{
  SAFEGUARD_PLACE_KIND_COUNCIL,
  SAFEGUARD_PLACE_KIND_IN_ENGLAND,
  SAFEGUARD_PLACE_KIND_SHARED, /* one of the councils that a name such as Berkshire may mean */
  SAFEGUARD_PLACE_KIND_OUTSIDE,
} SafeguardPlaceKind;

typedef struct
{
  SafeguardPlaceChoice choice;
  SafeguardPlaceKind kind;
  char *label_id;
  GPtrArray *ids; /* its name as an id, and then its other names */
} SafeguardPlaceEntry;

/* Every SafeguardPlaceEntry, by kind and then by label. It is built on first use. */
const GPtrArray *safeguard_place_index_get (void);
