/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-book-private.h"
#include "safeguard-reserve-year-private.h"

/* --- the rules */

/* What a form offers if the rules name no reserve. These are the model's id and name. */
#define SAFEGUARD_USUAL_RESERVE "review-reserve"
#define SAFEGUARD_USUAL_RESERVE_NAME "Reserve for reviews"

SafeguardReserveRule *safeguard_reserve_rule_new (gint64 minimum);
SafeguardReserveRule *safeguard_reserve_rule_copy (const SafeguardReserveRule *self);
void safeguard_reserve_rule_free (SafeguardReserveRule *self);
/* The rules' own reserves come first. Any others were added by a record. */
guint safeguard_funding_count_listed_reserves (const SafeguardFunding *self);

/* --- the money */

/* An addition or a drawing, with its amount as corrected. */
typedef struct
{
  guint reserve;
  SafeguardDayNumber day;
  gint64 pence;   /* negative for a drawing */
  gint64 opening; /* what it adds to the year's opening reserve, if it predates the records */
} SafeguardReserveMove;

/* What one reserve holds at the end of a year, or on the statement's date if that is earlier. */
typedef struct
{
  gboolean is_recorded;  /* money has been added to it */
  gboolean is_overdrawn; /* another agency keeps it, and more was drawn than was recorded */
  gint64 pence;          /* 0 if it is overdrawn, because the amount is not known */
} SafeguardHolding;

/* Fills the moves of a statement's book from the events of @source. */
void safeguard_book_list_reserve_moves (SafeguardBook *self, const SafeguardBook *source);
SafeguardHolding
safeguard_statement_get_holding (const SafeguardBook *book, guint reserve, gint year);
/* The same at the start of @year. In the first year of the records, it includes what was entered on
 * 1 April and was not moved from the balance. */
SafeguardHolding
safeguard_statement_get_opening_holding (const SafeguardBook *book, guint reserve, gint year);
