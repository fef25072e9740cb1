/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "safeguard-book-private.h"

#include "safeguard-fund-ruling-private.h"
#include "safeguard-nearest-private.h"
#include "safeguard-grants-private.h"
#include "safeguard-plans-private.h"
#include "safeguard-reserves-private.h"

#include <string.h>

/* The name of the clause of entries that no document allows: they are kept, and told. */
#define NO_CLAUSE "no clause"

/* --- making */

/* "stockport-nhs" as "Stockport-nhs": beancount wants a capital. (transfer full) */
char *
safeguard_book_name_account (const char *root, const char *id)
{
  char *name = g_strconcat (root, ":", id, NULL);

  name[strlen (root) + 1] = g_ascii_toupper (id[0]);

  return name;
}

static guint32
open_account (SafeguardBook *self, const char *root, const char *id, SafeguardAccountKind kind)
{
  g_autofree char *name = safeguard_book_name_account (root, id);

  return safeguard_ledger_add_account (self->ledger, name, kind);
}

static void
open_headings (SafeguardBook *self)
{
  guint n = self->funding->headings->len;

  self->heading_accounts = g_renew (guint32, self->heading_accounts, n + 1);
  self->committed = g_renew (guint32, self->committed, n + 1);
  for (guint i = 0; i < n; i++)
    {
      const SafeguardHeading *heading = safeguard_funding_get_heading (self->funding, i);
      gboolean spent = heading->kind == SAFEGUARD_ACCOUNT_EXPENDITURE;

      self->heading_accounts[i] = self->committed[i] = 0;
      if (heading->is_group)
        continue;
      self->heading_accounts[i]
          = open_account (self, spent ? "Expenses" : "Income", heading->id, heading->kind);
      if (spent)
        self->committed[i] = open_account (self, "Equity:Memorandum:Committed", heading->id,
                                           SAFEGUARD_ACCOUNT_MEMORANDUM);
    }
}

static void
open_contributors (SafeguardBook *self, guint first)
{
  guint n = self->funding->contributors->len;

  self->promised = g_renew (guint32, self->promised, n + 1);
  self->given_in_kind = g_renew (guint32, self->given_in_kind, n + 1);
  for (guint i = first; i < n; i++)
    {
      const char *id = safeguard_funding_get_contributor (self->funding, i)->id;

      self->promised[i]
          = open_account (self, "Equity:Memorandum:Promised", id, SAFEGUARD_ACCOUNT_MEMORANDUM);
      self->given_in_kind[i]
          = open_account (self, "Equity:In-Kind:Given", id, SAFEGUARD_ACCOUNT_IN_KIND);
    }
}

static void
open_reserves (SafeguardBook *self)
{
  self->reserve_accounts
      = g_renew (guint32, self->reserve_accounts, self->funding->reserves->len + 1);
  for (guint i = 0; i < self->funding->reserves->len; i++)
    self->reserve_accounts[i] = open_account (self, "Equity:Reserve",
                                              safeguard_funding_get_reserve (self->funding, i)->id,
                                              SAFEGUARD_ACCOUNT_EQUITY);
}

void
safeguard_book_extend (SafeguardBook *self, SafeguardFunding *funding)
{
  guint n_contributors = self->funding->contributors->len;

  g_set_object (&self->funding, funding);
  /* A heading that only had a budget may have become one of income. */
  open_headings (self);
  open_contributors (self, n_contributors);
  open_reserves (self);
}

void
safeguard_book_retract (SafeguardBook *self, SafeguardFunding *funding)
{
  g_set_object (&self->funding, funding);
  open_headings (self);
  for (guint i = self->accounts->len; i-- > 0;)
    if (g_array_index (self->accounts, SafeguardPromise, i).contributor
        >= (int)funding->contributors->len)
      g_array_remove_index (self->accounts, i);
}

