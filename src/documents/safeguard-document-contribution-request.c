/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A letter that asks one partner to pay its contribution to the fund. */
#include "safeguard-documents-internal.h"

#include "safeguard-grants-private.h"

#include "area/safeguard-area-private.h"

/* Whether the arrangements do not name @contributor, and it has only given grants. */
static gboolean
is_only_funder (const SafeguardBook *book, int contributor)
{
  if (book->funding->n_added == 0 || (guint)contributor < book->funding->whole->contributors->len)
    return FALSE;
  for (guint i = 0; i < book->accounts->len; i++)
    if (g_array_index (book->accounts, SafeguardPromise, i).contributor == contributor)
      return FALSE;
  for (guint i = 0; i < book->undertakings->len; i++)
    if (g_array_index (book->undertakings, SafeguardUndertaking, i).contributor == contributor)
      return FALSE;
  for (guint i = 0; i < book->grants->len; i++)
    {
      const SafeguardGrant *grant = book->grants->pdata[i];

      if (grant->receipt != NULL && grant->receipt->contributor == contributor)
        return TRUE;
    }

  return FALSE;
}

static void
list_addressees (SafeguardResult *result, SafeguardAddressees *out)
{
  const SafeguardBook *book = safeguard_result_get_fund (result)->book;
  const SafeguardFunding *funding = book->funding;

  for (guint i = 0; i < funding->contributors->len; i++)
    {
      const SafeguardContributor *who = safeguard_funding_get_contributor (funding, i);

      if (!is_only_funder (book, (int)i))
        safeguard_addressees_add (out, who->id, who->name);
    }
}

/* What the letter asks for. */
typedef struct
{
  SafeguardFundRuling *statement;
  int contributor;     /* -1 if the letter is not addressed */
  GPtrArray *promises; /* the unpaid years of the partner's account */
} Request;

/* Everything that is unpaid up to this year. If there is nothing, next year's contribution. */
static GPtrArray *
list_unpaid (const SafeguardFundRuling *statement, int contributor)
{
  const GArray *accounts = statement->book->accounts;
  GPtrArray *promises = g_ptr_array_new ();

  SAFEGUARD_ARRAY_FOREACH (SafeguardPromise, promise, accounts)
    if (promise->contributor == contributor && promise->unpaid > 0
        && promise->year <= statement->year + (promises->len == 0))
      g_ptr_array_add (promises, promise);

  return promises;
}

static const char *
format_year (SafeguardComposer *self, gint year)
{
  return safeguard_composer_take (self, safeguard_financial_year_to_text (year));
}

static void
add_instalment (SafeguardComposer *self,
                SafeguardListing *table,
                gint year,
                const SafeguardInstalment *part)
{
  safeguard_listing_put_text (table, format_year (self, year));
  if (part->day != 0)
    safeguard_listing_put_day (table, part->day);
  else
    safeguard_listing_put_text (table, safeguard_composer_text (self, "due-prompt"));
  safeguard_listing_put_number (table, TRUE, (double)part->pence);
  safeguard_listing_put_number (table, TRUE, (double)(part->pence - part->unpaid));
  safeguard_listing_put_number (table, TRUE, (double)part->unpaid);
}

static void
add_amounts (SafeguardComposer *self, const Request *request)
{
  static const SafeguardListingColumn columns[] = {
      {"year", "year", SAFEGUARD_COLUMN_TEXT, FALSE},
      {"due", "due", SAFEGUARD_COLUMN_DAY, FALSE},
      {"contribution", "contribution", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"paid", "paid", SAFEGUARD_COLUMN_PENCE, FALSE},
      {"to-pay", "to-pay", SAFEGUARD_COLUMN_PENCE, FALSE},
      {0},
  };
  SafeguardListing *table = safeguard_composer_new_table (self, "details", columns);

  for (guint i = 0; i < request->promises->len; i++)
    {
      const SafeguardPromise *promise = request->promises->pdata[i];

      for (guint j = 0; j < promise->n_instalments; j++)
        {
          const SafeguardInstalment *part
              = safeguard_book_get_instalment (request->statement->book, promise, j);

          if (part->unpaid > 0)
            add_instalment (self, table, promise->year, part);
        }
    }
  safeguard_composer_add_heading (self, 1, "details");
  safeguard_paper_take_table (self->paper, table);
}

