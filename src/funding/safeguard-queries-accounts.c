/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Warnings about promises, due dates, waivers and contributions that could mean two things. */
#include "safeguard-queries-private.h"

#include "safeguard-outlook-private.h"

static const char *
get_name (const SafeguardFundRuling *self, int contributor)
{
  return safeguard_funding_get_contributor (self->funding, (guint)contributor)->name;
}

static SafeguardFundQuery *
add_query (SafeguardFundRuling *self,
           const char *code,
           const SafeguardPromise *promise,
           gint64 pence)
{
  g_autofree char *who = safeguard_summary_make_sentence (get_name (self, promise->contributor));
  g_autofree char *year = safeguard_financial_year_to_text (promise->year);
  g_autofree char *amount = safeguard_pence_to_text (pence);
  g_autofree char *pledged = safeguard_pence_to_text (promise->pledged);

  return safeguard_fund_ruling_add_query (self, promise->contributor,
                                          safeguard_finding_new (code, NULL, NULL, "who", who,
                                                                 "year", year, "pence", amount,
                                                                 "pledged", pledged, (char *)NULL));
}

/* What the pledges and due dates for one year say. */
typedef struct
{
  gboolean had_promise; /* even if it has been replaced */

  /* Of the pledges that have not been replaced. */
  gint64 promised;
  const SafeguardFundAct *earliest;
  gboolean has_pledge; /* and not only a due amount or a share */
  gboolean has_share;
  const SafeguardFundAct *unclear;     /* the last pledge that may repeat an earlier one; or NULL */
  const SafeguardAccountChange *raise; /* the last pledge that added to the promise; or NULL */

  gint64 due, newest_due;
  guint n_due; /* with an amount */
  gboolean has_due_without_year;
} Terms;

/* Whether @act may be the same money as a promise that @terms already has. */
static gboolean
may_repeat (const Terms *terms, const SafeguardFundAct *act, gint64 pence)
{
  if (terms->promised == 0)
    return FALSE;
  /* Someone who enters their first pledge may not know that a share was one. */
  if (!terms->has_pledge)
    return act->replaces != SAFEGUARD_FUND_SAID_NO || pence >= terms->promised;

  const SafeguardFundAct *later
      = act->moment.day < terms->earliest->moment.day ? terms->earliest : act;

  /* A backdated revision may be meant to replace a pledge with a later date. */
  return later->replaces == SAFEGUARD_FUND_NOT_SAID || act->replaces == SAFEGUARD_FUND_SAID_YES;
}

static void
read_pledge (Terms *terms, const SafeguardAccountChange *change, gint64 pence, gboolean is_replaced)
{
  const SafeguardFundAct *act = change->act;

  terms->raise = terms->had_promise && change->pence > 0 && pence > 0 ? change : NULL;
  terms->had_promise |= pence > 0;
  /* One old amount still dates the whole promise, but old instalments may no longer fit it. */
  if (act->replaces == SAFEGUARD_FUND_SAID_YES && terms->n_due <= 1)
    terms->due = 0;
  if (pence == 0 || is_replaced)
    return;
  if (may_repeat (terms, act, pence))
    terms->unclear = act;
  if (terms->earliest == NULL || act->moment.day < terms->earliest->moment.day)
    terms->earliest = act;
  terms->promised += pence;
  terms->has_pledge |= act->type == SAFEGUARD_FUND_PLEDGED;
  terms->has_share |= act->type == SAFEGUARD_FUND_SHARES_PLEDGED;
}

static gboolean
is_queried (const SafeguardPromise *promise, gint year)
{
  return promise->year >= year - 1 || promise->unpaid > 0;
}

