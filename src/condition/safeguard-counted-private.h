/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-terms-private.h"

/* A counted term holds if enough of its literals and parts do. See SafeguardTerm. Its state is
 * exact if it tests each fact in only one direction, so that of two literals on a fact, one
 * contains the other. safeguard_terms_count() makes only such terms. safeguard_term_negate() and
 * safeguard_term_and() may not, but the searches that use them need exact states only when every
 * fact is known. */

/* Whether a term is always true, or never true. */
gboolean safeguard_term_is_always (const SafeguardTerm *self);
gboolean safeguard_term_is_never (const SafeguardTerm *self);

/* At least @count of the @children, which it takes, but not the array. */
SafeguardTerm *safeguard_term_new_counted (const SafeguardPartition *partition,
                                           guint count,
                                           SafeguardTerm *const *children,
                                           guint n_children);
/* (transfer full): holds where both do. */
SafeguardTerm *safeguard_term_and (const SafeguardPartition *partition,
                                   const SafeguardTerm *a,
                                   const SafeguardTerm *b);
/* (transfer full): holds where @self does not. */
SafeguardTerm *safeguard_term_negate (const SafeguardPartition *partition,
                                      const SafeguardTerm *self);
/* The term that remains if the fact is in one of the cells. The term must treat them all alike.
 * (transfer full) */
SafeguardTerm *safeguard_term_restrict (const SafeguardPartition *partition,
                                        const SafeguardTerm *self,
                                        guint fact,
                                        guint64 cells);
/* The first prime implicant with the fewest unmet literals, or NULL if the term never holds.
 * (transfer full) */
SafeguardTerm *safeguard_term_get_nearest (const SafeguardPartition *partition,
                                           const SafeguardTerm *self,
                                           const guint64 *domains);
/* How many more literals must reach at least the state @least. Returns G_MAXUINT if the term never
 * holds. */
guint safeguard_term_count_missing (const SafeguardTerm *self,
                                    const guint64 *domains,
                                    SafeguardTermState least);

/* An undecided literal that the term depends on, or NULL. */
const SafeguardLiteral *safeguard_term_find_open (const SafeguardTerm *self,
                                                  const guint64 *domains);
/* The same for the first undecided term. */
const SafeguardLiteral *safeguard_terms_find_open (const SafeguardTerms *self,
                                                   const guint64 *domains);
/* Whether the term still depends on the fact. */
gboolean safeguard_term_waits_for (const SafeguardTerm *self, guint fact, const guint64 *domains);
/* Adds every literal, those of parts after the term's own: (element-type SafeguardLiteral),
 * borrowed. */
void safeguard_term_list_literals (const SafeguardTerm *self, GPtrArray *literals);
gboolean safeguard_term_asks (const SafeguardTerm *self, guint fact);
guint safeguard_term_count_literals (const SafeguardTerm *self);
/* Compares two terms that have equal literals. */
int safeguard_term_compare_counts (const SafeguardTerm *a, const SafeguardTerm *b);

const SafeguardTerm *safeguard_term_get_part (const SafeguardTerm *self,
                                              const SafeguardTerm *after);
/* for each part of a term */
#define SAFEGUARD_TERM_FOREACH_PART(part, self)                                                    \
  for (const SafeguardTerm *part = safeguard_term_get_part (self, NULL); part != NULL;             \
       part = safeguard_term_get_part (self, part))

/* The condition as a few counted terms, which are equivalent to all its prime implicants. Returns
 * NULL if too many facts are tested in both directions. */
SafeguardTerms *safeguard_terms_count (const SafeguardCondition *condition,
                                       const SafeguardPartition *partition);
