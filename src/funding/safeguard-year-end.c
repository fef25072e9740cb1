/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The balance that each financial year passes to the next. doc/reference/fund.md explains how a
 * "carried-forward" event is read. */
#include "safeguard-outlook-private.h"

typedef struct
{
  SafeguardYearEnd end;
  gint64 sum;           /* of every amount carried forward so far */
  gint64 stated;        /* the same, but counted from the last amount that was a whole balance */
  gboolean has_entries; /* there is income or spending in this year or an earlier one */
} Running;

static gint64
get_distance (gint64 a, gint64 b)
{
  return ABS (safeguard_pence_add (a, -b));
}

static const SafeguardYearValue *
find_last_carried (const SafeguardBook *book, gint year)
{
  for (guint i = book->carried->len; i-- > 0;)
    if (g_array_index (book->carried, SafeguardYearValue, i).year == year)
      return &g_array_index (book->carried, SafeguardYearValue, i);

  return NULL;
}

/* The bank account at the end of @year, less the fund's own reserves. */
static gint64
get_banked (const SafeguardBook *book, gint year)
{
  gint64 pence = safeguard_ledger_get_balance_after (book->ledger, book->bank,
                                                     safeguard_ledger_first_quarter (year) + 3);

  for (guint i = 0; i < book->funding->reserves->len; i++)
    pence = safeguard_pence_add (pence, -safeguard_statement_get_reserve (book, i, year));

  return pence;
}

/* The amount can be the whole balance, or an addition to the earlier amounts. */
static void
apply_carried (Running *self,
               const SafeguardBook *book,
               const SafeguardYearValue *last,
               gint64 income,
               gint64 spent)
{
  SafeguardYearEnd *end = &self->end;
  gint64 calculated = end->calculated;
  gint64 held = safeguard_pence_add (calculated, -end->unconfirmed);
  gint64 carried = MAX (safeguard_statement_get_carried (book, last->year), -G_MAXINT64);
  gint64 added = safeguard_pence_add (self->stated, carried);
  gint64 on_opening = safeguard_pence_add (
      safeguard_pence_add (calculated, safeguard_pence_add (spent, -income)), carried);
  gboolean is_closing_balance
      = self->has_entries && get_distance (carried, calculated) < get_distance (added, calculated);

  self->sum = safeguard_pence_add (self->sum, carried);

  gboolean matches_as_balance = carried == calculated || last->value == calculated;
  gboolean matches_as_addition = added == calculated || self->sum == calculated;

  if (self->has_entries && (matches_as_balance || matches_as_addition))
    {
      self->stated = calculated;
      end->agrees = TRUE;
      return;
    }
  /* A later amount can make up for a first one that was only part of the balance. */
  if (end->unconfirmed != 0 && (carried == held || self->sum == held))
    {
      self->stated = end->balance = held;
      end->unconfirmed = 0;
      end->agrees = TRUE;
      return;
    }
  end->agrees = carried == safeguard_pence_add (income, -spent);
  end->entered = is_closing_balance ? carried : added;
  self->stated = is_closing_balance && !end->agrees ? calculated : added;
  if (end->agrees)
    return;

  /* A closing balance is only checked. It does not replace the calculated one. */
  if (is_closing_balance)
    {
      end->differs = TRUE;
      return;
    }

  gboolean is_first_balance = !end->is_known && carried >= 0;
  gboolean surplus_exceeds_income = carried > 0 && carried > income && added > held;
  gboolean deficit_exceeds_spending = carried < 0 && -carried > spent && added < held;

  /* An amount that the year could not have produced is money from before the records began.
   * A surplus counts in this way only if it raises the money held, so no earlier money is lost. */
  if (is_first_balance || surplus_exceeds_income || deficit_exceeds_spending)
    {
      end->balance = added;
      end->unconfirmed = 0;
      end->outside_ledger = safeguard_pence_add (added, -get_banked (book, last->year));
      end->agrees = !end->is_known || !self->has_entries;
    }
  /* An addition counts as it was entered, unless that would lose a year that was not carried. */
  else if (added == on_opening)
    {
      end->balance = added;
      end->unconfirmed = safeguard_pence_add (added, -held);
    }
  end->differs = !end->agrees;
}

static void
close_year (Running *self, const SafeguardBook *book, gint year)
{
  SafeguardYearEnd *end = &self->end;
  const SafeguardYearValue *carried = find_last_carried (book, year);
  gint64 income = safeguard_statement_get_total (book, SAFEGUARD_ACCOUNT_INCOME, year);
  /* Money that is moved to a reserve leaves the balance, as spending does. */
  gint64 spent = safeguard_pence_add (
      safeguard_statement_get_total (book, SAFEGUARD_ACCOUNT_EXPENDITURE, year),
      safeguard_statement_get_moved (book, year));

  end->balance = end->calculated
      = safeguard_pence_add (end->balance, safeguard_pence_add (income, -spent));
  end->is_known
      = end->is_known || safeguard_statement_has_movement (book, SAFEGUARD_ACCOUNT_INCOME, year);
  end->agrees = end->differs = FALSE;
  self->has_entries |= income != 0 || spent != 0;
  if (carried == NULL)
    return;
  apply_carried (self, book, carried, income, spent);
  end->is_known = TRUE;
}

SafeguardYearEnd
safeguard_statement_get_year_end (const SafeguardBook *book, gint year)
{
  Running self = {0};
  gboolean is_used[SAFEGUARD_LEDGER_LAST_YEAR + 1] = {FALSE};

  for (guint i = 0; i < book->tallies->len; i++)
    is_used[g_array_index (book->tallies, SafeguardYearTally, i).year] = TRUE;
  for (guint i = 0; i < book->carried->len; i++)
    is_used[g_array_index (book->carried, SafeguardYearValue, i).year] = TRUE;
  for (gint i = SAFEGUARD_LEDGER_FIRST_YEAR; i <= MIN (year, SAFEGUARD_LEDGER_LAST_YEAR); i++)
    if (is_used[i] || i == year)
      close_year (&self, book, i);

  return self.end;
}

gboolean
safeguard_statement_has_brought (const SafeguardBook *book, gint year)
{
  SafeguardYearEnd end = safeguard_statement_get_year_end (book, year - 1);

  return end.is_known
         || (end.balance != 0
             && safeguard_statement_has_movement (book, SAFEGUARD_ACCOUNT_INCOME, year));
}

gint64
safeguard_statement_get_brought (const SafeguardBook *book, gint year)
{
  return safeguard_statement_has_brought (book, year)
             ? safeguard_statement_get_year_end (book, year - 1).balance
             : 0;
}

SafeguardFinding *
safeguard_statement_check_year_end (const SafeguardBook *book, gint year)
{
  SafeguardYearEnd end = safeguard_statement_get_year_end (book, year);
  gboolean is_assumed = !end.is_known && year < SAFEGUARD_LEDGER_LAST_YEAR
                        && safeguard_statement_has_brought (book, year + 1);

  if (!end.differs && !is_assumed)
    return NULL;

  g_autofree char *text = safeguard_financial_year_to_text (year);
  g_autofree char *entered = safeguard_pence_to_text (end.entered);
  g_autofree char *calculated = safeguard_pence_to_text (end.calculated);
  g_autofree char *used = safeguard_pence_to_text (end.balance);

  return is_assumed
             ? safeguard_finding_new ("balance-assumed", NULL, NULL, "year", text, (char *)NULL)
             : safeguard_finding_new ("balance-differs", NULL, NULL, "year", text, "entered",
                                      entered, "calculated", calculated, "used", used,
                                      (char *)NULL);
}
