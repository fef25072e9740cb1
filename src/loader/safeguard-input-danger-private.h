/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-danger-private.h"
#include "safeguard-list-files-private.h"
#include "safeguard-moment-private.h"

/* The words for danger in a catalogue's packs. They are collected when they are first needed. */
typedef struct
{
  SafeguardCatalogue *catalogue; /* borrowed */
  gsize collected[2];            /* with reading off and on */
} SafeguardDangerWords;

void safeguard_danger_words_clear (SafeguardDangerWords *self);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardDangerWords, safeguard_danger_words_clear)
/* If reading is off, only the names of facts and events count. */
const SafeguardVocabulary *safeguard_danger_words_get (SafeguardDangerWords *self,
                                                       gboolean allows_reading);
/* Whether the area that @request names allows text to be read. @request may be NULL. */
gboolean safeguard_request_allows_reading (const SafeguardDocument *request,
                                           SafeguardCatalogue *catalogue);

/* Finds danger in input that was rejected. A stored record is evaluated, so that danger which has
 * ended is not reported. Only the rest of the input is searched. */
typedef struct
{
  SafeguardDangerWords *words;
  const SafeguardDocument *request; /* for the time; or NULL */
  SafeguardDanger *found;
  SafeguardMoment now; /* the time if there is no request; may have no day */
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