/* One for each year of each account. (transfer full) */
static Terms *
read_terms (const SafeguardBook *source)
{
  const SafeguardPromise *rows = (const SafeguardPromise *)source->accounts->data;
  Terms *all = g_new0 (Terms, source->accounts->len);
  guint next = 0;

  for (guint i = 0; i < source->acts->len; i++)
    {
      const SafeguardFundAct *act = source->acts->pdata[i];

      for (; next < source->changes->len; next++)
        {
          const SafeguardAccountChange *change
              = &g_array_index (source->changes, SafeguardAccountChange, next);

          if (change->act != act)
            break;
          if (change->side != SAFEGUARD_ACCOUNT_PROMISED || change->original != act)
            continue;

          const SafeguardPromise *promise
              = safeguard_accounts_find (source->accounts, change->contributor, change->year);

          read_pledge (&all[promise - rows], change,
                       act->shares != NULL ? change->posted
                                           : safeguard_book_get_amount (source, act),
                       safeguard_book_is_replaced (source, act, promise));
        }
      if (act->type != SAFEGUARD_FUND_DUE)
        continue;

      Terms *terms = &all[safeguard_accounts_find (source->accounts, act->contributor,
                                                   safeguard_fund_act_get_year (act))
                          - rows];

      terms->newest_due = MAX (safeguard_book_get_amount (source, act), 0);
      terms->due = safeguard_pence_add (terms->due, terms->newest_due);
      terms->n_due += terms->newest_due > 0 ? 1 : 0;
      terms->has_due_without_year |= act->year == 0;
    }

  return all;
}

gboolean
safeguard_book_pledge_is_unclear (const SafeguardBook *self,
                                  const SafeguardFundAct *pledge,
                                  gint year)
{
  g_autofree Terms *terms = read_terms (self);

  for (guint i = 0; i < self->accounts->len; i++)
    if (terms[i].unclear == pledge
        && is_queried (&g_array_index (self->accounts, SafeguardPromise, i), year))
      return TRUE;

  return FALSE;
}

/* Whether a pledge added to the promise after the last of its due dates, and so seems to be late.
 */
static gboolean
is_raised_late (const SafeguardBook *book, const SafeguardPromise *promise, const Terms *terms)
{
  if (terms->raise == NULL || promise->n_instalments == 0)
    return FALSE;

  SafeguardDayNumber last
      = safeguard_book_get_instalment (book, promise, promise->n_instalments - 1)->day;
  gboolean was_paid_late
      = promise->last_payment != NULL && promise->last_payment->moment.day > last;

  return last != 0 && last < terms->raise->act->moment.day
         && (promise->overdue > 0 || was_paid_late);
}

/* A notice of a cut lowers the share, and is reported with the other cuts. */
static void
query_share (SafeguardFundRuling *self, const SafeguardPromise *promise)
{
  if (self->day == 0
      || safeguard_plans_find (self->book->plans, SAFEGUARD_FUND_CUT_NOTIFIED, promise->contributor,
                               promise->year)
             != NULL)
    return;

  g_autofree gint64 *shares = safeguard_fund_ruling_dup_agreed_shares (self, promise->year);

  if (shares != NULL && shares[promise->contributor] != promise->pledged)
    add_query (self, "share-changed", promise, shares[promise->contributor]);
}

static void
query_promise (SafeguardFundRuling *self, const SafeguardPromise *promise, const Terms *terms)
{
  gboolean is_new_date = (terms->has_pledge || terms->has_share) && terms->due > terms->newest_due
                         && terms->newest_due == promise->pledged;
  const SafeguardPromise *before
      = safeguard_accounts_find (self->book->accounts, promise->contributor, promise->year - 1);

  if (terms->unclear != NULL)
    add_query (self, "second-promise", promise, promise->pledged);
  if (terms->due > promise->pledged && !is_new_date)
    add_query (self, "more-due-than-promised", promise, terms->due);
  if (is_raised_late (self->book, promise, terms))
    add_query (self, "raised-after-due-date", promise, terms->raise->pence)->is_minor = TRUE;
  if (promise->is_overforgiven)
    add_query (self, "forgives-more-than-unpaid", promise, promise->forgiven);
  if (promise->pledged == 0 && terms->has_due_without_year && before != NULL && before->unpaid > 0)
    add_query (self, "due-date-in-next-year", before, before->unpaid);
  if (terms->has_share && !terms->has_pledge && promise->year >= self->year)
    query_share (self, promise);
  if (promise->credit > 0)
    add_query (self, "paid-more-than-promised", promise, promise->credit);
}