static void
open_accounts (SafeguardBook *self)
{
  self->bank = open_account (self, "Assets", "bank", SAFEGUARD_ACCOUNT_ASSET);
  self->result = open_account (self, "Equity", "result", SAFEGUARD_ACCOUNT_EQUITY);
  self->carried_forward
      = open_account (self, "Equity", "carried-forward", SAFEGUARD_ACCOUNT_EQUITY);
  self->promises
      = open_account (self, "Equity:Memorandum", "promises", SAFEGUARD_ACCOUNT_MEMORANDUM);
  self->commitments
      = open_account (self, "Equity:Memorandum", "commitments", SAFEGUARD_ACCOUNT_MEMORANDUM);
  self->used_in_kind = open_account (self, "Equity:In-Kind", "used", SAFEGUARD_ACCOUNT_IN_KIND);
  self->to_reserves = open_account (self, "Equity", "moved-to-reserves", SAFEGUARD_ACCOUNT_EQUITY);
  open_headings (self);
  open_contributors (self, 0);
  open_reserves (self);
}

static void
case_free (SafeguardSpendingCase *self)
{
  g_free (self->id);
  g_clear_object (&self->check);
  g_free (self);
}

static void
commitment_free (SafeguardCommitment *self)
{
  g_free (self->id);
  g_free (self);
}

static void
exception_free (SafeguardBookException *self)
{
  g_object_unref (self->finding);
  g_free (self);
}

SafeguardBook *
safeguard_book_new (SafeguardFunding *funding)
{
  SafeguardBook *self = g_new0 (SafeguardBook, 1);

  self->funding = g_object_ref (funding);
  self->ledger = safeguard_ledger_new ();
  open_accounts (self);
  self->accounts = g_array_new (FALSE, TRUE, sizeof (SafeguardPromise));
  self->changes = g_array_new (FALSE, FALSE, sizeof (SafeguardAccountChange));
  self->dues = g_ptr_array_new ();
  self->instalments = g_array_new (FALSE, FALSE, sizeof (SafeguardInstalment));
  self->drawn = g_array_new (FALSE, TRUE, sizeof (SafeguardYearValue));
  self->reserve_moves = g_array_new (FALSE, FALSE, sizeof (SafeguardReserveMove));
  self->cases = g_ptr_array_new_with_free_func ((GDestroyNotify)case_free);
  self->commitments_made = g_ptr_array_new_with_free_func ((GDestroyNotify)commitment_free);
  self->receipts = g_array_new (FALSE, TRUE, sizeof (SafeguardReceipts));
  self->budgets = g_array_new (FALSE, TRUE, sizeof (SafeguardBudget));
  self->carried = g_array_new (FALSE, TRUE, sizeof (SafeguardYearValue));
  self->zeros = g_array_new (FALSE, TRUE, sizeof (SafeguardZero));
  self->indices = g_array_new (FALSE, TRUE, sizeof (SafeguardYearValue));
  self->uplifts = g_array_new (FALSE, TRUE, sizeof (SafeguardYearValue));
  self->undertakings = g_array_new (FALSE, TRUE, sizeof (SafeguardUndertaking));
  self->talks = g_array_new (FALSE, TRUE, sizeof (SafeguardTalk));
  self->tallies = g_array_new (FALSE, TRUE, sizeof (SafeguardYearTally));
  self->cases_by_id = g_hash_table_new (g_str_hash, g_str_equal);
  self->commitments_by_id = g_hash_table_new (g_str_hash, g_str_equal);
  self->entries = g_hash_table_new (g_str_hash, g_str_equal);
  self->entry_acts = g_ptr_array_new ();
  self->corrected = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->reservations = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->acts = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_fund_act_unref);
  self->exceptions = g_ptr_array_new_with_free_func ((GDestroyNotify)exception_free);
  self->renamed = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_fund_act_unref);
  self->other_receipts = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_fund_act_unref);
  self->grants = g_ptr_array_new_with_free_func ((GDestroyNotify)safeguard_grant_free);
  self->grants_by_id = g_hash_table_new (g_str_hash, g_str_equal);
  self->plans = safeguard_plans_new ();

  return self;
}

