/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-moment-private.h"

/* An English local authority that has children's services. */
typedef struct
{
  const char *id;          /* "kingston-upon-hull" */
  const char *name;        /* "Kingston upon Hull" */
  const char *const *also; /* its other names as ids, such as "hull"; ends in NULL */
  gboolean shares_names;   /* one of those may mean a district or an abolished council */
  const char *namesake;    /* a sentence about another place with the same short name, or NULL */
  SafeguardDayNumber replaced; /* from this date, @namesake applies to all its names; or 0 */
  const char *levels_from;     /* the area whose levels to use if it has none of its own, or NULL */
  const char *procedures_from; /* the same for its escalation process */
} SafeguardAuthority;

/* Finds it by its id or another name. Returns NULL if there is none. */
const SafeguardAuthority *safeguard_authorities_find (const char *id);
gboolean safeguard_authorities_has (const char *id);
/* The warning that other councils have replaced the council @id by @day, or NULL. */
const char *safeguard_authorities_say_replaced (const char *id, SafeguardDayNumber day);
/* Returns every authority, and their number in @n_authorities. */
const SafeguardAuthority *safeguard_authorities_get_all (guint *n_authorities);
/* Every id and other name, for suggesting a correction. It ends in NULL. */
const char *const *safeguard_authorities_get_names (void);

/* Ever shorter ids for an area's name: "hull-city-council", "hull-city" and "hull". It ends in
 * NULL. (transfer full) */
char **safeguard_area_spellings (const char *name);
/* "cheshire-west-and-chester" as "Cheshire West and Chester"; (transfer full) */
char *safeguard_area_to_name (const char *area);
