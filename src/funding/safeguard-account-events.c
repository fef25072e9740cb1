/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* Posts promises and waivers to the ledger, and records what each event does to an account. */
#include "safeguard-book-private.h"

#include "safeguard-issue-remedy-private.h"
#include "safeguard-organisation-private.h"

#include <stdckdint.h>

static SafeguardPromise *
open_year (SafeguardBook *self, int contributor, gint year)
{
  return safeguard_accounts_open (self->accounts, self->funding, contributor, year);
}

static void
add_change (SafeguardBook *self, SafeguardAccountChange change)
{
  change.order = open_year (self, change.contributor, change.year)->order;
  change.n_entries = safeguard_ledger_get_n_entries (self->ledger);
  if (change.original == NULL)
    change.original = change.act;
  g_array_append_val (self->changes, change);
  safeguard_accounts_apply (self->accounts, &change, 1);
}

void
safeguard_book_undo_changes (SafeguardBook *self, guint first, guint end)
{
  for (guint i = end; i-- > first;)
    {
      SafeguardAccountChange *change = &g_array_index (self->changes, SafeguardAccountChange, i);

      safeguard_accounts_apply (self->accounts, change, -1);
      if (change->side == SAFEGUARD_ACCOUNT_PROMISED)
        open_year (self, change->contributor, change->year)->order = change->order;
      change->posted = 0;
    }
}

/* --- promises */

static const char *
find_pledge_clause (const SafeguardBook *self)
{
  return safeguard_funding_find_clause (self->funding, "contributions") != NULL ? "contributions"
                                                                                : "pool";
}

static gboolean
reject_size (GError **error)
{
  safeguard_error_set (error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
                       "the amounts are too large, or the years go beyond the calendar");

  return FALSE;
}

gboolean
safeguard_book_is_replaced (const SafeguardBook *self,
                            const SafeguardFundAct *pledge,
                            const SafeguardPromise *promise)
{
  guint32 entry;

  if (pledge->type == SAFEGUARD_FUND_DUE)
    return promise->order.due != pledge;
  if (pledge->moment.day != promise->order.replaced_on)
    return pledge->moment.day < promise->order.replaced_on;

  return safeguard_book_find_entry (self, pledge, &entry) && entry < promise->order.first_current;
}

/* What the pledges that are dated after @day add to @promise. None of them has been replaced. */
static gint64
add_up_later (const SafeguardBook *self, const SafeguardPromise *promise, SafeguardDayNumber day)
{
  gint64 pence = 0;

  for (guint i = 0; promise->order.latest > day && i < self->changes->len; i++)
    {
      const SafeguardAccountChange *one = &g_array_index (self->changes, SafeguardAccountChange, i);

      if (one->side == SAFEGUARD_ACCOUNT_PROMISED && one->contributor == promise->contributor
          && one->year == promise->year && one->original->type != SAFEGUARD_FUND_DUE
          && one->original->moment.day > day)
        pence += one->posted;
    }

  return pence;
}

/* Adds a pledge, a share or an amount that is due to one year's promise. @entry is its place in the
 * ledger. Dates decide what it replaces, so the order of entry makes no difference. */
static void
add_promise (SafeguardBook *self, SafeguardAccountChange change, guint32 entry)
{
  const SafeguardFundAct *act = change.act;
  SafeguardPromise *promise = open_year (self, change.contributor, change.year);
  gboolean is_pledge = act->type != SAFEGUARD_FUND_DUE;
  gboolean is_current = !is_pledge || act->moment.day >= promise->order.replaced_on;
  gboolean replaces = is_current && act->replaces == SAFEGUARD_FUND_SAID_YES;
  gboolean follows_due = is_pledge && promise->order.due != NULL;
  gint64 replaced = follows_due ? promise->pledged
                    : replaces  ? promise->pledged - add_up_later (self, promise, act->moment.day)
                                : 0;

  change.side = SAFEGUARD_ACCOUNT_PROMISED;
  change.pence = is_current ? change.posted - replaced : 0;
  add_change (self, change);
  promise->order.drops_late_entry |= follows_due || !is_current;
  if (!is_current)
    return;
  promise->years = replaces ? act->years : MAX (promise->years, act->years);
  if (replaces)
    {
      promise->order.replaced_on = act->moment.day;
      promise->order.first_current = entry;
    }
  promise->order.due = is_pledge ? NULL : act;
  promise->order.latest = MAX (promise->order.latest, is_pledge ? act->moment.day : 0);
}

