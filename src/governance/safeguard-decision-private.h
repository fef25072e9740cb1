/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-actors-private.h"
#include "safeguard-explanation-private.h"
#include "safeguard-silences-private.h"
#include "safeguard-table-private.h"

/* Shared by quorums and votes: a table in which the first matching row decides, and the gaps that
 * apply if none does. */

typedef struct
{
  SafeguardVocabulary *vocabulary;
  char *section;                 /* "governance.votes.notify-serious-incident" */
  char *where;                   /* the path that gaps refer to */
  SafeguardDecisionTable *table; /* NULL if no included document has rows */
  GPtrArray *citations;          /* of each row, by its index: GListModel of SafeguardCitation */
  char *gap;                     /* a gap about the whole table, or NULL */
  SafeguardSilences *silences;
  const char *const *answers;
} SafeguardDecision;

/* @answers ends in NULL: what `then` may say, the rank of an answer being its index and one. The
 * section has the rows; @where is what gaps call it. Never NULL; complaints go to @log. Takes
 * @vocabulary. @size is the number of members that a fraction refers to, or 0. */
SafeguardDecision *safeguard_decision_compile (SafeguardLayers *layers,
                                               const char *section,
                                               const char *where,
                                               const char *const *answers,
                                               guint size,
                                               SafeguardVocabulary *vocabulary,
                                               const SafeguardGaps *gaps,
                                               SafeguardIssueLog *log);
/* How many of @size members make up @fraction, such as "half", rounded up. Returns -1 if @fraction
 * is not one. @words, which may be NULL, is set to the fraction in plain words. */
int safeguard_fraction_count (const char *fraction, guint size, const char **words);
void safeguard_decision_free (SafeguardDecision *self);
/* As safeguard_table_check(). @silent: "no row says what follows". */
void safeguard_decision_check (const SafeguardDecision *self,
                               SafeguardLayers *layers,
                               const char *silent,
                               SafeguardIssueLog *log);

/* The rank of the answer; 0 if the documents leave it open, -1 if facts that matter are not known.
 * @row, which may be NULL, gets the position of the row that decides, or SAFEGUARD_NO_ROW. */
#define SAFEGUARD_RANK_OPEN 0
#define SAFEGUARD_RANK_UNKNOWN (-1)
gint32
safeguard_decision_judge (const SafeguardDecision *self, const SafeguardFacts *facts, int *row);
/* Borrowed; of the row at that position. */
GListModel *safeguard_decision_get_citations (const SafeguardDecision *self, int row);
/* Adds each SafeguardGap that leaves @facts undecided. It can be about a row, the table or a case
 * that no row covers. @out owns them. */
void safeguard_decision_add_undecided (const SafeguardDecision *self,
                                       const SafeguardFacts *facts,
                                       const SafeguardGaps *gaps,
                                       GPtrArray *out);
