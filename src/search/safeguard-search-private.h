/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-catalogue-private.h"
#include "safeguard-paper-private.h"

/* The length of the longest query, in characters. */
#define SAFEGUARD_SEARCH_MAX_QUERY 300

typedef struct
{
  const char *query;
  SafeguardLayers *layers;       /* the policy that is searched first */
  SafeguardCatalogue *catalogue; /* has the other editions and areas */
  gboolean area_was_named;       /* if not, other areas count almost as much as @layers */
  gboolean is_today;             /* commands about @layers need no --on */
  guint max_results;
} SafeguardSearch;

/* Searches, and adds the results to the object that @json is in. */
void safeguard_search_write (const SafeguardSearch *search, SafeguardJson *json);
/* Adds every rule of @layers to @paper, with a column for comments. */
void safeguard_search_add_rules (const SafeguardLayers *layers, SafeguardPaper *paper);
