/* SPDX-License-Identifier: LGPL-2.1-or-later */
/* The fund's reserves, compared with their minimums and with the cost of the reviews under way. */
#include "safeguard-outlook-private.h"

#include "safeguard-reserves-private.h"

gboolean
safeguard_fund_review_is_under_way (const SafeguardFundReview *self)
{
  return self->started != 0 && self->ended == 0;
}

gint64
safeguard_fund_review_get_rest (const SafeguardFundReview *self)
{
  return self->estimate >= MAX (self->spent, 0) ? self->estimate - self->spent : -1;
}

static void
report_holding (SafeguardOutlook *self, guint position, SafeguardHolding holding)
{
  const SafeguardReserveRule *reserve = safeguard_funding_get_reserve (self->funding, position);
  gint64 least = reserve->minimum;
  gboolean is_known = holding.is_recorded && !holding.is_overdrawn;
  g_autofree char *name = safeguard_summary_make_sentence (reserve->name);
  g_autofree char *pence = safeguard_pence_to_text (holding.pence);
  g_autofree char *minimum = safeguard_pence_to_text (least);
  g_autofree char *difference
      = safeguard_pence_to_text (safeguard_pence_add (least, -holding.pence));
  gboolean may_be_below_minimum = !is_known || holding.pence < least;

  if (least > 0 && may_be_below_minimum)
    safeguard_outlook_report (self, RESERVE,
                              is_known ? "reserve-below-minimum" : "reserve-minimum-unchecked",
                              reserve->citations, "reserve", name, "pence", pence, "minimum",
                              minimum, "difference", difference);

  /* After a drawing above the recorded holding, the holding is not known. See "Reserves" in
   * doc/reference/fund.md. */
  if (holding.is_overdrawn)
    safeguard_outlook_report (self, RESERVE, "reserve-holding-unknown", NULL, "reserve", name,
                              "pence", pence);
  else if (reserve->outside && is_known)
    safeguard_outlook_report (self, RESERVE, "reserve-kept-outside", NULL, "reserve", name, "pence",
                              pence);

  if (holding.is_recorded && position >= safeguard_funding_count_listed_reserves (self->funding))
    safeguard_outlook_report (self, RESERVE, "reserve-has-no-rule", NULL, "reserve", name);
}

static void
add_up_reserves (SafeguardOutlook *self)
{
  for (guint i = 0; i < self->funding->reserves->len; i++)
    {
      SafeguardHolding holding = safeguard_statement_get_holding (self->book, i, self->year);

      self->cover.reserve += holding.pence;
      self->cover.is_known |= holding.is_recorded && !holding.is_overdrawn;
      report_holding (self, i, holding);
    }
}

static char *
count_reviews (guint n)
{
  return g_strdup_printf ("%u review%s", n, n == 1 ? "" : "s");
}

static void
report_cover (SafeguardOutlook *self)
{
  const SafeguardReviewCover *cover = &self->cover;
  gint64 margin = safeguard_pence_add (cover->reserve, -cover->to_pay);
  g_autofree char *costed = count_reviews (cover->n_reviews - cover->n_uncosted);
  g_autofree char *uncosted = count_reviews (cover->n_uncosted);
  g_autofree char *reserve = safeguard_pence_to_text (cover->reserve);
  g_autofree char *to_pay = safeguard_pence_to_text (cover->to_pay);
  g_autofree char *difference = safeguard_pence_to_text (ABS (margin));

  if (cover->n_uncosted < cover->n_reviews)
    safeguard_outlook_report (self, RESERVE,
                              !cover->is_known ? "reviews-reserve-unknown"
                              : margin < 0     ? "reviews-exceed-reserve"
                                               : "reviews-within-reserve",
                              NULL, "reviews", costed, "pence", to_pay, "reserve", reserve,
                              "difference", difference);
  if (cover->n_uncosted > 0)
    safeguard_outlook_report (self, RESERVE, "reviews-cost-unknown", NULL, "reviews", uncosted);
  if (cover->n_reviews == 0 && cover->is_known)
    safeguard_outlook_report (self, RESERVE, "reviews-none-recorded", NULL, "reserve", reserve);
}

void
safeguard_outlook_compare_reserve (SafeguardOutlook *self)
{
  const GPtrArray *reviews = self->book->plans->reviews;
  SafeguardReviewCover *cover = &self->cover;
  gint64 unmatched = 0;

  add_up_reserves (self);
  for (guint i = 0; reviews != NULL && i < reviews->len; i++)
    {
      const SafeguardFundReview *review = reviews->pdata[i];
      gint64 rest = safeguard_fund_review_get_rest (review);

      unmatched += review->started == 0 ? review->spent : 0;
      if (!safeguard_fund_review_is_under_way (review))
        continue;
      cover->n_reviews++;
      cover->n_uncosted += rest < 0;
      cover->to_pay = safeguard_pence_add (cover->to_pay, MAX (rest, 0));
    }
  report_cover (self);
  if (unmatched > 0)
    {
      g_autofree char *pence = safeguard_pence_to_text (unmatched);

      safeguard_outlook_report (self, RESERVE, "reviews-payment-unmatched", NULL, "pence", pence);
    }
}
