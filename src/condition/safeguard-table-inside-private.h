/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-table-private.h"
#include "safeguard-terms-private.h"

/* The inside of a table, for the files that explain it. Everyone else uses
 * safeguard-table-private.h. */

/* What a row asks, as terms. Without a gap @sure and @maybe are one set. With one, @sure holds
 * where every reading does and @maybe where any does. */
typedef struct
{
  SafeguardTerms *sure;
  SafeguardTerms *maybe;
  SafeguardTerms **readings; /* as many as the row has, and the own condition beside a gap */
  guint n_readings;
} SafeguardRowTerms;

/* Up to so many words of terms the loops are unrolled. */
#define SAFEGUARD_ENGINE_DIRECT_WORDS 4

/* For each state of a group of flags, four or eight of them, the terms that they decide: n_words
 * words each. */
typedef struct
{
  guint64 *relevant; /* a word for each word of flags: those that decide a term */
  guint64 *terms;    /* [flag word][group][state][term word] */
} SafeguardFlagTables;

/* A flag that a term asks for. */
typedef struct
{
  guint word;
  guint64 flag; /* its bit in that word */
  guint64 term; /* the bit of the term, in the one word that there is */
  gboolean present;
} SafeguardFlagLiteral;

/* A number or choice that the table asks. */
typedef struct
{
  guint slot;
  SafeguardFactRange range;
  guint n_cuts;
  gint64 *cuts;    /* NULL for a choice, whose cells are its values */
  guint64 *killed; /* [cell][term word] */
  guint64 *open;   /* [term word]: the terms left open if it is unknown */
} SafeguardValueTables;

typedef struct
{
  guint fact;
  guint slot;
  gboolean is_flag;
} SafeguardAskedFact;

/* A row whose terms are counted. One that only counts flags does so a word at a time. */
typedef struct
{
  guint row;
  guint count;
  guint n_flags;
  guint64 *flags; /* the words of those that are to be present, then to be absent; or NULL */
} SafeguardCountedRow;

/* The terms of all rows, one bit each, in the order of the rows: first what may fire (`maybe`),
 * then, for rows with a gap alone, what surely does. */
typedef struct
{
  guint n_flag_words;
  guint n_known_words;
  guint n_words; /* of a set of terms */
  guint step;    /* flags in a group */
  guint n_terms;
  guint n_maybe;   /* terms of the first part */
  gboolean direct; /* term n is row n */
  gboolean has_gaps;
  guint64 *real;   /* excludes the placeholders for rows with no terms */
  guint32 *row_of; /* per term */
  guint32 *end_of; /* per term: the first term of the next row */
  guint64 *gapped; /* rows with a gap */
  GArray *counted; /* of SafeguardCountedRow: judged one by one */
  GArray *asked;   /* of SafeguardAskedFact, for counted rows that use more than flags */
  guint cost;      /* of judging the table by sets of cells */
  GArray *few;     /* of SafeguardFlagLiteral, in place of the three tables; or NULL */
  SafeguardFlagTables absent;
  SafeguardFlagTables present;
  SafeguardFlagTables unknown;
  guint n_values;
  SafeguardValueTables *values;
  gsize is_filled;
} SafeguardEngine;

struct _SafeguardDecisionTable
{
  gint64 spread; /* see safeguard_table_new_within() */
  SafeguardVocabulary *vocabulary;
  SafeguardPick pick;
  guint n_rows;
  guint n_row_words;
  SafeguardTableRow *rows; /* in the order of precedence */
  SafeguardRowTerms *terms;
  SafeguardPartition *partition;
  GArray *ranks;
  guint8 *used; /* for each fact, whether a row mentions it */
  SafeguardEngine engine;
  gsize alike; /* worked out when somebody first asks: see safeguard-alike.c */
};

/* Counts the terms. */
void safeguard_engine_build (SafeguardDecisionTable *table);
/* Fills in the sets of bits, unless that has been done. A pack's tables wait until they are first
 * matched, because most of an area's tables are never used. */
void safeguard_engine_fill (const SafeguardDecisionTable *table);
void safeguard_engine_clear (SafeguardEngine *engine);

/* The terms of every row, cut by @partition, which may be finer than the table's own. NULL with
 * SAFEGUARD_ERROR_CONDITION_TOO_LARGE at the row. */
SafeguardRowTerms *safeguard_row_terms_new (const SafeguardTableRow *rows,
                                            guint n_rows,
                                            const SafeguardPartition *partition,
                                            gint64 spread,
                                            gint64 *work,
                                            GError **error);
/* Like safeguard_table_new(), with other limits. A condition is expanded if that takes no more work
 * than @spread, and is otherwise counted. One that cannot be counted is expanded within @work,
 * which all rows share. */
SafeguardDecisionTable *safeguard_table_new_within (SafeguardVocabulary *vocabulary,
                                                    SafeguardPick pick,
                                                    const SafeguardTableRow *rows,
                                                    guint n_rows,
                                                    gint64 spread,
                                                    gint64 *work,
                                                    GError **error);
void safeguard_row_terms_free (SafeguardRowTerms *terms, guint n_rows);
gboolean safeguard_row_cut (const SafeguardTableRow *row, SafeguardPartition *partition);

/* Fills in the outcome, the winner and the first rows from the three sets of rows. */
void safeguard_table_conclude (const SafeguardDecisionTable *self, SafeguardMatch *match);
/* As safeguard_table_match(), of the cells that each fact may be in, by @terms. */
void safeguard_table_judge (const SafeguardDecisionTable *self,
                            const SafeguardRowTerms *terms,
                            const guint64 *domains,
                            SafeguardMatch *match);
SafeguardRowState safeguard_row_terms_get_state (const SafeguardRowTerms *terms,
                                                 const guint64 *domains);
/* Whether the verdict is the same whatever the unknown facts are. */
gboolean safeguard_table_is_settled (const SafeguardDecisionTable *self,
                                     const SafeguardMatch *match);

/* What two cases must share to be decided alike. */
typedef struct
{
  SafeguardOutcome outcome;
  gboolean has_winner;
  gint32 rank; /* of the winner */
  gint32 top;  /* of the first disputed row, where the outcome is disputed */
} SafeguardVerdict;

SafeguardVerdict safeguard_table_get_verdict (const SafeguardDecisionTable *self,
                                              const SafeguardMatch *match);
gboolean safeguard_verdict_equal (const SafeguardVerdict *a, const SafeguardVerdict *b);

static inline SafeguardMatch *
safeguard_table_new_match (const SafeguardDecisionTable *self)
{
  return g_malloc0 (safeguard_table_get_match_size (self));
}

#define SAFEGUARD_ROW_WORD(position) ((position) / 64)
#define SAFEGUARD_ROW_BIT(position) (G_GUINT64_CONSTANT (1) << ((position) % 64))