void
safeguard_book_free (SafeguardBook *self)
{
  GArray *arrays[]
      = {self->accounts,     self->budgets,     self->carried, self->indices,      self->uplifts,
         self->undertakings, self->talks,       self->tallies, self->receipts,     self->zeros,
         self->changes,      self->instalments, self->drawn,   self->reserve_moves};
  GPtrArray *lists[]
      = {self->cases, self->commitments_made, self->acts, self->exceptions, self->dues};

  for (guint i = 0; i < G_N_ELEMENTS (arrays); i++)
    g_array_unref (arrays[i]);
  g_ptr_array_unref (self->entry_acts);
  g_hash_table_unref (self->corrected);
  g_hash_table_unref (self->cases_by_id);
  g_hash_table_unref (self->commitments_by_id);
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    g_ptr_array_unref (lists[i]);
  g_hash_table_unref (self->entries);
  g_hash_table_unref (self->reservations);
  g_hash_table_unref (self->grants_by_id);
  g_ptr_array_unref (self->grants);
  g_ptr_array_unref (self->other_receipts);
  g_ptr_array_unref (self->renamed);
  safeguard_plans_free (self->plans);
  g_free (self->heading_accounts);
  g_free (self->reserve_accounts);
  g_free (self->promised);
  g_free (self->given_in_kind);
  g_free (self->committed);
  safeguard_ledger_free (self->ledger);
  g_object_unref (self->funding);
  g_free (self);
}

/* --- posting */

void
safeguard_book_except (SafeguardBook *self, gint year, SafeguardFinding *finding)
{
  SafeguardBookException *exception;

  if (finding == NULL)
    return;
  exception = g_new (SafeguardBookException, 1);
  *exception = (SafeguardBookException){year, finding};
  g_ptr_array_add (self->exceptions, exception);
}

static SafeguardEntryHead
head_of (SafeguardBook *self, const SafeguardFundAct *act, const char *clause)
{
  return (SafeguardEntryHead){act->moment.day, safeguard_ledger_add_clause (self->ledger, clause),
                              0};
}

/* The clause that allows it: the one that the event names, or the rule's own. */
static const char *
clause_of (const SafeguardBook *self, const SafeguardFundAct *act, const char *clause)
{
  if (act->clause != NULL)
    return act->clause;

  return clause != NULL ? clause : NO_CLAUSE;
}

/* A clause is a rule of the section, a heading, a contributor or a reserve: each is cited. */
static gboolean
check_clause (const SafeguardBook *self, const SafeguardFundAct *act, GError **error)
{
  g_autoptr (GPtrArray) ids = NULL;
  const SafeguardFunding *funding = self->funding;

  if (act->clause == NULL || safeguard_funding_find_clause (funding, act->clause) != NULL
      || safeguard_funding_find_heading (funding, act->clause, NULL) >= 0
      || safeguard_funding_find_reserve (funding, act->clause, NULL) >= 0)
    return TRUE;

  ids = g_ptr_array_new ();
  for (guint i = 0; i < funding->clauses->len; i++)
    g_ptr_array_add (ids, ((SafeguardFundClause *)g_ptr_array_index (funding->clauses, i))->id);
  g_ptr_array_add (ids, NULL);
  safeguard_error_set (error, SAFEGUARD_ERROR_UNKNOWN_CLAUSE, NULL,
                       safeguard_nearest (act->clause, (const char *const *)ids->pdata),
                       "the fund's documents have no clause with that name");

  return FALSE;
}

/* @entry is the ledger's newest. */
static void
add_entry_act (SafeguardBook *self, SafeguardFundAct *act, guint32 entry)
{
  if (self->entry_acts->len != entry)
    g_ptr_array_set_size (self->entry_acts, (gint)entry);
  g_ptr_array_add (self->entry_acts, act);
}

SafeguardFundAct *
safeguard_book_get_entry_act (const SafeguardBook *self, guint32 entry)
{
  return entry < self->entry_acts->len ? self->entry_acts->pdata[entry] : NULL;
}

void
safeguard_book_name_entry (SafeguardBook *self, SafeguardFundAct *act, guint32 entry)
{
  if (act->id != NULL)
    g_hash_table_replace (self->entries, (gpointer)act->id, GUINT_TO_POINTER (entry + 1));
  add_entry_act (self, act, entry);
}

