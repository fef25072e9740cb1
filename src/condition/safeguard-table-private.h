/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-condition-private.h"
#include "safeguard-facts-private.h"

#include <safeguard/safeguard.h>

/* A decision table, compiled: rows, each with a condition, and how to pick among those that fire.
 * Immutable and shared between threads; nothing is allocated after its first match.
 *
 * Evaluation is exact and three-valued. A row is *yes* if it fires however the unknown facts turn
 * out, *no* if it cannot fire, and otherwise open. */
typedef struct _SafeguardDecisionTable SafeguardDecisionTable;

typedef enum
{
  SAFEGUARD_PICK_HIGHEST, /* the row of highest rank */
  SAFEGUARD_PICK_FIRST,   /* the first row */
  SAFEGUARD_PICK_ONLY,    /* one row may fire; two are a conflict in the document */
} SafeguardPick;

#define SAFEGUARD_NO_ROW (-1)
/* A row's condition may have that many alternatives (prime implicants). */
#define SAFEGUARD_ROW_MAX_TERMS 4096
#define SAFEGUARD_TABLE_MAX_TERMS 8192
#define SAFEGUARD_TABLE_MAX_ROWS 4096

/* One way to read a row's condition. */
typedef struct
{
  const char *id;
  SafeguardCondition *condition;
} SafeguardTableReading;

/* @rank is the outcome: rows of equal rank lead to the same answer (the level; a room that picks
 * the first gives each different answer a number). @index is the caller's own.
 *
 * Without a @gap the row's own condition binds, and readings are only shown. With one the document
 * leaves open which reading holds, and nothing binds: the row is yes if it is under every reading,
 * no if it is under none, and disputed where they differ. A condition beside a gap counts as a
 * reading too. @node, which may be NULL, is where complaints point. */
typedef struct
{
  const char *id;
  gint32 rank;
  guint index;
  SafeguardCondition *condition; /* may be NULL beside a gap */
  const SafeguardTableReading *readings;
  guint n_readings;
  const char *gap;
  const SafeguardNode *node;
} SafeguardTableRow;

/* Copies the rows and texts, and references the conditions. Nodes are needed only during the call.
 * Returns NULL with SAFEGUARD_ERROR_CONDITION_TOO_LARGE at the row concerned. */
SafeguardDecisionTable *safeguard_table_new (SafeguardVocabulary *vocabulary,
                                             SafeguardPick pick,
                                             const SafeguardTableRow *rows,
                                             guint n_rows,
                                             GError **error);
/* The same for a pack's rows. Errors go in @log, and all tables that use it share one work
 * budget. */
SafeguardDecisionTable *safeguard_table_compile (SafeguardVocabulary *vocabulary,
                                                 SafeguardPick pick,
                                                 const SafeguardTableRow *rows,
                                                 guint n_rows,
                                                 SafeguardIssueLog *log);
/* The table of one row whose condition is the `when` of @rule; NULL, with the complaint in @log, if
 * there is none that can be read. */
SafeguardDecisionTable *safeguard_table_compile_when (SafeguardVocabulary *vocabulary,
                                                      const SafeguardNode *rule,
                                                      SafeguardIssueLog *log);
/* The same for a condition on its own, which may be NULL. */
SafeguardDecisionTable *safeguard_table_compile_condition (SafeguardVocabulary *vocabulary,
                                                           const SafeguardNode *node,
                                                           SafeguardIssueLog *log);
/* Whether the facts meet any row for certain. */
gboolean safeguard_table_is_met (const SafeguardDecisionTable *self, const SafeguardFacts *facts);
/* A quick test for a caller with many tables. If this is not 0, the table can be met only if it
 * shares a bit with safeguard_facts_fold_present(). */
guint64 safeguard_table_fold_needed (const SafeguardDecisionTable *self);
void safeguard_table_free (SafeguardDecisionTable *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardDecisionTable, safeguard_table_free)

