/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Reads the words, dates, numbers and marks in a cell. @list names a list in lists/words.txt. */
#pragma once

#include "safeguard-year-records-private.h"

/* The lines of the files in lists/; each ends in NULL. */
extern const char *const safeguard_office_words_list[];
extern const char *const safeguard_office_headings_list[];
extern const char *const safeguard_office_labels_list[];
extern const char *const safeguard_office_meanings_list[];

/* --- words */

/* Returns the text in lower case, with single spaces, "and" for "&", and no punctuation. (transfer
 * full) */
char *safeguard_office_fold (const char *text);
/* The same into @folded, which needs SAFEGUARD_FOLDED_SIZE() bytes for a text of that length. */
#define SAFEGUARD_FOLDED_SIZE(length) (4 * (length) + 1)
void safeguard_office_fold_into (const char *text, char *folded);

/* A run of letters or of digits. */
typedef struct
{
  char word[16]; /* folded, and cut short if necessary */
  guint start, end;
  guint number, digits; /* a word has no digits */
  char mark;            /* the last punctuation since the token before it */
  gboolean is_spaced;   /* there is a space since the previous token */
  guint sentence;
} SafeguardToken;

/* Returns an array of SafeguardToken, followed by a zeroed one. (transfer full) */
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

/* The length in tokens of the list's longest phrase that starts at @at, or 0. */
guint safeguard_office_match (const char *list, const SafeguardToken *at);
/* Whether the whole text is a phrase of the list. */
gboolean safeguard_office_says (const char *list, const char *text);
/* Whether the text starts with one. */
gboolean safeguard_office_begins (const char *list, const char *text);
/* Whether the text contains one. */
gboolean safeguard_office_mentions (const char *list, const char *text);

/* --- days */

/* A workbook's date cell also has a text, for keys and remarks. That text is not parsed. Instead,
 * @held maps its address to the date. */
void safeguard_office_hold_day (GHashTable *held, const char *text, SafeguardDayNumber day);
/* Returns 0 for any other text. @held may be NULL. */
SafeguardDayNumber safeguard_office_get_held_day (GHashTable *held, const char *text);

/* The context for reading a date. */
typedef struct
{
  gboolean month_first;
  guint year;               /* of the records, from April */
  SafeguardDayNumber after; /* when the matter was raised; 0: not known */
  const GArray *meetings;   /* the days on which its group meets, in order; may be NULL */
  GHashTable *held;         /* of its sheet; may be NULL */
} SafeguardDayContext;

/* A date, month or quarter found among tokens. Missing parts are 0. */
typedef struct
{
  guint n_tokens;
  guint year, month, day, quarter;
  guint two_digits; /* the 25 of "Dec 25" */
  guint proves;     /* 1 if the day must come first, 2 if the month must */
} SafeguardTypedDay;

/* Whether one begins at @tokens[@i]. */
gboolean safeguard_office_spot_day (const SafeguardToken *tokens,
                                    guint i,
                                    gboolean month_first,
                                    SafeguardTypedDay *out);
/* The intended date, or 0 if it does not exist. @other gets an alternative reading, and may be
 * NULL. */
SafeguardDayNumber safeguard_office_settle_day (const SafeguardTypedDay *typed,
                                                const SafeguardDayContext *context,
                                                SafeguardDayNumber *other);
/* The day of a cell; 0 if it has none. */
SafeguardDayNumber safeguard_office_read_day (const char *text,
                                              const SafeguardDayContext *context,
                                              SafeguardDayNumber *other);
/* The first date in a text that has a day and a month. If @list is not NULL, it must follow one of
 * its phrases, and a month with a year is then enough. */
SafeguardDayNumber
safeguard_office_find_day (const char *text, const char *list, const SafeguardDayContext *context);
/* Whether it is short and names a day, a month or a quarter. */
gboolean safeguard_office_is_day (GHashTable *held, const char *text);
/* Returns 2025 for "2025-26", "2025/2026" or "25/26", or 0 if there is no year. */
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

/* Whether a note closes its item, and on which @day. "Chased 3/3/26" does not. @also names a list
 * of more closing words, or is NULL. */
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

/* --- numbers. A `read` function accounts for the whole cell, so "45O" and "1 090" have no value.
 */

/* Reads the digits at @at, as in "1,234.5" or "19,5". Returns their end. @number may be NULL. */
const char *safeguard_office_scan_number (const char *at, double *number);
/* Finds up to @most runs of digits, whatever is around them. Never use one as a figure. */
guint safeguard_office_find_numbers (const char *text, double *numbers, guint most);
/* Reads "1,090", "84%", "RED 12", "12 children (3 online)", or the 14 of "14 of 15". */
gboolean safeguard_office_read_number (const char *text, double *number);
/* Reads "20 / 6 / 4". Returns how many numbers there are, or 0 if there are more than @most. */
guint safeguard_office_read_numbers (const char *text, double *numbers, guint most);
/* Reads "14 of 15" or "14/15". */
gboolean safeguard_office_read_part (const char *text, double *part, double *whole);
/* Whether the number at @digits has a comma that can mean nothing, as "1,0900" has. */
gboolean safeguard_office_has_stray_comma (const char *digits);
/* Whether the first number is like "1,09", which may have a decimal comma or a missing digit. */
gboolean safeguard_office_has_unclear_comma (const char *text);
/* Whether it is like "1.090", in which the point may separate thousands. */
gboolean safeguard_office_has_unclear_point (const char *text);
/* Whether it is a number with at most a sign, a currency, "<" or "%". */
gboolean safeguard_office_is_number (const char *text);
/* Reads "1,200", "(£300)" or "12.5k". Returns FALSE if @text is not one amount in pounds. */
gboolean safeguard_office_read_pounds (const char *text, double *pounds);
/* £10 billion. A smaller amount in every cell of an office still adds up within 64 bits. */
constexpr gint64 SAFEGUARD_OFFICE_MAX_PENCE = 1000000000000;
/* The same as safeguard_office_read_pounds(), to the nearest penny and below that limit. */
gboolean safeguard_office_read_pence (const char *text, gint64 *pence);
/* Each returns NOT_COUNTED if the number is missing, negative or not whole. */
int safeguard_office_to_count (double number);
int safeguard_office_read_count (const char *text);
/* The same for a stage or a score, which can have a letter, as in "L2", "2nd", "2a" or "12 H". */
int safeguard_office_read_rank (const char *text);
/* The length of a leading reference such as "A01", "12" or "QA-25/3", or 0. */
gsize safeguard_office_measure_ref (const char *text);
/* Reads a number from 1 to 10, or a usual word as 1 to 5, or returns NOT_COUNTED. @scale is
 * "likelihood" or "impact". */
int safeguard_office_read_scale (const char *scale, const char *text);
/* "4 x 3", "L4 x I3 = 12" */
gboolean safeguard_office_read_product (const char *text, int *first, int *second);

/* These extend SafeguardYearPresence. */
#define SAFEGUARD_MARK_NO_MEMBER (-1)
#define SAFEGUARD_MARK_UNKNOWN (-2)
int safeguard_office_read_mark (const char *text);
/* Returns a purpose such as "Decision" for "to agree", or NULL. */
const char *safeguard_office_read_purpose (const char *text);