void
safeguard_book_remember (SafeguardBook *self,
                         SafeguardFundAct *act,
                         guint32 entry,
                         const char *clause)
{
  safeguard_book_name_entry (self, act, entry);
  if (strcmp (clause, NO_CLAUSE) == 0)
    {
      g_autofree char *what = safeguard_fund_act_describe (act);
      g_autofree char *when = safeguard_day_number_to_text (act->moment.day);

      safeguard_book_except (
          self, safeguard_fund_act_get_year (act),
          safeguard_finding_about (act->id,
                                   safeguard_finding_new ("entry-without-clause", NULL, NULL,
                                                          "what", what, "when", when, NULL)));
    }
}

gboolean
safeguard_book_move (SafeguardBook *self,
                     SafeguardFundAct *act,
                     const char *clause,
                     guint32 debit,
                     guint32 credit,
                     gint64 pence,
                     GError **error)
{
  const char *allows = clause_of (self, act, clause);
  const SafeguardPosting postings[] = {{debit, pence}, {credit, -pence}};
  SafeguardEntryHead head = head_of (self, act, allows);
  guint32 entry;

  if (!check_clause (self, act, error))
    return FALSE;
  if (pence == 0)
    return safeguard_ledger_check_head (self->ledger, &head, error);
  if (!safeguard_ledger_post (self->ledger, &head, postings, 2, &entry, error))
    return FALSE;
  safeguard_book_remember (self, act, entry, allows);

  return TRUE;
}

void
safeguard_book_move_too (
    SafeguardBook *self, SafeguardFundAct *act, guint32 debit, guint32 credit, gint64 pence)
{
  const SafeguardPosting postings[] = {{debit, pence}, {credit, -pence}};
  SafeguardEntryHead head = head_of (self, act, "memorandum");
  guint32 entry;

  if (pence != 0 && safeguard_ledger_post (self->ledger, &head, postings, 2, &entry, NULL))
    add_entry_act (self, act, entry);
}

gboolean
safeguard_book_post (SafeguardBook *self,
                     SafeguardFundAct *act,
                     const char *clause,
                     const GArray *postings,
                     GError **error)
{
  SafeguardEntryHead head = head_of (self, act, clause);
  guint32 entry;

  if (!safeguard_ledger_post (self->ledger, &head, (const SafeguardPosting *)postings->data,
                              postings->len, &entry, error))
    return FALSE;
  safeguard_book_remember (self, act, entry, clause);

  return TRUE;
}

gboolean
safeguard_book_find_entry (const SafeguardBook *self, const SafeguardFundAct *act, guint32 *entry)
{
  gpointer found = act->id != NULL ? g_hash_table_lookup (self->entries, act->id) : NULL;

  *entry = GPOINTER_TO_UINT (found) - 1;

  return found != NULL;
}

int
safeguard_book_find_heading (const SafeguardBook *self, const SafeguardFundAct *act)
{
  guint32 entry;

  if (act->heading >= 0)
    return act->heading;
  if (safeguard_fund_type_is_income (act->type))
    return safeguard_funding_get_contributor (self->funding, (guint)act->contributor)->heading;
  if (act->type == SAFEGUARD_FUND_PAID)
    return safeguard_book_find_commitment (self, act->target, NULL)->heading;
  if (!safeguard_book_find_entry (self, act, &entry))
    return SAFEGUARD_NO_HEADING;
  for (guint i = 0; i < safeguard_ledger_get_n_postings (self->ledger, entry); i++)
    {
      guint32 account = safeguard_ledger_get_posting (self->ledger, entry, i).account;

      for (guint j = 0; account != self->bank && j < self->funding->headings->len; j++)
        if (account == self->heading_accounts[j] || account == self->committed[j])
          return (int)j;
    }

  return SAFEGUARD_NO_HEADING;
}

