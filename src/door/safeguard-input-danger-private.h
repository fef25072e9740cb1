/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-request-private.h"

/* Finds danger in input that was rejected. A stored record is evaluated, so that danger which has
 * ended is not reported. Only the rest of the input is searched. */
typedef struct
{
  SafeguardDoor *door;
  const SafeguardDocument *request; /* for the time; or NULL */
  SafeguardDanger *found;
} SafeguardDangerSearch;

/* Each returns whether it found danger. */
gboolean safeguard_danger_search_node (const SafeguardDangerSearch *self,
                                       const SafeguardNode *node);
/* For a file for which safeguard_danger_search_is_limited() is true. */
gboolean safeguard_danger_search_too_large (const SafeguardDangerSearch *self,
                                            const SafeguardBeside *file);
gboolean safeguard_danger_search_file (const SafeguardDangerSearch *self,
                                       const SafeguardBeside *file);
gboolean
safeguard_danger_search_request (const SafeguardDangerSearch *self, const char *text, gsize length);

/* Whether the area that @request names allows text to be read. @request may be NULL. */
gboolean safeguard_door_allows_reading (SafeguardDoor *self, const SafeguardDocument *request);
/* As safeguard_door_get_danger(), for searching the input of @request. If reading is off, only the
 * names of facts and events count. */
const SafeguardVocabulary *safeguard_door_get_danger_for (SafeguardDoor *self,
                                                          const SafeguardDocument *request);
