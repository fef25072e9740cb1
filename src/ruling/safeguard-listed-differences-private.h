/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-policy-difference-private.h"

/* A long list in a pack, such as agencies, headings or gaps. The items that only one policy has are
 * reported in one sentence. */
typedef struct
{
  const char *room;
  const char *list; /* the name of the list and its rule, such as "agencies" */
  SafeguardAspect aspect;
  const char *(*get_id) (gconstpointer item);
  char *(*make_name) (gconstpointer item); /* (transfer full) */
  GListModel *(*cite) (gconstpointer item);
  /* Compares two items with the same id, under the given rule. May be NULL. */
  void (*compare) (const SafeguardComparedRule *rule,
                   gconstpointer first,
                   gconstpointer second,
                   SafeguardDifferences *out);
} SafeguardListedKind;

void safeguard_differences_add_listed (SafeguardDifferences *self,
                                       const SafeguardListedKind *kind,
                                       const GPtrArray *first,
                                       const GPtrArray *second);
