/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* In an overlay for several councils: the name of the first, which is the actor local-authority. */
#define SAFEGUARD_PACK_FIRST_COUNCIL "x-first-council"

/* The group that meets about one child, so it needs only that child's council. */
#define SAFEGUARD_CHILD_CONFERENCE "child-protection-conference"

typedef struct
{
  const char *(*find) (const char *text); /* the area of the council called @text, or NULL */
  char *(*name) (const char *area);
} SafeguardCouncilNames;

/* The ids of the partners, borrowed from @layers. They are the council, health and the police,
 * unless a layer adds or removes one. (transfer container) */
GPtrArray *safeguard_partners_list (const SafeguardLayers *layers);
/* The areas of the overlay that is for several councils, or NULL. */
const char *const *safeguard_partners_get_councils (const SafeguardLayers *layers);

/* Makes each of those councils a partner. Call it before the short forms are expanded. */
void safeguard_partners_add_councils (SafeguardLayers *layers,
                                      const SafeguardCouncilNames *names,
                                      SafeguardIssueLog *log);
/* Writes out the word `partners`, and fits the model and the national acts to the partners. Call it
 * after the model is added. Calling either function again changes nothing. */
void safeguard_partners_expand (SafeguardLayers *layers);
