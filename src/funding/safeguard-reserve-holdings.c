/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Works out what each reserve holds. The fund's own reserves are in its ledger. One that another
 * agency keeps is known only from what was added and drawn. */
#include "safeguard-reserves-private.h"

#include "safeguard-outlook-private.h"

/* On one date, additions come before drawings. */
static int
compare_moves (gconstpointer a, gconstpointer b)
{
  const SafeguardReserveMove *one = a, *other = b;

  return one->day != other->day ? (one->day > other->day ? 1 : -1)
                                : (one->pence < other->pence) - (one->pence > other->pence);
}

static gboolean
moves_money (const SafeguardFundAct *act)
{
  return act->reserve >= 0 || safeguard_fund_type_is_income (act->type)
         || act->type == SAFEGUARD_FUND_PAID || act->type == SAFEGUARD_FUND_SPENT
         || act->type == SAFEGUARD_FUND_RESERVATION_POSTED || act->type == SAFEGUARD_FUND_ENTRY;
}

/* The first year in which money moved. A budget, a pledge or an opening balance is often dated
 * before that year, and so is a contribution that is paid in advance. */
static gint
find_first_year (const SafeguardBook *book)
{
  gint first = G_MAXINT;

  for (guint i = 0; i < book->acts->len; i++)
    {
      const SafeguardFundAct *act = book->acts->pdata[i];

      if (moves_money (act))
        first = MIN (first, MAX (safeguard_fund_act_get_day_year (act), act->year));
    }

  return first;
}

static gboolean
may_predate_records (const SafeguardFundAct *act)
{
  return act->type == SAFEGUARD_FUND_RESERVE_ADDED && act->from_balance != SAFEGUARD_FUND_SAID_YES
         && act->moment.day
                == safeguard_financial_year_begin (safeguard_fund_act_get_day_year (act));
}

/* The ledger counts a correction in the year when it is made, so a later one is left out. */
static gint64
get_opening_amount (const SafeguardBook *book, const SafeguardFundAct *act)
{
  gint64 pence = act->pence, corrected = safeguard_book_get_amount (book, act);

  if (corrected == pence
      || safeguard_funding_get_reserve (book->funding, (guint)act->reserve)->outside)
    return corrected;
  for (guint i = 0; i < book->acts->len; i++)
    {
      const SafeguardFundAct *other = book->acts->pdata[i];

      if (other->type == SAFEGUARD_FUND_CORRECTED && g_strcmp0 (other->target, act->id) == 0
          && safeguard_fund_act_get_day_year (other) <= safeguard_fund_act_get_day_year (act))
        pence = other->pence;
    }

  return pence;
}

void
safeguard_book_list_reserve_moves (SafeguardBook *self, const SafeguardBook *source)
{
  gint first_year = 0;

  for (guint i = 0; i < source->acts->len; i++)
    {
      const SafeguardFundAct *act = source->acts->pdata[i];

      if (act->reserve < 0)
        continue;

      gint64 pence = safeguard_book_get_amount (source, act);
      SafeguardReserveMove move = {(guint)act->reserve, act->moment.day,
                                   act->type == SAFEGUARD_FUND_RESERVE_DRAWN ? -pence : pence, 0};

      if (first_year == 0)
        first_year = find_first_year (source);
      if (may_predate_records (act) && safeguard_fund_act_get_day_year (act) == first_year)
        move.opening = get_opening_amount (source, act);
      g_array_append_val (self->reserve_moves, move);
    }
  g_array_sort (self->reserve_moves, compare_moves);
}

SafeguardHolding
safeguard_statement_get_holding (const SafeguardBook *book, guint reserve, gint year)
{
  SafeguardHolding self = {0};

  if (year < SAFEGUARD_LEDGER_FIRST_YEAR)
    return self;

  SafeguardDayNumber end = safeguard_financial_year_end (year);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardReserveMove, move, book->reserve_moves)
    {
      if (move->reserve != reserve || move->day > end)
        continue;
      self.is_recorded |= move->pence > 0;
      self.pence += move->pence;
      self.is_overdrawn |= self.pence < 0;
    }
  if (safeguard_funding_get_reserve (book->funding, reserve)->outside)
    return (SafeguardHolding){self.is_recorded, self.is_overdrawn,
                              self.is_overdrawn ? 0 : self.pence};

  gint64 pence = safeguard_statement_get_reserve (book, reserve, year);

  return (SafeguardHolding){self.is_recorded || pence != 0, FALSE, pence};
}

SafeguardHolding
safeguard_statement_get_opening_holding (const SafeguardBook *book, guint reserve, gint year)
{
  SafeguardHolding self = safeguard_statement_get_holding (book, reserve, year - 1);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardReserveMove, move, book->reserve_moves)
    if (move->reserve == reserve && safeguard_day_number_get_financial_year (move->day) == year)
      self.pence += move->opening;
  self.is_recorded |= self.pence > 0;

  return self;
}

/* Adds the year's additions to @added, and its drawings to @drawn. */
static void
add_up_moves (const SafeguardBook *book, guint reserve, gint year, gint64 *added, gint64 *drawn)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardReserveMove, move, book->reserve_moves)
    if (move->reserve == reserve && safeguard_day_number_get_financial_year (move->day) == year)
      *(move->pence > 0 ? added : drawn) += ABS (move->pence) - move->opening;
}

SafeguardReserveYear
safeguard_statement_get_reserves (const SafeguardBook *book, gint year)
{
  SafeguardReserveYear self = {.from_balance = safeguard_statement_get_moved (book, year)};

  for (guint i = 0; i < book->drawn->len; i++)
    if (g_array_index (book->drawn, SafeguardYearValue, i).year == year)
      self.drawn += g_array_index (book->drawn, SafeguardYearValue, i).value;

  gint64 added = self.drawn;

  for (guint i = 0; i < book->funding->reserves->len; i++)
    {
      SafeguardHolding opening = safeguard_statement_get_opening_holding (book, i, year);
      SafeguardHolding closing = safeguard_statement_get_holding (book, i, year);

      /* With no holding ever recorded, another agency's reserve is only a source of income. */
      if (!safeguard_funding_get_reserve (book->funding, i)->outside)
        added += closing.pence - opening.pence;
      else if (closing.is_recorded)
        add_up_moves (book, i, year, &added, &self.drawn);
      else
        continue;
      self.opening += opening.pence;
      self.closing += closing.pence;
      self.is_opening_unknown |= opening.is_overdrawn;
      self.is_closing_unknown |= closing.is_overdrawn;
    }
  self.new_money = added - self.from_balance;
  self.is_used = self.opening != 0 || self.closing != 0 || self.drawn != 0 || added != 0;

  return self;
}
