/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The summary of how a total is divided among contributors. */
#include "safeguard-division-summary-private.h"

#include "safeguard-citation-private.h"
#include "safeguard-division-private.h"
#include "safeguard-list-private.h"
#include "safeguard-summary-private.h"
#include "safeguard-join-private.h"
#include "safeguard-summary-caveats-private.h"

#define MAX_NAMED 6
#define LAW                                                                                        \
  "Law: the partners may pay into a fund, but the law does not set their shares (Children Act "    \
  "2004, section 16I)."

/* "£240,000 is divided among 2 contributors: £20,000 from the police and £220,000 from the
 * council." */
static char *
describe_shares (const SafeguardDivided *divided)
{
  guint n = g_list_model_get_n_items (divided->shares);
  g_autofree char *total = safeguard_pence_to_text (divided->pence);
  GString *text = g_string_new (total);

  if (divided->year != NULL)
    g_string_append_printf (text, " in %s", divided->year);
  g_string_append_printf (
      text, n == 1 ? " comes from %u contributor" : " is divided among %u contributors", n);
  for (guint i = 0; n <= MAX_NAMED && i < n; i++)
    {
      SafeguardShare *share = safeguard_list_peek (divided->shares, i);
      g_autofree char *amount = safeguard_pence_to_text (safeguard_share_get_pence (share));

      safeguard_join_separate (text, i, i + 1 == n, " and ");
      g_string_append_printf (
          text, "%s%s from %s", i == 0 ? ": " : "", amount,
          safeguard_division_name_contributor (divided->funding, safeguard_share_get_who (share)));
    }

  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

static char *
describe_missing (const SafeguardDivided *divided)
{
  const SafeguardFunding *funding = divided->funding;
  const char *area = safeguard_layers_get_called (funding->layers);
  guint n = funding->contributors->len;
  GString *text = g_string_new (NULL);

  /* Expired arrangements name organisations that may no longer exist. */
  if (n > 0
      && safeguard_citations_get_basis (safeguard_funding_get_contributor (funding, 0)->citations,
                                        SAFEGUARD_BASIS_LOCAL)
             == SAFEGUARD_BASIS_EXPIRED)
    n = 0;
  if (divided->pence > 0)
    {
      g_autofree char *total = safeguard_pence_to_text (divided->pence);

      g_string_append_printf (text, "The total is %s%s%s. ", total,
                              divided->year != NULL ? " in " : "",
                              divided->year != NULL ? divided->year : "");
    }
  g_string_append_printf (text,
                          "No shares are recorded for %s. Give an amount or a percentage for ",
                          area != NULL ? area : "your partnership");
  if (n == 0 || n > MAX_NAMED)
    g_string_append (text, "the council, health, the police and any other contributor");
  for (guint i = 0; n <= MAX_NAMED && i < n; i++)
    {
      safeguard_join_separate (text, i, i + 1 == n, " and ");
      g_string_append (text, safeguard_funding_get_contributor (funding, i)->name);
    }

  return g_string_free (g_string_append_c (text, '.'), FALSE);
}

static void
add_notices (SafeguardSummaryParts *parts, const SafeguardLayers *layers)
{
  const char *pinned = NULL;

  for (guint i = 0; pinned == NULL && i < safeguard_layers_get_n_packs (layers); i++)
    pinned = safeguard_pack_get_pin_notice (safeguard_layers_get_pack (layers, i));
  safeguard_summary_add_caveat (parts, pinned);
  safeguard_summary_add_caveat (parts, safeguard_layers_get_notice (layers));
  safeguard_summary_add_old_rules (parts, layers, 0);
}

SafeguardSummary *
safeguard_divided_summarise (const SafeguardDivided *divided)
{
  SafeguardSummaryParts parts = {.urgency = SAFEGUARD_URGENCY_NEXT,
                                 .notices = g_ptr_array_new (),
                                 .steps = g_ptr_array_new ()};
  gboolean has_shares = g_list_model_get_n_items (divided->shares) > 0;
  g_autofree char *total = safeguard_pence_to_text (divided->pence);

  parts.headline = has_shares ? describe_shares (divided) : describe_missing (divided);
  parts.brief
      = has_shares ? g_strconcat ("Shares of ", total, NULL) : g_strdup ("No shares are recorded");
  if (divided->funding != NULL)
    add_notices (&parts, divided->funding->layers);
  if (has_shares && !divided->is_proposed)
    safeguard_summary_set_rule (&parts, divided->funding->layers,
                                safeguard_funding_cite (divided->funding, "shares"),
                                "the shares that the partners have agreed", NULL);
  else
    {
      parts.basis = SAFEGUARD_BASIS_LAW;
      parts.rule = g_strdup (has_shares ? LAW " These are the shares that you entered."
                                        : LAW " libsafeguard does not suggest shares.");
    }

  return safeguard_summary_new_take (&parts, safeguard_list_new_empty (SAFEGUARD_TYPE_QUESTION));
}
