/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-office-private.h"

/* safeguard-office-doubts.c */

/* The value in a line "row SUBJECT = VALUE", and its words for people. The list "row-answer" has
 * every value. A choice with no label is not offered. */
typedef struct
{
  const char *value, *label;
} SafeguardOfficeChoice;

typedef struct
{
  const char *kind; /* of the tables that the public report leaves out until it is answered */
  SafeguardCellPlace at;
  const char *subject, *asks;
  const SafeguardOfficeChoice *choices; /* ends with one that has no value */
  SafeguardDayNumber only_after;        /* as in SafeguardYearQuestion */
  gboolean is_about_rows;               /* only those given to safeguard_office_doubt_row() */
  /* What the saved answer says after its row, or NULL. */
  const char *about;
  gboolean has_plain_subject; /* it has no code, so it describes itself */
} SafeguardOfficeDoubt;

#define SAFEGUARD_UNANSWERED (-1)

/* Returns the position of the choice that the mapping gives. Otherwise asks the question, and
 * returns SAFEGUARD_UNANSWERED. */
int safeguard_office_decide (SafeguardOffice *self, const SafeguardOfficeDoubt *doubt);
/* Records that the row depends on an unanswered question. @may_be_open is TRUE if an answer could
 * reopen its item. */
void safeguard_office_doubt_row (const SafeguardOfficeLine *line, gboolean may_be_open);
/* Changes with any cell of the row, so that an old answer cannot hide a new doubt. */
guint64 safeguard_office_hash_row (const SafeguardOfficeLine *line);
/* A name for a subject, which shows none of the text that was hashed. */
const char *safeguard_office_name_hash (SafeguardOffice *self, guint64 hash);
/* "@topic CODE", for a question about one row. */
const char *safeguard_office_name_row (const SafeguardOfficeLine *line, const char *topic);
/* "row 5 of actions.csv, @about (code @code)". The words are for people, and only the code
 * identifies the answer, so it outlasts sorting and renaming. @about may be NULL. */
const char *safeguard_office_describe_subject (SafeguardOffice *self,
                                               SafeguardCellPlace at,
                                               const char *about,
                                               const char *code);
/* Where the code starts in such a subject, or in a line that has one. Otherwise NULL. */
const char *safeguard_office_find_code (const char *text);
/* "@what (A3)" if the row has a reference, otherwise @what. */
const char *safeguard_office_add_ref (const SafeguardOfficeLine *line, const char *what);
/* Whether @text is one character, or a few known words. Any other word could be a name. */
gboolean safeguard_office_can_repeat (SafeguardOffice *self, const char *text);

/* safeguard-office-row-pairs.c */

typedef enum
{
  SAFEGUARD_PAIR_UNANSWERED = SAFEGUARD_UNANSWERED,
  SAFEGUARD_PAIR_BOTH,
  SAFEGUARD_PAIR_THIS,
  SAFEGUARD_PAIR_OTHER,
  SAFEGUARD_PAIR_COMBINED,
} SafeguardPairAnswer;

/* Two rows that look like one item. */
typedef struct
{
  const SafeguardOfficeLine *line, *other;
  const char *difference; /* "the due date" */
  gboolean can_combine;
  SafeguardDayNumber day; /* of a meeting or course */
  guint other_total;      /* if @other stands for several rows, a number that changes with them */
} SafeguardRowPair;

/* Asks which of the rows counts, unless the mapping says. */
SafeguardPairAnswer safeguard_office_choose_row (const SafeguardRowPair *pair);

/* The meaning of a date, number or decision that both rows have but disagree on; or NULL. */
const char *safeguard_office_find_conflict (const SafeguardOfficeLine *one,
                                            const SafeguardOfficeLine *other);
/* The same for the numbers in columns that are not used, which are matched by their headings. */
const char *safeguard_office_find_unused_conflict (const SafeguardOfficeLine *one,
                                                   const SafeguardOfficeLine *other);
/* The meaning of a date, number or decision that @other has, but whose cell in @line is empty; or
 * NULL. */
const char *safeguard_office_find_gap (const SafeguardOfficeLine *line,
                                       const SafeguardOfficeLine *other);
/* Fills those cells of @line from @other. With a @field, replaces only that field's cell. */
void safeguard_office_complete_row (const SafeguardOfficeLine *line,
                                    const SafeguardOfficeLine *other,
                                    const char *field);
/* Whether the cell has only the row's position, under a heading such as "No". */
gboolean safeguard_office_is_row_number (const SafeguardOfficeLine *line,
                                         const SafeguardOfficeColumn *column);

/* safeguard-office-cancellations.c */

/* A later value outranks an earlier one. */
typedef enum
{
  SAFEGUARD_CANCELLATION_NONE,
  SAFEGUARD_CANCELLATION_POSSIBLE,  /* its status is such as "Deferred", or is not understood */
  SAFEGUARD_CANCELLATION_MENTIONED, /* it may be about something else */
  SAFEGUARD_CANCELLATION_PLAIN,
  SAFEGUARD_CANCELLATION_STATUS, /* it begins the status */
} SafeguardCancellation;

/* What the row of a meeting or course says about whether it went ahead. */
typedef struct
{
  SafeguardCancellation cancellation;
  gboolean is_unticked;  /* it has "No" under "Held" */
  gboolean is_said_held; /* it has a status that is not a plan or a cancellation */
} SafeguardOfficeHeld;

SafeguardOfficeHeld safeguard_office_read_held (const SafeguardOfficeLine *line);
/* "Executive", from "Canceled: Executive" or "Executive (cancelled)". */
const char *safeguard_office_remove_cancellation (SafeguardOffice *self, const char *name);

/* safeguard-office-sessions.c */

/* When a meeting or course starts, in minutes since midnight; 0 if its row does not say. */
guint safeguard_office_find_time (const SafeguardOfficeLine *line);
/* The course that a learner's booking is for. The result is valid until the next one is added. */
SafeguardYearCourse *safeguard_office_find_booked_course (const SafeguardOfficeLine *line,
                                                          const SafeguardYearCourse *own);
/* The course that the row of a log is about, which is new and empty unless an earlier row has it
 * too. @own has the row's values. Sets @is_outranked if the course keeps its values where they
 * disagree. The result is valid until the next course is added. */
SafeguardYearCourse *safeguard_office_find_logged_course (const SafeguardOfficeLine *line,
                                                          const SafeguardYearCourse *own,
                                                          gboolean *is_outranked);
