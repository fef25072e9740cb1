/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* A year's shares, from a new total or an uplift on the year before. */
#include "safeguard-outlook-private.h"

#include "safeguard-division-private.h"
#include "safeguard-list-private.h"
#include "safeguard-actors-partners-private.h"

const SafeguardFundAct *
safeguard_book_find_proposal (const SafeguardBook *book, gint year)
{
  const SafeguardFundAct *proposal = safeguard_plans_find (
      book->plans, SAFEGUARD_FUND_BUDGET_PROPOSED, SAFEGUARD_NO_CONTRIBUTOR, year);
  const SafeguardFundAct *uplift = safeguard_plans_find (book->plans, SAFEGUARD_FUND_UPLIFT_AGREED,
                                                         SAFEGUARD_NO_CONTRIBUTOR, year);

  if (uplift == NULL)
    return proposal;
  if (proposal == NULL)
    return uplift;

  return safeguard_moment_compare (&proposal->moment, &uplift->moment) <= 0 ? uplift : proposal;
}

static gboolean
read_terms (const SafeguardBook *book, gint year, SafeguardProposal *out)
{
  const SafeguardFundAct *act = safeguard_book_find_proposal (book, year);
  const SafeguardFundAct *agreement = safeguard_plans_find (
      book->plans, SAFEGUARD_FUND_CONTRIBUTIONS_AGREED, SAFEGUARD_NO_CONTRIBUTOR, year);

  if (act == NULL)
    return FALSE;
  out->terms = (SafeguardProposalTerms){act->pence, act->index};
  if (act->type == SAFEGUARD_FUND_UPLIFT_AGREED)
    out->agreed = act->moment.day;
  else if (agreement != NULL && safeguard_moment_compare (&act->moment, &agreement->moment) <= 0)
    out->agreed = agreement->moment.day;

  return TRUE;
}

/* --- dividing. Each function returns an amount for every contributor. (transfer full) */

static gint64
add_up (const SafeguardFunding *funding, const gint64 *amounts)
{
  gint64 total = 0;

  for (guint i = 0; i < funding->contributors->len; i++)
    total = safeguard_pence_add (total, amounts[i]);

  return total;
}

static gint64 *
divide (const SafeguardFunding *funding, SafeguardShares *shares, GError **error)
{
  g_autoptr (GListModel) parts = safeguard_shares_divide (shares, error);

  if (parts == NULL)
    return NULL;

  gint64 *amounts = g_new0 (gint64, funding->contributors->len + 1);

  for (guint i = 0; i < g_list_model_get_n_items (parts); i++)
    {
      SafeguardShare *share = safeguard_list_peek (parts, i);
      int who
          = safeguard_funding_find_contributor (funding, safeguard_share_get_who (share), error);

      if (who < 0)
        {
          g_free (amounts);
          return NULL;
        }
      amounts[who] += safeguard_share_get_pence (share);
    }

  return amounts;
}

static gint64 *
divide_in_proportion (const SafeguardFunding *funding,
                      const gint64 *weights,
                      gint64 total,
                      GError **error)
{
  g_autoptr (SafeguardShares) shares = safeguard_shares_new (total);

  for (guint i = 0; i < funding->contributors->len; i++)
    if (weights[i] > 0)
      safeguard_shares_add (shares, safeguard_funding_get_contributor (funding, i)->id, 0,
                            weights[i], -1, -1);

  return divide (funding, shares, error);
}

static gboolean
has_only_amounts (const SafeguardDivision *division)
{
  SAFEGUARD_ARRAY_FOREACH (const SafeguardShareRule, rule, division->rules)
    if (rule->weight > 0 || rule->least >= 0 || rule->most >= 0)
      return FALSE;

  return !division->is_short;
}

/* Fixed amounts in the long form keep their proportions, as they do in the short form. */
static gint64 *
divide_by_rules (const SafeguardFunding *funding,
                 const SafeguardDivision *division,
                 gint64 total,
                 GError **error)
{
  gboolean scales = has_only_amounts (division);

  if (!safeguard_division_check_total (division, funding, total, error))
    return NULL;

  g_autoptr (SafeguardShares) shares
      = scales ? safeguard_shares_new (total) : safeguard_division_make_shares (division, total);

  for (guint i = 0; scales && i < division->rules->len; i++)
    {
      const SafeguardShareRule *rule = &g_array_index (division->rules, SafeguardShareRule, i);

      safeguard_shares_add (shares, rule->who, 0, rule->flat, -1, -1);
    }

  return divide (funding, shares, error);
}

