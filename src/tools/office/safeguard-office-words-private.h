/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-year-records-private.h"

/* What one cell of an office's files says: words, days, numbers and marks. A @list is one of
 * lists/words.txt. */

/* The lines of the files in lists/; each ends in NULL. */
extern const char *const safeguard_office_words_list[];
extern const char *const safeguard_office_headings_list[];
extern const char *const safeguard_office_labels_list[];
extern const char *const safeguard_office_meanings_list[];

/* --- words */

/* Small letters, one blank between words, "and" for "&", no punctuation. (transfer full) */
char *safeguard_office_fold (const char *text);
/* The same into @folded, which needs SAFEGUARD_FOLDED_SIZE() bytes for a text of that length. */
#define SAFEGUARD_FOLDED_SIZE(length) (4 * (length) + 1)
void safeguard_office_fold_into (const char *text, char *folded);

/* A run of letters or of digits. */
typedef struct
{
  char word[16]; /* folded; the beginning of a longer one */
  guint start, end;
  guint number, digits; /* no digits: it is a word */
  char mark;            /* the last punctuation since the token before it */
  gboolean is_spaced;   /* a blank stands since then */
  guint sentence;
} SafeguardToken;

/* Of SafeguardToken, with one that is cleared behind the last. (transfer full) */
GArray *safeguard_office_split (const char *text);

/* The same tokens, for code that runs for every cell. A short text needs no allocation. */
typedef struct
{
  SafeguardToken *data;
  guint len;
  SafeguardToken few[16];
} SafeguardTokens;

void safeguard_office_split_into (const char *text, SafeguardTokens *tokens);
void safeguard_tokens_clear (SafeguardTokens *tokens);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (SafeguardTokens, safeguard_tokens_clear)

/* Of how many tokens the longest phrase of the list is that begins at @at; 0: none does. */
guint safeguard_office_match (const char *list, const SafeguardToken *at);
/* Whether the whole text is a phrase of the list, ... */
gboolean safeguard_office_says (const char *list, const char *text);
/* ... begins with one, ... */
gboolean safeguard_office_begins (const char *list, const char *text);
/* ... or has one. */
gboolean safeguard_office_mentions (const char *list, const char *text);

/* --- days */

/* A cell that a workbook holds as a day has a text too, for keys and remarks. Its day is not read
 * from that: a table, @held, has it by the address of the text. */
void safeguard_office_hold_day (GHashTable *held, const char *text, SafeguardDayNumber day);
/* 0 of any other text. @held may be NULL. */
SafeguardDayNumber safeguard_office_get_held_day (GHashTable *held, const char *text);

/* What is known when a day is read. */
typedef struct
{
  gboolean month_first;
  guint year;               /* of the records, from April */
  SafeguardDayNumber after; /* when the matter was raised; 0: not known */
  const GArray *meetings;   /* the days on which its group meets, in order; may be NULL */
  GHashTable *held;         /* of its sheet; may be NULL */
} SafeguardDayContext;

/* A day, a month or a quarter as it stands among tokens; what it does not say is 0. */
typedef struct
{
  guint n_tokens;
  guint year, month, day, quarter;
  guint two_digits; /* the 25 of "Dec 25" */
  guint proves;     /* 1: the day comes first in its numbers; 2: the month does */
} SafeguardTypedDay;

/* Whether one begins at @tokens[@i]. */
gboolean safeguard_office_spot_day (const SafeguardToken *tokens,
                                    guint i,
                                    gboolean month_first,
                                    SafeguardTypedDay *out);
/* The day that is meant; 0 if there is none such. @other, which may be NULL, gets another reading.
 */
SafeguardDayNumber safeguard_office_settle_day (const SafeguardTypedDay *typed,
                                                const SafeguardDayContext *context,
                                                SafeguardDayNumber *other);
/* The day of a cell; 0 if it has none. */
SafeguardDayNumber safeguard_office_read_day (const char *text,
                                              const SafeguardDayContext *context,
                                              SafeguardDayNumber *other);
/* The first day in a text of which day and month are given, behind a phrase of @list if that is not
 * NULL. */
SafeguardDayNumber
safeguard_office_find_day (const char *text, const char *list, const SafeguardDayContext *context);
/* Whether it is short and names a day, a month or a quarter. */
gboolean safeguard_office_is_day (GHashTable *held, const char *text);
/* 2025 of "2025-26", "2025/2026" or "25/26"; 0 if it has none. */
guint safeguard_office_find_year (const char *text);
/* "Q3 2025/26", "Oct-Dec 25", or a day in it. The year is 0 where it is not said. */
gboolean safeguard_office_read_quarter (const char *text,
                                        const SafeguardDayContext *context,
                                        SafeguardQuarter *out);

/* --- values */

typedef enum
{
  SAFEGUARD_ENDING_NONE,
  SAFEGUARD_ENDING_DONE,
  SAFEGUARD_ENDING_DROPPED,
} SafeguardEnding;

/* What a note says of the end of its matter, and of its @day. "Chased 3/3/26" is no end. @also is a
 * list of more words that end it, or NULL. */
SafeguardEnding safeguard_office_read_ending (const char *text,
                                              const char *also,
                                              const SafeguardDayContext *context,
                                              SafeguardDayNumber *day);

typedef enum
{
  SAFEGUARD_DECISION_UNKNOWN,
  SAFEGUARD_DECISION_AWAITED,
  SAFEGUARD_DECISION_NO_REVIEW,
  SAFEGUARD_DECISION_OTHER_REVIEW, /* such as a learning review or a national review */
  SAFEGUARD_DECISION_LOCAL_REVIEW,
} SafeguardReviewDecision;

/* What a text says will follow a rapid review. */
SafeguardReviewDecision safeguard_office_read_review_decision (const char *text);

/* The first numbers of a text, @most at most: 12 of "RED 12"; 20, 6 and 4 of "20 / 6 / 4". */
guint safeguard_office_read_numbers (const char *text, double *numbers, guint most);
/* Whether it is a number with at most a sign, a currency, "<" or "%". */
gboolean safeguard_office_is_number (const char *text);
/* The first number; NOT_COUNTED if there is none, or it is no whole one from 0. */
int safeguard_office_read_count (const char *text);
/* "A01", "12", "QA-25/3": how long the reference is with which a text begins; 0: it has none. */
gsize safeguard_office_measure_ref (const char *text);
/* 1 to 5 of a number or of a usual word; @scale is "likelihood" or "impact". Or NOT_COUNTED. */
int safeguard_office_read_scale (const char *scale, const char *text);
/* "4 x 3", "L4 x I3 = 12" */
gboolean safeguard_office_read_product (const char *text, int *first, int *second);

/* Beside the values of SafeguardYearPresence. */
#define SAFEGUARD_MARK_NO_MEMBER (-1)
#define SAFEGUARD_MARK_UNKNOWN (-2)
int safeguard_office_read_mark (const char *text);
/* "Decision" of "to agree", and the like; NULL if it is none of them. */
const char *safeguard_office_read_purpose (const char *text);