static void
add_account (SafeguardComposer *self, const Request *request)
{
  static const char *const wording[][2]
      = {{"year", "year"},         {"promised", "promised"}, {"due_so_far", "due-so-far"},
         {"paid", "account-paid"}, {"forgiven", "forgiven"}, {"unpromised", "unpromised"},
         {"balance", "balance"}};
  const SafeguardPromise *last = request->promises->pdata[request->promises->len - 1];
  SafeguardListing *table = safeguard_book_list_accounts (
      request->statement->book, request->contributor, MAX (last->year, request->statement->year));

  safeguard_listing_leave_out (table, "partner");
  safeguard_composer_reword_table (self, table, wording, G_N_ELEMENTS (wording));
  safeguard_composer_add_heading (self, 1, "your-account");
  safeguard_composer_add_paragraph (self, "account-method");
  safeguard_paper_take_table (self->paper, table);
}

static const SafeguardFundAct *
find_act (const Request *request, SafeguardFundType type, gint year)
{
  return safeguard_plans_find (request->statement->book->plans, type, request->contributor, year);
}

/* What the partner is expected to give for @year, if it has neither promised nor paid that.
 * Otherwise 0. */
static gint64
find_unpledged (SafeguardFundRuling *statement, int contributor, gint year)
{
  if (contributor < 0 || safeguard_book_has_promise (statement->book, contributor, year))
    return 0;

  g_autofree SafeguardContribution *all = safeguard_contributions_new (statement->book, year);
  g_autofree gint64 *shares = safeguard_fund_ruling_dup_agreed_shares (statement, year);
  const SafeguardContribution *own = &all[contributor];
  gboolean is_stated = own->undertaken > 0 || own->notice != NULL;
  gint64 pence = is_stated ? own->amount : shares != NULL ? shares[contributor] : 0;

  return pence > own->paid ? pence : 0;
}

/* A partner that has paid for this year is not asked again, until there is more to ask for. */
static gboolean
is_offered (SafeguardResult *result, const char *to)
{
  SafeguardFundRuling *statement = safeguard_result_get_fund (result);
  int contributor = safeguard_funding_find_contributor (statement->book->funding, to, NULL);
  g_autoptr (GPtrArray) promises = list_unpaid (statement, contributor);

  if (contributor < 0 || promises->len > 0)
    return TRUE;

  g_autofree SafeguardContribution *all
      = safeguard_contributions_new (statement->book, statement->year);

  return all[contributor].paid <= 0 || find_unpledged (statement, contributor, statement->year) > 0
         || find_unpledged (statement, contributor, statement->year + 1) > 0;
}

/* A share, an undertaking or a notice is not a debt, so the letter only mentions it to its writer.
 * Returns FALSE if @year has none. */
static gboolean
add_unpledged (SafeguardComposer *self, const Request *request, gint year)
{
  gint64 pence = find_unpledged (request->statement, request->contributor, year);

  if (pence == 0)
    return FALSE;

  g_autofree SafeguardContribution *all
      = safeguard_contributions_new (request->statement->book, year);
  const SafeguardContribution *own = &all[request->contributor];

  safeguard_paper_add_paragraph (
      self->paper, safeguard_composer_fill (self, "not-promised", "year", format_year (self, year),
                                            "amount", safeguard_composer_pounds (self, pence)));
  if (own->undertaken == 0 && own->notice != NULL)
    safeguard_composer_add_paragraph (self, "only-notified");

  return TRUE;
}

static void
add_demand (SafeguardComposer *self, const Request *request)
{
  const GPtrArray *promises = request->promises;
  const SafeguardPromise *only = promises->len == 1 ? promises->pdata[0] : NULL;
  gboolean has_one_date = only != NULL
                          && (only->n_instalments == 1
                              || safeguard_book_get_instalment (request->statement->book, only,
                                                                only->n_instalments - 2)
                                         ->unpaid
                                     == 0);
  gint64 total = 0, overdue = 0;

  for (guint i = 0; i < promises->len; i++)
    {
      total += ((const SafeguardPromise *)promises->pdata[i])->unpaid;
      overdue += ((const SafeguardPromise *)promises->pdata[i])->overdue;
    }

  const char *id = promises->len > 1               ? "request-several"
                   : only != NULL && !has_one_date ? "request-instalments"
                   : overdue > 0                   ? "request-overdue"
                                                   : "request";

  safeguard_paper_add_notice (
      self->paper,
      safeguard_composer_fill (self, id, "amount",
                               total > 0 ? safeguard_composer_pounds (self, total) : NULL, "year",
                               only != NULL ? format_year (self, only->year) : NULL, "due-date",
                               safeguard_composer_date (self, only != NULL ? only->due : 0)));
  if (overdue > 0 && !has_one_date)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_composer_fill (self, "overdue-part", "amount",
                                              safeguard_composer_pounds (self, overdue)));
}

