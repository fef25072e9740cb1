/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "safeguard-fund-ruling-private.h"

/* Warnings about entries that could mean two things. Each entry keeps its usual meaning, and the
 * warning says what to enter. They cover the statement's year and the one before, and any older
 * year that is unpaid. */

/* Each adds findings to the statement's @queries. @source is the book that has the events. */
void safeguard_fund_ruling_query_accounts (SafeguardFundRuling *self, const SafeguardBook *source);
void safeguard_fund_ruling_query_reserves (SafeguardFundRuling *self, const SafeguardBook *source);
void safeguard_fund_ruling_query_duplicates (SafeguardFundRuling *self,
                                             const SafeguardBook *source);
void safeguard_fund_ruling_query_returns (SafeguardFundRuling *self, const SafeguardBook *source);
void safeguard_fund_ruling_query_commitments (SafeguardFundRuling *self,
                                              const SafeguardBook *source);
void safeguard_fund_ruling_query_changed_rows (SafeguardFundRuling *self,
                                               const SafeguardBook *source);
void safeguard_fund_ruling_query_missing_rows (SafeguardFundRuling *self,
                                               const SafeguardBook *source);

/* Whether the statement for @year would warn that @pledge, the book's last act, may repeat an
 * earlier promise. */
gboolean safeguard_book_pledge_is_unclear (const SafeguardBook *self,
                                           const SafeguardFundAct *pledge,
                                           gint year);
/* The same for money that is @added to a reserve with no source, and may be from the balance. */
gboolean safeguard_book_reserve_is_unclear (const SafeguardBook *self,
                                            const SafeguardFundAct *added,
                                            gint year);

/* Adds a finding for each open commitment that a payment at or after @first_act of the book may
 * have paid. Returns the most that may be counted twice. */
gint64
safeguard_book_match_commitments (const SafeguardBook *self, guint first_act, GPtrArray *findings);
/* Adds a finding for each row that one at or after @first_act may replace. */
void
safeguard_book_match_changed_rows (const SafeguardBook *self, guint first_act, GPtrArray *findings);
/* Adds a finding for each row that an act at or after @first_act says is missing. */
void
safeguard_book_list_missing_rows (const SafeguardBook *self, guint first_act, GPtrArray *findings);
/* A table from each id to its act, for the imported rows that still count. (transfer full) */
GHashTable *safeguard_book_index_rows (const SafeguardBook *self);
/* The amount of an imported row, after any corrections. It is positive for a refund too. */
gint64 safeguard_book_get_row_amount (const SafeguardBook *self, const SafeguardFundAct *act);
/* Such as "£4,600 under 'Reviews' on Tue 19 May 2026". (transfer full) */
char *safeguard_book_describe_row (const SafeguardBook *self, const SafeguardFundAct *act);

/* Takes @finding. */
static inline SafeguardFundQuery *
safeguard_fund_ruling_add_query (SafeguardFundRuling *self, int debtor, SafeguardFinding *finding)
{
  g_array_append_vals (self->queries, &(SafeguardFundQuery){finding, debtor}, 1);

  return &g_array_index (self->queries, SafeguardFundQuery, self->queries->len - 1);
}

/* The most warnings of one sort about single entries. */
#define SAFEGUARD_FUND_MAX_QUERIES 20

/* Whether @act is dated in the financial @year or the one before. */
static inline gboolean
safeguard_fund_act_is_recent (const SafeguardFundAct *act, gint year)
{
  gint own = safeguard_fund_act_get_day_year (act);

  return own == year || own == year - 1;
}

static inline gboolean
safeguard_fund_ruling_is_recent (const SafeguardFundRuling *self, const SafeguardFundAct *act)
{
  return safeguard_fund_act_is_recent (act, self->year);
}