/* --- receipts that may be for another debt */

static gboolean
may_be_for (const SafeguardBook *book,
            const SafeguardFundAct *receipt,
            const SafeguardPromise *debt)
{
  gint year = safeguard_fund_act_get_year (receipt);

  if (receipt->contributor == debt->contributor)
    return debt->year < year;

  const SafeguardPromise *own
      = safeguard_accounts_find (book->accounts, receipt->contributor, year);

  return debt->year == year && own->pledged == 0 && own->received > 0;
}

static void
query_debt (SafeguardFundRuling *self, const SafeguardBook *source, const SafeguardPromise *debt)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardAccountChange, change, source->changes)
    {
      const SafeguardFundAct *act = change->original;
      gboolean has_no_year = act->type == SAFEGUARD_FUND_RECEIVED && act->year == 0;

      if (!has_no_year || safeguard_book_get_amount (source, act) != debt->unpaid
          || !may_be_for (self->book, act, debt))
        continue;

      g_autofree char *pence = safeguard_pence_to_text (debt->unpaid);
      g_autofree char *when = safeguard_day_number_to_text (act->moment.day);
      g_autofree char *year = safeguard_financial_year_to_text (debt->year);

      safeguard_fund_ruling_add_query (
          self, debt->contributor,
          safeguard_finding_new ("receipt-matches-another-debt", NULL, NULL, "pence", pence,
                                 "payer", get_name (self, act->contributor), "when", when, "who",
                                 get_name (self, debt->contributor), "year", year, "fix",
                                 act->contributor == debt->contributor ? "which year it is for"
                                                                       : "who it is from",
                                 (char *)NULL));
      return;
    }
}

static gboolean
is_anything_unpaid (const SafeguardBook *book, gint year)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardPromise, promise, book->accounts)
    if (promise->year <= year && promise->unpaid > 0)
      return TRUE;

  return FALSE;
}

/* Several partners can share a heading, and then it does not say who paid. */
static void
query_unnamed_payers (SafeguardFundRuling *self, const SafeguardBook *source)
{
  for (guint i = 0, n = 0; i < source->acts->len && n < SAFEGUARD_FUND_MAX_QUERIES; i++)
    {
      const SafeguardFundAct *act = source->acts->pdata[i];
      gboolean is_unnamed
          = act->type == SAFEGUARD_FUND_RECEIVED && act->contributor < 0 && !act->is_grant;

      if (!is_unnamed || !safeguard_fund_ruling_is_recent (self, act)
          || safeguard_book_get_amount (source, act) == 0
          || !is_anything_unpaid (self->book, safeguard_fund_act_get_year (act))
          || !safeguard_funding_takes_contributions (self->funding, act->heading, -1))
        continue;

      g_autofree char *pence = safeguard_pence_to_text (safeguard_book_get_amount (source, act));
      g_autofree char *when = safeguard_day_number_to_text (act->moment.day);

      safeguard_fund_ruling_add_query (self, SAFEGUARD_QUERY_ANYBODY,
                                       safeguard_finding_new ("receipt-without-payer", NULL, NULL,
                                                              "pence", pence, "when", when,
                                                              (char *)NULL));
      n++;
    }
}

void
safeguard_fund_ruling_query_accounts (SafeguardFundRuling *self, const SafeguardBook *source)
{
  g_autofree Terms *terms = read_terms (source);

  for (guint i = 0; i < self->book->accounts->len; i++)
    {
      const SafeguardPromise *promise = &g_array_index (self->book->accounts, SafeguardPromise, i);

      if (is_queried (promise, self->year))
        query_promise (self, promise, &terms[i]);
      if (promise->unpaid > 0)
        query_debt (self, source, promise);
    }
  query_unnamed_payers (self, source);
}