/* Points for the letter's writer to check. */
static void
add_prompts (SafeguardComposer *self, const Request *request)
{
  const GArray *queries = request->statement->queries;
  gint year = request->statement->year;

  if (!add_unpledged (self, request, year) && request->promises->len == 0
      && !add_unpledged (self, request, year + 1))
    safeguard_composer_add_paragraph (self, "nothing-due");
  for (guint i = 0; request->promises->len > 0 && i < queries->len; i++)
    {
      const SafeguardFundQuery *query = &g_array_index (queries, SafeguardFundQuery, i);

      if (query->debtor == request->contributor || query->debtor == SAFEGUARD_QUERY_ANYBODY)
        safeguard_paper_add_paragraph (
            self->paper, safeguard_composer_fill (self, "check-first", "warning",
                                                  safeguard_finding_get_message (query->finding)));
    }
  for (guint i = 0; i < request->promises->len; i++)
    {
      const SafeguardPromise *promise = request->promises->pdata[i];
      const SafeguardFundAct *cut = find_act (request, SAFEGUARD_FUND_CUT_NOTIFIED, promise->year);

      if (cut != NULL && cut->pence < promise->expected)
        safeguard_paper_add_paragraph (
            self->paper, safeguard_composer_fill (self, "cut-not-accepted", "year",
                                                  format_year (self, promise->year), "amount",
                                                  safeguard_composer_pounds (self, cut->pence)));
    }
}

static void
add_background (SafeguardComposer *self, const Request *request)
{
  SafeguardDayNumber requested = 0;

  for (guint i = 0; i < request->promises->len; i++)
    {
      const SafeguardFundAct *act
          = find_act (request, SAFEGUARD_FUND_CONTRIBUTION_REQUESTED,
                      ((const SafeguardPromise *)request->promises->pdata[i])->year);

      requested = MAX (requested, act != NULL ? act->moment.day : 0);
    }
  safeguard_paper_add_paragraph (
      self->paper,
      safeguard_composer_fill (
          self, "purpose", "area",
          safeguard_composer_take (
              self, safeguard_area_name_partnership (self->context->area, self->context->policy))));
  if (requested != 0 && requested < self->context->at.day)
    safeguard_paper_add_paragraph (
        self->paper, safeguard_composer_fill (self, "asked-before", "date",
                                              safeguard_composer_date (self, requested)));
}

static void
compose (SafeguardComposer *self)
{
  static const char *const bank[][2] = {{"payee", "payee-prompt"},
                                        {"account", "account-prompt"},
                                        {"payment-reference", "payment-reference-prompt"}};
  SafeguardFundRuling *statement = safeguard_result_get_fund (self->result);
  int contributor = self->to != NULL ? safeguard_funding_find_contributor (statement->book->funding,
                                                                           self->to, NULL)
                                     : -1;
  g_autoptr (GPtrArray) promises = list_unpaid (statement, contributor);
  const Request request = {statement, contributor, promises};

  safeguard_composer_add_field (self, "to", safeguard_composer_capitalise (self, self->to_name));
  safeguard_composer_add_field (self, "date",
                                safeguard_composer_date (self, self->context->at.day));
  safeguard_composer_add_paragraph (self, "greeting");
  add_prompts (self, &request);
  add_demand (self, &request);
  add_background (self, &request);
  if (promises->len > 0)
    {
      add_amounts (self, &request);
      add_account (self, &request);
    }
  safeguard_composer_add_heading (self, 1, "how-to-pay");
  for (guint i = 0; i < G_N_ELEMENTS (bank); i++)
    safeguard_composer_add_field (self, bank[i][0], safeguard_composer_text (self, bank[i][1]));
  safeguard_composer_add_paragraph (self, "questions");
  safeguard_composer_add_paragraph (self, "closing");
}

const SafeguardDocumentType safeguard_document_type_contribution_request = {
    .name = "contribution-request",
    .kind = "fund",
    .list_addressees = list_addressees,
    .is_offered = is_offered,
    .compose = compose,
};