/* Reads `when`, `readings: [{id, when, cite?}]`, `gap` and `plain` of a row in a pack into @row,
 * whose id, rank and index are the caller's to fill in. FALSE, with the complaint in @log, if they
 * are not right. safeguard_table_row_clear() frees what it filled in. */
gboolean safeguard_table_row_read (SafeguardTableRow *row,
                                   const SafeguardVocabulary *vocabulary,
                                   const SafeguardNode *node,
                                   SafeguardIssueLog *log);
void safeguard_table_row_clear (SafeguardTableRow *row);

SafeguardVocabulary *safeguard_table_get_vocabulary (const SafeguardDecisionTable *self);
SafeguardPick safeguard_table_get_pick (const SafeguardDecisionTable *self);
guint safeguard_decision_table_get_n_rows (const SafeguardDecisionTable *self);
/* @position counts in the order of precedence: by rank, highest first, where the highest is picked,
 * else as declared. Every position below is that one. Borrowed; @node is NULL. */
const SafeguardTableRow *safeguard_table_get_row (const SafeguardDecisionTable *self,
                                                  guint position);
/* The position of the row with that id, or SAFEGUARD_NO_ROW. */
int safeguard_table_find (const SafeguardDecisionTable *self, const char *id);
/* The different ranks, highest first. Borrowed. */
const gint32 *safeguard_table_get_ranks (const SafeguardDecisionTable *self, guint *n_ranks);
/* Whether any row's condition (or reading) mentions the fact. */
gboolean safeguard_table_uses (const SafeguardDecisionTable *self, guint fact);

/* The result of one evaluation, in storage of the caller's:
 *   SafeguardMatch *match = g_alloca (safeguard_table_get_match_size (table));
 * Plain data: it may be copied with memcpy() and kept. */
typedef struct
{
  SafeguardOutcome outcome;
  /* The row that prevails, or SAFEGUARD_NO_ROW. Where the highest is picked it is the highest row
   * that is yes, whatever else is possible; elsewhere it is set only if the outcome is decided, or
   * disputed with a row that would prevail if the dispute fell away. */
  gint32 winner;
  gint32 possible; /* the first row that is not no, or SAFEGUARD_NO_ROW */
  gint32 disputed; /* the first disputed row, or SAFEGUARD_NO_ROW */
  guint32 n_words; /* of each set */
  guint64 bits[];  /* three sets of rows: yes, not no, disputed; then scratch */
} SafeguardMatch;

gsize safeguard_table_get_match_size (const SafeguardDecisionTable *self);
/* @facts must be over the vocabulary of the table. */
void safeguard_table_match (const SafeguardDecisionTable *self,
                            const SafeguardFacts *facts,
                            SafeguardMatch *match);
/* As match, of a packed image; see safeguard_facts_peek_words(). */
void safeguard_table_match_words (const SafeguardDecisionTable *self,
                                  const guint64 *words,
                                  SafeguardMatch *match);

static inline const guint64 *
safeguard_match_get_yes (const SafeguardMatch *match)
{
  return match->bits;
}

static inline const guint64 *
safeguard_match_get_possible (const SafeguardMatch *match)
{
  return match->bits + match->n_words;
}

static inline const guint64 *
safeguard_match_get_disputed (const SafeguardMatch *match)
{
  return match->bits + 2 * match->n_words;
}

SafeguardRowState safeguard_match_get_state (const SafeguardMatch *match, guint position);

/* Many cases in one call. @images are packed images, one after the other. One result a case; @yes,
 * if not NULL, gets the set of rows that are yes, (n_rows + 63) / 64 words a case. */
typedef struct
{
  gint32 rank;     /* of the winner; 0 without one */
  gint16 winner;   /* position, or SAFEGUARD_NO_ROW */
  gint16 possible; /* position, or SAFEGUARD_NO_ROW */
  guint32 outcome;
} SafeguardBatchResult;

void safeguard_table_match_batch (const SafeguardDecisionTable *self,
                                  const guint64 *images,
                                  gsize n_cases,
                                  SafeguardBatchResult *results,
                                  guint64 *yes);
