/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The steps of a fund's year: collecting this year's contributions, and setting next year's. */
#include "safeguard-kind-fund-private.h"

#include "safeguard-checklist-item-private.h"
#include "safeguard-outlook-private.h"

typedef struct
{
  const SafeguardBook *book;
  SafeguardDayNumber today;
  gint year;
  char *year_text;
  char *section;
  GPtrArray *out;
} Section;

static void
section_clear (Section *self)
{
  g_free (self->year_text);
  g_free (self->section);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Section, section_clear)

static Section
begin_section (const SafeguardFundRuling *statement, gint year, GPtrArray *out)
{
  char *text = safeguard_financial_year_to_text (year);

  return (Section){
      statement->book, statement->day, year, text, g_strconcat ("Budget for ", text, NULL), out};
}

static SafeguardDayNumber
find_date (const Section *self, SafeguardFundType type, int contributor)
{
  const SafeguardFundAct *act
      = safeguard_plans_find (self->book->plans, type, contributor, self->year);

  return act != NULL ? act->moment.day : 0;
}

/* The id is the type, the year and the contributor, such as "received/2026-27/police". */
static void
add_item (const Section *self, SafeguardFundType type, int contributor, SafeguardItemParts parts)
{
  const SafeguardFunding *funding = self->book->funding;
  const SafeguardContributor *who
      = contributor >= 0 ? safeguard_funding_get_contributor (funding, (guint)contributor) : NULL;
  g_autofree char *id = g_strjoin ("/", safeguard_fund_type_text (type), self->year_text,
                                   who != NULL ? who->id : NULL, NULL);
  g_autofree char *name = g_strjoin (" ", parts.name, who != NULL ? who->name : NULL, NULL);

  parts.id = id;
  parts.name = name;
  parts.section = self->section;
  parts.act = safeguard_fund_type_text (type);
  parts.subject = who != NULL ? who->id : NULL;
  parts.subject_field = "from";
  if (who != NULL && type != SAFEGUARD_FUND_CONTRIBUTION_REQUESTED)
    parts.who = who->name;
  else if (funding->host != NULL && type != SAFEGUARD_FUND_CONTRIBUTIONS_AGREED)
    parts.who = safeguard_actors_name (funding->actors, funding->host);
  if (parts.done != 0)
    parts.state = SAFEGUARD_ITEM_STATE_DONE;
  g_ptr_array_add (self->out, safeguard_checklist_item_new (&parts));
}

static void
add_payment (const Section *self, int contributor, const SafeguardPromise *promise)
{
  gboolean is_unpaid = safeguard_promise_outstanding (promise) > 0;
  SafeguardItemParts payment = {.name = "Receive the contribution from", .due = promise->due};

  if (is_unpaid)
    payment.state = safeguard_item_parts_find_state (&payment, self->today);
  else if (promise->received > 0)
    payment.done = promise->received_last;
  else
    payment.state = SAFEGUARD_ITEM_STATE_NOT_NEEDED;
  add_item (self, SAFEGUARD_FUND_CONTRIBUTION_REQUESTED, contributor,
            (SafeguardItemParts){
                .name = "Request payment from",
                .state = is_unpaid ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_NOT_NEEDED,
                .done = find_date (self, SAFEGUARD_FUND_CONTRIBUTION_REQUESTED, contributor)});
  add_item (self, SAFEGUARD_FUND_RECEIVED, contributor, payment);
}

static void
add_payments (const Section *self, gboolean only_unpaid)
{
  for (guint i = 0; i < self->book->promises_by_year->len; i++)
    {
      const SafeguardPromise *promise
          = &g_array_index (self->book->promises_by_year, SafeguardPromise, i);

      if (promise->year == self->year && promise->pledged > 0
          && (!only_unpaid || safeguard_promise_outstanding (promise) > 0))
        add_payment (self, promise->contributor, promise);
    }
}

static void
add_spending_budget (const Section *self, SafeguardItemState otherwise)
{
  add_item (self, SAFEGUARD_FUND_BUDGETED, SAFEGUARD_NO_CONTRIBUTOR,
            (SafeguardItemParts){
                .name = "Set the spending budget",
                .state = otherwise,
                .done = find_date (self, SAFEGUARD_FUND_BUDGETED, SAFEGUARD_NO_CONTRIBUTOR)});
}

