/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-table-private.h"
#include "safeguard-terms-private.h"

/* Facts that could change places without any term saying anything else. Of the 28 indicators of "at
 * least 3 of 28" it never matters which are present, only how many are: a search that has tried one
 * of them has tried them all. */

/* For each fact a number, which it shares with those that stand at the same places of the terms.
 * What the facts are is not looked at. Each literal takes of @budget. (transfer full) */
guint *safeguard_terms_list_alike (const SafeguardPartition *partition,
                                   const SafeguardTerm *const *terms,
                                   guint n_terms,
                                   gint64 *budget);
/* For each fact the first that could change places with it in the whole table, as long as both may
 * still be what @domains says; itself if none before it could. (transfer full) */
guint *safeguard_table_list_alike (const SafeguardDecisionTable *table, const guint64 *domains);