/* Each amount is rounded separately, as it is when the statement checks a pledge. */
static gint64 *
raise_each (const SafeguardFunding *funding,
            const gint64 *amounts,
            gint64 basis_points,
            GError **error)
{
  g_autofree gint64 *raised = g_new0 (gint64, funding->contributors->len + 1);

  for (guint i = 0; i < funding->contributors->len; i++)
    if ((raised[i] = safeguard_shares_uplift (amounts[i], basis_points, error)) < 0)
      return NULL;

  return g_steal_pointer (&raised);
}

/* --- the year before */

/* The amounts in the area's own shares, or NULL if they give none. */
static gint64 *
find_agreed (const SafeguardFunding *funding, gint year)
{
  const SafeguardDivision *division = safeguard_funding_peek_division (funding, year);
  gint64 total = division->rules->len > 0 ? safeguard_division_get_total (division, NULL) : -1;

  return total > 0 ? divide_by_rules (funding, division, total, NULL) : NULL;
}

static void
report_names (SafeguardOutlook *self, const char *code, GString *names, gint year)
{
  g_autofree char *text = safeguard_financial_year_to_text (year);

  if (names->len > 0)
    safeguard_outlook_report (self, SHARES, code, NULL, "who", names->str, "year", text);
}

/* The safeguarding partners share the cost, so each is expected to contribute. */
static gboolean
is_safeguarding_partner (const SafeguardFunding *funding, guint contributor)
{
  return g_strv_contains (safeguard_actors_get_partners (funding->actors),
                          safeguard_funding_get_contributor (funding, contributor)->id);
}

/* An amount that lapsed or was waived for one year does not lower the next year's share. A cut
 * that the partner gave notice of does. */
static void
find_before (SafeguardOutlook *self, gint year)
{
  g_autofree SafeguardContribution *all = safeguard_contributions_new (self->book, year);
  g_autofree SafeguardContribution *earlier = safeguard_contributions_new (self->book, year - 1);
  g_autofree gint64 *agreed = find_agreed (self->funding, year);
  g_autoptr (GString) unpromised = g_string_new (NULL), missing = g_string_new (NULL);
  g_autoptr (GString) assumed = g_string_new (NULL);
  gboolean is_running = self->day < safeguard_financial_year_end (year);
  gint64 *before = g_new0 (gint64, self->funding->contributors->len + 1);

  for (guint i = 0; i < self->funding->contributors->len; i++)
    {
      GString *doubt = NULL;

      if (all[i].notice != NULL)
        before[i] = all[i].amount;
      else if (all[i].promised > 0)
        before[i] = MAX (all[i].promised, all[i].paid);
      else if (agreed != NULL && agreed[i] > 0)
        {
          before[i] = MAX (agreed[i], all[i].paid);
          doubt = agreed[i] > all[i].paid ? assumed : NULL;
        }
      else
        {
          before[i] = all[i].paid;
          if (all[i].paid > 0)
            doubt = is_running ? unpromised : NULL;
          else if (earlier[i].amount > 0 || is_safeguarding_partner (self->funding, i))
            doubt = missing;
        }
      if (doubt != NULL)
        g_string_append_printf (doubt, "%s%s", doubt->len > 0 ? ", " : "",
                                safeguard_funding_get_contributor (self->funding, i)->name);
    }
  self->proposal.before = before;
  self->proposal.total_before = add_up (self->funding, before);
  report_names (self, "proposal-uses-agreed", assumed, year);
  report_names (self, "proposal-uses-payments", unpromised, year);
  report_names (self, "proposal-omits-partner", missing, year);
}

/* --- findings */

static void
report_total (SafeguardOutlook *self, const char *year, const char *base)
{
  const SafeguardProposal *proposal = &self->proposal;
  gint64 change = proposal->total - proposal->total_before, hundredths = 0;
  gboolean compares
      = safeguard_change_to_percent (ABS (change), proposal->total_before, &hundredths);
  g_autofree char *total = safeguard_pence_to_text (proposal->total);
  g_autofree char *difference = safeguard_pence_to_text (ABS (change));
  g_autofree char *percent = safeguard_percent_to_text (hundredths);

  safeguard_outlook_report (self, PROPOSAL,
                            !compares    ? "proposal-total"
                            : change > 0 ? "proposal-rise"
                            : change < 0 ? "proposal-fall"
                                         : "proposal-level",
                            NULL, "status", proposal->agreed != 0 ? "Agreed" : "Proposed", "year",
                            year, "pence", total, "change", difference, "percent", percent, "base",
                            base);
}

