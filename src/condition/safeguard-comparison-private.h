/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-analysis-private.h"

/* Two tables of different policies, each over its own vocabulary, compared by what they decide. */

/* A row's outcome as readable text. Rows with equal text have the same outcome, whatever their ids
 * and ranks. @index is the row's own. (transfer full) */
typedef char *(*SafeguardRowAnswerFunc) (gconstpointer rules, guint index);
/* What the other policy calls a fact; borrowed. The id itself if it has no other name. */
typedef const char *(*SafeguardFactNameFunc) (gconstpointer rules, const char *id);

typedef struct
{
  const SafeguardDecisionTable *table; /* NULL: a policy without rows, which decides nothing */
  SafeguardRowAnswerFunc answer;
  gconstpointer rules;
} SafeguardComparedTable;

/* A set of cases that the two decide differently: those where each of @facts is as its condition
 * says. */
typedef struct
{
  char **facts;
  char **conditions;
  SafeguardCondition *when; /* the same over the joined vocabulary */
  SafeguardOutcome outcomes[2];
  char *answers[2]; /* NULL: no row prevails */
  int rows[2];      /* the index of a row that prevails, or SAFEGUARD_NO_ROW */
  /* They differ everywhere, but not always in this way: @answers are those of an example. */
  gboolean varies;
  SafeguardCountsIn counts_in; /* see SafeguardRegion; only that side has an answer */
} SafeguardTableDifference;

typedef struct _SafeguardJoinedVocabulary SafeguardJoinedVocabulary;

typedef struct
{
  GPtrArray *differences; /* (element-type SafeguardTableDifference): the fewest facts first */
  gboolean complete;      /* as of SafeguardRegions */
  SafeguardJoinedVocabulary *joined;
} SafeguardTableDifferences;

void safeguard_table_differences_free (SafeguardTableDifferences *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardTableDifferences, safeguard_table_differences_free)

/* Finds every fully known case that the two tables decide differently. A fact that only one uses
 * affects only that one. A fact with a different type in each becomes two, and the second is called
 * "ID (second)". @name, which may be NULL, maps the second table's facts to the first's names.
 * Returns NULL with SAFEGUARD_ERROR_CONDITION_TOO_LARGE. */
SafeguardTableDifferences *safeguard_tables_compare (const SafeguardComparedTable *first,
                                                     const SafeguardComparedTable *second,
                                                     SafeguardFactNameFunc name,
                                                     gconstpointer name_rules,
                                                     GError **error);

/* One vocabulary for both; refcounted. */
struct _SafeguardJoinedVocabulary
{
  SafeguardVocabulary *vocabulary;
  SafeguardVocabulary *own[2]; /* NULL: a policy without rules */
  guint *facts[2];             /* maps each side's facts to the joined ones */
  guint8 **values[2];          /* the same for the values of each choice */
  guint n_facts[2];
};

/* Joins two vocabularies, either of which may be NULL. Returns NULL with
 * SAFEGUARD_ERROR_CONDITION_TOO_LARGE if a joined choice has more than 64 values.
 * (transfer full) */
SafeguardJoinedVocabulary *safeguard_vocabularies_join (SafeguardVocabulary *first,
                                                        SafeguardVocabulary *second,
                                                        SafeguardFactNameFunc name,
                                                        gconstpointer name_rules,
                                                        GError **error);
SafeguardJoinedVocabulary *safeguard_joined_vocabulary_ref (SafeguardJoinedVocabulary *self);
void safeguard_joined_vocabulary_unref (SafeguardJoinedVocabulary *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardJoinedVocabulary, safeguard_joined_vocabulary_unref)
/* Merges each side's facts, either of which may be NULL. The first wins a conflict. Returns NULL if
 * one uses a vocabulary that was not joined. (transfer full) */
SafeguardFacts *safeguard_joined_vocabulary_join_facts (const SafeguardJoinedVocabulary *self,
                                                        const SafeguardFacts *first,
                                                        const SafeguardFacts *second);
/* Whether a difference's whole condition is known to be true. */
gboolean safeguard_condition_is_met (const SafeguardCondition *self, const SafeguardFacts *facts);
/* @condition of one of the two (0 or 1), over the joined vocabulary. (transfer full) */
SafeguardCondition *safeguard_joined_vocabulary_translate (const SafeguardJoinedVocabulary *self,
                                                           guint side,
                                                           const SafeguardCondition *condition);
