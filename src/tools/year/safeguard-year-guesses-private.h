/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Which records depend on a guessed column, an unanswered question or a lost cell. */
#pragma once

#include "safeguard-year-records-private.h"

/* What is unconfirmed about a table, or about any table of a kind. */
typedef struct
{
  const char *reason;    /* "'Target' is read as the due date"; NULL if nothing is unconfirmed */
  gboolean decides;      /* it could change whether something is overdue, done, paid or spent */
  gboolean is_lost_cell; /* @reason gives a cell that cannot be read */
} SafeguardYearGuess;

/* Whether a lost cell in @column puts its table in doubt. A register's marks and the fund's amounts
 * have questions instead, so that the user's answer ends the doubt. */
gboolean safeguard_year_column_needs_every_cell (const SafeguardYearColumn *column);
/* Whether there are questions to answer. A lost cell makes only its own tables provisional. */
gboolean safeguard_year_is_provisional (const SafeguardYearRecords *records);
/* Whether @field comes from a guessed column in the table that contains @at. */
gboolean safeguard_year_is_guessed (const SafeguardYearRecords *records,
                                    const SafeguardCellPlace *at,
                                    const char *field);
/* The guess in the table that contains @at, or otherwise the lost cell in its row. @at may be NULL.
 */
SafeguardYearGuess safeguard_year_find_guess (const SafeguardYearRecords *records,
                                              const SafeguardCellPlace *at);
/* @kinds has spaces between the kinds, and may be NULL. */
SafeguardYearGuess safeguard_year_find_guess_in_kinds (const SafeguardYearRecords *records,
                                                       const char *kinds);

/* The records without the completion dates and decisions that come from guessed columns, so that
 * a guess cannot hide unfinished work. Returns @records if there are none. (transfer none) */
const SafeguardYearRecords *
safeguard_year_get_cautious_records (const SafeguardYearRecords *records);

/* Whether the action is closed, or not raised yet, only according to a guessed column. */
gboolean safeguard_year_action_may_be_open (const SafeguardYearRecords *records,
                                            const SafeguardYearAction *action,
                                            SafeguardDayNumber on);
/* Whether the action's due date, or its being open, depends on a guess. */
gboolean safeguard_year_action_is_uncertain (const SafeguardYearRecords *records,
                                             const SafeguardYearAction *action,
                                             SafeguardDayNumber on);
/* FALSE if a guess, a question, a data error or unread data could hide an overdue action. */
gboolean safeguard_year_are_actions_understood (const SafeguardYearRecords *records);