/* The others' shares are not raised to make up for a partner that will pay less. */
static void
report_gaps (SafeguardOutlook *self, const char *year)
{
  const SafeguardProposal *proposal = &self->proposal;
  g_autofree SafeguardContribution *all = safeguard_contributions_new (self->book, proposal->year);

  for (guint i = 0; i < self->funding->contributors->len; i++)
    {
      if ((all[i].promised == 0 && all[i].notice == NULL) || all[i].amount >= proposal->after[i])
        continue;

      g_autofree char *who = safeguard_summary_make_sentence (
          safeguard_funding_get_contributor (self->funding, i)->name);
      g_autofree char *offer = safeguard_pence_to_text (all[i].amount);
      g_autofree char *gap = safeguard_pence_to_text (proposal->after[i] - all[i].amount);

      safeguard_outlook_report (self, SHARES, "proposal-above-offer", NULL, "who", who, "year",
                                year, "pence", offer, "gap", gap);
    }
}

/* Returns the code of the finding that gives the method. */
static const char *
share_out (SafeguardOutlook *self, const SafeguardDivision *division, GError **error)
{
  SafeguardProposal *proposal = &self->proposal;
  const SafeguardProposalTerms *terms = &proposal->terms;

  if (division->rules->len > 0)
    {
      gint64 total = terms->total >= 0 ? terms->total
                                       : safeguard_shares_uplift (proposal->total_before,
                                                                  terms->basis_points, error);

      proposal->after = total >= 0 ? divide_by_rules (self->funding, division, total, error) : NULL;
      return "proposal-by-shares";
    }
  if (terms->total >= 0)
    {
      proposal->after = divide_in_proportion (self->funding, proposal->before, terms->total, error);
      return "proposal-in-proportion";
    }
  proposal->after = raise_each (self->funding, proposal->before, terms->basis_points, error);

  return "proposal-by-uplift";
}

void
safeguard_outlook_make_proposal (SafeguardOutlook *self,
                                 gint year,
                                 const SafeguardProposalTerms *terms)
{
  SafeguardProposal *proposal = &self->proposal;

  if (terms != NULL)
    proposal->terms = *terms;
  else if (!read_terms (self->book, year, proposal))
    return;

  const SafeguardDivision *division = safeguard_funding_peek_division (self->funding, year);
  g_autofree char *year_text = safeguard_financial_year_to_text (year);
  g_autofree char *base = safeguard_financial_year_to_text (year - 1);
  g_autoptr (GError) error = NULL;

  proposal->year = year;
  find_before (self, year - 1);
  if (proposal->total_before == 0 && (proposal->terms.total < 0 || division->rules->len == 0))
    {
      safeguard_outlook_report (self, PROPOSAL, "proposal-without-base", NULL, "year", year_text,
                                "base", base);
      return;
    }

  const char *method = share_out (self, division, &error);
  GListModel *citations
      = division->rules->len > 0 ? safeguard_funding_cite (self->funding, "shares") : NULL;

  if (proposal->after == NULL)
    {
      safeguard_outlook_report (self, PROPOSAL, "proposal-not-divisible", citations, "year",
                                year_text, "problem",
                                safeguard_issue_get_message (safeguard_error_peek_issue (error)));
      return;
    }
  proposal->total = add_up (self->funding, proposal->after);
  report_total (self, year_text, base);
  g_ptr_array_insert (self->findings[SAFEGUARD_OUTLOOK_SHARES], 0,
                      safeguard_finding_new (method, citations, NULL, "base", base, (char *)NULL));
  report_gaps (self, year_text);
}

gint64 *
safeguard_fund_ruling_dup_agreed_shares (SafeguardFundRuling *self, gint year)
{
  gint64 *shares = NULL;

  if (safeguard_book_find_proposal (self->book, year) == NULL)
    shares = find_agreed (self->book->funding, year);
  else
    {
      g_autoptr (SafeguardOutlook) outlook = safeguard_outlook_new_for_year (self, year);

      if (outlook->proposal.agreed != 0)
        shares = g_steal_pointer (&outlook->proposal.after);
    }
  for (guint i = 0; shares != NULL && i < self->book->funding->contributors->len; i++)
    {
      const SafeguardFundAct *notice
          = safeguard_plans_find (self->book->plans, SAFEGUARD_FUND_CUT_NOTIFIED, (int)i, year);

      if (notice != NULL)
        shares[i] = MIN (shares[i], notice->pence);
    }

  return shares;
}
