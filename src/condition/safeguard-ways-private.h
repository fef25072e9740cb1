/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-terms-private.h"

/* A fact to change, and the cells that it can change to. */
typedef struct
{
  guint32 fact;
  guint64 cells;
} SafeguardStep;

/* Ways to change facts, each a GArray of SafeguardStep, ascending by fact and cells. */

void safeguard_way_sort (GArray *way);
/* For a GHashTable of ways. */
guint safeguard_way_hash (gconstpointer way);
gboolean safeguard_way_equal (gconstpointer a, gconstpointer b);

/* In @found each fact stands for any of those that @alike says it could change places with, and may
 * be there several times. Every way that this stands for, in order; those that differ in the cells
 * of one fact are told as one. @complete: FALSE if they are too many and only the first are given.
 * Those of @found may be among them, and are changed when they are told as one. (transfer full) */
GPtrArray *safeguard_ways_write_out (const GPtrArray *found,
                                     const guint *alike,
                                     guint n_facts,
                                     gboolean *complete);
