/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-cells-private.h"

/* Requires a fact to be in a set of cells, which is neither empty nor complete. */
typedef struct
{
  guint32 fact;
  guint64 cells;
} SafeguardLiteral;

/* Literals that must all hold, ascending by fact; without any it always holds. A condition is the
 * set of all its prime implicants: the terms that make it true and from which nothing can be left
 * out. With all of them at hand a condition is true under every completion of what is unknown
 * exactly if one term is true of what is known.
 *
 * "At least 3 of 28" has 3276 prime implicants. A *counted* term stands for all of them: so many of
 * its literals and parts, which are terms themselves, must hold. What is said of counted terms
 * stands in safeguard-counted-private.h. */
typedef struct
{
  guint n_literals;
  guint count;       /* how many must hold. For a plain term, all literals */
  guint n_parts;     /* terms that follow the literals in the same block */
  guint size;        /* of the block, in bytes */
  guint64 signature; /* a bit for each fact, folded to 64: tells most terms apart at once */
  SafeguardLiteral literals[];
} SafeguardTerm;

/* Of @n_literals; the signature is worked out. */
SafeguardTerm *safeguard_term_new (const SafeguardLiteral *literals, guint n_literals);
SafeguardTerm *safeguard_term_copy (const SafeguardTerm *self);
/* The cells that the term leaves the fact; all of @full without a literal. */
guint64 safeguard_term_get_cells (const SafeguardTerm *self, guint fact, guint64 full);
gboolean safeguard_term_has_fact (const SafeguardTerm *self, guint fact);
/* Whether @self holds wherever @other does. */
gboolean safeguard_term_absorbs (const SafeguardTerm *self, const SafeguardTerm *other);
int safeguard_term_compare (gconstpointer a, gconstpointer b);
/* A condition that holds where the term does. (transfer full) */
SafeguardCondition *safeguard_term_to_condition (const SafeguardTerm *self,
                                                 const SafeguardPartition *partition);
/* "complex-needs present, score under 12"; "always" without literals. (transfer full) */
char *safeguard_term_get_text (const SafeguardTerm *self, const SafeguardPartition *partition);

typedef enum
{
  SAFEGUARD_TERM_KILLED,    /* some literal cannot hold */
  SAFEGUARD_TERM_OPEN,      /* it may hold or not */
  SAFEGUARD_TERM_SATISFIED, /* every literal holds */
} SafeguardTermState;

SafeguardTermState safeguard_term_count_state (const SafeguardTerm *self, const guint64 *domains);

static inline gboolean
safeguard_term_is_plain (const SafeguardTerm *self)
{
  return self->count == self->n_literals && self->n_parts == 0;
}

/* @domains: the cells that each fact may still be in. */
static inline SafeguardTermState
safeguard_term_get_state (const SafeguardTerm *self, const guint64 *domains)
{
  SafeguardTermState state = SAFEGUARD_TERM_SATISFIED;

  if (!safeguard_term_is_plain (self))
    return safeguard_term_count_state (self, domains);

  for (guint i = 0; i < self->n_literals; i++)
    {
      guint64 domain = domains[self->literals[i].fact];

      if ((domain & self->literals[i].cells) == 0)
        return SAFEGUARD_TERM_KILLED;
      if ((domain & ~self->literals[i].cells) != 0)
        state = SAFEGUARD_TERM_OPEN;
    }

  return state;
}

/* A set of terms, none of which absorbs another: (element-type SafeguardTerm), owned. */
typedef GPtrArray SafeguardTerms;

/* The part of SAFEGUARD_TERMS_BUDGET to spend before counting a condition instead. It allows about
 * 200 alternatives. */
#define SAFEGUARD_TERMS_SPREAD_BUDGET 40000

SafeguardTerms *safeguard_terms_new (void);
/* Takes @term. FALSE if the set is full or the budget spent. */
gboolean safeguard_terms_add (SafeguardTerms *self, SafeguardTerm *term, gint64 *budget);
/* Expands the set to all its prime implicants. Returns FALSE if there are too many. */
gboolean safeguard_terms_complete (SafeguardTerms *self,
                                   const SafeguardPartition *partition,
                                   gint64 *budget);
/* The prime implicants of both; takes neither. NULL if too large. */
SafeguardTerms *
safeguard_terms_and (const SafeguardTerms *a, const SafeguardTerms *b, gint64 *budget);
SafeguardTerms *safeguard_terms_or (const SafeguardTerms *a,
                                    const SafeguardTerms *b,
                                    const SafeguardPartition *partition,
                                    gint64 *budget);

/* All prime implicants of the condition, sorted; NULL if too large. */
SafeguardTerms *safeguard_terms_of_condition (const SafeguardCondition *condition,
                                              const SafeguardPartition *partition,
                                              gint64 *budget);
/* SATISFIED if a term is, KILLED if every term is, else OPEN. */
SafeguardTermState safeguard_terms_get_state (const SafeguardTerms *self, const guint64 *domains);
