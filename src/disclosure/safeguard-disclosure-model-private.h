/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-disclosure-private.h"

/* The counts and sums. Only src/disclosure includes this header. */

typedef struct
{
  gint64 value;
  guint series; /* 0 if it is not in a series */
  guint8 rank;
  guint8 is_secret; /* it is small, or the caller hid it */
  guint8 is_hidden; /* it is secret, or it protects a secret count */
} Count;

typedef struct
{
  guint id;
  gint32 factor;
} Term;

typedef struct
{
  guint first, end; /* its terms */
  gint64 remainder;
} Sum;

struct _SafeguardDisclosure
{
  guint threshold;
  /* Plain arrays, because appending to a GArray is slow for a table with thousands of rows. */
  Count *counts;
  Term *terms;
  guint n_counts, n_terms;
  guint counts_capacity, terms_capacity;
  GArray *sums;
  Sum current;
  guint n_series;
  guint n_leaves; /* how many of the last sums are leaves: see safeguard-disclosure-cycles.c */
  SafeguardSumFinder finder;
  gpointer finder_data;
};

static inline Count *
get_count (const SafeguardDisclosure *self, guint id)
{
  return &self->counts[id];
}

static inline const Term *
get_term (const SafeguardDisclosure *self, guint i)
{
  return &self->terms[i];
}

static inline const Sum *
get_sum (const SafeguardDisclosure *self, guint i)
{
  return &g_array_index (self->sums, Sum, i);
}

static inline gboolean
is_shown (const Count *count)
{
  return count->rank != SAFEGUARD_RANK_UNPUBLISHED && !count->is_hidden;
}

/* Returns FALSE if the sums do not form a graph with a cycle through each secret count. */
gboolean safeguard_disclosure_protect_by_cycles (SafeguardDisclosure *self);
void safeguard_disclosure_protect_by_search (SafeguardDisclosure *self);
void safeguard_disclosure_protect_series (SafeguardDisclosure *self);
