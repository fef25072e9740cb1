/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-layers-private.h"

/* A valid local decision. Members are borrowed from the packs, unless they are marked as owned. */
typedef struct
{
  SafeguardPack *pack;
  const SafeguardNode *entry;
  const SafeguardNode *gap;
  const char *id; /* of the gap */
  const char *answer;
  const char *by;
  const char *because;
  SafeguardDayNumber day;
  const SafeguardNode *means; /* the effect of the answer; may be NULL */
  char **overruled;           /* owned: lower packs that decide the same */
  GPtrArray *followed;        /* owned: the paths of the rules that follow it, once applied */
  GPtrArray *places;          /* owned: the rules that leave the gap open, in the packs as read */
} SafeguardDecided;

/* Keywords for an answer's effect. The rule that names the gap applies as written, is removed, or
 * waits for the rules of a document that is not included. */
#define SAFEGUARD_MEANS_STANDS "stands"
#define SAFEGUARD_MEANS_FALLS_AWAY "falls-away"
#define SAFEGUARD_MEANS_NEEDS_RULES "needs-rules"

/* The SafeguardDecided items in force, from the highest layer down. If several decide one gap, the
 * highest counts. Errors in any of them go to @log. (transfer full) */
GPtrArray *safeguard_decides_read (const SafeguardLayers *layers, SafeguardIssueLog *log);
/* The last day on which @pack decides something; 0 if it decides nothing. */
SafeguardDayNumber safeguard_decides_get_last_day (const SafeguardPack *pack);
/* Whether @pack has a decision after the first date and up to the second. */
gboolean safeguard_decides_change (const SafeguardPack *pack,
                                   SafeguardDayNumber after,
                                   SafeguardDayNumber until);

/* Reports an invalid effect: an unknown keyword, or a place with no change. @means may be NULL. */
void safeguard_decides_check_means (const SafeguardNode *means, SafeguardIssueLog *log);
gboolean safeguard_decides_is_word (const SafeguardNode *means, const char *word);
/* The node at a place such as "timescales/rapid-review", or NULL. The path can leave out rows,
 * stages and acts. */
const SafeguardNode *safeguard_decides_find_place (const SafeguardNode *root, const char *where);
/* The reading of the rule @place that is called @answer, or NULL. */
const SafeguardNode *safeguard_decides_find_reading (const SafeguardNode *place,
                                                     const char *answer);
/* Adds every rule under @root that names @gap. */
void safeguard_decides_add_places (const SafeguardNode *root, const char *gap, GPtrArray *places);