const char *
safeguard_book_name_subject (const SafeguardBook *self, const SafeguardFundAct *act)
{
  int heading = safeguard_book_find_heading (self, act);

  if (heading >= 0)
    return safeguard_funding_get_heading (self->funding, (guint)heading)->name;
  if (act->contributor >= 0)
    return safeguard_funding_get_contributor (self->funding, (guint)act->contributor)->name;

  return act->reserve >= 0
             ? safeguard_funding_get_reserve (self->funding, (guint)act->reserve)->name
             : safeguard_fund_type_text (act->type);
}

/* --- entries as they are given */

static gboolean
resolve_postings (const SafeguardBook *self,
                  const SafeguardFundAct *act,
                  GArray *postings,
                  GError **error)
{
  for (guint i = 0; act->postings != NULL && i < act->postings->len; i++)
    {
      const SafeguardNamedPosting *named = &g_array_index (act->postings, SafeguardNamedPosting, i);
      SafeguardPosting posting = {0, named->pence};

      if (!safeguard_ledger_find_account (self->ledger, named->account, &posting.account))
        {
          safeguard_error_set (
              error, SAFEGUARD_ERROR_UNKNOWN_HEADING, NULL, NULL,
              "the fund has no account with that name. Account names look like Assets:Bank");
          return FALSE;
        }
      g_array_append_val (postings, posting);
    }

  return TRUE;
}

static gboolean
take_entry (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  g_autoptr (GArray) postings = g_array_new (FALSE, FALSE, sizeof (SafeguardPosting));

  return check_clause (self, act, error) && resolve_postings (self, act, postings, error)
         && safeguard_book_post (self, act, act->clause, postings, error);
}

static void
set_year_value (GArray *values, gint year, gint64 value)
{
  SafeguardYearValue fresh = {year, value};

  for (guint i = 0; i < values->len; i++)
    if (g_array_index (values, SafeguardYearValue, i).year == year)
      {
        g_array_index (values, SafeguardYearValue, i).value = value;
        return;
      }
  g_array_append_val (values, fresh);
}

static gboolean
take_carried (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  gboolean allowed = act->pence > 0 ? self->funding->carries_underspend
                                    : self->funding->overspend == SAFEGUARD_OVERSPEND_CARRIED;

  if (!safeguard_book_move (self, act, allowed ? "year-end" : NULL, self->result,
                            self->carried_forward, act->pence, error))
    return FALSE;
  safeguard_book_carry (self, act->year, act->pence);

  return TRUE;
}

/* The plans keep any forecast. */
static gboolean
take_budget (SafeguardBook *self, const SafeguardFundAct *act, GError **error)
{
  SafeguardBudget budget = {act->heading, safeguard_fund_act_get_year (act), act->pence};

  if (act->pence < 0 && act->forecast < 0)
    {
      safeguard_error_set (error, SAFEGUARD_ERROR_MISSING_KEY, NULL, NULL,
                           "a 'budgeted' event needs \"pence\" or \"forecast-pence\"");
      return FALSE;
    }
  if (act->pence >= 0)
    g_array_append_val (self->budgets, budget);

  return TRUE;
}

/* --- taking in */

static gboolean
take_other (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  switch (act->type)
    {
    case SAFEGUARD_FUND_BUDGETED:
      return take_budget (self, act, error);
    case SAFEGUARD_FUND_CARRIED_FORWARD:
      return take_carried (self, act, error);
    case SAFEGUARD_FUND_CORRECTED:
      return safeguard_book_take_correction (self, act, error);
    case SAFEGUARD_FUND_ENTRY:
      return take_entry (self, act, error);
    case SAFEGUARD_FUND_PERIOD_LOCKED:
      safeguard_ledger_lock (self->ledger, act->first_quarter, act->n_quarters);
      return TRUE;
    case SAFEGUARD_FUND_PRICE_INDEX:
      set_year_value (self->indices, act->year, act->index);
      return TRUE;
    case SAFEGUARD_FUND_UPLIFT_AGREED:
      set_year_value (self->uplifts, act->year, act->index);
      return TRUE;
    case SAFEGUARD_FUND_CONTRIBUTIONS_DISCUSSED:
    case SAFEGUARD_FUND_CONTRIBUTIONS_AGREED:
      {
        SafeguardTalk talk = {act->type, act->moment.day};

        g_array_append_val (self->talks, talk);
        self->renewed = self->renewed || act->type == SAFEGUARD_FUND_CONTRIBUTIONS_AGREED;
        return TRUE;
      }
    case SAFEGUARD_FUND_ROWS_MISSING:
      return TRUE;
    case SAFEGUARD_FUND_BUDGET_PROPOSED:
    case SAFEGUARD_FUND_CUT_NOTIFIED:
    case SAFEGUARD_FUND_CONTRIBUTION_REQUESTED:
    case SAFEGUARD_FUND_REVIEW_STARTED:
    case SAFEGUARD_FUND_REVIEW_ENDED:
      return safeguard_plans_check (self->plans, act, error);
    default:
      return safeguard_book_take_income (self, act, error);
    }
}