/* Lists each partner that contributed in the year before, has a share, or has already promised. */
static void
add_promises (const Section *self, const SafeguardProposal *proposal, gboolean is_agreed)
{
  g_autofree SafeguardContribution *before
      = safeguard_contributions_new (self->book, self->year - 1);
  g_autofree SafeguardContribution *all = safeguard_contributions_new (self->book, self->year);
  const gint64 *shares = proposal->year == self->year ? proposal->after : NULL;

  for (guint i = 0; i < self->book->funding->contributors->len; i++)
    {
      gboolean is_pledged = all[i].promise != NULL && all[i].promise->pledged > 0;
      gboolean has_left = all[i].notice != NULL && all[i].notice->pence == 0;

      if (is_pledged || (shares != NULL ? shares[i] > 0 : before[i].amount > 0))
        add_item (self, SAFEGUARD_FUND_PLEDGED, (int)i,
                  (SafeguardItemParts){.name = "Get a promise from",
                                       .state = is_pledged  ? SAFEGUARD_ITEM_STATE_DONE
                                                : has_left  ? SAFEGUARD_ITEM_STATE_NOT_NEEDED
                                                : is_agreed ? SAFEGUARD_ITEM_STATE_DUE
                                                            : SAFEGUARD_ITEM_STATE_LATER,
                                       .done = find_date (self, SAFEGUARD_FUND_PLEDGED, (int)i)});
    }
}

/* A new proposal needs a new agreement. No rule sets a date, so 31 March is only a suggestion. */
static void
add_setting (const Section *self, const SafeguardProposal *proposal)
{
  SafeguardDayNumber proposed
      = find_date (self, SAFEGUARD_FUND_BUDGET_PROPOSED, SAFEGUARD_NO_CONTRIBUTOR);
  SafeguardDayNumber agreed
      = proposal->year == self->year
            ? proposal->agreed
            : find_date (self, SAFEGUARD_FUND_CONTRIBUTIONS_AGREED, SAFEGUARD_NO_CONTRIBUTOR);

  add_item (self, SAFEGUARD_FUND_BUDGET_PROPOSED, SAFEGUARD_NO_CONTRIBUTOR,
            (SafeguardItemParts){.name = "Propose a new total or an uplift",
                                 .state = agreed != 0 ? SAFEGUARD_ITEM_STATE_NOT_RECORDED
                                                      : SAFEGUARD_ITEM_STATE_DUE,
                                 .done = proposed});
  add_item (self, SAFEGUARD_FUND_CONTRIBUTIONS_AGREED, SAFEGUARD_NO_CONTRIBUTOR,
            (SafeguardItemParts){.name = "Agree the contributions",
                                 .state = proposed != 0 ? SAFEGUARD_ITEM_STATE_DUE
                                                        : SAFEGUARD_ITEM_STATE_LATER,
                                 .who = "the partners",
                                 .due = safeguard_financial_year_end (self->year - 1),
                                 .suggested = TRUE,
                                 .done = agreed});
  add_promises (self, proposal, agreed != 0);
  add_spending_budget (self, agreed != 0 ? SAFEGUARD_ITEM_STATE_DUE : SAFEGUARD_ITEM_STATE_LATER);
}

void
safeguard_fund_add_checklist (const SafeguardContext *context,
                              SafeguardResult *result,
                              GPtrArray *out)
{
  SafeguardFundRuling *statement = safeguard_result_get_fund (result);
  g_autoptr (SafeguardOutlook) outlook = safeguard_outlook_new (statement, NULL);
  g_auto (Section) now = begin_section (statement, statement->year, out);

  for (gint year = SAFEGUARD_LEDGER_FIRST_YEAR; year < statement->year; year++)
    {
      g_auto (Section) past = begin_section (statement, year, out);

      add_payments (&past, TRUE);
    }
  if (outlook->proposal.year == now.year)
    add_setting (&now, &outlook->proposal);
  else
    add_spending_budget (&now, SAFEGUARD_ITEM_STATE_DUE);
  add_payments (&now, FALSE);
  if (statement->year == SAFEGUARD_LEDGER_LAST_YEAR)
    return;

  g_auto (Section) next = begin_section (statement, statement->year + 1, out);

  add_setting (&next, &outlook->proposal);
}