/* The amount is for each of its years. */
static gboolean
take_pledge (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  guint32 entry = safeguard_ledger_get_n_entries (self->ledger);
  gint first = safeguard_fund_act_get_year (act);
  gboolean replaces = act->replaces == SAFEGUARD_FUND_SAID_YES;
  gint64 total;

  if (ckd_mul (&total, act->pence, act->years)
      || first + act->years - 1 > SAFEGUARD_LEDGER_LAST_YEAR)
    return reject_size (error);
  if (!safeguard_book_move (self, act, find_pledge_clause (self), self->promised[act->contributor],
                            self->promises, total, error))
    return FALSE;
  if (act->pence == 0)
    safeguard_book_add_zero (self, act, -1);

  for (gint year = first; (act->pence > 0 || replaces) && year < first + act->years; year++)
    add_promise (
        self,
        (SafeguardAccountChange){
            .contributor = act->contributor, .year = year, .posted = act->pence, .act = act},
        entry);

  return TRUE;
}

gboolean
safeguard_book_has_promise (const SafeguardBook *self, int contributor, gint year)
{
  const SafeguardPromise *promise = safeguard_accounts_find (self->accounts, contributor, year);

  return (promise != NULL && promise->pledged > 0)
         || safeguard_book_has_zero (self, SAFEGUARD_ZERO_PLEDGED, (guint)contributor, year);
}

gboolean
safeguard_book_has_pledge (const SafeguardBook *self, int contributor, gint year)
{
  const SafeguardPromise *promise = safeguard_accounts_find (self->accounts, contributor, year);

  return (promise != NULL && promise->pledged > 0 && promise->order.due == NULL)
         || safeguard_book_has_zero (self, SAFEGUARD_ZERO_PLEDGED, (guint)contributor, year);
}

/* One entry in the ledger has them all, so that either all of them are taken or none. */
static gboolean
take_shares (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  g_autoptr (GArray) postings = g_array_new (FALSE, FALSE, sizeof (SafeguardPosting));
  g_autoptr (GArray) changes = g_array_new (FALSE, FALSE, sizeof (SafeguardAccountChange));
  SafeguardPosting total = {self->promises, 0};
  guint32 entry = safeguard_ledger_get_n_entries (self->ledger);

  SAFEGUARD_ARRAY_FOREACH (const SafeguardPledgedShare, share, act->shares)
    {
      SafeguardPosting posting = {self->promised[share->contributor], share->pence};
      SafeguardAccountChange change = {
          .contributor = share->contributor, .year = act->year, .posted = share->pence, .act = act};

      if (safeguard_book_has_pledge (self, share->contributor, act->year))
        continue;
      if (ckd_sub (&total.pence, total.pence, share->pence))
        return reject_size (error);
      g_array_append_val (postings, posting);
      g_array_append_val (changes, change);
    }
  if (changes->len == 0)
    return TRUE;

  g_array_append_val (postings, total);
  if (!safeguard_book_post (self, act, find_pledge_clause (self), postings, error))
    return FALSE;
  for (guint i = 0; i < changes->len; i++)
    add_promise (self, g_array_index (changes, SafeguardAccountChange, i), entry);

  return TRUE;
}

/* An amount that comes before any pledge is the promise, until a pledge takes its place. */
static gboolean
take_due (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  const SafeguardPromise *promise
      = open_year (self, act->contributor, safeguard_fund_act_get_year (act));

  if (promise->pledged == 0 && act->pence > 0 && !take_pledge (self, act, error))
    return FALSE;
  g_ptr_array_add (self->dues, act);

  return TRUE;
}

static gboolean
has_own_name (const SafeguardFundAct *act)
{
  return act->from != NULL && !(act->from->is_listed && act->from->is_general);
}

/* An overlay or a newer version can give a name to another account, or count a promise only once.
 * A stored waiver that no longer fits must not stop the fund from opening, and the statement
 * queries it. */
