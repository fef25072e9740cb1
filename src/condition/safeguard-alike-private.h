/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Finds interchangeable facts. In "at least 3 of 28", only the number present matters, so a search
 * needs to try just one of them. */
#pragma once

#include "safeguard-table-private.h"
#include "safeguard-terms-private.h"

/* Numbers each fact, so that facts in the same positions in the terms share a number. It ignores
 * the facts' definitions. Each literal uses some of @budget. (transfer full) */
guint *safeguard_terms_list_alike (const SafeguardPartition *partition,
                                   const SafeguardTerm *const *terms,
                                   guint n_terms,
                                   gint64 *budget);
/* For each fact, the first one that is interchangeable with it in the whole table, given @domains.
 * That may be the fact itself. (transfer full) */
guint *safeguard_table_list_alike (const SafeguardDecisionTable *table, const guint64 *domains);
