/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Describes a difference by the condition that only one table has, such as "sign 7 counts towards
 * level 4". Describing it by outcome would mean listing all the other indicators as absent, once
 * for each new answer. */
#pragma once

#include "safeguard-terms-private.h"

/* A set of cases with more facts than this is unreadable. */
#define SAFEGUARD_MOST_TOLD_FACTS 8

typedef struct
{
  SafeguardTerm *term; /* the condition that only one table has */
  guint64 *example;    /* cases that are decided differently for it */
} SafeguardChangedClause;

/* Finds the parts of @term, from @row, that change the answer where none of @avoid holds. @others
 * are the other table's terms with the same answer. Returns SafeguardChangedClause items, or NULL
 * if the cases are short enough to list. Clears @complete if the search gives up. */
GPtrArray *safeguard_term_find_changed_clauses (const SafeguardTerm *term,
                                                const GPtrArray *row,
                                                const SafeguardPartition *partition,
                                                const GPtrArray *others,
                                                const GPtrArray *avoid,
                                                gboolean *complete);
