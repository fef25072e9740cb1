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

/* In @found, each fact represents any fact that @alike says is interchangeable with it, and may
 * appear several times. Returns all the ways that they represent, in order. Ways that differ only
 * in one fact's cells are merged. @complete is set to FALSE if there are too many, and only the
 * first are returned. The result may share ways with @found, and merging changes them. (transfer
 * full) */
GPtrArray *safeguard_ways_write_out (const GPtrArray *found,
                                     const guint *alike,
                                     guint n_facts,
                                     gboolean *complete);