/* What is told of a year's events without looking at them again. */
static void
count (SafeguardBook *self, const SafeguardFundAct *act)
{
  gint year = safeguard_fund_act_get_day_year (act);
  SafeguardYearTally fresh = {.year = year}, *tally = NULL;

  for (guint i = self->tallies->len; i > 0 && tally == NULL; i--)
    if (g_array_index (self->tallies, SafeguardYearTally, i - 1).year == year)
      tally = &g_array_index (self->tallies, SafeguardYearTally, i - 1);
  if (tally == NULL)
    {
      fresh.end = year != 0
                      ? safeguard_day_number_to_instant (safeguard_financial_year_end (year) + 1)
                      : G_MAXINT64;
      g_array_append_val (self->tallies, fresh);
      tally = &g_array_index (self->tallies, SafeguardYearTally, self->tallies->len - 1);
    }
  tally->n_generated += act->generated ? 1 : 0;
  if (act->recorded >= tally->end)
    tally->n_late++;
  /* By when something is owed is a day that has not come yet. */
  if (act->type != SAFEGUARD_FUND_DUE)
    self->latest = MAX (self->latest, act->moment.day);
}

gboolean
safeguard_book_take (SafeguardBook *self, SafeguardFundAct *act, GError **error)
{
  gboolean spends = act->type >= SAFEGUARD_FUND_PAID && act->type <= SAFEGUARD_FUND_RELEASED;
  guint32 first_entry = safeguard_ledger_get_n_entries (self->ledger);

  if (!(spends ? safeguard_book_take_spending (self, act, error) : take_other (self, act, error)))
    return FALSE;
  g_ptr_array_add (self->acts, safeguard_fund_act_ref (act));
  count (self, act);
  safeguard_grants_count (self, act, act, act->pence);
  safeguard_plans_add (self, act, first_entry);

  return TRUE;
}

/* --- cover */

SafeguardCover
safeguard_book_get_cover (const SafeguardBook *self, SafeguardDayNumber day)
{
  gint64 opening
      = self->carried->len > 0
            ? safeguard_statement_get_year_end (self, SAFEGUARD_LEDGER_LAST_YEAR).outside_ledger
            : 0;
  /* What is committed and not spent stands in the memorandum account beside each commitment. */
  SafeguardCover cover
      = {.held
         = safeguard_pence_add (safeguard_ledger_get_balance (self->ledger, self->bank), opening),
         .committed = safeguard_ledger_get_balance (self->ledger, self->commitments),
         .put_by = safeguard_ledger_get_reserved (self->ledger, day)};
  gint year = day != 0 ? safeguard_day_number_get_financial_year (day) : 0;

  for (guint i = 0; i < self->funding->reserves->len; i++)
    cover.kept -= safeguard_ledger_get_balance (self->ledger, self->reserve_accounts[i]);
  for (guint i = 0; i < self->accounts->len; i++)
    {
      const SafeguardPromise *promise = &g_array_index (self->accounts, SafeguardPromise, i);

      if (promise->year <= year)
        cover.promised += promise->unpaid;
    }

  return cover;
}

gint64
safeguard_cover_free (const SafeguardCover *cover)
{
  return cover->held + cover->promised - cover->committed - cover->put_by - cover->kept;
}
