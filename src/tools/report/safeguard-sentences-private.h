/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-figures-private.h"

/* Checks the figures in the sentences of a draft. A figure is reported only if no usual reading of
 * its sentence makes it right. */

/* A longer sentence is not checked. This keeps the time linear in the size of the draft. */
#define SAFEGUARD_SENTENCE_MAX_TOKENS 120
/* Separates the paragraphs in a table cell. */
#define SAFEGUARD_PARAGRAPH_SEPARATOR "\xe2\x80\xa9"

/* A paragraph, or the text of a table cell. */
typedef struct
{
  const char *text;
  SafeguardCellPlace at; /* only the file, for a paragraph */
  guint paragraph;       /* from 1, or 0 for a cell */
  guint n_tables_before;
} SafeguardPassage;

typedef struct
{
  const SafeguardPassage *passage;
  const char *check; /* "change", "direction", "share", "total", "percentages" or "repeated" */
  const char *figure, *sentence, *says;
} SafeguardSentenceFault;

/* Adds a SafeguardSentenceFault to @faults for each inconsistent figure in @passages. Returns the
 * number of sentences that have figures. The strings belong to @texts. */
guint safeguard_sentences_check (const GArray *passages,
                                 const GPtrArray *grids,
                                 GStringChunk *texts,
                                 GArray *faults);
/* (transfer full) */
char *safeguard_passage_describe_place (const SafeguardPassage *self);

/* --- a sentence */

typedef enum
{
  SAFEGUARD_PROSE_WORD, /* also punctuation, and numbers that are labels, such as "section 47" */
  SAFEGUARD_PROSE_YEAR,
  SAFEGUARD_PROSE_COUNT,
  SAFEGUARD_PROSE_MONEY,
  SAFEGUARD_PROSE_DURATION,
  SAFEGUARD_PROSE_PERCENT,
  SAFEGUARD_PROSE_POINTS,
} SafeguardProseTokenKind;

typedef struct
{
  SafeguardProseTokenKind kind;
  char word[24];           /* in lower case; "" for a figure or a year */
  const char *start, *end; /* in the passage, with any "about" or "nearly" */
  /* Of a figure: the true value is between @low and @high. A financial year has the value of the
   * year in which it ends. A calendar year may mean either of two, so its @high is 1 more. */
  double value, low, high;
  int decimals;
  int direction; /* 1 or -1 for a word such as "rose" or "fall" */
  int change; /* of a figure that is the size of a change: the index of that word, otherwise -1 */
  gboolean is_approximate, is_reported;
} SafeguardProseToken;

typedef struct
{
  const SafeguardPassage *passage;
  GStringChunk *texts;
  GArray *faults;
  gboolean follows_percentage; /* an earlier sentence of the passage has one */
  int n;
  SafeguardProseToken tokens[SAFEGUARD_SENTENCE_MAX_TOKENS];
} SafeguardSentence;

/* Reads the sentence at @text, and returns the rest. A following "This is..." or "Of these..." is
 * read as part of it. A sentence that is too long has no tokens. */
const char *safeguard_sentence_read (SafeguardSentence *self, const char *text);
/* Whether token @i exists and is one of @words, which are separated by "|". */
gboolean safeguard_sentence_is (const SafeguardSentence *self, int i, const char *words);
/* The first such token from @from and before @to, or -1. */
int safeguard_sentence_find (const SafeguardSentence *self, int from, int to, const char *words);
/* SAFEGUARD_PROSE_WORD if there is no token @i. */
SafeguardProseTokenKind safeguard_sentence_get_kind (const SafeguardSentence *self, int i);
/* Whether token @i is a figure, other than the size of a change. */
gboolean safeguard_sentence_is_value (const SafeguardSentence *self, int i);
/* Returns token @i as it was written. */
const char *safeguard_sentence_quote (const SafeguardSentence *self, int i);
const char *safeguard_sentence_format (const SafeguardSentence *self,
                                       double value,
                                       SafeguardProseTokenKind kind,
                                       int decimals);
/* Reports token @i, once: "The text says 171%, but " and then @format. */
void safeguard_sentence_report (SafeguardSentence *self,
                                int i,
                                const char *check,
                                const char *format,
                                ...) G_GNUC_PRINTF (4, 5);

/* Whether the figure can stand for a value between @low and @high. */
gboolean safeguard_prose_token_allows (const SafeguardProseToken *self, double low, double high);
/* Returns the figure as it is used in arithmetic. Readers take a count such as 1,200 to be exact.
 */
SafeguardProseToken safeguard_prose_token_as_operand (const SafeguardProseToken *self);
/* Whether the figure can be the size of the change between @start and @end, in either direction. */
gboolean safeguard_prose_token_is_change (const SafeguardProseToken *self,
                                          const SafeguardProseToken *start,
                                          const SafeguardProseToken *end);
/* Returns "the change from 267 to 457 is up 71.2%", in the unit of token @i. */
const char *safeguard_sentence_describe_change (const SafeguardSentence *self,
                                                int i,
                                                const SafeguardProseToken *from,
                                                const SafeguardProseToken *to);

/* --- the checks */

/* Returns whether the sentence gives the figures at both ends of a change. */
gboolean safeguard_sentence_check_changes (SafeguardSentence *self);
void safeguard_sentence_check_shares (SafeguardSentence *self);
void safeguard_sentence_check_totals (SafeguardSentence *self);

/* The figures for each measure and year, from the tables and from the sentences so far. */
typedef struct _SafeguardMeasures SafeguardMeasures;

SafeguardMeasures *safeguard_measures_new (const GPtrArray *grids, GStringChunk *texts);
void safeguard_measures_free (SafeguardMeasures *self);
G_DEFINE_AUTOPTR_CLEANUP_FUNC (SafeguardMeasures, safeguard_measures_free)
/* @has_both_ends: the result of safeguard_sentence_check_changes(). */
void safeguard_measures_check (SafeguardMeasures *self,
                               SafeguardSentence *sentence,
                               gboolean has_both_ends);
