/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The points on a board paper's first page, which are the rows of the table "attention". They have
 * only the packs' words and approved labels. The business unit's notes have the records' ids. */
#pragma once

#include "safeguard-board-private.h"

/* The first page, while it is being written. */
typedef struct
{
  const SafeguardReportMaking *making;
  SafeguardYearlyReport *report;
  SafeguardListing *points;
  const char *topic; /* of the next point */
  const char *date;  /* of the position */
} SafeguardBoardPage;

/* --- safeguard-board-points.c */

SafeguardBoardPage safeguard_board_page_begin (const SafeguardReportMaking *making);
/* The first letter becomes a capital. */
void
safeguard_board_add_point (SafeguardBoardPage *self, const char *status, const char *format, ...)
    G_GNUC_PRINTF (3, 4);
#define safeguard_board_raise(self, ...)                                                           \
  safeguard_board_add_point (self, SAFEGUARD_BOARD_NEEDS_ATTENTION, __VA_ARGS__)
/* Says why nothing is known about @what, such as "risks", which comes from tables of @kind. */
void safeguard_board_add_unknown (SafeguardBoardPage *self, const char *what, const char *kind);
/* Whether a point about @topic has @status. */
gboolean
safeguard_board_has_point (const SafeguardBoardPage *self, const char *topic, const char *status);
/* Tells the business unit that the page raises @what in the record or row @ref, unless it is NULL.
 */
void safeguard_board_add_note (SafeguardBoardPage *self, const char *what, const char *ref);
/* Whether nothing in the row at @at is a guess, in question or unreadable. */
gboolean safeguard_board_is_certain (const SafeguardBoardPage *self, const SafeguardCellPlace *at);

/* The report keeps these texts. */
const char *safeguard_board_say_day (const SafeguardBoardPage *self, SafeguardDayNumber day);
const char *safeguard_board_name_agency (const SafeguardBoardPage *self, const char *agency);
/* With "the". Returns NULL if its name may not be shown. */
const char *safeguard_board_name_group (const SafeguardBoardPage *self, const char *group);
/* @text without its first capital, unless that begins an abbreviation. */
const char *safeguard_board_continue_with (const SafeguardBoardPage *self, const char *text);

/* --- each of these has its own file, and adds the points about one subject */

void safeguard_board_add_incident_points (SafeguardBoardPage *self);
void safeguard_board_add_decision_points (SafeguardBoardPage *self);
/* The forecast, and a budget that is not agreed. */
void safeguard_board_add_budget_points (SafeguardBoardPage *self);
void safeguard_board_add_contribution_points (SafeguardBoardPage *self);
void safeguard_board_add_duty_points (SafeguardBoardPage *self);
/* Overdue work and breaches that no other point covers. Call it last. */
void safeguard_board_add_other_points (SafeguardBoardPage *self);