static gboolean
may_have_changed (const SafeguardBook *self,
                  const SafeguardFundAct *waiver,
                  const SafeguardPromise *promise)
{
  gboolean has_names = has_own_name (waiver);

  for (guint i = 0; !has_names && i < self->changes->len; i++)
    {
      const SafeguardAccountChange *one = &g_array_index (self->changes, SafeguardAccountChange, i);

      has_names = has_own_name (one->act)
                  && (one->contributor == waiver->contributor || self->funding->n_added > 0);
    }

  return (has_names || promise->order.drops_late_entry) && !self->checks_new_events;
}

/* With no amount, it forgives all that is unpaid. */
static gboolean
take_waiver (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  gint year = safeguard_fund_act_get_year (act);
  const SafeguardPromise *promise = open_year (self, act->contributor, year);
  gboolean forgives_all = act->pence <= 0;
  gint64 limit = safeguard_promise_get_forgivable (promise);
  gint64 posted = forgives_all ? limit : act->pence;
  gboolean is_checked = (limit == 0 || posted > limit) && !may_have_changed (self, act, promise);

  if (is_checked && limit == 0)
    {
      g_autofree char *text = safeguard_financial_year_to_text (year);

      safeguard_error_set_with_remedy (
          error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL,
          "Check the partner. If it is for another year, give that year.",
          "nothing is unpaid for %s", text);
      return FALSE;
    }
  if (is_checked)
    {
      g_autofree char *amount = safeguard_pence_to_text (posted);
      g_autofree char *unpaid = safeguard_pence_to_text (promise->unpaid);

      safeguard_error_set (
          error, SAFEGUARD_ERROR_OUT_OF_RANGE, NULL, NULL,
          "the amount is %s, but only %s of the promised contribution is outstanding", amount,
          unpaid);
      return FALSE;
    }
  if (!safeguard_book_move (self, act, "contributions", self->promises,
                            self->promised[act->contributor], posted, error))
    return FALSE;
  add_change (self, (SafeguardAccountChange){.side = SAFEGUARD_ACCOUNT_FORGIVEN,
                                             .contributor = act->contributor,
                                             .year = year,
                                             .pence = forgives_all ? promise->unpaid : posted,
                                             .posted = -posted,
                                             .act = act,
                                             .forgives_all = forgives_all});

  return TRUE;
}

gboolean
safeguard_book_take_promise (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  switch (act->type)
    {
    case SAFEGUARD_FUND_PLEDGED:
      return take_pledge (self, act, error);
    case SAFEGUARD_FUND_SHARES_PLEDGED:
      return take_shares (self, act, error);
    case SAFEGUARD_FUND_DUE:
      return take_due (self, act, error);
    default:
      return take_waiver (self, act, error);
    }
}

/* --- payments and corrections */

/* A waiver with no amount has one once it is corrected. Returns how much less the account had
 * forgiven than the ledger. */
static gint64
fix_waiver (SafeguardBook *self, const SafeguardFundAct *waiver)
{
  for (guint i = self->changes->len; waiver->pence <= 0 && i-- > 0;)
    {
      SafeguardAccountChange *change = &g_array_index (self->changes, SafeguardAccountChange, i);

      if (change->act == waiver && change->forgives_all)
        {
          change->forgives_all = FALSE;
          return -change->posted - change->pence;
        }
    }

  return 0;
}

void
safeguard_book_adjust_account (SafeguardBook *self,
                               const SafeguardFundAct *act,
                               const SafeguardFundAct *original,
                               gint64 pence)
{
  SafeguardAccountChange change = {.contributor = original->contributor,
                                   .year = safeguard_fund_act_get_year (original),
                                   .pence = pence,
                                   .act = act,
                                   .original = original};

  switch (original->type)
    {
    case SAFEGUARD_FUND_RECEIVED:
      change.side = SAFEGUARD_ACCOUNT_PAID;
      break;
    case SAFEGUARD_FUND_INCOME_REVERSED:
      change.side = SAFEGUARD_ACCOUNT_PAID;
      change.pence = -pence;
      break;
    case SAFEGUARD_FUND_LAPSED:
    case SAFEGUARD_FUND_WAIVED:
      change.side = SAFEGUARD_ACCOUNT_FORGIVEN;
      change.posted = -pence;
      change.pence += fix_waiver (self, original);
      break;
    default:
      change.side = SAFEGUARD_ACCOUNT_PROMISED;
      change.posted = pence;
      if (safeguard_book_is_replaced (self, original,
                                      open_year (self, change.contributor, change.year)))
        change.pence = 0;
      break;
    }
  add_change (self, change);
}
