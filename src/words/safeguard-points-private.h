/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-lexicon-private.h"
#include "safeguard-words-news-private.h"

/* The learned part of the reader. learn/README.md explains how the points are made.
 *
 * In all these functions, @found is what safeguard_words_find() returned for @words. */

/* See older/README.md. */
#ifndef SAFEGUARD_IS_OLDER_READER
#define SAFEGUARD_IS_OLDER_READER 0
#endif

/* The words from @from up to, but not including, @to. */
typedef struct
{
  guint from, to;
} SafeguardSpan;

/* --- signs */

/* The signs of some of the words of a text. */
typedef struct
{
  GArray *keys; /* of guint32, sorted and unique: the number of a sign, or the key of a pair */
  guint n_words;
} SafeguardSigns;

/* Returns the sentence that begins at the word @from. */
SafeguardSpan safeguard_words_get_sentence (const SafeguardWords *words, guint from);
SafeguardSigns
safeguard_words_list_signs (const SafeguardWords *words, const GArray *found, SafeguardSpan span);
/* Lists the signs for an open case. Topics and endings help to tell new harm from known harm. */
SafeguardSigns safeguard_words_list_news_signs (const SafeguardWords *words,
                                                const GArray *found,
                                                SafeguardSpan span);
/* Lists the signs of the words shortly before and after @span. */
SafeguardSigns safeguard_words_list_signs_around (const SafeguardWords *words,
                                                  const GArray *found,
                                                  SafeguardSpan span);
/* Returns the percentage by which the points of the signs are multiplied. It falls as the text gets
 * longer, so that long and short texts can be compared with the same limits. */
int safeguard_signs_get_scale (const SafeguardSigns *signs);

/* --- points */

/* Ten points multiply the odds by e. At 0 the odds are even. */
typedef struct
{
  int of[SAFEGUARD_N_COLUMNS];
} SafeguardPoints;

SafeguardPoints
safeguard_words_weigh (const SafeguardWords *words, const GArray *found, SafeguardSpan span);
/* Use this for the two columns about open cases. Their points are half the size of the others. */
SafeguardPoints
safeguard_words_weigh_news (const SafeguardWords *words, const GArray *found, SafeguardSpan span);
/* Weighs the words shortly before and after @span. */
SafeguardPoints
safeguard_words_weigh_around (const SafeguardWords *words, const GArray *found, SafeguardSpan span);
/* Returns the points of one word and its classes. */
int safeguard_words_weigh_word (const SafeguardWords *words, guint at, SafeguardColumn column);

/* --- triage */

/* The columns up to SAFEGUARD_COLUMN_DANGER each stand for a response. */
#define SAFEGUARD_N_RESPONSES (SAFEGUARD_COLUMN_DANGER + 1)

typedef struct
{
  SafeguardLeadsTo level;
  gboolean may_be_harm; /* the note falls just short of a referral */
  gboolean is_phrase;   /* the frames account for nearly all of the text */
  /* How far the note is above the limit for each response, and the words that scored this. */
  int score[SAFEGUARD_N_RESPONSES];
  SafeguardSpan source[SAFEGUARD_N_RESPONSES];
  /* Of SafeguardFound: what single sentences state when they are read alone, each meaning once. */
  GArray *in_sentences;
} SafeguardTriage;

void
safeguard_triage_init (SafeguardTriage *self, const SafeguardWords *words, const GArray *found);
void safeguard_triage_clear (SafeguardTriage *self);
/* Corrects @self and @found for a note that is only about a child's carer or an absence from
 * school. Returns the words for an absence that is not in @found, or NULL. (transfer full) */
char *safeguard_triage_limit_routine (SafeguardTriage *self, const char *text, GArray *found);
/* Returns whether the note is urgent enough for a frame to state @meaning. */
gboolean safeguard_triage_supports (const SafeguardTriage *self, const SafeguardMeaning *meaning);
/* Returns the highest response that a stated frame leads to. */
SafeguardLeadsTo safeguard_found_get_highest (const GArray *found);
gboolean safeguard_found_has_current_danger (const GArray *found);
gboolean safeguard_found_states_death (const GArray *found);

/* --- traits */

void safeguard_words_get_traits (const SafeguardWords *words,
                                 const GArray *found,
                                 const SafeguardTriage *triage,
                                 SafeguardNoteTraits *traits);

/* --- open cases */

SafeguardNoteNews safeguard_words_find_news (const SafeguardWords *words,
                                             const GArray *found,
                                             const SafeguardTriage *triage,
                                             const SafeguardNoteTraits *traits,
                                             gboolean is_field);
/* As safeguard_words_read_case_note(), for any other text field. There, a few words such as
 * "Neglect strategy" are not taken to be about a child. */
GPtrArray *
safeguard_words_read_field (const char *text, SafeguardNoteTraits *traits, SafeguardNoteNews *news);

/* --- quoting */

/* (transfer full): the words of @runs as they were typed. Long gaps are left out. */
char *safeguard_words_quote (const SafeguardWords *words, const SafeguardRuns *runs);
/* (transfer full): the first few words of @span. */
char *safeguard_words_quote_opening (const SafeguardWords *words, SafeguardSpan span);
/* (transfer full): the words of @span with the most points in @column, in the order of the text:
 * "told, secret, uncle". The string is empty if no word has any. */
char *safeguard_words_quote_key_words (const SafeguardWords *words,
                                       SafeguardSpan span,
                                       SafeguardColumn column);
