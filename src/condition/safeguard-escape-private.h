/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-terms-private.h"

/* Finds whether any case that fits the known facts meets none of these terms. The answer is exact,
 * and most analysis of tables depends on it. */
typedef enum
{
  SAFEGUARD_ESCAPE_NONE,
  SAFEGUARD_ESCAPE_FOUND,
  SAFEGUARD_ESCAPE_GIVEN_UP, /* the budget is spent */
} SafeguardEscape;

#define SAFEGUARD_ESCAPE_BUDGET 20000000

/* @domains has each fact's possible cells. On success, it is narrowed to a region that meets no
 * term. Otherwise it is unchanged. @terms is reordered. */
SafeguardEscape safeguard_escape_find (const SafeguardPartition *partition,
                                       guint64 *domains,
                                       const SafeguardTerm **terms,
                                       guint n_terms,
                                       gint64 *budget);
