/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The latest rating of each standard by each agency, for a year's assurance work or an audit. */
#pragma once

#include <safeguard/safeguard.h>

typedef struct
{
  SafeguardProvision *provision; /* the standard; borrowed */
  const char *by;                /* NULL if no agency is named */
  const char *rating;            /* NULL if there is only a moderated rating */
  SafeguardEvent *event;         /* that gave @rating */
  const char *moderated;         /* or NULL */
  gboolean is_revised; /* the agency changed its rating after moderation, and they differ */
  GList link;
} SafeguardRating;

typedef struct
{
  GQueue all; /* of SafeguardRating, with the latest last */
  GHashTable *index;
  GStringChunk *texts;
} SafeguardRatings;

SafeguardRatings *safeguard_ratings_new (void);
void safeguard_ratings_free (SafeguardRatings *self);

/* Both replace an earlier rating of the same kind. They copy the strings. */
void safeguard_ratings_set (SafeguardRatings *self,
                            SafeguardProvision *provision,
                            const char *by,
                            const char *rating,
                            SafeguardEvent *event);
void safeguard_ratings_moderate (SafeguardRatings *self,
                                 SafeguardProvision *provision,
                                 const char *by,
                                 const char *rating);
/* Returns NULL if there is no rating of either kind. */
const SafeguardRating *safeguard_ratings_find (const SafeguardRatings *self,
                                               SafeguardProvision *provision,
                                               const char *by);
/* Whether the agency's current rating has been moderated. */
gboolean safeguard_rating_is_moderated (const SafeguardRating *self);
